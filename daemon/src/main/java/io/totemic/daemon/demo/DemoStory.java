/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps of the demonstration: a ring is formed, carries messages, loses a node, continues without it, and takes it
 * back. Each step checks its claims, and throws {@link DemoFailure} if one does not hold.
 */
final class DemoStory {

    private static final long START_LIMIT_S = 30;
    private static final long RING_LIMIT_S = 15;
    private static final long TOGETHER_LIMIT_S = 60;
    private static final int SHOWN_HASH_DIGITS = 16;
    /** Pause between two messages while a node is killed, so that it is killed while sending. */
    private static final int PAUSE_MICROS = 500;

    private static final long WRITING_BEFORE_KILL_MS = 250;

    private final DemoPlan plan;
    private final DemoCluster cluster;
    private final Narrator narrator;
    private int rounds;
    /** The ring that was awaited last. */
    private DemoChild.Ring ring;

    DemoStory(final DemoPlan plan, final DemoCluster cluster, final Narrator narrator) {
        this.plan = Objects.requireNonNull(plan, "plan");
        this.cluster = Objects.requireNonNull(cluster, "cluster");
        this.narrator = Objects.requireNonNull(narrator, "narrator");
    }

    /** Runs all steps in order. Throws {@link DemoFailure} at the first claim that does not hold. */
    void tell() throws IOException, InterruptedException {
        formRing();
        writeInOneOrder("all nodes are present");
        loseANode();
        restart();
        writeInOneOrder("node " + plan.victim() + " is back");
    }

    private void formRing() throws IOException, InterruptedException {
        narrator.say("starting %d nodes, each in its own process", plan.nodeCount());
        for (final int node : plan.nodes()) {
            cluster.start(node);
        }
        cluster.await("all nodes have started", START_LIMIT_S, cluster.children(), DemoChild::isUp);
        final long installedNs = awaitRing(plan.nodes());
        long upNs = Long.MIN_VALUE;
        for (final DemoChild child : cluster.children()) {
            upNs = upNs == Long.MIN_VALUE || child.upNs() - upNs > 0 ? child.upNs() : upNs;
        }
        narrator.say(
                "ring %s formed by nodes %s, %d ms after the last of them was up; %s",
                ring.ringId(), list(plan.nodes()), Math.max(0, Narrator.millis(installedNs - upNs)), quorum());
    }

    private void writeInOneOrder(final String occasion) throws InterruptedException {
        final List<Integer> nodes =
                cluster.children().stream().map(DemoChild::node).toList();
        final List<Integer> writers =
                plan.writers().stream().filter(nodes::contains).toList();
        narrator.say(
                "%s: nodes %s write %s messages each, all at once",
                occasion, list(writers), Narrator.grouped(plan.messages()));
        final Patience patience = new Patience(TOGETHER_LIMIT_S);
        while (true) {
            final long startNs = System.nanoTime();
            final Round round = begin(nodes);
            round.write(writers, plan.messages(), 0);
            final Optional<List<DemoChild.Tally>> tallies = round.tallies(writers);
            if (tallies.isPresent()) {
                checkAll(round, writers, tallies.get(), System.nanoTime() - startNs);
                return;
            }
            if (patience.isOverWith(
                    cluster.children().stream().map(DemoChild::pid).toList())) {
                throw new DemoFailure("the ring did not last for a whole round within " + TOGETHER_LIMIT_S
                        + " s, although the nodes had enough CPU time");
            }
            narrator.say(
                    "a node was temporarily outside the ring and may have missed messages; repeating with %s",
                    CoreShortage.load());
            awaitRing(nodes);
        }
    }

    private Round begin(final List<Integer> witnesses) {
        rounds++;
        return new Round(cluster, rounds, witnesses);
    }

    private void checkAll(
            final Round round, final List<Integer> writers, final List<DemoChild.Tally> tallies, final long tookNs) {
        final long tookMs = Math.max(1, Narrator.millis(tookNs));
        final int expected = writers.size() * plan.messages();
        narrator.say(
                "delivered everywhere after %d ms (%s messages a second)",
                tookMs, Narrator.grouped((int) (expected * 1000L / tookMs)));
        show(cluster.children(), tallies);
        requireEqual(round, cluster.children(), tallies);
        if (tallies.get(0).count() != expected) {
            throw new DemoFailure("round " + round.number() + ": "
                    + tallies.get(0).count() + " messages were delivered, " + expected + " were sent");
        }
        narrator.detail("identical on all %d: the same messages in the same order", tallies.size());
    }

    private void loseANode() throws InterruptedException {
        final List<Integer> survivors = without(plan.nodes(), plan.victim());
        narrator.say(
                "nodes %s write again, and node %d is killed at the same" + " time",
                list(plan.writers()), plan.victim());
        final Round round = begin(survivors);
        round.write(plan.writers(), plan.messages(), PAUSE_MICROS);
        Thread.sleep(WRITING_BEFORE_KILL_MS);
        final long killedNs = cluster.kill(plan.victim());
        narrator.say("node %d killed (SIGKILL)", plan.victim());
        final long installedNs = awaitRing(survivors);
        narrator.say(
                "ring %s formed by node%s %s, %d ms after the kill; %s",
                ring.ringId(),
                survivors.size() == 1 ? "" : "s",
                list(survivors),
                Narrator.millis(installedNs - killedNs),
                quorum());
        final List<Integer> writers = without(plan.writers(), plan.victim());
        final Optional<List<DemoChild.Tally>> tallies = round.tallies(writers);
        if (tallies.isPresent()) {
            checkSurvivors(round, writers, tallies.get());
        } else {
            awaitRing(survivors);
            writeInOneOrder("the survivors were separated for a moment because they lacked CPU time");
        }
    }

    private void checkSurvivors(final Round round, final List<Integer> writers, final List<DemoChild.Tally> tallies) {
        narrator.say("the survivors continued to write during the change");
        show(cluster.children(), tallies);
        requireEqual(round, cluster.children(), tallies);
        final int least = writers.size() * plan.messages();
        if (tallies.get(0).count() < least) {
            throw new DemoFailure("round " + round.number() + ": "
                    + tallies.get(0).count() + " messages were delivered, the survivors alone sent " + least);
        }
        narrator.detail(
                "identical on the survivors: their %s messages, and the same %s that node %d had sent",
                Narrator.grouped(least), Narrator.grouped(tallies.get(0).count() - least), plan.victim());
    }

    private void restart() throws IOException, InterruptedException {
        narrator.say("node %d started again", plan.victim());
        final DemoChild again = cluster.start(plan.victim());
        cluster.await("node " + plan.victim() + " has started", START_LIMIT_S, List.of(again), DemoChild::isUp);
        final long installedNs = awaitRing(plan.nodes());
        narrator.say(
                "ring %s formed by nodes %s, %d ms after the start of the process, %d ms after it was up; %s",
                ring.ringId(),
                list(plan.nodes()),
                Narrator.millis(installedNs - again.startedNs()),
                Math.max(0, Narrator.millis(installedNs - again.upNs())),
                quorum());
    }

    /**
     * Waits until exactly these nodes are in one ring and in the group, with all their votes, and checks the quorum
     * decision.
     *
     * @return when the last node reported that ring, which is then {@link #ring}
     */
    private long awaitRing(final List<Integer> nodes) throws InterruptedException {
        // Prevents another ring from being reported between the end of the wait and the following checks.
        synchronized (cluster) {
            cluster.await(
                    "nodes " + list(nodes) + " are in one ring and in the group",
                    RING_LIMIT_S,
                    cluster.children(),
                    child -> isIn(child, nodes));
            ring = cluster.children().get(0).ring();
            long lastNs = ring.atNs();
            for (final DemoChild child : cluster.children()) {
                lastNs = child.ring().atNs() - lastNs > 0 ? child.ring().atNs() : lastNs;
                requireQuorate(child, nodes.size());
            }
            return lastNs;
        }
    }

    private boolean isIn(final DemoChild child, final List<Integer> nodes) {
        final DemoChild.Ring first = cluster.children().get(0).ring();
        final DemoChild.Ring reported = child.ring();
        return first != null
                && reported != null
                && reported.nodes().equals(nodes)
                && reported.votes() == nodes.size()
                && !reported.quorum().equals("PENDING")
                && reported.ringId().equals(first.ringId())
                && child.group().equals(nodes);
    }

    private String quorum() {
        return String.format(
                "%s, %d of %d votes, %d needed",
                ring.quorum().toLowerCase(Locale.ROOT).replace('_', ' '), ring.votes(), ring.expected(), ring.needed());
    }

    /** Checks that the quorum decision matches the votes. */
    private void requireQuorate(final DemoChild child, final int votes) {
        final boolean isQuorate = plan.nodeCount() == 2 || votes > plan.nodeCount() / 2;
        final String expected = isQuorate ? "QUORATE" : "NOT_QUORATE";
        if (!child.ring().quorum().equals(expected)) {
            throw new DemoFailure(
                    child.name() + " says " + child.ring().quorum() + " with " + votes + " votes, must be " + expected);
        }
    }

    private void show(final List<DemoChild> children, final List<DemoChild.Tally> tallies) {
        for (int index = 0; index < children.size(); index++) {
            final DemoChild.Tally tally = tallies.get(index);
            narrator.detail(
                    "%s  %7s messages, sender changes %s times, sha256 %s",
                    children.get(index).name(),
                    Narrator.grouped(tally.count()),
                    Narrator.grouped(tally.turns() - 1),
                    tally.sha256().substring(0, SHOWN_HASH_DIGITS));
        }
    }

    private static void requireEqual(
            final Round round, final List<DemoChild> children, final List<DemoChild.Tally> tallies) {
        for (int index = 1; index < tallies.size(); index++) {
            if (!tallies.get(index).equals(tallies.get(0))) {
                throw new DemoFailure("round " + round.number() + ": "
                        + children.get(index).name() + " delivered " + tallies.get(index) + ", but "
                        + children.get(0).name() + " " + tallies.get(0));
            }
        }
    }

    private static List<Integer> without(final List<Integer> nodes, final int node) {
        return nodes.stream().filter(each -> each != node).toList();
    }

    private static String list(final List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
