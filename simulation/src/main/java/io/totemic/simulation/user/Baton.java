/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.function.Consumer;

/**
 * Lets one strand run at a time. The strands that wait for their turn watch the one that has it, so that a wait in
 * real time fails the test instead of hanging it. Uses monitors, because parking is in virtual time.
 */
final class Baton {

    private static final long LOOK_MS = 100;

    /** A thread may wait this long for a class to be loaded, or for a logger. */
    private static final int WAITING_LOOKS_MAX = 50;

    private static final int LOOKS_MAX = 600;

    /** A breakpoint looks like an endless loop. */
    private static final boolean IS_DEBUGGED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(argument -> argument.contains("jdwp"));

    private final Consumer<Strand> onTurn;
    private final Findings findings;
    private volatile Strand holder;

    Baton(final Strand first, final Consumer<Strand> onTurn, final Findings findings) {
        holder = first;
        this.onTurn = onTurn;
        this.findings = findings;
    }

    Strand holder() {
        return holder;
    }

    /** Lets {@code next} run until it gives the baton back, or is given up. */
    void lend(final Strand next) {
        final Strand self = holder;
        next.resumer = self;
        pass(next);
        int looks = 0;
        int waitingLooks = 0;
        while (!awaitTurn(self)) {
            if (holder != next || IS_DEBUGGED) {
                continue;
            }
            waitingLooks += isWaiting(next.thread) ? 1 : 0;
            if (waitingLooks > WAITING_LOOKS_MAX) {
                giveUp(
                        next,
                        " waits for something that is not simulated, such as a socket."
                                + " Replace that with a fake, or with a class of java.util.concurrent");
            } else if (++looks > LOOKS_MAX) {
                giveUp(next, " has run for a minute without waiting, and virtual time passes only while it waits");
            }
        }
    }

    private static boolean isWaiting(final Thread thread) {
        final StackTraceElement[] stack = thread.getStackTrace();
        return thread.getState() != Thread.State.RUNNABLE || (stack.length > 0 && stack[0].isNativeMethod());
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

    /**
     * Waits in real time for the next turn of the calling strand.
     *
     * @throws EndOfRun if the strand has to end without one
     */
    void await(final Strand self) {
        while (self.isLost || !awaitTurn(self)) {
            final Strand running = holder;
            if (self.wait != null && isBlockedBy(running.thread, self.thread)) {
                self.isLost = true;
                findings.addForGood(running + " waits to enter a synchronized block:" + Frames.show(running.thread)
                        + "\n  in which " + self + " waits:" + Frames.show(self.thread)
                        + "\n  The kit cannot order the threads that wait for a monitor. Use a ReentrantLock, or wait"
                        + " outside of the block");
            }
            if (self.isLost) {
                throw new EndOfRun();
            }
        }
    }

    private static boolean isBlockedBy(final Thread blocked, final Thread owner) {
        final ThreadInfo info = blocked.getState() == Thread.State.BLOCKED
                ? ManagementFactory.getThreadMXBean().getThreadInfo(blocked.threadId())
                : null;
        // The bell is held for an instant only.
        return info != null
                && info.getLockOwnerId() == owner.threadId()
                && !Frames.isKit(blocked.getStackTrace()[0].getClassName());
    }

    private void pass(final Strand next) {
        onTurn.accept(next);
        holder = next;
        synchronized (next.bell) {
            next.bell.notifyAll();
        }
    }

    /** False if the turn has not come within one look. */
    @SuppressWarnings("WaitNotInLoop") // the callers loop
    private boolean awaitTurn(final Strand self) {
        synchronized (self.bell) {
            try {
                if (holder != self) {
                    self.bell.wait(LOOK_MS);
                }
            } catch (final InterruptedException e) {
                self.isInterrupted = true;
            }
        }
        if (holder != self) {
            return false;
        }
        if (self.isInterrupted) {
            self.isInterrupted = false;
            self.thread.interrupt();
        }
        return true;
    }
}
