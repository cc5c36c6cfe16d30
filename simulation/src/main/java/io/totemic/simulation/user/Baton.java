/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.simulation.seams.Seams;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Lets one strand run at a time. The strand that has lent the baton watches the one that has it: it takes the baton
 * back from one that meets a monitor of a waiting strand, and fails the test if one waits in real time. Uses monitors,
 * because parking is in virtual time.
 */
final class Baton {

    /** What the baton needs of its run. */
    interface Run {
        /** Called before a strand gets the baton. */
        void onTurn(Strand strand);

        /** The baton was taken back from a strand that needs a monitor of {@code owner}. */
        void onBlocked(Strand strand, Strand owner);
    }

    /** How soon contention for a monitor is noticed. */
    private static final long GLANCE_MS = 2;

    private static final long LOOK_MS = 100;

    /** A thread may wait this long for a class to be loaded, or for a logger. */
    private static final int WAITING_LOOKS_MAX = 50;

    private static final int LOOKS_MAX = 600;

    /** A breakpoint looks like an endless loop. */
    private static final boolean IS_DEBUGGED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(argument -> argument.contains("jdwp"));

    private record Contention(Strand owner, int monitor, boolean canBeOrdered) {}

    private final Run run;
    private final LongFunction<Strand> byThreadId;
    private final LongSupplier progress;
    private final Findings findings;
    private volatile Strand holder;

    /** {@code progress} changes with each step of the loop, of which one turn can have many. */
    Baton(
            final Strand first,
            final Run run,
            final LongFunction<Strand> byThreadId,
            final LongSupplier progress,
            final Findings findings) {
        holder = first;
        this.run = run;
        this.byThreadId = byThreadId;
        this.progress = progress;
        this.findings = findings;
    }

    Strand holder() {
        return holder;
    }

    /** Lets {@code next} run until it gives the baton back, or loses it. */
    void lend(final Strand next) {
        final Strand self = holder;
        next.resumer = self;
        pass(next);
        long step = progress.getAsLong();
        long glances = 0;
        int waitingLooks = 0;
        while (!awaitTurn(self, GLANCE_MS)) {
            if (holder != next) {
                continue;
            }
            final Contention contention = contentionOf(next);
            if (contention != null && contention.canBeOrdered && takeBack(next, contention.monitor)) {
                run.onBlocked(next, contention.owner);
            } else if (step != progress.getAsLong()) {
                step = progress.getAsLong();
                glances = 0;
                waitingLooks = 0;
            } else if (++glances % (LOOK_MS / GLANCE_MS) == 0 && !IS_DEBUGGED) {
                waitingLooks += isWaiting(next.thread) ? 1 : 0;
                if (waitingLooks > WAITING_LOOKS_MAX) {
                    giveUp(
                            next,
                            " waits for something that is not simulated, such as a socket."
                                    + " Replace that with a fake, or with a class of java.util.concurrent");
                } else if (glances > LOOKS_MAX * (LOOK_MS / GLANCE_MS)) {
                    giveUp(next, " has run for a minute without waiting, and virtual time passes only while it waits");
                }
            }
        }
    }

    private static boolean isWaiting(final Thread thread) {
        final StackTraceElement[] stack = thread.getStackTrace();
        return thread.getState() != Thread.State.RUNNABLE || (stack.length > 0 && stack[0].isNativeMethod());
    }

    /** Null unless the strand needs a monitor that another one keeps until its next turn. */
    private Contention contentionOf(final Strand strand) {
        final ThreadInfo info = strand.thread.getState() == Thread.State.BLOCKED
                ? ManagementFactory.getThreadMXBean().getThreadInfo(strand.thread.threadId(), 1)
                : null;
        if (info == null || info.getThreadState() != Thread.State.BLOCKED || info.getStackTrace().length == 0) {
            return null;
        }
        final Strand owner = byThreadId.apply(info.getLockOwnerId());
        final int monitor = info.getLockInfo().getIdentityHashCode();
        final String place = info.getStackTrace()[0].getClassName();
        // The kit's own monitors, and the one that a strand waits for, are held for an instant only.
        if (owner == null || owner.awaitedMonitor == monitor || owner.isOver || Frames.isKit(place)) {
            return null;
        }
        final boolean isOnIt = strand.awaitedMonitor == monitor;
        if (!isOnIt && place.equals(Object.class.getName())) {
            return null;
        }
        return new Contention(owner, monitor, strand.canWait() && (isOnIt || Seams.hasMonitorSeams(place)));
    }

    private synchronized boolean takeBack(final Strand blocked, final int monitor) {
        if (holder != blocked) {
            return false;
        }
        blocked.awaitedMonitor = monitor;
        blocked.isBlocked = blocked.monitor == null;
        pass(blocked.resumer);
        return true;
    }

    private synchronized void giveUp(final Strand stuck, final String why) {
        if (holder == stuck) {
            stuck.isLost = true;
            findings.addForGood(stuck + why + ":" + Frames.show(stuck.thread));
            pass(stuck.resumer);
        }
    }

    /** Ends the turn of the calling strand, unless it was given up. */
    synchronized void giveBack(final Strand self) {
        if (!self.isLost) {
            pass(self.resumer);
        }
    }

    /** The next {@link #await} of the calling strand lets go of this monitor, which it holds, until its turn. */
    void letGoOf(final Strand self, final Object monitor) {
        synchronized (self.bell) {
            if (Thread.interrupted()) {
                self.isInterrupted = true;
            }
            self.monitor = monitor;
            self.awaitedMonitor = System.identityHashCode(monitor);
        }
    }

    /**
     * Waits in real time for the next turn of the calling strand.
     *
     * @throws EndOfRun if the strand has to end without one
     */
    void await(final Strand self) {
        while (self.isLost || !awaitTurn(self, LOOK_MS)) {
            final Strand running = holder;
            final Contention contention = self.wait == null ? null : contentionOf(running);
            if (contention != null && contention.owner == self && !contention.canBeOrdered && holder == running) {
                self.isLost = true;
                findings.addForGood(running + " waits to enter a synchronized block:" + Frames.show(running.thread)
                        + "\n  in which " + self + " waits:" + Frames.show(self.thread) + "\n  "
                        + (running.canWait()
                                ? "The kit cannot order the threads that wait for a monitor of this class. Take a"
                                        + " ReentrantLock around both calls, or wait outside of the block"
                                : "The test method, its conditions and state machines cannot wait for a monitor. Run"
                                        + " the code with startThread"));
            }
            if (self.isLost) {
                throw new EndOfRun();
            }
        }
    }

    private void pass(final Strand next) {
        run.onTurn(next);
        synchronized (next.bell) {
            holder = next;
            if (next.monitor == null) {
                next.bell.notifyAll();
            } else {
                // To notify it would need that monitor, which a third strand may hold.
                next.thread.interrupt();
            }
        }
    }

    /** False if the turn has not come within this time. */
    @SuppressWarnings("WaitNotInLoop") // the callers loop
    private boolean awaitTurn(final Strand self, final long ms) {
        final Object monitor = self.monitor;
        final Object bell = monitor == null ? self.bell : monitor;
        synchronized (bell) {
            try {
                if (holder != self) {
                    bell.wait(ms);
                }
            } catch (final InterruptedException e) {
                if (monitor == null) {
                    self.isInterrupted = true;
                }
            }
        }
        if (holder != self) {
            return false;
        }
        self.turns++;
        if (monitor != null) {
            synchronized (self.bell) {
                self.monitor = null;
                self.awaitedMonitor = 0;
                final var _ = Thread.interrupted();
            }
        }
        if (self.isInterrupted) {
            self.isInterrupted = false;
            self.thread.interrupt();
        }
        return true;
    }
}
