/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Leased reads of one entry, under partitions, pauses, quick restarts and drifting clocks. As soon as a client has seen
 * a new version, clients on all nodes read, also on those whose actors are paused.
 *
 * <p>Each write has a value of its own, so the history is linearizable if the order of versions is a linearization: no
 * answer is older than one that was given before its call, and a version always has the same value.
 */
final class LeasedReadHistory implements History {

    private static final String KEY = "it";
    private static final int FAULTS = 2;
    private static final int REST_MAX_MS = 400;
    private static final Duration CALM = Duration.ofMillis(300);

    /** Longer than the others need to continue without a node. */
    private static final Duration AWAY = Duration.ofMillis(2_800);

    private static final Duration LAST = Duration.ofSeconds(30);

    /** Then the slowest clock has nine tenths of the rate of the fastest. */
    private static final int DRIFT_PER_MILLE = 111;

    private enum Fault {
        PARTITION,
        PAUSE,
        DEAF,
        SLOW_LINK,
        LEAVE,
        RESTART_OF_THE_OTHERS
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final boolean isDurable;
    private final TreeMap<NodeId, ReplicatedMap<String, Long>> maps = new TreeMap<>();
    private final Map<Place, Long> values = new HashMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private Place latest = Place.NONE;
    private long writes;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    LeasedReadHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        random = cluster.random();
        isDurable = random.nextBoolean();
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
        final MapSettings<String, Long> inMemory = MapSettings.ofInMemory(String.class, Long.class);
        final MapSettings<String, Long> settings = (isDurable ? inMemory.durable() : inMemory).withLeasedReads();
        cluster.all().forEach(node -> cluster.host(node.value()).drift(random.nextBoolean() ? 0 : DRIFT_PER_MILLE));
        cluster.spawnOnEach(
                "client",
                node -> Behaviors.<Void>setup(context -> {
                    maps.put(node.self(), ReplicatedMap.open(node, "leased", settings));
                    return Behaviors.empty();
                }));
        recover();
        final SideFaults side = new SideFaults(cluster, variation);
        for (int i = 0; i < FAULTS; i++) {
            final Fault fault = Fault.values()[
                    i == 0 ? random.nextInt(2) : random.nextInt(Fault.values().length - (isDurable ? 0 : 1))];
            count("faults: " + fault.name().toLowerCase(Locale.ROOT).replace('_', ' '));
            side.step();
            inject(fault, anyOf(cluster.all()));
            recover();
        }
        maps.values().forEach(map -> cluster.await(read(map), LAST));
        return mistakes;
    }

    private void inject(final Fault fault, final NodeId node) {
        final NodeSet others = cluster.all().minus(node);
        switch (fault) {
            case PARTITION -> cluster.partition(others);
            case PAUSE -> cluster.pause(node.value(), random.nextBoolean() ? AWAY : CALM);
            case DEAF -> cluster.cut(others, NodeSet.of(node));
            case SLOW_LINK -> cluster.degrade(others, NodeSet.of(node), LinkConditions.ROUGH.losing(100));
            case LEAVE -> cluster.leave(node.value());
            case RESTART_OF_THE_OTHERS -> {
                others.forEach(other -> cluster.crash(other.value()));
                cluster.partition(others).start();
            }
        }
        call(fault == Fault.SLOW_LINK || fault == Fault.LEAVE ? CALM : AWAY, others);
    }

    private void recover() {
        cluster.heal().start().awaitOneRing();
        cluster.runUntil(
                "all nodes serve",
                () -> maps.values().stream().allMatch(map -> map.local().isServing()),
                LAST);
        call(CALM, cluster.all());
        if (random.nextBoolean()) {
            // The fault meets a write that is under way.
            write(maps.get(anyOf(cluster.all())));
            cluster.runFor(Duration.ofNanos(random.nextInt(2_000_000)));
        }
    }

    private void call(final Duration duration, final NodeSet writers) {
        final Duration end = cluster.now().plus(duration);
        while (cluster.now().compareTo(end) < 0) {
            write(maps.get(anyOf(writers)));
            cluster.runFor(Duration.ofNanos(random.nextInt(3_000_000)));
            readEverywhere();
            cluster.runFor(Duration.ofMillis(random.nextInt(REST_MAX_MS)));
            readEverywhere();
        }
    }

    private void write(final ReplicatedMap<String, Long> map) {
        final Place before = latest;
        final long value = ++writes;
        map.put(KEY, value).thenAccept(version -> {
            count("writes");
            check(version.compareTo(before) > 0, "a write has version " + version + ", and began after " + before);
            onSeen(new Entry<>(value, version));
        });
    }

    private void readEverywhere() {
        cluster.up().forEach(node -> read(maps.get(node)));
    }

    private CompletionStage<Entry<Long>> read(final ReplicatedMap<String, Long> map) {
        final Place before = latest;
        final CompletionStage<Optional<Entry<Long>>> answer = map.get(KEY);
        final boolean isAtOnce = answer.toCompletableFuture().isDone();
        return answer.thenApply(found -> {
            final Entry<Long> entry = found.orElse(new Entry<>(0L, Place.NONE));
            count(isAtOnce ? "reads at once" : "reads that waited");
            check(entry.version().compareTo(before) >= 0, "a read has " + entry + ", and began after " + before);
            onSeen(entry);
            return entry;
        });
    }

    private void onSeen(final Entry<Long> entry) {
        final Long other = values.putIfAbsent(entry.version(), entry.value());
        check(other == null || other.equals(entry.value()), entry + " also had the value " + other);
        if (entry.version().compareTo(latest) > 0) {
            latest = entry.version();
            readEverywhere();
        }
    }

    /** Only the first mistake is noted: the others follow from it. */
    private void check(final boolean holds, final String mistake) {
        if (!holds && mistakes.isEmpty()) {
            mistakes.add("Linearizability: " + mistake + ", after " + cluster.now());
        }
    }

    private NodeId anyOf(final NodeSet nodes) {
        return nodes.asList().get(random.nextInt(nodes.size()));
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
