/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.ByteGroup;
import io.totemic.TotemicNode;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendOptions;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.faults.Sickness;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A map that is busy enough to have a sequencer, under faults that are aimed at the sequencer and at confirmation by a
 * majority. {@link WriteLedger} checks the answers. After each fault, all nodes must serve and answer every call.
 */
final class SequencerHistory implements History {

    private static final int FAULTS = 3;
    private static final int OPEN_CALLS_MAX = 4;
    private static final int BURST = 200;
    private static final int LONG_VALUE_BYTES = 40_000;
    private static final int BUSY_MS = 120;

    /** Longer than the others need to continue without a node. */
    private static final int AWAY_MS = 3_000;

    private static final Duration LAST = Duration.ofSeconds(200);
    private static final LinkConditions LOST = LinkConditions.CALM.losing(1000);

    private static final Set<Fault> OF_PATIENT_NODE = Set.of(Fault.STALE_SEQUENCER, Fault.LATE_FRAMES);

    private enum ConfirmedBy {
        ALL,
        MAJORITY,
        DISKS
    }

    private enum Fault {
        /** Any {@link Sickness}, briefly or until the node is excluded. */
        SICKNESS,
        ROUGH_NETWORK,
        PAUSE,
        /** The node dies while some others receive no data. */
        CRASH,
        /** A node misses confirmed writes, and then sends more of its own than the others have. */
        GAP,
        /** Only nodes without a replica receive the last writes before their writer dies. */
        BYSTANDERS,
        /** A sequencer that waits long for its token is cut off, and calls again when the others have moved on. */
        STALE_SEQUENCER,
        /** The last frames of such a sequencer arrive only when the others have moved on. It is paused meanwhile. */
        LATE_FRAMES
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final TreeMap<NodeId, WriteLedger.Handle> handles = new TreeMap<>();
    private final TreeMap<NodeId, ByteGroup> groups = new TreeMap<>();
    private final WriteLedger ledger;
    private final ConfirmedBy confirmedBy;
    private final boolean hasReads;
    private final boolean hasGroupTraffic;
    private Variation variation;
    private NodeId tokenHolder;

    /** For this cluster, in which all nodes are down. */
    SequencerHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        random = cluster.random();
        ledger = new WriteLedger(cluster::now, this::count);
        confirmedBy = any(List.of(ConfirmedBy.values()));
        hasReads = random.nextBoolean();
        hasGroupTraffic = random.nextInt(3) == 0;
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a node that does not get to join sends nothing
    public List<String> run() {
        count("runs confirmed by " + words(confirmedBy));
        final List<Fault> faults = Stream.generate(() -> any(List.of(Fault.values())))
                .limit(FAULTS)
                .toList();
        final NodeId patient = any(cluster.all().asList());
        if (faults.stream().anyMatch(OF_PATIENT_NODE::contains)) {
            makePatient(patient);
        }
        cluster.trace().watch(this::onRingEvent);
        cluster.spawnOnEach(
                "client",
                node -> Behaviors.<MemberEvent>setup(context -> {
                    open(node);
                    node.joinBytes("beside", context.getSelf(), 0).thenAccept(group -> groups.put(node.self(), group));
                    return Behaviors.ignore();
                }));
        recover();
        callWithoutFaults();
        loseOneForward();
        final SideFaults side = new SideFaults(cluster, variation);
        for (final Fault fault : faults) {
            count("faults: " + words(fault));
            side.step();
            inject(
                    fault,
                    OF_PATIENT_NODE.contains(fault)
                            ? patient
                            : any(cluster.all().asList()));
            recover();
        }
        handles.values().forEach(handle -> ledger.checkEnd(cluster.await(handle.map.read(), LAST)));
        return ledger.mistakes();
    }

    /** A reservation that ends wrongly loses the token, which a fault would hide. */
    private void callWithoutFaults() {
        final RingId ring = cluster.view(1).ringId();
        call(2 * BUSY_MS, cluster.all());
        recover();
        if (!cluster.view(1).ringId().equals(ring)) {
            ledger.mistakes().add("Steadiness: ring " + ring + " has ended without a fault");
        }
    }

    /** If the lost write were skipped it would time out, which among other faults is no mistake. */
    private void loseOneForward() {
        final NodeSet sequencer = NodeSet.of(any(cluster.all().asList()));
        final NodeId writer = any(cluster.all().minus(sequencer).asList());
        call(BUSY_MS, sequencer);
        for (final LinkConditions link : List.of(LOST, LinkConditions.CALM)) {
            cluster.act(new Action.Degrade(NodeSet.of(writer), sequencer, List.of(FrameStream.CONTROL), link));
            ledger.write(handles.get(writer), 1);
            cluster.runFor(Duration.ofMillis(1));
        }
        cluster.runUntil(
                "a write whose forward was lost is answered",
                () -> handles.get(writer).openCalls == 0,
                Duration.ofMillis(AWAY_MS));
        recover();
    }

    private void makePatient(final NodeId node) {
        final TreeMap<String, String> keys = new TreeMap<>(variation.keys());
        keys.putAll(Map.of("token", "8000", "hold", "70", "token_retransmit", "95"));
        cluster.host(node.value())
                .edit(ClusterSettings.withShortTimeouts(cluster.all().size(), keys)
                        .cluster());
    }

    private void onRingEvent(final Trace.ProcessId process, final Trace.RingEvent event) {
        if (event instanceof Trace.TokenAccepted) {
            tokenHolder = process.node();
        } else if (event instanceof Trace.FrameOriginated && !process.node().equals(tokenHolder)) {
            count("frames numbered without the token");
        }
    }

    private void open(final TotemicNode node) {
        final MapSettings<Long, byte[]> plain = MapSettings.ofInMemory(Long.class, byte[].class);
        final MapSettings<Long, byte[]> settings = switch (confirmedBy) {
            case ALL -> plain;
            case MAJORITY -> plain.withMajorityConfirmation();
            case DISKS -> plain.durable();
        };
        handles.put(node.self(), ledger.handleOf(ReplicatedMap.open(node, "busy", settings)));
    }

    private void inject(final Fault fault, final NodeId sequencer) {
        final NodeSet followers = cluster.all().minus(sequencer);
        final NodeId follower = any(followers.asList());
        final NodeId victim = random.nextBoolean() ? sequencer : follower;
        final NodeSet writers = some(followers).plus(sequencer);
        call(BUSY_MS, NodeSet.of(sequencer));
        switch (fault) {
            case SICKNESS -> {
                call(aMoment(), writers);
                any(List.of(Sickness.values())).inflict(cluster, victim, Duration.ofMillis(AWAY_MS));
                call(aWhile(), writers);
            }
            case ROUGH_NETWORK -> {
                final List<FrameStream> stream = List.of(any(List.of(FrameStream.values())));
                cluster.act(new Action.Degrade(cluster.all(), cluster.all(), stream, LinkConditions.ROUGH));
                call(5 * BUSY_MS, writers);
            }
            case PAUSE -> {
                call(aMoment(), writers);
                final int pauseMs = aWhile();
                cluster.pause(victim.value(), Duration.ofMillis(pauseMs));
                call(pauseMs + aMoment(), writers);
            }
            case CRASH -> {
                loseData(cluster.all(), some(followers));
                call(aMoment(), writers);
                crashApart(victim);
            }
            case GAP -> makeGap(follower, writers.minus(follower));
            case BYSTANDERS -> writeToBystanders(sequencer);
            case LATE_FRAMES -> sendLate(sequencer, followers);
            case STALE_SEQUENCER -> {
                cluster.runFor(Duration.ofMillis(aMoment())).partition(followers);
                call(AWAY_MS, followers);
                cluster.join();
                ledger.write(handles.get(sequencer), 1);
                call(aMoment(), writers);
            }
        }
    }

    private void sendLate(final NodeId sequencer, final NodeSet followers) {
        final NodeSet alone = NodeSet.of(sequencer);
        final LinkConditions late = LinkConditions.CALM.delaying(
                Duration.ofMillis(AWAY_MS - BUSY_MS).toNanos(), 0);
        cluster.act(new Action.Degrade(alone, followers, List.of(FrameStream.DATA), late));
        // Otherwise the sequencer would wake up to the news that its ring has ended.
        cluster.act(new Action.Degrade(followers, alone, List.of(FrameStream.DATA, FrameStream.CONTROL), LOST));
        call(aMoment(), alone);
        cluster.pause(sequencer.value(), Duration.ofMillis(AWAY_MS));
        cluster.runFor(Duration.ofMillis(AWAY_MS - 3L * BUSY_MS));
        call(BUSY_MS, followers);
        cluster.act(new Action.Degrade(followers, alone, List.of(FrameStream.CONTROL), LinkConditions.CALM));
        call(3 * BUSY_MS, followers);
    }

    private void makeGap(final NodeId node, final NodeSet writers) {
        loseData(cluster.all(), NodeSet.of(node));
        loseData(NodeSet.of(node), cluster.all());
        call(BUSY_MS, writers);
        for (int i = 0; i < BURST; i++) {
            ledger.write(handles.get(node), 1);
        }
        cluster.runFor(Duration.ofMillis(aMoment()));
        isolateAll();
    }

    private void writeToBystanders(final NodeId sequencer) {
        final List<NodeId> followers = cluster.all().minus(sequencer).asList();
        final NodeSet bystanders = NodeSet.copyOf(followers.subList(0, followers.size() / 2));
        bystanders.forEach(node -> cluster.await(handles.get(node).map.closeAsync(), LAST));
        call(2 * BUSY_MS, NodeSet.of(sequencer));
        loseData(cluster.all(), cluster.all().minus(bystanders));
        call(aMoment(), NodeSet.of(sequencer));
        crashApart(sequencer);
        bystanders.forEach(node -> open(cluster.totemic(node.value())));
    }

    private void crashApart(final NodeId node) {
        cluster.crash(node.value());
        isolateAll();
    }

    /** Each node ends the ring with the frames that it has, so that recovery fills no gap. */
    private void isolateAll() {
        cluster.partition(cluster.all().asList().stream().map(NodeSet::of).toArray(NodeSet[]::new));
        cluster.runFor(Duration.ofMillis(aWhile()));
    }

    private void loseData(final NodeSet from, final NodeSet to) {
        if (!to.isEmpty()) {
            cluster.act(new Action.Degrade(from, to, List.of(FrameStream.DATA), LOST));
        }
    }

    private void recover() {
        cluster.heal().start().awaitOneRing(LAST);
        cluster.runUntil(
                "all nodes serve, and have answered their calls",
                () -> handles.values().stream()
                        .allMatch(handle -> handle.map.local().isServing() && handle.openCalls == 0),
                LAST);
        // A ring may still look whole to its nodes when its end is near.
        handles.values().forEach(handle -> cluster.await(handle.map.read(), LAST));
        // Long enough for the last sequencer to resign.
        cluster.runFor(Duration.ofMillis(3L * BUSY_MS));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the checkers of the ring follow these messages
    private void call(final int forMs, final NodeSet callers) {
        final Duration end = cluster.now().plusMillis(forMs);
        final int gapMaxNs = forMs < AWAY_MS ? 4_000_000 : 40_000_000;
        while (cluster.now().compareTo(end) < 0) {
            final WriteLedger.Handle handle = handles.get(any(callers.asList()));
            if (handle.openCalls < OPEN_CALLS_MAX && hasReads && random.nextInt(4) == 0) {
                ledger.read(handle);
            } else if (handle.openCalls < OPEN_CALLS_MAX) {
                ledger.write(handle, random.nextInt(random.nextInt(50) == 0 ? LONG_VALUE_BYTES : 400));
            }
            if (hasGroupTraffic && random.nextInt(30) == 0) {
                groups.get(any(cluster.up().asList()))
                        .offer(new byte[1], SendOptions.of(any(List.of(Guarantee.values()))));
            }
            cluster.runFor(Duration.ofNanos(random.nextInt(gapMaxNs)));
        }
    }

    private int aMoment() {
        return random.nextInt(5, 50);
    }

    private int aWhile() {
        return random.nextInt(3) == 0 ? random.nextInt(10, 300) : AWAY_MS;
    }

    private NodeSet some(final NodeSet nodes) {
        return NodeSet.copyOf(
                nodes.asList().stream().filter(node -> random.nextBoolean()).toList());
    }

    private <T> T any(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String words(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
