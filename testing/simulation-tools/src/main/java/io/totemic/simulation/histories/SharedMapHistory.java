/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.Snapshot;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Clients on all nodes use a {@link ReplicatedMap} under faults.
 *
 * <ul>
 *   <li>What they see must be linearizable, with conditional writes and writes of several keys.
 *   <li>So must functions be that share a round, also if some of them throw, time out or are cancelled.
 *   <li>Writers, readers and watchers are told the same version of an entry, and no two writes have the same.
 *   <li>Functions that compete for a counter lose no count.
 *   <li>Nodes that serve have the same entries at the same place.
 *   <li>An entry with a lifetime lives at least that long, and ends when the cluster is healed.
 *   <li>An entry that ends with its node has ended when the node has.
 *   <li>A watcher can follow the map by what it is notified of.
 *   <li>Each operation is answered, unless its node ends.
 * </ul>
 */
final class SharedMapHistory implements History {

    static final Duration LIFETIME = Duration.ofSeconds(4);
    static final String HERE = "here/";
    static final String COUNTER = "counter";
    private static final String TIMED = "timed/";
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration FAULTS = Duration.ofSeconds(20);
    private static final Duration QUIET = Duration.ofSeconds(3);
    private static final Duration HEALED = Duration.ofSeconds(2);
    private static final Duration LAST = Duration.ofSeconds(10);
    private static final int PAUSE_MAX_MS = 3_000;
    private static final int LOG_BYTES = 8_000;
    private static final int THROWING = 4;

    /** A watcher decodes the whole map at one place in this many, and otherwise only what has changed. */
    private static final int COMPARED = 16;

    /** An operation that a client has called. */
    record Call(int number, String client, long calledNs, SharedMapAct act) {}

    private record Timed(Duration called, Place version) {}

    private final SimulatedCluster cluster;
    private final boolean isReadLocally;
    private final TreeMap<Integer, Call> open = new TreeMap<>();
    private final List<Operation<SharedMapAct, Object>> operations = new ArrayList<>();
    private final TreeSet<NodeId> knowing = new TreeSet<>();
    private final TreeSet<NodeId> served = new TreeSet<>();
    private final TreeMap<String, Integer> callsBeforeStart = new TreeMap<>();
    private final TreeMap<NodeId, Long> lastStarts = new TreeMap<>();
    private final TreeMap<NodeId, Map<String, Entry<Long>>> followed = new TreeMap<>();
    private final TreeMap<Place, Map<String, Entry<Long>>> states = new TreeMap<>();
    private final TreeMap<String, Timed> timed = new TreeMap<>();
    private final Map<Long, Place> firstVersions = new HashMap<>();
    private final Map<Place, Long> valuesOfVersions = new HashMap<>();
    private final Set<Long> counted = new HashSet<>();
    private final Map<Long, Place> versions = new HashMap<>();
    private final long[] lastKnown = new long[SharedMapAct.KEYS];
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private final CatchUps catchUps;
    private int calls;
    private long values;
    private boolean isClosed;
    private Variation variation;
    private NodeSet keepers = NodeSet.EMPTY;
    private boolean hasBlackouts;

    /** For this cluster, in which all nodes are down. {@code isReadLocally} plants reads that may be stale. */
    SharedMapHistory(final SimulatedCluster cluster, final boolean isReadLocally) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        this.isReadLocally = isReadLocally;
        catchUps = new CatchUps(cluster, "totemic.map/shared", counts);
    }

    /** Lets one node run a keeper, and no client. Returns this object. */
    SharedMapHistory withKeeper() {
        keepers = KeeperNode.of(cluster);
        return this;
    }

    /** Makes the map durable, and puts it through {@link DurableFaults}. Returns this object. */
    SharedMapHistory withBlackouts() {
        hasBlackouts = true;
        return this;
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
        if (hasBlackouts) {
            // The replicas of a map end only with their nodes, so orders for them are dropped.
            final DurableFaults faults = new DurableFaults(
                    cluster,
                    (node, order) -> {},
                    this::count,
                    () -> served.size() == cluster.all().size());
            return run(
                    MapSettings.of(String.class, Long.class).durable(LOG_BYTES),
                    maps -> faults.inject(FAULTS, new SideFaults(cluster, variation)));
        }
        return run(MapSettings.ofInMemory(String.class, Long.class), maps -> {
            final CarefulFaults faults = new CarefulFaults(cluster, knowing::contains, PAUSE_MAX_MS)
                    .with(variation)
                    .withClockJumps()
                    .aimedAtAgreements();
            faults.inject(FAULTS, () -> cluster.runFor(QUIET));
            counts.putAll(faults.counts());
        });
    }

    /** Runs the history with other faults, after which the cluster must be healed and all nodes started. */
    List<String> run(final MapSettings<String, Long> settings, final Consumer<PerNode<Command<String, Long>>> faults) {
        final RingLog rings = new RingLog(cluster, knowing::contains);
        final PerNode<Command<String, Long>> maps = cluster.spawnOnEach(
                "map",
                node -> keepers.contains(node.self())
                        ? Behaviors.empty()
                        : ReplicatedMap.create(
                                node, "shared", variation.applyTo(settings).withTimeout(PATIENCE)));
        cluster.spawnOnEach("client", node -> {
            knowing.remove(node.self());
            followed.remove(node.self());
            if (keepers.contains(node.self())) {
                KeeperNode.start(node, "shared", () -> onServing(node.self()));
                return Behaviors.empty();
            }
            return SharedMapClient.create(
                    node.self(), MapType.handleOf(maps.on(node.self().value())), this);
        });
        catchUps.mixBuilds();
        cluster.start().awaitOneRing().runFor(FIRST);
        final long before = counts.getOrDefault("operations", 0L);
        faults.accept(maps);
        counts.put("operations under faults", counts.getOrDefault("operations", 0L) - before);
        cluster.awaitOneRing().runFor(HEALED);
        isClosed = true;
        cluster.runFor(LAST);
        final NodeId reader = cluster.all().minus(keepers).asList().get(0);
        readLast(MapType.handleOf(maps.on(reader.value())));
        counts.putAll(rings.counts());
        checkRest(reader);
        final String mistake = new LinearizabilityChecker<>(SharedMapAct.MODEL).mistakeOf(operations);
        if (mistake != null) {
            mistakes.add("Linearizability: " + mistake);
        }
        return mistakes;
    }

    /** The map must serve in the end, with all that was written. */
    private void readLast(final ReplicatedMap<String, Long> map) {
        final Call call = called("last reader", new SharedMapAct(SharedMapAct.Kind.READ, 0, 0, 0, 0));
        final Snapshot<String, Long> last = cluster.await(map.read(), LAST);
        final List<Long> read = IntStream.range(0, SharedMapAct.KEYS)
                .mapToObj(key -> last.get(String.valueOf(key)).map(Entry::value).orElse(0L))
                .toList();
        answered(call, read, null);
    }

    private void checkRest(final NodeId reader) {
        final Map<String, Entry<Long>> first = followed.get(reader);
        for (final NodeId keeper : keepers) {
            final var kept = KeeperNode.revisionsOn(cluster.totemic(keeper.value()), "shared");
            if (kept.isEmpty() || !kept.equals(KeeperNode.revisionsOn(cluster.totemic(reader.value()), "shared"))) {
                mistakes.add("Rest: at the end the keeper has " + kept + ", and node " + reader + " " + first);
            }
        }
        for (final NodeId node : cluster.all().minus(keepers)) {
            if (!first.equals(followed.get(node))) {
                mistakes.add("Rest: at the end node " + node + " has " + followed.get(node) + ", and node " + reader
                        + " " + first);
            }
        }
        first.forEach((key, entry) -> {
            if (key.startsWith(TIMED)) {
                mistakes.add("Lifetime: " + key + " has not ended");
            } else if (key.startsWith(HERE)
                    && !entry.value()
                            .equals(lastStarts.get(NodeId.of(Integer.parseInt(key.substring(HERE.length())))))) {
                mistakes.add("WhileHere: " + key + " is there, but its client has ended");
            }
        });
        for (final Call call : open.values()) {
            if (call.number() > callsBeforeStart.get(call.client())) {
                mistakes.add("Answers: not answered at the end: " + call);
            }
            operations.add(Operation.unanswered(call.client(), call.calledNs(), call.act()));
        }
    }

    // What watchers are notified of.

    void whole(final NodeId node, final Snapshot<String, Long> map) {
        onServing(node);
        followed.put(node, map.toMap());
        checkServed(node, map);
    }

    private void onServing(final NodeId node) {
        knowing.add(node);
        served.add(node);
        catchUps.onServing(node);
    }

    void changed(final NodeId node, final Set<?> keys, final Snapshot<String, Long> map) {
        final Map<String, Entry<Long>> following = followed.get(node);
        for (final Object key : keys) {
            map.get((String) key)
                    .ifPresentOrElse(entry -> following.put((String) key, entry), () -> following.remove(key));
        }
        if (following.size() != map.size() || (map.place().index() % COMPARED == 0 && !following.equals(map.toMap()))) {
            mistakes.add("Watcher: node " + node + " follows to " + following + ", but the map is " + map.toMap());
        }
        checkServed(node, map);
    }

    private void checkServed(final NodeId node, final Snapshot<String, Long> map) {
        final Map<String, Entry<Long>> entries = followed.get(node);
        final Map<String, Entry<Long>> other = states.computeIfAbsent(map.place(), place -> new HashMap<>(entries));
        if (!other.equals(entries)) {
            mistakes.add(
                    "OneState: node " + node + " has " + entries + " at " + map.place() + ", another one " + other);
        }
        IntStream.range(0, SharedMapAct.KEYS)
                .mapToObj(key -> entries.get(String.valueOf(key)))
                .filter(Objects::nonNull)
                .forEach(entry -> checkVersion(entry.value(), entry.version()));
        final Duration longAgo = cluster.now().minus(LIFETIME);
        timed.values().removeIf(written -> written.called.compareTo(longAgo) <= 0);
        timed.forEach((key, written) -> {
            if (!entries.containsKey(key) && map.place().compareTo(written.version) >= 0) {
                mistakes.add("Lifetime: " + key + ", written after " + written.called + ", has ended on node " + node
                        + " at " + cluster.now());
            }
        });
    }

    // What clients do.

    SplittableRandom random() {
        return cluster.random();
    }

    Duration now() {
        return cluster.now();
    }

    boolean isClosed() {
        return isClosed;
    }

    boolean isReadLocally() {
        return isReadLocally;
    }

    /** A number for the client that starts on this node. */
    long started(final NodeId node) {
        callsBeforeStart.put("client " + node, calls);
        lastStarts.put(node, ++values);
        return values;
    }

    String nextTimedKey() {
        count("entries with a lifetime");
        return TIMED + ++values;
    }

    void timedWritten(final String key, final Duration called, final Place version) {
        if (version != null) {
            timed.put(key, new Timed(called, version));
        }
    }

    /** A function has raised the counter to this entry; null if the call has failed. */
    void counted(final Entry<Long> entry, final int attempts) {
        if (entry != null && !counted.add(entry.value())) {
            mistakes.add("Functions: two of them have counted to " + entry.value());
        }
        if (attempts > 2) {
            count("functions that lost twice");
        }
    }

    SharedMapAct nextAct() {
        final SplittableRandom random = cluster.random();
        final SharedMapAct.Kind[] kinds = SharedMapAct.Kind.values();
        final int key = random.nextInt(SharedMapAct.KEYS);
        return new SharedMapAct(
                kinds[random.nextInt(kinds.length)], key, (key + 1) % SharedMapAct.KEYS, lastKnown[key], ++values);
    }

    SharedMapAct nextFunction(final int key) {
        count("functions called together");
        return new SharedMapAct(
                random().nextInt(THROWING) == 0 ? SharedMapAct.Kind.THROW : SharedMapAct.Kind.UPDATE,
                key,
                key,
                0,
                ++values);
    }

    Call called(final String client, final SharedMapAct act) {
        final Call call = new Call(++calls, client, cluster.now().toNanos(), act);
        open.put(call.number(), call);
        return call;
    }

    /** A client has seen that this value has this version. */
    void known(final long value, final Place version) {
        versions.put(value, version);
        checkVersion(value, version);
    }

    private void checkVersion(final long value, final Place version) {
        final Place first = firstVersions.putIfAbsent(value, version);
        if (first != null && !first.equals(version)) {
            mistakes.add("Versions: value " + value + " was written once, but has " + first + " and " + version);
        }
        final Long other = valuesOfVersions.putIfAbsent(version, value);
        if (other != null && other != value) {
            mistakes.add("Versions: the values " + other + " and " + value + " both have " + version);
        }
    }

    Place versionOf(final long value) {
        return versions.getOrDefault(value, Place.NONE);
    }

    void answered(final Call call, final Object output, final Throwable failure) {
        open.remove(call.number());
        final SharedMapAct act = call.act();
        if (failure == null) {
            count("operations");
            operations.add(new Operation<>(
                    call.client(), call.calledNs(), cluster.now().toNanos(), act, output));
            final long value = output instanceof Long read ? read : act.value();
            if (versions.containsKey(value)) {
                lastKnown[act.key()] = value;
            }
        } else if (failure.getCause() instanceof CancellationException) {
            count("cancelled");
            operations.add(Operation.unanswered(call.client(), call.calledNs(), act));
        } else if (((NotDoneException) failure.getCause()).reason() == Reason.UNKNOWN) {
            count("unknown");
            operations.add(Operation.unanswered(call.client(), call.calledNs(), act));
        } else {
            count("refused");
        }
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
