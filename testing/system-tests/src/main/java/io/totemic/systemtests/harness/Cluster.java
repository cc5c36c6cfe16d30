/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The processes of a cluster, one for each node that runs, and the directory with their files. Closing it ends them and
 * removes the files. They never outlive this JVM.
 */
public abstract class Cluster implements AutoCloseable {

    private static final long POLL_MS = 10;
    private static final long END_LIMIT_S = 10;

    private final boolean isKept;
    private final long limitS;
    private final Path directory;
    private final SortedMap<Integer, NodeProcess> running = new TreeMap<>();
    private final List<NodeProcess> lives = new ArrayList<>();
    private final Thread atExit = new Thread(this::killAll, "kill-children");

    /**
     * Without processes.
     *
     * @param isKept whether the files stay
     * @param limitS how long a ring or a group may take to form, in seconds
     */
    protected Cluster(final boolean isKept, final long limitS) {
        this.isKept = isKept;
        this.limitS = limitS;
        try {
            directory = Files.createTempDirectory("totemic-cluster-");
        } catch (final IOException failure) {
            throw new UncheckedIOException("no directory for the nodes", failure);
        }
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** The numbers of so many nodes. */
    public static List<Integer> nodes(final int count) {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    /** Where configurations, logs and states are. */
    public final Path directory() {
        return directory;
    }

    /** Starts a node as an operator would. */
    public abstract NodeProcess startNode(int node);

    /** Starts the process of a node. */
    protected final NodeProcess start(final int node, final List<String> command) {
        return add(new NodeProcess(node, withState(node, command), directory));
    }

    /** Where a node stores its state, unless its configuration names a directory. */
    public final Path stateDirectory(final int node) {
        return directory.resolve("state-of-node-" + node);
    }

    /** The command, with the environment that tells it the state directory of this node. */
    public final List<String> withState(final int node, final List<String> command) {
        return Stream.concat(Stream.of("env", "STATE_DIRECTORY=" + stateDirectory(node)), command.stream())
                .toList();
    }

    /** Takes over the process of a node. */
    protected final synchronized NodeProcess add(final NodeProcess process) {
        running.put(process.node(), process);
        lives.add(process);
        return process;
    }

    /** SIGKILL to the process of a node. */
    public final void kill(final int node) throws InterruptedException {
        remove(node).kill();
    }

    /** SIGTERM to the process of a node, which must end by itself within {@code limitS}. */
    public final void stop(final int node, final long endLimitS) throws InterruptedException {
        final NodeProcess leaving = remove(node);
        leaving.terminate();
        leaving.awaitEnd(endLimitS);
    }

    private synchronized NodeProcess remove(final int node) {
        return running.remove(node);
    }

    /** Those that should be alive, by node. */
    public final synchronized Collection<NodeProcess> processes() {
        return List.copyOf(running.values());
    }

    /** All that were ever started. */
    public final synchronized List<NodeProcess> lives() {
        return List.copyOf(lives);
    }

    /** The process of a node that should be alive. */
    public final synchronized NodeProcess process(final int node) {
        return running.get(node);
    }

    /** Nodes whose processes should be alive. */
    public final synchronized List<Integer> running() {
        return List.copyOf(running.keySet());
    }

    /**
     * Waits until the log of each of {@code nodes} has an answer.
     *
     * @param what is awaited, for the sentence of the failure
     * @throws ScenarioFailure if a process ends, or its log has no answer in time
     */
    public final <T> Map<Integer, T> awaitLog(
            final List<Integer> nodes, final String what, final Function<RingLog, Optional<T>> question)
            throws InterruptedException {
        final Map<Integer, T> answers = new TreeMap<>();
        awaitEach(nodes, "logged " + what, process -> {
            final Optional<T> answer = question.apply(RingLog.of(process));
            answer.ifPresent(each -> answers.put(process.node(), each));
            return answer.isPresent();
        });
        return answers;
    }

    /** Waits until all of {@code nodes} have decided on a configuration of {@code members} since {@code sinceMs}. */
    public final Collection<RingLog.Change> awaitChange(
            final List<Integer> nodes, final List<Integer> members, final long sinceMs) throws InterruptedException {
        return awaitLog(nodes, "a configuration of " + members, log -> log.changeTo(members, sinceMs))
                .values();
    }

    /** Waits until the running nodes are on one ring, which no other node is on. */
    public final RingLog.Installed awaitRing() throws InterruptedException {
        return awaitRing(running());
    }

    /** Waits until {@code nodes} are on one ring, which no other node is on. */
    public final RingLog.Installed awaitRing(final List<Integer> nodes) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        while (true) {
            final Collection<RingLog.Installed> rings = awaitLog(
                            nodes,
                            "a ring of " + nodes,
                            log -> log.installed().filter(ring -> ring.members().equals(nodes)))
                    .values();
            if (rings.stream().distinct().count() == 1) {
                return rings.iterator().next();
            }
            ScenarioFailure.unless(System.nanoTime() - endNs < 0, "the nodes are on different rings: " + rings);
        }
    }

    /** Waits until each running node is a member of a group that has as many members as there are running nodes. */
    public final void awaitGroup() throws InterruptedException {
        final String size = String.valueOf(running().size());
        awaitEach(
                running(),
                "seen a group of " + size,
                process -> process.last("GROUP")
                        .filter(line -> line.text(0).equals(size))
                        .isPresent());
    }

    private void awaitEach(final List<Integer> nodes, final String what, final Predicate<NodeProcess> isTrue)
            throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        for (final int node : nodes) {
            final NodeProcess process = process(node);
            while (!isTrue.test(process)) {
                final Optional<NodeProcess> ended =
                        processes().stream().filter(each -> !each.isAlive()).findFirst();
                if (ended.isPresent()) {
                    throw new ScenarioFailure("node " + ended.get().node() + " has ended"
                            + ended.get().lastOutput());
                }
                if (System.nanoTime() - endNs > 0) {
                    throw new ScenarioFailure(
                            "node " + node + " has not " + what + " within " + limitS + " s" + process.lastOutput());
                }
                Thread.sleep(POLL_MS);
            }
        }
    }

    /** Configurations that the running nodes have installed since their start, all together. */
    public final long formations() {
        return processes().stream()
                .mapToLong(process -> RingLog.of(process).formations())
                .sum();
    }

    /** Lines in the logs of all lives that tell of an exception. */
    public final List<String> exceptions() {
        return lives().stream()
                .flatMap(process -> process.log().stream())
                .filter(line -> line.contains("Exception") || line.contains("Error") || line.startsWith("\tat "))
                .toList();
    }

    private void killAll() {
        for (final NodeProcess process : processes()) {
            try {
                process.kill();
            } catch (final InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        // All at the same time first: each takes a moment to leave, to complete its trace, and to remove its shared
        // memory.
        processes().forEach(NodeProcess::terminate);
        try {

            for (final NodeProcess process : processes()) {
                process.awaitEnd(END_LIMIT_S);
            }
        } catch (final ScenarioFailure late) {
            killAll();
        } catch (final InterruptedException interrupted) {
            killAll();
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().removeShutdownHook(atExit);
        if (isKept) {
            System.out.println("logs are in " + directory);
        } else {
            delete(directory);
        }
    }

    /** Removes a directory with all that is in it; reports it if that is refused. */
    public static void delete(final Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException | UncheckedIOException refused) {
            System.err.println(directory + " cannot be removed: " + refused.getMessage());
        }
    }

    /** Waits for a condition of these nodes. Fails with the complaint if one of them ends, or the time is over. */
    protected final void awaitWhileAlive(final List<Integer> nodes, final String complaint, final BooleanSupplier holds)
            throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        while (!holds.getAsBoolean()) {
            for (final int node : nodes) {
                if (!process(node).isAlive() || System.nanoTime() - endNs > 0) {
                    throw new ScenarioFailure(complaint + " on " + nodes + ". Node " + node
                            + process(node).lastOutput());
                }
            }
            Thread.sleep(100);
        }
    }
}
