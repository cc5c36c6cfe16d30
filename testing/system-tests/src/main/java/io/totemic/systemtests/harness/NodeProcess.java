/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A child process with one node. It takes commands on standard input and reports in lines that begin with
 * {@link #MARK}. What it writes to standard error is appended to a file, and its other output to a second one.
 */
public final class NodeProcess {

    /** Begins each line that is meant for the parent. */
    public static final String MARK = "@bench";

    /** When waiting for a line is given up, in seconds. */
    private static final long ANSWER_LIMIT_S = 180;

    private static final long END_LIMIT_S = 8;
    private static final int SHOWN_LINES = 15;

    /** A reported line, and when it was read. */
    public record Line(String word, List<String> fields, long atNs) {

        /** A field, from 0. */
        public String text(final int field) {
            return fields.get(field);
        }

        /** A field that is a whole number, from 0. */
        public long number(final int field) {
            return Long.parseLong(fields.get(field));
        }
    }

    private final int node;
    private final Process process;
    private final Path log;
    private final long logBegin;
    private final Writer commands;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, Line> last = new HashMap<>();

    /** Starts {@code command} in {@code directory}, where standard error goes to {@code node-N.log}, the node's log. */
    public NodeProcess(final int node, final List<String> command, final Path directory) {
        this(node, command, directory, directory.resolve("node-" + node + ".log"));
    }

    /** Starts {@code command} for a node that writes its log to a file of its own. */
    public NodeProcess(final int node, final List<String> command, final Path directory, final Path log) {
        this.node = node;
        this.log = log;
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("node-" + node + ".log").toFile()));
        // It would put the ring ids of all nodes into one directory.
        builder.environment().remove("STATE_DIRECTORY");
        try {
            logBegin = Files.exists(log) ? Files.size(log) : 0;
            process = builder.start();
        } catch (final IOException failure) {
            throw new ScenarioFailure("node " + node + " cannot be started: " + failure.getMessage(), failure);
        }
        commands = process.outputWriter(StandardCharsets.US_ASCII);
        final Thread reader = new Thread(() -> read(directory.resolve("node-" + node + ".out")), "node-" + node);
        reader.setDaemon(true);
        reader.start();
    }

    private void read(final Path unmarked) {
        try (BufferedReader output = process.inputReader(StandardCharsets.US_ASCII);
                PrintStream rest =
                        new PrintStream(new FileOutputStream(unmarked.toFile(), true), true, StandardCharsets.UTF_8)) {
            for (String text = output.readLine(); text != null; text = output.readLine()) {
                final List<String> words = List.of(text.split(" "));
                if (words.size() >= 2 && words.get(0).equals(MARK)) {
                    final Line line = new Line(words.get(1), words.subList(2, words.size()), System.nanoTime());
                    synchronized (lines) {
                        lines.add(line);
                        last.put(line.word(), line);
                        lines.notifyAll();
                    }
                } else {
                    rest.println(text);
                }
            }
        } catch (final IOException ended) {
            // The process is gone; whoever waits for a line notices.
        }
    }

    /** The number of its node. */
    public int node() {
        return node;
    }

    /** Its process id. */
    public long pid() {
        return process.pid();
    }

    /** Whether it is running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Sends a command.
     *
     * @throws ScenarioFailure if the process has closed its standard input
     */
    public void send(final String command) {
        try {
            commands.write(command + "\n");
            commands.flush();
        } catch (final IOException closed) {
            throw new ScenarioFailure("node " + node + " does not take commands any more" + lastOutput(), closed);
        }
    }

    /** Sends a command and waits for the answer, which begins with {@code word}. */
    public Line ask(final String command, final String word) throws InterruptedException {
        final int before = count(word);
        send(command);
        return await(word, before);
    }

    /** Waits for the line number {@code index}, from 0, among those that begin with {@code word}. */
    public Line await(final String word, final int index) throws InterruptedException {
        return await(word, index, ANSWER_LIMIT_S);
    }

    /** Waits for that line, for {@code limitS} seconds at most. */
    public Line await(final String word, final int index, final long limitS) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        synchronized (lines) {
            while (true) {
                final List<Line> reported = reported(word);
                if (reported.size() > index) {
                    return reported.get(index);
                }
                if (!process.isAlive() || System.nanoTime() - endNs > 0) {
                    throw new ScenarioFailure("node " + node + " has "
                            + (process.isAlive() ? "not reported " + word + " within " + limitS + " s" : "ended")
                            + lastOutput());
                }
                lines.wait(50);
            }
        }
    }

    /** All lines that begin with {@code word}, since the last {@link #forget}. */
    public List<Line> reported(final String word) {
        synchronized (lines) {
            return lines.stream().filter(line -> line.word().equals(word)).toList();
        }
    }

    /** How many lines begin with {@code word}, since the last {@link #forget}. */
    public int count(final String word) {
        return reported(word).size();
    }

    /** The last line that begins with {@code word}, also if it was forgotten. */
    public Optional<Line> last(final String word) {
        synchronized (lines) {
            return Optional.ofNullable(last.get(word));
        }
    }

    /** Drops all lines so far. */
    public void forget() {
        synchronized (lines) {
            lines.clear();
        }
    }

    /** Returns all lines so far, and drops them. */
    public List<Line> drain() {
        synchronized (lines) {
            final List<Line> all = List.copyOf(lines);
            lines.clear();
            return all;
        }
    }

    /** SIGKILL; does not wait, and what the process has reported until then is still read. */
    public void beginToKill() {
        process.toHandle().destroyForcibly();
    }

    /** Sends a signal such as STOP. */
    public void signal(final String name) throws InterruptedException {
        if (Commands.status(List.of("kill", "-" + name, String.valueOf(pid()))) != 0) {
            throw new ScenarioFailure("SIG" + name + " cannot be sent to node " + node);
        }
    }

    /** SIGKILL; returns when the process is gone. */
    public void kill() throws InterruptedException {
        beginToKill();
        process.waitFor(END_LIMIT_S, TimeUnit.SECONDS);
    }

    /** SIGTERM; does not wait, and what the process reports while it ends is still read. */
    public void terminate() {
        // Process.destroy would also close the pipes.
        process.toHandle().destroy();
    }

    /**
     * Waits until the process has ended by itself.
     *
     * @throws ScenarioFailure if that takes longer than {@code limitS}
     */
    public void awaitEnd(final long limitS) throws InterruptedException {
        if (!process.waitFor(limitS, TimeUnit.SECONDS)) {
            throw new ScenarioFailure("node " + node + " did not end within " + limitS + " s" + lastOutput());
        }
    }

    /** What it has logged since it was started. */
    public List<String> log() {
        if (!Files.exists(log)) {
            return List.of();
        }
        try (InputStream file = Files.newInputStream(log)) {
            file.skipNBytes(logBegin);
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (final IOException unreadable) {
            throw new UncheckedIOException("the log of node " + node + " cannot be read", unreadable);
        }
    }

    /** The last lines of the log, to be appended to a sentence. */
    public String lastOutput() {
        final List<String> all = log();
        return "; it logged\n    | "
                + String.join("\n    | ", all.subList(Math.max(0, all.size() - SHOWN_LINES), all.size()));
    }
}
