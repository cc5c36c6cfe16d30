/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.simulation.seams.Seams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.function.Consumer;

/** The threads of one run. One that waits hands control back, and goes on as a task that the seed picks. */
final class Strands {

    /** One wait in virtual time. A sleep is not ended by an unpark. */
    record Wait(Object blocker, boolean hasDeadline, boolean isSleep, long number) {}

    /** A thread that catches the end of its run this often is left waiting instead. */
    private static final int ENDS_MAX = 100;

    private static final int THREADS_MAX = 5_000;

    private final Loop loop;
    private final Pauses pauses;
    private final Findings findings;
    private final Consumer<Strand> onResume;
    private final Strand driver = new Strand(Strand.Kind.DRIVER, "the test", Context.TEST);
    private final Baton baton;
    private final List<Strand> all = new ArrayList<>();
    private final Map<Thread, Strand> byThread = new ConcurrentHashMap<>();
    private final Map<Context, ArrayDeque<Strand>> idle = new HashMap<>();
    private final Map<Strand, List<Strand>> joiners = new HashMap<>();
    private volatile boolean isEnding;
    private int ends;
    private long waits;

    /** {@code onTurn} is called before a strand gets the baton, and {@code onResume} in the step that resumes one. */
    Strands(
            final Loop loop,
            final Pauses pauses,
            final Findings findings,
            final Consumer<Strand> onTurn,
            final Consumer<Strand> onResume) {
        this.loop = loop;
        this.pauses = pauses;
        this.findings = findings;
        this.onResume = onResume;
        driver.thread = Thread.currentThread();
        byThread.put(driver.thread, driver);
        baton = new Baton(driver, onTurn, findings);
    }

    Strand current() {
        return baton.holder();
    }

    /** Null for a thread that is not part of this run. Safe from any thread. */
    Strand of(final Thread thread) {
        return thread == null ? null : byThread.get(thread);
    }

    /** Whether the current strand can hand control back. */
    boolean canWait() {
        return current() != driver && current().pins == 0;
    }

    /** The strands that wait in a process that has not ended. */
    List<Strand> waiting() {
        return all.stream()
                .filter(strand -> strand.wait != null && !strand.context.hasReached(Owner.Phase.STOPPING))
                .toList();
    }

    /** Runs a task on a thread of its process. Returns when the task has ended or waits. */
    void run(final Context context, final String name, final Runnable task) {
        Strand worker =
                idle.computeIfAbsent(context, none -> new ArrayDeque<>()).poll();
        if (worker == null) {
            worker = create(Strand.Kind.WORKER, context, "worker");
        }
        worker.name = name;
        worker.work = task;
        baton.lend(worker);
    }

    /** Starts a thread, whose first turn is a task like any other. */
    void start(final Context context, final String name, final Runnable body) {
        final Strand strand = create(Strand.Kind.STARTED, context, name);
        strand.work = body;
        resume(strand);
    }

    /** Takes over a thread that is about to start. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    void adopt(final Context context, final Thread thread) {
        final Strand strand = register(new Strand(Strand.Kind.ADOPTED, "thread " + thread.getName(), context), thread);
        // One that refuses to end must not keep the JVM alive.
        thread.setDaemon(true);
        if (thread.getUncaughtExceptionHandler() == thread.getThreadGroup()) {
            thread.setUncaughtExceptionHandler((same, thrown) -> onThrown(strand, thrown));
        }
        resume(strand);
    }

    private Strand create(final Strand.Kind kind, final Context context, final String name) {
        final Strand strand = new Strand(kind, "thread " + name, context);
        final Thread thread = new Thread(() -> serve(strand), context.name().replace(' ', '-') + "-" + name);
        thread.setDaemon(true);
        register(strand, thread).thread.start();
        return strand;
    }

    private Strand register(final Strand strand, final Thread thread) {
        if (isEnding) {
            throw new EndOfRun();
        }
        if (all.size() >= THREADS_MAX) {
            throw findings.refuse(current() + " needs another thread, but a run can have only " + THREADS_MAX);
        }
        strand.thread = thread;
        all.add(strand);
        byThread.put(thread, strand);
        return strand;
    }

    private void serve(final Strand self) {
        while (!isEnding && !self.isLost) {
            try {
                self.work.run();
            } catch (final Throwable thrown) {
                onThrown(self, thrown);
            }
            self.work = null;
            if (self.kind != Strand.Kind.WORKER || isEnding || self.isLost) {
                return;
            }
            final var _ = Thread.interrupted();
            self.calls = 0;
            idle.get(self.context).push(self);
            baton.giveBack(self);
            baton.await(self);
        }
    }

    private void onThrown(final Strand strand, final Throwable thrown) {
        if (!isEnding && !strand.isLost) {
            findings.thrown(strand.context, strand.toString(), thrown);
        }
    }

    /** A thread begins. One of this run waits for its first turn. */
    void onRun() {
        final Strand self = of(Thread.currentThread());
        if (self != null && self != current()) {
            baton.await(self);
        }
        if (self != null && self.kind == Strand.Kind.ADOPTED && isEnding) {
            throw new EndOfRun();
        }
    }

    /** A thread ends. */
    void onExit() {
        final Strand self = of(Thread.currentThread());
        if (self != null && self != driver && !self.isLost) {
            self.isOver = true;
            all.remove(self);
            joiners.getOrDefault(self, List.of()).forEach(this::wake);
            baton.giveBack(self);
        }
    }

    /** The end of {@code other} will end a sleep of the current strand. */
    void wakeAtEndOf(final Strand other) {
        joiners.computeIfAbsent(other, none -> new ArrayList<>()).add(current());
    }

    /** Hands control back until the current strand is woken, or the time has passed. */
    void await(final Object blocker, final long timeoutNs, final boolean isSleep) {
        final Strand self = current();
        throwIfEnding(self);
        final boolean hasDeadline = timeoutNs < Seams.FOR_EVER / 2;
        final Runnable cancel = hasDeadline ? loop.after(timeoutNs, () -> wake(self)) : () -> {};
        self.wait = new Wait(blocker, hasDeadline, isSleep, ++waits);
        self.calls = 0;
        suspend(self);
        cancel.run();
    }

    /** Hands control back if the process of the current strand has just been paused or has ended. */
    void checkpoint() {
        final Strand self = current();
        final Owner owner = self.context.owner();
        if (canWait() && owner != null && (owner.pauseLeftNs() > 0 || owner.phase() == Owner.Phase.ENDED)) {
            resume(self);
            suspend(self);
        }
    }

    private void suspend(final Strand self) {
        baton.giveBack(self);
        baton.await(self);
        throwIfEnding(self);
    }

    /** Once the test is over, no strand waits any more. */
    void throwIfEnding(final Strand self) {
        if (isEnding && self != driver) {
            if (++ends > ENDS_MAX) {
                baton.giveBack(self);
                baton.await(self);
            }
            throw new EndOfRun();
        }
    }

    /** Called by any thread. */
    void unpark(final Strand strand) {
        strand.hasPermit = true;
        final Wait wait = strand.wait;
        if (wait == null || wait.isSleep()) {
            return;
        }
        if (Thread.currentThread().equals(current().thread)) {
            strand.hasBeenSignalled |= wait.blocker() instanceof Condition;
            wake(strand);
        } else {
            findings.addForGood(
                    strand + " waits for thread " + Thread.currentThread().getName()
                            + ", which is not simulated. Replace what runs on that thread with a fake:"
                            + Frames.show(strand.thread));
        }
    }

    void interrupt(final Strand strand) {
        strand.isInterrupted = true;
        wake(strand);
    }

    private void wake(final Strand strand) {
        if (strand.wait != null && !strand.isResuming) {
            resume(strand);
        }
    }

    private void resume(final Strand strand) {
        strand.isResuming = true;
        loop.execute(pauses.outsideOfPauses(strand.context.owner(), () -> {
            if (!strand.isLost && !strand.context.hasReached(Owner.Phase.STOPPING)) {
                strand.wait = null;
                strand.isResuming = false;
                onResume.accept(strand);
                baton.lend(strand);
            }
        }));
    }

    /** Ends all threads, one after another. Those of crashed nodes have waited for this, without running any code. */
    void end() {
        isEnding = true;
        for (final Strand strand : List.copyOf(all)) {
            ends = 0;
            if (strand.isLost) {
                strand.thread.interrupt();
            } else if (strand.thread.isAlive()) {
                strand.wait = null;
                baton.lend(strand);
            }
        }
    }
}
