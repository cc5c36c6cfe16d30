/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A run of clients that share and exclude each other by the locks of a table, while all kinds of faults happen.
 *
 * <p>A client holds a lock from its grant until it is notified of a suspension or loss, releases the lock, or crashes
 * with its node.
 *
 * <ul>
 *   <li>What clients are told is linearizable and fair ({@link LockLog}).
 *   <li>By the clock, no two holders exclude each other, unless pauses are long.
 *   <li>A lock is lost only if others had quorum without its node, or too few of them knew the table.
 *   <li>Each request is answered, and in the end all locks are free.
 * </ul>
 */
final class LockHistory implements History {

    static final int KEYS = 3;
    private static final int CLIENTS_OF_NODE = 2;
    private static final Duration FIRST = Duration.ofSeconds(4);
    private static final Duration FAULTS = Duration.ofSeconds(25);
    private static final Duration QUIET = Duration.ofSeconds(7);
    private static final Duration HEALED = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofSeconds(1);

    /** Enough for each client to hold its last lock, one after another. */
    private static final Duration LAST_FOR_NODE = Duration.ofSeconds(15);

    /** Less than the takeover delay, which is the sum of token timeout and consensus timeout. */
    private static final int SHORT_PAUSE_MAX_MS = 2_150;

    /** With {@code silence}, a holder has 1 s to stop. */
    private static final int SILENT_PAUSE_MAX_MS = 1_000;

    private static final int LONG_PAUSE_MAX_MS = 6_000;

    /** The start of a client on a node; a node that restarts has others. */
    record Client(NodeId node, long number) {}

    private record Grant(Mode mode, Place token, Duration since) {}

    private final SimulatedCluster cluster;
    private final boolean hasLongPauses;
    private final boolean isForgetful;
    private final boolean isHeldLong;
    private final TreeMap<String, TreeMap<Long, Grant>> held = new TreeMap<>();
    private final TreeMap<Long, Client> clients = new TreeMap<>();
    private final TreeMap<String, Grant> last = new TreeMap<>();
    private final TreeMap<String, Long> lastHolder = new TreeMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final TreeSet<Long> busy = new TreeSet<>();
    private final List<String> mistakes = new ArrayList<>();
    private final TreeSet<NodeId> knowing = new TreeSet<>();
    private final LockLog log;
    private final RingLog rings;
    private NodeId cutOff;
    private long clientNumbers;
    private boolean isClosed;
    private boolean mayHaveStoodAside;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    LockHistory(final SimulatedCluster cluster, final boolean hasLongPauses) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        this.hasLongPauses = hasLongPauses;
        log = new LockLog(cluster);
        rings = new RingLog(cluster, knowing::contains);
        isForgetful = cluster.random().nextBoolean();
        isHeldLong = cluster.random().nextBoolean();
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
    public List<String> run() {
        return run(tables -> {
            final int pauseMaxMs = hasLongPauses ? LONG_PAUSE_MAX_MS : shortPauseMaxMs();
            if (isHeldLong) {
                cutOffAHolder(tables, pauseMaxMs);
            }
            final CarefulFaults faults = new CarefulFaults(cluster, node -> !isForgetful, pauseMaxMs)
                    .with(variation)
                    .withClockJumps()
                    .aimedAtAgreements();
            // A replica that stands aside loses its locks, and no longer knows the table.
            mayHaveStoodAside = variation.hasBlockedReplicas();
            faults.inject(FAULTS, () -> cluster.runFor(QUIET));
            counts.putAll(faults.counts());
        });
    }

    private int shortPauseMaxMs() {
        return variation.silenceMs() > 0 ? SILENT_PAUSE_MAX_MS : SHORT_PAUSE_MAX_MS;
    }

    /** Runs the history with other faults, after which the cluster must be healed and all nodes started. */
    List<String> run(final Consumer<PerNode<LockTable.Command>> faults) {
        final PerNode<LockTable.Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        for (int i = 0; i < CLIENTS_OF_NODE; i++) {
            cluster.spawnOnEach("client-" + i, node -> {
                final Client client = new Client(node.self(), ++clientNumbers);
                knowing.remove(node.self());
                clients.put(client.number(), client);
                return LockClient.create(client, tables.on(node.self().value()), this);
            });
        }
        cluster.start().awaitOneRing().runFor(FIRST);
        final long before = counts.getOrDefault("grants", 0L);
        faults.accept(tables);
        counts.put("grants under faults", counts.getOrDefault("grants", 0L) - before);
        cluster.awaitOneRing().runFor(HEALED);
        isClosed = true;
        removeCrashed();
        final Duration end =
                cluster.now().plus(LAST_FOR_NODE.multipliedBy(cluster.all().size()));
        while (!busy.isEmpty() && cluster.now().compareTo(end) < 0) {
            cluster.runFor(SOON);
        }
        cluster.runFor(SOON);
        expectFree(tables);
        expectGrants(tables);
        counts.putAll(rings.counts());
        mistakes.addAll(log.check());
        return mistakes;
    }

    /**
     * Random faults seldom outlast both a holder and the takeover delay. Here a node is cut off and paused, and its
     * clients release nothing, until the others have its locks.
     */
    private void cutOffAHolder(final PerNode<LockTable.Command> tables, final int pauseMaxMs) {
        final String key = name(random().nextInt(KEYS));
        final TreeMap<Long, Grant> holders = held.getOrDefault(key, new TreeMap<>());
        if (holders.isEmpty() || cluster.all().size() < 3) {
            return;
        }
        count("faults: holders cut off");
        cutOff = clients.get(holders.firstKey()).node();
        final NodeSet others = cluster.all().minus(cutOff);
        final long unpausedMs = random().nextLong(SOON.toMillis());
        cluster.partition(others).runFor(Duration.ofMillis(unpausedMs));
        // The takeover delay runs from the cut, so a short pause must end within what is left of it.
        final long pauseMs = 1L + random().nextInt(pauseMaxMs);
        cluster.pause(
                cutOff.value(),
                Duration.ofMillis(hasLongPauses ? pauseMs : Math.min(pauseMs, pauseMaxMs - unpausedMs)));
        cluster.runFor(QUIET);
        if (stateOf(tables, others.asList().get(0), key).holders().contains(cutOff)) {
            mistakes.add("Takeover: " + key + " still belongs to node " + cutOff + ", which is cut off");
        }
        cutOff = null;
        cluster.join();
    }

    private LockTable.State stateOf(final PerNode<LockTable.Command> tables, final NodeId node, final String key) {
        final Probe<LockTable.State> state = cluster.probe(LockTable.State.class);
        tables.tell(node.value(), new LockTable.GetState(key, state.ref()));
        return state.await(1, SOON).get(0);
    }

    /** All clients have finished, so nothing may be left in the table. */
    private void expectFree(final PerNode<LockTable.Command> tables) {
        removeCrashed();
        if (!busy.isEmpty()) {
            mistakes.add("Answers: clients " + busy.stream().map(clients::get).toList() + " still wait at the end");
        }
        for (final NodeId node : cluster.all()) {
            for (int key = 0; key < KEYS; key++) {
                final LockTable.State state = stateOf(tables, node, name(key));
                if (!state.equals(new LockTable.State(Role.SERVING, List.of(), 0))) {
                    mistakes.add("Free: at the end lock " + name(key) + " is " + state + " on node " + node);
                }
            }
        }
    }

    /** A lock that looks free could still wait for a lost holder. */
    private void expectGrants(final PerNode<LockTable.Command> tables) {
        final Probe<LockTable.Event> owner = cluster.probe(LockTable.Event.class);
        for (int key = 0; key < KEYS; key++) {
            tables.tell(1, new LockTable.Acquire(name(key), Mode.EXCLUSIVE, Duration.ZERO, owner.ref()));
        }
        if (!owner.await(KEYS, SOON).stream().allMatch(LockTable.Granted.class::isInstance)) {
            mistakes.add("Progress: at the end, requests for all locks are answered with " + owner.received());
        }
    }

    static String name(final int key) {
        return "lock " + key;
    }

    // Called by clients.

    SplittableRandom random() {
        return cluster.random();
    }

    /** Whether clients hold their locks for seconds, so that their nodes are often lost meanwhile. */
    boolean isHeldLong() {
        return isHeldLong;
    }

    /** Whether the client has to keep this lock until it is told to stop. */
    boolean mustHoldOn(final Client client, final String key) {
        return client.node().equals(cutOff)
                && held.getOrDefault(key, new TreeMap<>()).containsKey(client.number());
    }

    boolean isClosed() {
        return isClosed;
    }

    void requested(final Client client, final String key, final Mode mode) {
        log.requested(client, key, mode);
        busy.add(client.number());
    }

    void answered(final Client client, final String what) {
        count(what);
        busy.remove(client.number());
        if (log.isOpen(client)) {
            log.answered(client);
        } else {
            mistakes.add("Answers: " + client + " is answered without a request: " + what);
        }
    }

    void granted(final Client client, final String key, final Mode mode, final Place token) {
        count("grants");
        knowing.add(client.node());
        log.granted(client, token);
        removeCrashed();
        final Grant grant = new Grant(mode, token, cluster.now());
        final Grant before = last.put(key, grant);
        final boolean isAgain = Long.valueOf(client.number()).equals(lastHolder.put(key, client.number()));
        if (before != null && !isInOrder(before, grant, isAgain)) {
            mistakes.add("Fencing: " + client + " is granted " + key + " with " + grant + " after " + before);
        }
        final TreeMap<Long, Grant> holders = held.computeIfAbsent(key, same -> new TreeMap<>());
        holders.forEach((number, other) -> {
            if (number != client.number() && (mode == Mode.EXCLUSIVE || other.mode == Mode.EXCLUSIVE)) {
                count("times that two excluded each other");
                if (!hasLongPauses) {
                    mistakes.add("Exclusion: " + client + " is granted " + key + " with " + grant + ", which "
                            + clients.get(number) + " holds with " + other);
                }
            }
        });
        holders.put(client.number(), grant);
    }

    /** Those that share a lock have one token; otherwise tokens grow, unless a suspended holder continues. */
    private static boolean isInOrder(final Grant before, final Grant grant, final boolean isAgain) {
        final int order = grant.token.compareTo(before.token);
        return order > 0 || (order == 0 && (isAgain || (grant.mode == Mode.SHARED && before.mode == Mode.SHARED)));
    }

    void lost(final Client client, final String key) {
        final RingId since = log.grantedOn(client);
        // A node that is leaving counts as down, and tells its holders so.
        if (since != null
                && cluster.view(client.node().value()).isUp()
                && rings.hasStayed(client.node(), since)
                && !mayHaveStoodAside) {
            mistakes.add("Kept: " + client + " loses " + key + " at " + cluster.now() + ", but was never away");
        }
        ended(client, key);
    }

    void ended(final Client client, final String key) {
        log.stopped(client);
        held.getOrDefault(key, new TreeMap<>()).remove(client.number());
    }

    private void removeCrashed() {
        final TreeMap<String, Long> youngest = new TreeMap<>();
        final TreeSet<Long> there = new TreeSet<>();
        // The last clients that were started on each node are there, if the node is.
        clients.descendingMap().forEach((number, client) -> {
            if (youngest.merge(client.node.toString(), 1L, Long::sum) <= CLIENTS_OF_NODE
                    && cluster.view(client.node.value()).isUp()) {
                there.add(number);
            }
        });
        held.values().forEach(holders -> holders.keySet().retainAll(there));
        busy.retainAll(there);
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
