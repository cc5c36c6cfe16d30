/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.MapStore;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.Subscription;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.queue.Due;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.Redelivery;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.PreviousRelease;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Entries, jobs and events wait for minutes in states that are seldom written, so that their ticks are put off. Nodes
 * crash, leave, are cut off, and return with the previous release. Every third seed has no faults.
 *
 * <ul>
 *   <li>Early: nothing ends before its time.
 *   <li>Late: everything ends within 3 s after its time, plus what the faults meanwhile may have cost.
 *   <li>Limit: all nodes end with the limit that was set last.
 * </ul>
 */
final class WaitingHistory implements History {

    private static final String NAME = "waiting";
    private static final List<Integer> WAITS_S = List.of(2, 100, 200, 300, 300);
    private static final int AGE_S = 200;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration WRITING = Duration.ofMinutes(3);
    private static final Duration PUNCTUAL = Duration.ofSeconds(3);
    private static final Duration LAST = Duration.ofSeconds(90);

    /** The ticks that may be put off for the longest wait, and the start of the replicas. */
    private static final Duration LOST_BY_FAULT = Duration.ofSeconds(300 / 32 + 3);

    private record Services(ReplicatedMap<String, String> map, WorkQueue<String> queue, Topic<String> topic) {}

    private record Fault(Duration endedAt, Duration cost) {}

    private record Wait(String name, Duration calledAt, Duration confirmedAt, Duration length) {}

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final Map<Place, Wait> entries = new TreeMap<>();
    private final TreeMap<Place, Wait> events = new TreeMap<>();
    private final Map<String, Wait> jobs = new TreeMap<>();
    private ServicePerNode<Services> services;
    private Duration faultSince;
    private long limitBytes;
    private long calls;

    WaitingHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random().split();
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
    public List<String> run() {
        services = cluster.openOnEach(this::open);
        cluster.start().runUntil("all states serve", this::allServe, LAST);
        final int stepsPerWrite = random.nextInt(10, 150);
        cluster.every(STEP, () -> {
            if (cluster.now().compareTo(WRITING) < 0 && random.nextInt(stepsPerWrite) == 0) {
                anyRunning().ifPresent(this::write);
            }
            anyRunning().ifPresent(this::look);
        });
        while (cluster.now().compareTo(WRITING.multipliedBy(2)) < 0) {
            cluster.runFor(Duration.ofMillis(random.nextInt(10_000, 70_000)));
            setLimit();
            if (cluster.seed() % 3 != 0) {
                injectFault();
            }
        }
        cluster.runUntil(
                "all waits are over",
                () -> entries.isEmpty() && jobs.isEmpty() && events.isEmpty(),
                WRITING.multipliedBy(4));
        checkLimits();
        return mistakes;
    }

    private Services open(final TotemicNode node) {
        final WorkQueue<String> queue = ReplicatedQueue.open(node, NAME, QueueSettings.of(String.class));
        final Redelivery timed =
                Redelivery.DEFAULT.withAckWait(Duration.ofSeconds(30)).withMaxAttempts(5);
        queue.consume(
                4, timed, job -> Optional.ofNullable(jobs.remove(job.value())).ifPresent(this::onEnded));
        return new Services(
                ReplicatedMap.open(node, NAME, MapSettings.of(String.class, String.class)),
                queue,
                ReplicatedTopic.open(node, NAME, TopicSettings.of(String.class).withMaxAge(Duration.ofSeconds(AGE_S))));
    }

    private boolean allServe() {
        return cluster.up().equals(cluster.all())
                && cluster.all().asList().stream()
                        .allMatch(
                                node -> cluster.totemic(node.value()).replicas().areServing());
    }

    private Optional<Services> anyRunning() {
        final List<NodeId> up = cluster.up().asList();
        return up.isEmpty()
                ? Optional.empty()
                : Optional.of(services.on(up.get(random.nextInt(up.size())).value()));
    }

    private void write(final Services on) {
        final Duration calledAt = cluster.now();
        final Duration length = Duration.ofSeconds(WAITS_S.get(random.nextInt(WAITS_S.size())));
        final String name = "call " + ++calls;
        final Function<Duration, Wait> confirmed = time -> new Wait(name, calledAt, cluster.now(), time);
        switch (random.nextInt(4)) {
            case 0 ->
                on.map
                        .put(name, "", Lifetime.ttl(length))
                        .thenAccept(place -> entries.put(place, confirmed.apply(length)));
            case 1 ->
                on.queue.put(name, name, Due.after(length)).thenAccept(isAdded -> {
                    // After a slow answer, the job may have run already.
                    if (cluster.now().minus(calledAt).compareTo(length) < 0) {
                        jobs.put(name, confirmed.apply(length));
                    }
                });
            case 2 ->
                on.topic
                        .publish("", name)
                        .thenAccept(place -> events.put(place, confirmed.apply(Duration.ofSeconds(AGE_S))));
            default -> on.map.put("without a TTL", name);
        }
    }

    private void look(final Services on) {
        final Snapshot<String, String> map = on.map.local();
        for (final Place written : List.copyOf(entries.keySet())) {
            if (map.isServing()
                    && map.place().compareTo(written) >= 0
                    && map.get(entries.get(written).name).isEmpty()) {
                onEnded(entries.remove(written));
            }
        }
        final List<Subscription> own = new ArrayList<>();
        own.add(on.topic.subscribe(From.oldest(), "none", new TopicListener<String>() {
            @Override
            public void onStarted(final Place removedUpTo) {
                events.headMap(removedUpTo, true).values().forEach(WaitingHistory.this::onEnded);
                events.headMap(removedUpTo, true).clear();
                own.forEach(Subscription::close);
            }

            @Override
            public void onEvent(final Place place, final String key, final String value) {
                mistakes.add("Wanted: " + key + " has not the prefix");
            }
        }));
    }

    private void onEnded(final Wait wait) {
        counts.merge("waits", 1L, Long::sum);
        final Duration now = cluster.now();
        final Duration allowed = faults.stream()
                .filter(fault -> fault.endedAt.compareTo(wait.calledAt) > 0)
                .map(Fault::cost)
                .reduce(faultSince == null ? PUNCTUAL : PUNCTUAL.plus(costOfFault()), Duration::plus);
        if (now.minus(wait.calledAt).compareTo(wait.length) < 0) {
            mistakes.add("Early: " + wait + " has ended at " + now);
        } else if (now.minus(wait.confirmedAt).compareTo(wait.length.plus(allowed)) > 0) {
            mistakes.add("Late: " + wait + " has ended at " + now + ", more than " + allowed + " late");
        }
    }

    private Duration costOfFault() {
        return cluster.now().minus(faultSince).plus(LOST_BY_FAULT);
    }

    private void injectFault() {
        faultSince = cluster.now();
        final int node = 1 + random.nextInt(cluster.all().size());
        final NodeSet one = SimulatedCluster.nodes(node);
        final Duration absence = Duration.ofMillis(random.nextInt(1, 8_000));
        switch (random.nextInt(6)) {
            case 0 -> cluster.crash(node).runFor(absence);
            case 1 -> cluster.leave(node).runFor(absence);
            case 2 -> cluster.partition(one, cluster.all().minus(one)).runFor(absence);
            case 3 -> cluster.pause(node, absence).runFor(absence);
            case 4 -> serveWithPreviousRelease(node, absence);
            default -> {
                counts.merge("blackouts", 1L, Long::sum);
                cluster.all().forEach(each -> cluster.crash(each.value()));
            }
        }
        cluster.heal().start().awaitOneRing().runUntil("all states serve again", this::allServe, LAST);
        faults.add(new Fault(cluster.now(), costOfFault()));
        faultSince = null;
    }

    private void serveWithPreviousRelease(final int node, final Duration time) {
        counts.merge("returns of the previous release", 1L, Long::sum);
        cluster.kill(node)
                .act(new Action.Build(NodeId.of(node), PreviousRelease.LEVEL))
                .start(node)
                .awaitOneRing();
        cluster.runUntil("all states serve beside the previous release", this::allServe, LAST)
                .runFor(time);
        checkLimits();
        cluster.kill(node).act(new Action.Build(NodeId.of(node), Level.CURRENT));
    }

    private void setLimit() {
        if (random.nextInt(3) == 0) {
            checkLimits();
            final long bytes = random.nextLong(1 << 20, 1 << 24);
            cluster.await(anyRunning().orElseThrow().map.setLimitBytes(bytes), LAST);
            limitBytes = bytes;
            counts.merge("limits", 1L, Long::sum);
        }
    }

    private void checkLimits() {
        for (final NodeId node : cluster.all()) {
            cluster.await(services.on(node.value()).map.put("without a TTL", ""), LAST);
            final long bytes = NodeServices.of(cluster.totemic(node.value()))
                    .openStates()
                    .find(MapStore.KIND.groupOf(NAME), OpenState.class)
                    .orElseThrow()
                    .limits()
                    .bytes();
            if (bytes != limitBytes) {
                mistakes.add("Limit: node " + node + " has " + bytes + ", and not " + limitBytes);
            }
        }
    }
}
