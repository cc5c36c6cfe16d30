/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.async.ThreadStays;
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
final class Strands implements Baton.Run {

    /** One wait in virtual time. A sleep is not ended by an unpark. A monitor's owner stands for the monitor. */
    record Wait(Object blocker, boolean hasDeadline, boolean isSleep, long number) {

        /** Whether this is how a thread waits for its next piece of work. */
        boolean isForSignal() {
            return blocker instanceof Condition || blocker instanceof Notice;
        }
    }

    /** The blocker of {@code Object.wait}. */
    private enum Notice {
        INSTANCE
    }

    /** A thread that catches the end of its run this often is left waiting instead. */
    private static final int ENDS_MAX = 100;

    private static final int THREADS_MAX = 5_000;

    /** This thread of the JVM tells a timer that nobody can use it any more, which the run need not hear of. */
    private static final String CLEANER = "Common-Cleaner";

    private final Loop loop;
    private final Pauses pauses;
    private final Findings findings;
    private final Consumer<Strand> onTurn;
    private final Consumer<Strand> onResume;
    private final Strand driver = new Strand(Strand.Kind.DRIVER, "the test", Context.TEST);
    private final Baton baton;
    private final List<Strand> all = new ArrayList<>();
    private final Map<Long, Strand> byThreadId = new ConcurrentHashMap<>();
    private final ArrayDeque<Strand> idle = new ArrayDeque<>();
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
        this.onTurn = onTurn;
        this.onResume = onResume;
        driver.thread = Thread.currentThread();
        byThreadId.put(driver.thread.threadId(), driver);
        baton = new Baton(driver, this, byThreadId::get, loop::steps, findings);
    }

    Strand current() {
        return baton.holder();
    }

    /** Null for a thread that is not part of this run. Safe from any thread. */
    Strand of(final Thread thread) {
        return thread == null ? null : byThreadId.get(thread.threadId());
    }

    /** Whether the current strand can hand control back. */
    boolean canWait() {
        return current().canWait();
    }

    /** Whether the current strand has the event loop, and is in none of its steps. */
    boolean isBetweenSteps() {
        final Strand self = current();
        return (self == driver || self.hasLoop) && self.pins == 0;
    }

    @Override
    public void onTurn(final Strand strand) {
        onTurn.accept(strand);
    }

    @Override
    public void onBlocked(final Strand strand, final Strand owner) {
        Seams.expectContenders();
        strand.wait = new Wait(owner, false, true, ++waits);
        owner.contenders.add(strand);
    }

    /** Any thread has entered a monitor. If it has lost its turn meanwhile, it lets go again until the next. */
    void onEntered(final Object monitor) {
        final Strand self = of(Thread.currentThread());
        if (self != null && self.isBlocked) {
            self.isBlocked = false;
            baton.letGoOf(self, monitor);
            baton.await(self);
            throwIfEnding(self);
        }
    }

    /** A strand lets go of monitors only in its turn, so its contenders try again after each. */
    private void lend(final Strand strand) {
        final long turns = strand.turns;
        baton.lend(strand);
        if (strand.turns != turns) {
            retryContendersOf(strand);
        }
        if (strand.wait != null) {
            LocalLocks.checkCycle(strand, this, findings);
        }
    }

    void retryContendersOfTest() {
        retryContendersOf(driver);
    }

    private void retryContendersOf(final Strand strand) {
        if (!strand.contenders.isEmpty()) {
            strand.contenders.forEach(this::wake);
            strand.contenders.clear();
        }
    }

    /** The strands that wait in a process that has not ended. */
    List<Strand> waiting() {
        return all.stream()
                .filter(strand -> strand.wait != null && !strand.context.hasReached(Owner.Phase.STOPPING))
                .toList();
    }

    /** Runs a task of a process on a worker. Returns when the task has ended or waits. */
    void run(final Context context, final String name, final Runnable task) {
        final Strand worker = idle.isEmpty() ? create(Strand.Kind.WORKER, context, "worker") : idle.pop();
        worker.work = () -> perform(worker, context, name, task);
        lend(worker);
    }

    /** Runs a task on the calling worker. */
    void perform(final Strand self, final Context context, final String name, final Runnable task) {
        self.context = context;
        self.name = name;
        try {
            ThreadStays.apart(task);
        } catch (final Throwable thrown) {
            onThrown(self, thrown);
        }
        final var _ = Thread.interrupted();
        self.calls = 0;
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
        final String process =
                kind == Strand.Kind.WORKER ? "simulated" : context.name().replace(' ', '-');
        final Thread thread = new Thread(() -> serve(strand), process + "-" + name);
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
        byThreadId.put(thread.threadId(), strand);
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
            idle.push(self);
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

    /** Like {@link #await}, and lets go of this monitor meanwhile. */
    void awaitOn(final Object monitor, final long timeoutNs) {
        throwIfEnding(current());
        baton.letGoOf(current(), monitor);
        await(Notice.INSTANCE, timeoutNs, true);
    }

    /** Hands control back if the process of the current strand has just been paused or has ended. */
    void checkpoint() {
        final Strand self = current();
        final Owner owner = self.context.owner();
        if (!isEnding
                && canWait()
                && owner != null
                && (owner.pauseLeftNs() > 0 || owner.phase() == Owner.Phase.ENDED)) {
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
        if (wait != null && !wait.isSleep()) {
            signal(strand);
        }
    }

    /** Ends the wait of a strand. Called by any thread. */
    void signal(final Strand strand) {
        final Wait wait = strand.wait;
        if (Thread.currentThread().equals(current().thread)) {
            strand.hasBeenSignalled |= wait != null && wait.isForSignal();
            wake(strand);
        } else if (!Thread.currentThread().getName().equals(CLEANER)) {
            findings.addForGood(
                    strand + " waits for thread " + Thread.currentThread().getName()
                            + ", which is not simulated. Start that thread in the test method or with startThread,"
                            + " or replace what runs on it with a fake:" + Frames.show(strand.thread));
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
                lend(strand);
            }
        }));
    }

    /** Ends all threads, one after another. Those of crashed nodes have waited for this, without running any code. */
    void end() {
        isEnding = true;
        List<Strand> left = List.copyOf(all);
        for (int before = Integer.MAX_VALUE; left.size() < before; ) {
            before = left.size();
            left.forEach(this::end);
            // One that needs a monitor can end only after the owner.
            left = left.stream()
                    .filter(strand -> strand.awaitedMonitor != 0 && !strand.isLost)
                    .toList();
        }
    }

    private void end(final Strand strand) {
        ends = 0;
        if (strand.isLost) {
            strand.thread.interrupt();
        } else if (strand.thread.isAlive() && !strand.isOver) {
            strand.wait = null;
            baton.lend(strand);
        }
    }
}
