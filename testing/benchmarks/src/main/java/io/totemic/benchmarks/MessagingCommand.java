/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Subscription;
import io.totemic.queue.Due;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a queue against a map, and whether waiting jobs and subscribers make each other dearer. All are durable. */
@Command(
        name = "messaging",
        description = "Three nodes in one JVM: a queue beside a map, many waiting jobs, and many subscribers."
                + " Fails if the queue has less than a third of the map's rate, or if a cost more than doubles.")
final class MessagingCommand extends CrowdScenario {
    private static final String VALUE = "v".repeat(100);
    private static final int SUBSCRIBERS = 1_000;
    private static final int KEYS = 1_000;
    private static final long JOB_BYTES_MAX = 1_000;

    @Option(
            names = "--jobs",
            defaultValue = "5000",
            description = "Jobs or writes of each turn; by default ${DEFAULT-VALUE}.")
    private int jobs;

    @Option(
            names = "--waiting",
            defaultValue = "200000",
            description = "Jobs in the long queue; by default ${DEFAULT-VALUE}.")
    private int waiting;

    @Option(names = "--events", defaultValue = "125", description = "Events of each turn; by default ${DEFAULT-VALUE}.")
    private int events;

    private List<Totemic> nodes;

    @Override
    protected String title() {
        return "Messaging: durable queues and topics with values of 100 bytes, on 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return NODES * JOB_BYTES_MAX * waiting;
    }

    @Override
    void measure() throws InterruptedException {
        ScenarioFailure.unless(jobs > 0 && waiting > 0 && events > 0, "all numbers must be at least 1");
        nodes = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> Totemic.get(start(node)))
                .toList();
        compareWithMap();
        compareSubscribers();
        compareBacklogs("ready", queue -> queue.put(VALUE));
        compareBacklogs("delayed", queue -> queue.put(VALUE, Due.after(Duration.ofDays(1))));
    }

    private void compareWithMap() throws InterruptedException {
        final List<ReplicatedMap<Integer, String>> maps = nodes.stream()
                .map(node -> ReplicatedMap.open(node, "rival", MapSettings.of(Integer.class, String.class)))
                .toList();
        final QueueLoad queue = new QueueLoad(openQueue("rival"), VALUE);
        final Side<Double> completed =
                Side.here("queue", seconds -> 1e6 / queue.costOfJob(jobs).elapsed());
        final Side<Double> writes = Side.here(
                "map", seconds -> callAll(jobs, i -> maps.get(i % NODES).put(i % KEYS, VALUE)));
        final Samples<Double> samples =
                turns().take("a queue beside a map, " + IN_FLIGHT + " calls in flight", List.of(completed, writes));
        final Figure<Double> rate = Figure.rate(Double::doubleValue);
        report().figure("jobs put, handled and acknowledged a second: %s", Median.of(samples.of(0), rate.value()));
        report().figure("writes to a map a second: %s", Median.of(samples.of(1), rate.value()));
        turns().claimAtLeast(1.0 / 3, samples.ratios(rate), "jobs relative to writes");
        queue.destroy(0);
    }

    private List<WorkQueue<String>> openQueue(final String name) {
        final QueueSettings<String> settings = QueueSettings.of(String.class)
                .withLimitBytes(Math.max(QueueSettings.LIMIT_BYTES, JOB_BYTES_MAX * waiting));
        return nodes.stream()
                .map(node -> ReplicatedQueue.open(node, name, settings))
                .toList();
    }

    private void compareBacklogs(final String kind, final Function<WorkQueue<String>, CompletionStage<?>> put)
            throws InterruptedException {
        final QueueLoad few = filled("few " + kind, FEW, put);
        final QueueLoad many = filled("many " + kind, waiting, put);
        compare(
                "a job beside " + kind + " jobs",
                waiting,
                seconds -> many.costOfJob(jobs),
                seconds -> few.costOfJob(jobs));
        few.destroy(FEW);
        many.destroy(waiting);
    }

    private QueueLoad filled(
            final String name, final int count, final Function<WorkQueue<String>, CompletionStage<?>> put)
            throws InterruptedException {
        final List<WorkQueue<String>> queues = openQueue(name);
        callAll(count, i -> put.apply(queues.get(i % NODES)));
        return new QueueLoad(queues, VALUE);
    }

    private void compareSubscribers() throws InterruptedException {
        final List<ReplicatedTopic<String>> topics = nodes.stream()
                .map(node -> ReplicatedTopic.open(node, "heard", TopicSettings.of(String.class)))
                .toList();
        compare(
                "a delivery among subscribers",
                SUBSCRIBERS,
                seconds -> costOfDelivery(topics, SUBSCRIBERS),
                seconds -> costOfDelivery(topics, FEW));
    }

    /** Each event reaches all subscribers before the next is published, so that none can take several at once. */
    private Cost costOfDelivery(final List<ReplicatedTopic<String>> topics, final int subscribers)
            throws InterruptedException {
        final From end =
                From.after(topics.get(0).lastPlace().toCompletableFuture().join());
        final AtomicLong deliveries = new AtomicLong();
        final Semaphore heardByAll = new Semaphore(0);
        final List<Subscription> all = IntStream.range(0, subscribers)
                .mapToObj(i -> topics.get(i % NODES).subscribe(end, "", (place, key, value) -> {
                    if (deliveries.incrementAndGet() % subscribers == 0) {
                        heardByAll.release();
                    }
                }))
                .toList();
        final Cost ofEvent = costOf(events, i -> {
            topics.get(i % NODES).publish("key", VALUE).toCompletableFuture().join();
            ScenarioFailure.unless(heardByAll.tryAcquire(1, TimeUnit.MINUTES), "a subscriber has missed an event");
        });
        all.forEach(Subscription::close);
        return ofEvent.sharedBy(subscribers);
    }
}
