/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.simulation.seams.Seams;
import java.lang.management.ManagementFactory;
import java.util.function.BooleanSupplier;

/** What a wait means: for a thread of a process, for the test method, and for code that runs in the event loop. */
final class Waits {

    /** A thread that makes so many calls without waiting is polling, and has to let time pass. */
    private static final int CALLS_MAX = 2_000;

    private static final long POLL_NS = 1_000_000;

    private final Loop loop;
    private final Strands strands;
    private final Findings findings;
    private UserCode.TestWait testWait;
    private boolean hasThreads;

    Waits(final Loop loop, final Strands strands, final Findings findings) {
        this.loop = loop;
        this.strands = strands;
        this.findings = findings;
    }

    void letTestWaitBy(final UserCode.TestWait newTestWait) {
        testWait = newTestWait;
    }

    void onThreadStarted() {
        hasThreads = true;
    }

    boolean park(final Object blocker, final long timeoutNs) {
        final Strand self = strands.current();
        if (isHeldOutside(blocker)) {
            return false;
        }
        strands.throwIfEnding(self);
        if (!self.hasPermit && !self.thread.isInterrupted()) {
            if (strands.canWait()) {
                strands.await(blocker, timeoutNs, false);
            } else {
                waitInPlace(() -> self.hasPermit, timeoutNs);
            }
        }
        self.hasPermit = false;
        return true;
    }

    /** Loggers have locks that real threads take too, and hold for an instant. */
    private boolean isHeldOutside(final Object blocker) {
        final Thread holder = LocalLocks.holderOf(blocker);
        return holder != null && strands.of(holder) == null && holder.isAlive();
    }

    void sleep(final long durationNs) throws InterruptedException {
        if (strands.canWait() || isInTestMethod()) {
            sleepUntil(() -> false, Math.max(1, durationNs));
        } else if (Thread.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    boolean join(final Thread thread, final long timeoutNs) throws InterruptedException {
        final Strand other = strands.of(thread);
        if (other == null) {
            return false;
        }
        strands.wakeAtEndOf(other);
        sleepUntil(() -> other.isOver, timeoutNs);
        // What is left of a thread that is over takes an instant of real time.
        return !other.isOver;
    }

    private void sleepUntil(final BooleanSupplier isDone, final long timeoutNs) throws InterruptedException {
        final long beganNs = loop.nowNs();
        while (!isDone.getAsBoolean()) {
            if (Thread.interrupted()) {
                throw new InterruptedException("sleep interrupted");
            }
            final long leftNs = timeoutNs - (loop.nowNs() - beganNs);
            if (leftNs <= 0) {
                return;
            } else if (strands.canWait()) {
                strands.await(null, leftNs, true);
            } else {
                waitInPlace(isDone, leftNs);
            }
        }
    }

    private boolean isInTestMethod() {
        final Strand self = strands.current();
        return self.kind == Strand.Kind.DRIVER && self.pins == 0 && self.context.owner() == null;
    }

    private void waitInPlace(final BooleanSupplier isDone, final long timeoutNs) {
        if (isInTestMethod()) {
            testWait.until(isDone, timeoutNs < Seams.FOR_EVER / 2 ? timeoutNs : -1);
            return;
        }
        // Pekko waits for actors of its own, as when it creates a materializer.
        loop.drainTasks();
        if (!isDone.getAsBoolean()) {
            throw findings.refuse(
                    "code of " + strands.current().context.name() + " blocks where it must not: in a state"
                            + " machine, in a condition of the test, or while a service or behavior is created. Let it"
                            + " return a future, or run it with startThread");
        }
    }

    /** A method of Totemic returns. */
    void onReturn() {
        if (strands.canWait()
                && hasThreads
                && ++strands.current().calls > CALLS_MAX
                && Frames.isReturningToUser()
                && mayHandBack()) {
            strands.await(null, POLL_NS, true);
        }
    }

    /** A loop around a call that fails at once would never let time pass either. */
    void onCallFailed() {
        if (strands.canWait() && hasThreads && ++strands.current().calls > CALLS_MAX && mayHandBack()) {
            strands.await(null, POLL_NS, true);
        }
    }

    /** Another thread that needed the same monitor would fail the test. */
    static boolean mayHandBack() {
        final long[] self = {Thread.currentThread().threadId()};
        return !Frames.isInitialising()
                && ManagementFactory.getThreadMXBean()
                                .getThreadInfo(self, true, false)[0]
                                .getLockedMonitors()
                                .length
                        == 0;
    }
}
