/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.config.ClusterConfig;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.NodeView;
import io.totemic.simulation.faults.Sickness;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.BadPorts;
import io.totemic.simulation.schedule.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Checks liveness while faults last. A minority of the nodes falls sick and stays so. The healthy majority must go on
 * serving, must stay together, and must name the nodes that it cannot work with. When the faults end at last, all nodes
 * must return without another long gap.
 */
final class SickHistory implements History {

    private static final int SILENCE_MS = 900;

    /** The longest time without a write if {@code silence} is 900 ms. */
    private static final Duration GAP_WITH_SILENCE = Duration.ofSeconds(3);

    /**
     * A new ring needs about so many rotations until its maps serve, and a member that is far away slows each of them.
     */
    private static final int ROTATIONS_FOR_A_RING = 24;

    private static final String LONG_VALUE = "x".repeat(100_000);
    private static final Duration BETWEEN_LONG_WRITES = Duration.ofSeconds(3);

    private static final Duration START = Duration.ofMinutes(1);
    private static final Duration RETURN = Duration.ofMinutes(3);
    private static final Duration NAMED_WITHIN = Duration.ofMinutes(1);

    /** A node with one of these may stay a member. A congested port shows only beside others, so it comes twice. */
    private static final List<Sickness> MILD = List.of(
            Sickness.CONGESTED_PORT,
            Sickness.CONGESTED_PORT,
            Sickness.LATE_LINK,
            Sickness.LATE_STREAM,
            Sickness.LOSSY_LINK,
            Sickness.SLOW_DISK);

    /** What else happens while the minority is sick. Each forces a new ring. */
    private enum Event {
        NOTHING,
        HEALTHY_NODE_RESTARTS,
        SICK_NODE_RESTARTS,
        SICK_NODES_ARE_CUT_OFF_BRIEFLY
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final boolean hasMildPair;
    private final boolean hasSilence;
    private final boolean hasDefaultTimers;
    private final TreeMap<NodeId, Sickness> sick = new TreeMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<Long> gapsNs = new ArrayList<>();
    private final boolean isDurable;

    /** What nodes that are far away, but near enough to stay members, add to a rotation of the token. */
    private Duration distance = Duration.ZERO;

    private Variation variation;
    private ClusterConfig config;
    private Event event = Event.NOTHING;

    /** For this cluster, in which all nodes are down. */
    SickHistory(final SimulatedCluster cluster, final boolean hasMildPair) {
        this.cluster = cluster;
        this.hasMildPair = hasMildPair;
        random = cluster.random();
        hasSilence = random.nextInt(4) > 0;
        hasDefaultTimers = random.nextInt(3) > 0;
        isDurable = random.nextBoolean();
        variation = Variation.plain(cluster.all().size());
        count(hasSilence ? "runs with silence" : "runs without silence");
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    private void configure() {
        final SortedMap<String, String> keys = variation.keys();
        if (hasSilence) {
            keys.put(Scenario.SILENCE, Integer.toString(SILENCE_MS));
        }
        if (hasDefaultTimers) {
            keys.putAll(Map.of("token", "3000", "token_coefficient", "650"));
        }
        if (hasDefaultTimers && (!hasSilence || hasMildPair || Variation.hasLongFrames(cluster.seed()))) {
            keys.put("netmtu", BadPorts.LONG_FRAMES);
        }
        config = ClusterSettings.withShortTimeouts(cluster.all().size(), keys).cluster();
        cluster.all().forEach(node -> cluster.host(node.value()).edit(config));
        story.add(keys + (isDurable ? ", durable" : ", in memory"));
    }

    @Override
    public List<String> run() {
        configure();
        final MapSettings<String, String> inMemory =
                variation.applyTo(MapSettings.ofInMemory(String.class, String.class));
        final MapSettings<String, String> settings = isDurable ? inMemory.durable() : inMemory;
        final ServicePerNode<ReplicatedMap<String, String>> maps =
                cluster.openOnEach(node -> ReplicatedMap.open(node, "orders", settings));
        cluster.start().awaitOneRing(START);
        cluster.all().forEach(node -> cluster.await(maps.on(node.value()).put("first", ""), START));
        final ServiceWatch service = new ServiceWatch(cluster, maps);
        final Duration phase = allowedGap().multipliedBy(2).plusSeconds(2);
        final NodeSet healthy = chooseSickNodes();
        // Long enough for the promises that the nodes assume after their start to end.
        cluster.runFor(Duration.ofMillis(config.totem().consensusMs()));
        final Optional<AbandonedLock> abandoned = sick.size() == 1 && sick.containsValue(Sickness.BLOCKED_REPLICAS)
                ? Optional.of(new AbandonedLock(cluster, sick.firstKey(), healthy.get(0), START))
                : Optional.empty();
        final Duration healthyFor = Duration.ofMillis(1 + random.nextInt(1000));
        if (!sick.isEmpty() && cluster.seed() % 2 == 0) {
            makeSequencer(maps.on(sick.firstKey().value()), healthyFor);
        }
        service.watch(healthy);
        service.runFor(healthyFor);
        final Duration hang = phase.multipliedBy(3);
        sick.forEach((node, sickness) -> {
            final Sickness.Course course =
                    hasMildPair ? sickness.inflictMildly(cluster, node) : sickness.inflict(cluster, node, hang);
            story.add(course.description() + " from " + cluster.now());
            if (course.delay().compareTo(toleratedRoundTrip()) <= 0) {
                distance = distance.plus(course.delay());
            }
            count("faults: " + sickness);
        });
        abandoned.ifPresent(AbandonedLock::passOn);
        if (sick.containsValue(Sickness.CONGESTED_PORT)) {
            runWithLongWrites(maps.on(healthy.get(0).value()), healthy, service, phase);
        } else {
            service.runFor(phase);
        }
        abandoned.flatMap(AbandonedLock::mistake).ifPresent(mistakes::add);
        awaitName(healthy, service);
        disturb(healthy, service, phase);
        service.runFor(phase);
        checkNames(healthy);
        story.add("healed at " + cluster.now());
        cluster.heal().start();
        if (!service.runUntil(this::isWhole, hang.plus(RETURN))) {
            mistakes.add("Return: the nodes are not one healthy ring " + RETURN + " after the repair");
        }
        service.runFor(Duration.ofSeconds(1));
        judge(service);
        // The timers are not those by which the checkers of liveness would measure.
        cluster.heal();
        return mistakes.stream()
                .map(each -> each + "; " + String.join("; ", story))
                .toList();
    }

    /** Short frames pass any port. Without silence, congestion must cost no node its membership. */
    private void runWithLongWrites(
            final ReplicatedMap<String, String> map,
            final NodeSet healthy,
            final ServiceWatch service,
            final Duration phase) {
        final boolean mustAllStay = !hasSilence && sick.size() == 1 && hasDefaultTimers;
        service.watch(mustAllStay ? cluster.all() : healthy);
        for (final Duration end = cluster.now().plus(phase); cluster.now().compareTo(end) < 0; ) {
            final CompletableFuture<?> write = map.put("long", LONG_VALUE).toCompletableFuture();
            service.runFor(BETWEEN_LONG_WRITES);
            service.runUntil(write::isDone, phase);
        }
        service.watch(healthy);
    }

    /** Writes to this map before anybody else does, and goes on until a second after the sickness has begun. */
    @SuppressWarnings("FutureReturnValueIgnored") // the writes of a sick node may wait for ever
    private void makeSequencer(final ReplicatedMap<String, String> map, final Duration healthyFor) {
        count("runs with a sick sequencer");
        final Duration end = cluster.now().plus(healthyFor).plusSeconds(2);
        cluster.every(Duration.ofMillis(100), () -> {
            if (cluster.now().compareTo(end) < 0) {
                map.put("first", "");
            }
        });
        cluster.runFor(Duration.ofSeconds(1));
    }

    /** Returns the others. */
    private NodeSet chooseSickNodes() {
        NodeSet healthy = cluster.all();
        final int most = (healthy.size() - 1) / 2;
        final int count = hasMildPair || most == 0 ? Math.min(2, most) : 1 + random.nextInt(most);
        for (int left = count; left > 0; left--) {
            final NodeId node = any(healthy.asList());
            sick.put(node, any(hasMildPair ? MILD : List.of(Sickness.values())));
            healthy = healthy.minus(node);
        }
        return healthy;
    }

    private void disturb(final NodeSet healthy, final ServiceWatch service, final Duration atMost) {
        event = sick.isEmpty() ? Event.NOTHING : any(List.of(Event.values()));
        final NodeId node = any(event == Event.SICK_NODE_RESTARTS ? List.copyOf(sick.keySet()) : healthy.asList());
        story.add(event + " (node " + node + ") at " + cluster.now());
        count("events: " + event.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        switch (event) {
            case NOTHING -> {}
            case SICK_NODE_RESTARTS -> cluster.kill(node.value()).start(node.value());
            case SICK_NODES_ARE_CUT_OFF_BRIEFLY -> {
                cluster.partition(healthy, cluster.all().minus(healthy));
                service.runFor(Duration.ofMillis(1 + random.nextInt(5000)));
                cluster.join();
            }
            case HEALTHY_NODE_RESTARTS -> restart(node, healthy, service, atMost);
        }
    }

    private void restart(final NodeId node, final NodeSet healthy, final ServiceWatch service, final Duration atMost) {
        final NodeSet others = healthy.minus(node);
        final boolean isMajorityLeft = 2 * others.size() > cluster.all().size();
        if (!isMajorityLeft && !isDurable) {
            // The restart would leave only a minority with the state, which rightly refuses to serve.
            return;
        }
        service.watch(isMajorityLeft ? others : NodeSet.EMPTY);
        cluster.kill(node.value());
        service.runFor(Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 3000 : 100)));
        cluster.start(node.value());
        // A mild delay keeps its node in the ring, where it slows both the loss and the return.
        final Duration slowness =
                hasMildPair ? distance.multipliedBy(ROTATIONS_FOR_A_RING * ringChanges()) : Duration.ZERO;
        final Duration limit =
                atMost.plusMillis(2L * config.totem().consensusMs()).plus(slowness);
        if (!service.runUntil(() -> healthy.asList().stream().allMatch(each -> serves(each, healthy)), limit)) {
            mistakes.add("Service: the healthy nodes do not all serve " + limit + " after the restart");
        }
        service.watch(healthy);
    }

    private boolean serves(final NodeId node, final NodeSet with) {
        final NodeView view = cluster.view(node.value());
        return view.isQuorate()
                && with.isSubsetOf(view.members())
                && cluster.totemic(node.value()).replicas().areServing();
    }

    private void checkNames(final NodeSet healthy) {
        for (final NodeId witness : healthy) {
            final NodeSet named = sickNodesOf(witness);
            if (!named.and(healthy).isEmpty()) {
                mistakes.add("Names: node " + witness + " calls the healthy nodes " + named.and(healthy) + " sick");
            }
            sick.forEach((node, sickness) -> {
                // The fault of a second node may replace that of the path between the two, which then carries the
                // frames.
                if (sick.size() == 1 && sickness.breaksAStream() && !named.contains(node)) {
                    mistakes.add("Names: node " + witness + " does not call node " + node + " sick");
                }
            });
        }
    }

    /** A node with a broken stream must be named before a new ring needs that stream. */
    private void awaitName(final NodeSet healthy, final ServiceWatch service) {
        if (sick.size() != 1) {
            return;
        }
        final NodeId node = sick.firstKey();
        final boolean isBroken = sick.get(node).breaksAStream() || sick.get(node) == Sickness.LOST_LONG_DATA;
        if (isBroken && !service.runUntil(() -> sickNodesOf(healthy.get(0)).contains(node), NAMED_WITHIN)) {
            mistakes.add("Names: node " + node + " is not called sick although one of its streams is broken");
        }
    }

    private NodeSet sickNodesOf(final NodeId node) {
        return NodeSet.copyOf(
                cluster.await(cluster.totemic(node.value()).view(), START).membership().sickNodes().stream()
                        .map(SickNode::node)
                        .toList());
    }

    private boolean isWhole() {
        return cluster.all().asList().stream().allMatch(node -> serves(node, cluster.all()))
                && cluster.all().asList().stream()
                        .allMatch(node -> sickNodesOf(node).isEmpty());
    }

    private void judge(final ServiceWatch service) {
        counts.merge("writes", service.writes(), Long::sum);
        if (hasSilence) {
            gapsNs.add(service.longestGap().toNanos());
        }

        final Duration allowed = allowedGap()
                .multipliedBy(deadlines())
                .plus(distance.multipliedBy(ROTATIONS_FOR_A_RING * ringChanges()));
        if (service.longestGap().compareTo(allowed) > 0) {
            mistakes.add("Service: no write for " + service.longestGap() + " " + service.longestGapPlace() + ", where "
                    + allowed + " is allowed");
        }
        service.exclusions().forEach(exclusion -> mistakes.add("Healthy: " + exclusion));
    }

    /**
     * Some faults show only when the ring has got past another one, so their deadlines add up. Random loss takes two,
     * because it is a matter of chance when enough beacons have been lost.
     */
    private long deadlines() {
        return Math.max(
                1,
                sick.values().stream()
                        .mapToLong(each -> each.losesFramesByChance() ? 2 : 1)
                        .sum());
    }

    /** How many changes of the ring in a row a distant member may slow. A restart is two: a loss and a return. */
    private long ringChanges() {
        if (event == Event.HEALTHY_NODE_RESTARTS) {
            return 2;
        }
        return event != Event.NOTHING || sick.size() > 1 ? 1 : 0;
    }

    /** Without silence, a late member stays for as long as the token comes round in time. */
    private Duration toleratedRoundTrip() {
        return Duration.ofMillis(hasSilence ? SILENCE_MS / 3 : config.totem().tokenMs());
    }

    /**
     * Without silence, a fault is noticed within {@code token} and {@code consensus}, and promises last as long again.
     */
    private Duration allowedGap() {
        return hasSilence
                ? GAP_WITH_SILENCE
                : Duration.ofMillis(
                        2L * (config.totem().tokenMs() + config.totem().consensusMs()));
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
    }

    /** The longest gap in writes of each run with silence. */
    @Override
    public List<Long> failOversNs() {
        return gapsNs;
    }

    private <T> T any(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
