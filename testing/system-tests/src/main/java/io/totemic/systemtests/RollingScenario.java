/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.member.CountHistory;
import io.totemic.systemtests.member.CountHistory.Silence;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Applications are restarted one after the other, without waiting until the last one has the replicated state. */
@Command(
        name = "rolling",
        description =
                "Restarts three processes with replicas of a counter in turn, under load, and checks what was counted.")
final class RollingScenario extends Scenario {

    private static final int NODES = 3;
    private static final int CLIENTS = 2;
    private static final long SERVED_LIMIT_S = 60;

    /** The hand-over takes 20 s at most. */
    private static final long END_LIMIT_S = 40;

    private static final int PAUSE_MAX_MS = 5_000;
    private static final int KILLED_WITHIN_MS = 1_000;
    private static final long SILENCE_NS = 100_000_000;

    @Mixin
    private RingOptions options;

    @Option(names = "--rounds", defaultValue = "10", description = "By default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--state-bytes",
            defaultValue = "20000000",
            description = "Length of the state that a replica receives after its start; by default ${DEFAULT-VALUE}.")
    private int stateBytes;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Of pauses and of the kill; by default ${DEFAULT-VALUE}.")
    private long seed;

    private Ring ring;

    @Override
    protected String title() {
        return rounds + " rolling restarts of " + NODES + " processes under load, a state of " + stateBytes
                + " bytes, seed " + seed;
    }

    @Override
    protected void run() throws Exception {
        final SplittableRandom random = new SplittableRandom(seed);
        try (Ring opened = new Ring(options, NODES)) {
            ring = opened;
            ring.nodes().forEach(this::start);
            ring.awaitRing();
            awaitFirstCounts();
            for (int round = 1; round <= rounds; round++) {
                round(round, random);
            }
            claimAll();
            // No node is left that they could hand over to.
            for (final int node : ring.nodes()) {
                ring.kill(node);
            }
        }
    }

    private void start(final int node) {
        ring.startChild(
                "counting-member",
                node,
                List.of(
                        "--state-bytes",
                        String.valueOf(stateBytes),
                        "--clients",
                        String.valueOf(CLIENTS),
                        "--answers",
                        answersOf(node).toString()));
    }

    private Path answersOf(final int node) {
        return ring.directory().resolve("answers-" + node + ".txt");
    }

    /** Every second round has pauses; in the middle one another process is killed while one ends. */
    private void round(final int round, final SplittableRandom random) throws InterruptedException {
        final int besideKill = round == (rounds + 1) / 2 ? 1 + random.nextInt(NODES) : 0;
        for (final int node : ring.nodes()) {
            Thread.sleep(round % 2 == 0 ? random.nextInt(PAUSE_MAX_MS) : 0);
            final long askedNs = System.nanoTime();
            ring.process(node).terminate();
            if (node == besideKill) {
                Thread.sleep(random.nextInt(KILLED_WITHIN_MS));
                final int killed = 1 + (node + random.nextInt(NODES - 1)) % NODES;
                ring.kill(killed);
                start(killed);
                report().say("node %d was killed while node %d was ending, and is started again", killed, node);
            }
            ring.stop(node, END_LIMIT_S);
            final long endedNs = System.nanoTime();
            start(node);
            ring.awaitRing();
            report().say(
                            "round %d: node %d ended %.2f s after SIGTERM, and was on the ring again %.2f s later",
                            round, node, seconds(endedNs - askedNs), seconds(System.nanoTime() - endedNs));
        }
    }

    /** Before there is a state none can be lost. */
    private void awaitFirstCounts() throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SERVED_LIMIT_S);
        for (final NodeProcess process : ring.processes()) {
            while (count(process) <= 0) {
                ScenarioFailure.unless(
                        System.nanoTime() - endNs < 0,
                        "node " + process.node() + " counts nothing" + process.lastOutput());
            }
        }
    }

    /** The counter at a replica; negative if the replica does not answer. */
    private static long count(final NodeProcess process) throws InterruptedException {
        return process.ask("READ", "COUNT").number(0);
    }

    private void claimAll() throws Exception {
        final long askedNs = System.nanoTime();
        ring.processes().forEach(process -> process.send("END-CLIENTS"));
        for (final NodeProcess process : ring.processes()) {
            process.await("CLIENTS-ENDED", 0, SERVED_LIMIT_S);
        }
        report().say("all clients were answered again after %.2f s", seconds(System.nanoTime() - askedNs));
        final TreeSet<Long> counters = new TreeSet<>();
        for (final NodeProcess process : ring.processes()) {
            counters.add(count(process));
        }
        final CountHistory history =
                CountHistory.read(ring.nodes().stream().map(this::answersOf).toList());
        final List<String> mistakes = history.mistakes();
        report().claim(
                        mistakes.isEmpty(),
                        "no number was counted twice, and none after a greater one, in %d answers: %d mistakes %s",
                        history.doneCount(),
                        mistakes.size(),
                        mistakes.stream().findFirst().orElse(""));
        final long counter = counters.first();
        report().claim(
                        counters.size() == 1 && counter >= history.greatest() && counter >= history.doneCount(),
                        "nothing that was answered as done is lost: the counters are %s, the greatest answer was %d",
                        counters,
                        history.greatest());
        final long unanswered = (long) CLIENTS * (ring.lives().size() - NODES);
        report().claim(
                        counter <= history.doneCount() + history.kinds().getOrDefault("Unknown", 0L) + unanswered,
                        "nothing was executed twice: answers were %s, up to %d commands had none when their process"
                                + " ended",
                        history.kinds(),
                        unanswered);
        final List<Silence> silences = history.silencesLongerThan(SILENCE_NS);
        report().say(
                        "nobody was served for longer than 100 ms %d times, %.2f s in all, %.2f s at most",
                        silences.size(),
                        seconds(silences.stream().mapToLong(Silence::lengthNs).sum()),
                        seconds(silences.stream()
                                .max(Comparator.comparingLong(Silence::lengthNs))
                                .map(Silence::lengthNs)
                                .orElse(0L)));
    }

    private static double seconds(final long nanos) {
        return nanos / 1e9;
    }
}
