/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Subscribe;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.PreviousRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Clients on all nodes use a replicated map under faults, and what they see must be linearizable. */
final class MapHistory implements History {

    private static final Duration FAULTS = Duration.ofSeconds(20);
    private static final Duration FIRST = Duration.ofSeconds(2);
    /** One history in this many has nodes of different builds. */
    private static final int MIXED_BUILDS = 3;

    private static final int PAUSE_MAX_MS = 3_000;
    private static final Duration LAST = Duration.ofSeconds(2);

    /** Long enough for the others to go on without a node or a replica. */
    private static final Duration APART = Duration.ofSeconds(4);

    /** So small that every state is sent in several chunks. */
    private static final int CHUNK_BYTES = 8;

    /** So small that the commands of a few seconds outrun a replica that waits for a state. */
    private static final int HELD_BACK_BYTES = 1024;

    /** An operation that a client has called. */
    record Call(int number, String client, long calledNs, MapMachine.Change change) {}

    private final SimulatedCluster cluster;
    private final boolean isReadLocally;
    private final TreeMap<Integer, Call> open = new TreeMap<>();
    private final List<Operation<MapMachine.Change, Long>> operations = new ArrayList<>();
    private final TreeSet<NodeId> knowing = new TreeSet<>();
    private final TreeMap<NodeId, View<SortedMap<Integer, Long>>> views = new TreeMap<>();
    private final TreeMap<Place, SortedMap<Integer, Long>> states = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private int calls;
    private long values;
    private long refused;
    private long received;
    private boolean isClosed;
    private Variation variation;

    /** For this cluster, in which all nodes are down. {@code isReadLocally} plants reads that may be stale. */
    MapHistory(final SimulatedCluster cluster, final boolean isReadLocally) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        this.isReadLocally = isReadLocally;
    }

    @Override
    public SortedMap<String, Long> counts() {
        final TreeMap<String, Long> counts = new TreeMap<>();
        counts.put("operations", (long) operations.size());
        counts.put(
                "of them unanswered",
                operations.stream().filter(each -> !each.isAnswered()).count());
        counts.put("refused", refused);
        counts.put("states received", received);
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
    public List<String> run() {
        final HungEncoding encoding = new HungEncoding();
        final PerNode<Command<SortedMap<Integer, Long>, MapMachine.Change, Long>> replicas =
                cluster.spawnOnEach("replica", node -> {
                    encoding.prepare(node);
                    return ReplicatedStateMachine.create(node, "map", new MapMachine(), settings());
                });
        cluster.spawnOnEach("watcher", node -> {
            knowing.remove(node.self());
            views.remove(node.self());
            return watching(node.self(), replicas);
        });
        cluster.spawnOnEach(
                "client",
                node -> MapClient.create(
                        "client " + node.self(), replicas.on(node.self().value()), this));
        // Runs with a device stay unmixed, so that the named seeds among them keep their runs.
        if (cluster.random().nextInt(MIXED_BUILDS) == 0 && !variation.hasDevice()) {
            cluster.all().asList().stream()
                    .filter(node -> cluster.random().nextInt(3) == 0)
                    .forEach(node -> cluster.act(new Action.Build(node, PreviousRelease.LEVEL)));
        }
        cluster.start().awaitOneRing().runFor(FIRST);
        new CarefulFaults(cluster, knowing::contains, PAUSE_MAX_MS)
                .with(variation)
                .inject(FAULTS, () -> {});
        cluster.settle().runFor(LAST);
        if (variation.hasBlockedReplicas() && cluster.all().size() == 3) {
            outdateABlockedReplica();
        }
        if (variation.hasBlockedReplicas()) {
            encoding.inject(cluster);
            cluster.runFor(LAST);
        }
        isClosed = true;
        cluster.runFor(LAST);
        checkRest();
        for (int key = 0; key < MapClient.KEYS; key++) {
            final int each = key;
            final String mistake = new LinearizabilityChecker<>(MapMachine.NUMBER)
                    .mistakeOf(operations.stream()
                            .filter(operation -> operation.input().key() == each)
                            .toList());
            if (mistake != null) {
                mistakes.add("Linearizability: number " + key + ": " + mistake);
            }
        }
        return mistakes;
    }

    private ReplicationSettings<SortedMap<Integer, Long>, MapMachine.Change> settings() {
        final var usual = ReplicationSettings.ofInMemory(MapMachine.CHANGES, countingReceived());
        return new ReplicationSettings<>(
                usual.commands(),
                usual.states(),
                usual.replicas(),
                CatchUps.chunkBytes(cluster, CHUNK_BYTES),
                usual.waitingBytesMax(),
                variation.hasBlockedReplicas() ? HELD_BACK_BYTES : usual.heldBackBytesMax(),
                usual.windowBytes(),
                usual.newLife(),
                usual.handOver(),
                usual.logBytes());
    }

    /**
     * Random faults rarely get this far: the replica of node 1 stands aside and misses writes. It returns when its node
     * has a majority with node 2, which has no state, while node 3 is cut off with the latest one.
     */
    private void outdateABlockedReplica() {
        cluster.blockReplicas(1);
        cluster.crash(2).start(2).awaitOneRing().runFor(APART);
        cluster.blockReplicas(3);
        cluster.crash(2).start(2).awaitOneRing();
        cluster.partition(SimulatedCluster.nodes(1, 2), SimulatedCluster.nodes(3))
                .runFor(APART);
        cluster.unblockReplicas(1);
        cluster.runFor(LAST).settle().runFor(LAST);
    }

    private PayloadCodec<SortedMap<Integer, Long>> countingReceived() {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final SortedMap<Integer, Long> state) {
                return MapMachine.STATES.encode(state);
            }

            @Override
            public SortedMap<Integer, Long> decode(final byte[] payload) {
                received++;
                return MapMachine.STATES.decode(payload);
            }
        };
    }

    private Behavior<View<SortedMap<Integer, Long>>> watching(
            final NodeId node, final PerNode<Command<SortedMap<Integer, Long>, MapMachine.Change, Long>> replicas) {
        return Behaviors.setup(context -> {
            replicas.on(node.value()).tell(new Subscribe<>(context.getSelf()));
            return Behaviors.receiveMessage(view -> {
                views.put(node, view);
                if (view.isServing()) {
                    knowing.add(node);
                    final SortedMap<Integer, Long> other = states.putIfAbsent(view.place(), view.state());
                    if (other != null && !other.equals(view.state())) {
                        mistakes.add("OneState: node " + node + " serves " + view.state() + " at " + view.place()
                                + ", but another node served " + other);
                    }
                }
                return Behaviors.same();
            });
        });
    }

    /** When everything is healed, all nodes serve the same state, and no client waits for an answer. */
    private void checkRest() {
        final View<SortedMap<Integer, Long>> first = views.get(NodeId.of(1));
        for (final NodeId node : cluster.all()) {
            final View<SortedMap<Integer, Long>> view = views.get(node);
            if (!view.isServing()
                    || !view.state().equals(first.state())
                    || !view.place().equals(first.place())) {
                mistakes.add("Rest: at the end node " + node + " has " + view + ", and node 1 " + first);
            }
        }
        for (final Call call : open.values()) {
            if (call.calledNs() > cluster.now().minus(LAST.multipliedBy(2)).toNanos()) {
                mistakes.add("Rest: not answered at the end: " + call);
            }
            operations.add(Operation.unanswered(call.client(), call.calledNs(), call.change()));
        }
    }

    // Random numbers for clients.

    SplittableRandom random() {
        return cluster.random();
    }

    boolean isClosed() {
        return isClosed;
    }

    boolean isReadLocally() {
        return isReadLocally;
    }

    MapMachine.Change nextChange() {
        final SplittableRandom random = cluster.random();
        final int key = random.nextInt(MapClient.KEYS);
        values++;
        return switch (random.nextInt(6)) {
            case 0 -> new MapMachine.Change(key, MapMachine.Kind.PUT, 0, values << 20);
            case 1 -> new MapMachine.Change(key, MapMachine.Kind.ADD, 0, values);
            case 2 -> new MapMachine.Change(key, MapMachine.Kind.SWAP, guess(key), values << 20);
            default -> new MapMachine.Change(key, MapMachine.Kind.GET, 0, 0);
        };
    }

    /** The last known value of the number. */
    private long guess(final int key) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            final Operation<MapMachine.Change, Long> operation = operations.get(i);
            if (operation.input().key() == key && operation.isAnswered()) {
                return operation.input().next(operation.output());
            }
        }
        return 0;
    }

    Call called(final String client, final MapMachine.Change change) {
        final Call call = new Call(++calls, client, cluster.now().toNanos(), change);
        open.put(call.number(), call);
        return call;
    }

    void answered(final Call call, final long output) {
        open.remove(call.number());
        operations.add(
                new Operation<>(call.client(), call.calledNs(), cluster.now().toNanos(), call.change(), output));
    }

    void unknown(final Call call) {
        open.remove(call.number());
        operations.add(Operation.unanswered(call.client(), call.calledNs(), call.change()));
    }

    void refused(final Call call) {
        refused++;
        open.remove(call.number());
    }
}
