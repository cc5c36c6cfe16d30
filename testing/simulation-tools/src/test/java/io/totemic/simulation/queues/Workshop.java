/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.queues;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.queue.DeadJob;
import io.totemic.queue.JobCounts;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** A queue on each node of a cluster, handlers that take virtual time, and the log of the queue. */
final class Workshop implements AutoCloseable {

    static final Duration MINUTE = Duration.ofMinutes(1);
    static final Duration SECOND = Duration.ofSeconds(1);

    private static final Duration STEP = Duration.ofMillis(50);

    final SimulatedCluster cluster;

    private final ServicePerNode<WorkQueue<String>> queues;
    private final TreeMap<Duration, CompletableFuture<Void>> alarms = new TreeMap<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("totemic.QUEUE");
    private final Level formerLevel = logger.getLevel();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    Workshop(final SimulatedCluster cluster) {
        this.cluster = cluster;
        log.start();
        logger.addAppender(log);
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        queues = cluster.openOnEach(node -> ReplicatedQueue.open(node, "jobs", QueueSettings.of(String.class)));
        cluster.start().awaitOneRing();
        await(on(1).counts());
    }

    WorkQueue<String> on(final int node) {
        return queues.on(node);
    }

    <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, MINUTE);
    }

    /** Completes after this time, during a call of {@link #run}. */
    CompletableFuture<Void> work(final Duration time) {
        return alarms.computeIfAbsent(cluster.now().plus(time), at -> new CompletableFuture<>());
    }

    void run(final Duration time) {
        for (final Duration end = cluster.now().plus(time); cluster.now().compareTo(end) < 0; ) {
            cluster.runFor(STEP);
            while (!alarms.isEmpty() && alarms.firstKey().compareTo(cluster.now()) <= 0) {
                alarms.pollFirstEntry().getValue().complete(null);
            }
        }
    }

    List<DeadJob<String>> dead() {
        return await(on(1).dead());
    }

    boolean isEmpty() {
        return await(on(1).counts()).equals(new JobCounts(0, 0, 0, 0));
    }

    String log() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        logger.detachAppender(log);
        logger.setAdditive(true);
        logger.setLevel(formerLevel);
    }
}
