/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.queues;

import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.async.DaemonThreads;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.protocol.NodeId;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.Redelivery;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.Schedule;
import io.totemic.queue.WorkQueue;
import io.totemic.systemtests.harness.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** An application that puts jobs at a steady rate, does jobs, and runs a timer. It reports to a {@link JobLedger}. */
@Command(name = "queue-worker", hidden = true, description = "A child of a scenario.")
public final class QueueWorkerCommand implements Callable<Integer> {
    private static final int IN_FLIGHT = 128;
    private static final int SLOTS = 128;

    /** The scenario kills nodes itself, so no job is under suspicion. */
    private static final Redelivery PROMPT = Redelivery.DEFAULT.withPauseAfterLoss(Duration.ZERO);

    private static final long PUT_INTERVAL_NS = 2_000_000;

    /** So that each fault meets jobs that have begun and are not done. */
    private static final Executor AFTER_WORK =
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS, Runnable::run);

    /** One job in this many fails at its first attempt. */
    private static final int FAILING = 1_000;

    @Option(names = "--config", required = true, description = "The configuration.")
    private Path configFile;

    @Option(names = "--node-id", required = true, description = "Which node.")
    private long nodeId;

    @Option(names = "--first", required = true, description = "The number of its first job.")
    private long first;

    private final Semaphore room = new Semaphore(IN_FLIGHT, true);
    private WorkQueue<Long> jobs;

    @Override
    public Integer call() throws Exception {
        final ClusterConfig config = ClusterConfig.load(configFile);
        NodeLogging.configure(config.logging(), System.err);
        final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "queues");
        final Totemic totemic = Totemic.get(system);
        jobs = ReplicatedQueue.open(totemic, "jobs", QueueSettings.of(Long.class));
        final WorkQueue<Long> timers = ReplicatedQueue.open(totemic, "timers", QueueSettings.of(Long.class));
        totemic.start(TotemicSettings.of(config, NodeId.of(nodeId)))
                .toCompletableFuture()
                .get();
        jobs.consumeAsync(SLOTS, PROMPT, this::work);
        timers.consume(1, PROMPT, job -> {
            final long dueMs = job.due().toEpochMilli();
            follow("timer " + dueMs, job);
            Child.report("FIRED " + dueMs + " " + job.skipped() + " " + System.currentTimeMillis());
        });
        startTimer(timers);
        new DaemonThreads("producer").newThread(this::produce).start();
        Child.obey(this::execute);
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get();
        return 0;
    }

    private static void startTimer(final WorkQueue<Long> timers) {
        timers.repeat("each second", 0L, Schedule.every(Duration.ofMillis(JobLedger.PERIOD_MS)))
                .whenComplete((isNew, failure) -> {
                    if (failure != null && !timers.isClosed()) {
                        AFTER_WORK.execute(() -> startTimer(timers));
                    }
                });
    }

    private void produce() {
        for (long next = first; !jobs.isClosed(); next++) {
            final long number = next;
            room.acquireUninterruptibly();
            jobs.put(number).whenComplete((place, failure) -> {
                if (failure == null) {
                    Child.report("PUT " + number);
                }
                room.release();
            });
            LockSupport.parkNanos(PUT_INTERVAL_NS);
        }
    }

    private CompletionStage<Void> work(final Job<Long> job) {
        follow("job " + job.value(), job);
        return job.value() % FAILING == 0 && job.attempt() == 1
                ? CompletableFuture.failedFuture(new IOException("the first attempt fails on purpose"))
                : CompletableFuture.runAsync(() -> Child.report("DONE " + job.value()), AFTER_WORK);
    }

    /** All processes of a Linux host have the same monotonic clock. */
    private static void follow(final String name, final Job<?> job) {
        final String claim = name + " " + job.token().toSortableString() + " ";
        Child.report("BEGUN " + claim + System.nanoTime());
        job.whenAcknowledged().thenRun(() -> Child.report("ACKNOWLEDGED " + claim + System.nanoTime()));
    }

    private void execute(final String[] words) throws InterruptedException {
        switch (words[0]) {
            case "STOP" -> {
                room.acquire(IN_FLIGHT);
                Child.report("STOPPED");
            }
            case "COUNT" -> {
                final JobCounts counts = jobs.counts().toCompletableFuture().join();
                Child.report("COUNTS " + (counts.waiting() + counts.ready() + counts.claimed()) + " " + counts.dead());
            }
            default -> throw Child.unknown(words);
        }
    }
}
