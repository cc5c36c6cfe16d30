/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import io.totemic.async.DaemonThreads;
import io.totemic.daemon.process.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One child process as seen by its parent. What the child has reported is guarded by the monitor of the cluster, which
 * is notified of every line.
 */
final class DemoChild {

    /** The report of a child about one round. */
    record Tally(int count, int turns, String sha256) {}

    /**
     * The report of a child about a ring.
     *
     * @param transitionalSet members of the transitional configuration: they came from the same previous ring, and have
     *     received the same messages on it
     */
    record Ring(
            String ringId,
            List<Integer> nodes,
            String quorum,
            int votes,
            int expected,
            int needed,
            List<Integer> transitionalSet,
            long atNs) {}

    private static final int SHOWN_LINES = 12;
    private static final long END_DEADLINE_S = 8;
    private static final long POLL_MS = 100;

    private final int node;
    private final Object monitor;
    private final Path log;
    private final Process process;
    private final long startedNs;
    private final Writer commands;
    private final Map<Integer, Tally> tallies = new TreeMap<>();
    private final List<Integer> sent = new ArrayList<>();
    private List<Integer> group = List.of();
    private String url;
    private long upNs;
    private final List<Ring> rings = new ArrayList<>();

    /** Starts the process. Its log and its state remain in {@code directory}. */
    DemoChild(final DemoPlan plan, final int node, final Path directory, final Object monitor) throws IOException {
        this.node = node;
        this.monitor = Objects.requireNonNull(monitor, "monitor");
        log = directory.resolve("node-" + node + ".log");
        final ProcessBuilder builder = new ProcessBuilder(JavaProcess.command(List.of(
                        "demo-node",
                        "--config",
                        directory.resolve("corosync.conf").toString(),
                        "--node-id",
                        String.valueOf(node),
                        "--http",
                        plan.http(node).address())))
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment()
                .put(
                        "STATE_DIRECTORY",
                        directory.toAbsolutePath().resolve("state-" + node).toString());
        startedNs = System.nanoTime();
        process = builder.start();
        commands = process.outputWriter(StandardCharsets.US_ASCII);
        new DaemonThreads("demo-node-" + node).newThread(this::read).start();
    }

    private void read() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.US_ASCII)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                final long nowNs = System.nanoTime();
                DemoLine.parse(line).ifPresent(said -> heard(said, nowNs));
            }
        } catch (final IOException ended) {
            // The process has ended, which threads that wait for it notice.
        }
        synchronized (monitor) {
            monitor.notifyAll();
        }
    }

    private void heard(final DemoLine line, final long nowNs) {
        synchronized (monitor) {
            switch (line.word()) {
                case DemoLine.UP -> {
                    url = line.text(0);
                    upNs = nowNs;
                }
                case DemoLine.RING ->
                    rings.add(new Ring(
                            line.text(0),
                            line.nodes(1),
                            line.text(2),
                            line.number(3),
                            line.number(4),
                            line.number(5),
                            line.nodes(6),
                            nowNs));
                case DemoLine.GROUP -> group = line.nodes(0);
                case DemoLine.SENT -> sent.add(line.number(0));
                case DemoLine.TALLY ->
                    tallies.put(line.number(0), new Tally(line.number(1), line.number(2), line.text(3)));
                default -> {
                    // Other lines only report the progress of the child.
                }
            }
            monitor.notifyAll();
        }
    }

    void tell(final DemoLine line) {
        try {
            commands.write(line + "\n");
            commands.flush();
        } catch (final IOException closed) {
            throw new DemoFailure(name() + " no longer accepts commands", List.of(lastOutput()), closed);
        }
    }

    String name() {
        return "node " + node;
    }

    int node() {
        return node;
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean isUp() {
        return url != null;
    }

    long startedNs() {
        return startedNs;
    }

    long upNs() {
        return upNs;
    }

    /** The last ring that it has reported; null before the first. */
    Ring ring() {
        return rings.isEmpty() ? null : rings.get(rings.size() - 1);
    }

    /** Number of rings that it has reported. */
    int ringCount() {
        return rings.size();
    }

    /** Whether all these nodes have stayed together with this one on all rings after the first {@code sinceRing}. */
    boolean hasStayedWith(final List<Integer> nodes, final int sinceRing) {
        return rings.subList(sinceRing, rings.size()).stream()
                .allMatch(ring -> ring.transitionalSet().containsAll(nodes));
    }

    List<Integer> group() {
        return group;
    }

    boolean hasSent(final int round) {
        return sent.contains(round);
    }

    /** Its report about the round; null if there is none yet. */
    Tally tally(final int round) {
        return tallies.get(round);
    }

    /** Kills the process with SIGKILL, so that it cannot leave the ring, as after a power failure. */
    void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor(END_DEADLINE_S, TimeUnit.SECONDS);
    }

    /** Closes its standard input, which makes it leave the ring. */
    void askToEnd() {
        try {
            commands.close();
        } catch (final IOException gone) {
            // The process has already ended.
        }
    }

    /**
     * Waits for the end of the process, and kills it if that takes too long. Returns whether it ended by itself with
     * status 0.
     */
    boolean awaitEnd() throws InterruptedException {
        final Patience patience = new Patience(END_DEADLINE_S);
        while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
            if (patience.isOverWith(List.of(pid()))) {
                kill();
                return false;
            }
        }
        return process.exitValue() == 0;
    }

    /** Its name, and the last lines of its log. */
    String lastOutput() {
        final StringBuilder text = new StringBuilder(name());
        if (!process.isAlive()) {
            text.append(", exit status ").append(process.exitValue());
        }
        try {
            final List<String> lines = Files.readAllLines(log, StandardCharsets.UTF_8);
            text.append(lines.isEmpty() ? " has logged nothing" : "");
            lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size())
                    .forEach(line -> text.append("\n    | ").append(line));
        } catch (final IOException unreadable) {
            text.append(" has a log that cannot be read");
        }
        return text.toString();
    }
}
