/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.threads.ThreadShortage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs the callbacks that one step of an actor causes as one task, so that they wake one thread instead of one each. A
 * callback may block, even for a later one of its batch. So those that have not begun after a short time get a task
 * each.
 */
@InternalApi
public final class CallbackBatches implements Executor {

    /** Pekko's scheduler ticks too slowly, and application code can block the timer of CompletableFuture. */
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private record Batch(List<Runnable> tasks, AtomicInteger begun, long dueNs) {

        void passRestTo(final Executor executor) {
            for (int next = begun.getAndIncrement(); next < tasks.size(); next = begun.getAndIncrement()) {
                executor.execute(tasks.get(next));
            }
        }

        boolean haveAllBegun() {
            return begun.get() >= tasks.size();
        }
    }

    private final Executor threads;
    private final long splitAfterNs;
    private final Queue<Batch> running = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWatched = new AtomicBoolean();

    /** Not volatile: a thread only asks whether it has set this itself. */
    private Thread collector;

    private List<Runnable> collected = new ArrayList<>();

    /** With a {@code splitAfter} of zero, each callback is a task of its own. */
    public CallbackBatches(final Executor threads, final Duration splitAfter) {
        this.threads = threads;
        splitAfterNs = splitAfter.toNanos();
    }

    /** On the threads for callbacks of this actor system. */
    public static CallbackBatches of(final ActorSystem<?> system) {
        return new CallbackBatches(
                Callbacks.of(system), system.settings().config().getDuration("totemic.callback-batch"));
    }

    private static ScheduledThreadPoolExecutor timer() {
        final ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, new DaemonThreads("totemic-callback-timer"));
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /** Runs one step of the actor, and then passes on what that has submitted. */
    public <T> T inStep(final Supplier<T> step) {
        beginStep();
        try {
            return step.get();
        } finally {
            endStep();
        }
    }

    /** What this thread submits waits until {@link #endStep}. Called only by the actor. */
    void beginStep() {
        collector = Thread.currentThread();
    }

    @Override
    public void execute(final Runnable task) {
        if (Thread.currentThread().equals(collector)) {
            collected.add(task);
        } else {
            threads.execute(task);
        }
    }

    /** Has the callbacks of the step run. */
    void endStep() {
        collector = null;
        if (collected.isEmpty()) {
            return;
        }
        final List<Runnable> tasks = collected;
        collected = new ArrayList<>();
        if (tasks.size() == 1 || splitAfterNs <= 0) {
            tasks.forEach(threads::execute);
            return;
        }
        final Batch batch = new Batch(tasks, new AtomicInteger(), System.nanoTime() + splitAfterNs);
        running.add(batch);
        threads.execute(() -> batch.passRestTo(CallbackBatches::runAlone));
        watch();
    }

    /** Like a pool between its tasks, keeps the interrupt of one callback from the next. */
    private static void runAlone(final Runnable task) {
        task.run();
        Thread.interrupted();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task only submits others
    private void watch() {
        if (running.isEmpty()) {
            return;
        }
        // Without a thread the task stays queued, and each later batch asks for one again.
        ThreadShortage.attempt("the timer of callbacks", () -> {
            if (isWatched.compareAndSet(false, true)) {
                TIMER.schedule(this::splitLate, splitAfterNs, TimeUnit.NANOSECONDS);
            } else {
                TIMER.prestartCoreThread();
            }
        });
    }

    private void splitLate() {
        try {
            final long nowNs = System.nanoTime();
            while (!running.isEmpty() && (running.element().haveAllBegun() || nowNs - running.element().dueNs >= 0)) {
                running.remove().passRestTo(threads);
            }
        } finally {
            isWatched.set(false);
            watch();
        }
    }
}
