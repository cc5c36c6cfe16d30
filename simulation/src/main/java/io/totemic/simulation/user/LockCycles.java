/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.async.Onlooker.Entered;
import io.totemic.async.Onlooker.Side;
import io.totemic.lock.LockEngine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Finds threads that wait for each other's locks. Only a waiter can be in a cycle, so other holders are not known. */
final class LockCycles {

    /** A cycle that an interrupt could end, or that depends on the order in a line, counts after this time. */
    private static final long LASTING_NS = Duration.ofSeconds(5).toNanos();

    private static final int FRAMES_SHOWN = 14;

    private record Waiter(Strand strand, Side wanted, boolean isInterruptible, List<Entered> entered, long sinceNs) {}

    private final Findings findings;
    private final LongSupplier nowNs;
    private final Map<Strand, Waiter> waiters = new LinkedHashMap<>();

    LockCycles(final Findings findings, final LongSupplier nowNs) {
        this.findings = findings;
        this.nowNs = nowNs;
    }

    void onWait(final Strand strand, final Side wanted, final boolean isInterruptible, final List<Entered> entered) {
        if (strand.context.owner() == null) {
            // The test may hold a lock through a node that it crashes. If it waits in vain, it fails anyway.
            return;
        }
        final Waiter waiter = new Waiter(strand, wanted, isInterruptible, entered, nowNs.getAsLong());
        waiters.put(strand, waiter);
        if (!entered.isEmpty()) {
            waiters.keySet().removeIf(each -> each.context.hasReached(Owner.Phase.LEAVING));
            reportCycleOf(waiter);
        }
    }

    void onWaitOver(final Strand strand) {
        waiters.remove(strand);
    }

    /** Finds the cycles that were not certain when they closed. */
    void finish() {
        for (final Waiter waiter : waiters.values()) {
            if (!findings.hasAny()) {
                reportCycleOf(waiter);
            }
        }
    }

    private void reportCycleOf(final Waiter first) {
        final List<Waiter> path = new ArrayList<>();
        if (!leadsBack(first, path, new HashSet<>())) {
            return;
        }
        final StringBuilder text = new StringBuilder("threads wait for each other's locks: none of them can go on");
        for (int i = 0; i < path.size(); i++) {
            final Waiter waiter = path.get(i);
            final Waiter next = path.get((i + 1) % path.size());
            text.append("\n  ")
                    .append(waiter.strand)
                    .append(" waits for ")
                    .append(nameOf(waiter.wanted))
                    .append(holds(next, waiter.wanted) ? ", which is held by " : ", in line behind ")
                    .append(next.strand)
                    .append(':')
                    .append(stackOf(waiter));
        }
        findings.add(text + "\nTake locks in the same order everywhere, or use tryLock with a timeout", null);
    }

    /** Whether the first of the path waits for itself by way of this waiter. If so, the path is that cycle. */
    private boolean leadsBack(final Waiter waiter, final List<Waiter> path, final Set<Strand> tried) {
        if (waiter.strand.context.hasReached(Owner.Phase.LEAVING)
                || (waiter.isInterruptible && !hasLasted(waiter))
                || !tried.add(waiter.strand)) {
            return false;
        }
        path.add(waiter);
        for (final Waiter next : waiters.values()) {
            if ((holds(next, waiter.wanted) || isBehind(waiter, next))
                    && (next.strand.equals(path.getFirst().strand) || leadsBack(next, path, tried))) {
                return true;
            }
        }
        path.removeLast();
        return false;
    }

    private static boolean holds(final Waiter holder, final Side wanted) {
        return holder.entered.stream()
                .anyMatch(each -> excludes(each.side(), wanted) && each.isHeld().getAsBoolean());
    }

    /** A reader does not overtake a writer that has asked before it. */
    private boolean isBehind(final Waiter reader, final Waiter writer) {
        return reader.wanted.isShared()
                && excludes(writer.wanted, reader.wanted)
                && writer.sinceNs <= reader.sinceNs
                && hasLasted(reader);
    }

    private boolean hasLasted(final Waiter waiter) {
        return nowNs.getAsLong() - waiter.sinceNs >= LASTING_NS;
    }

    private static boolean excludes(final Side one, final Side other) {
        return one.key().equals(other.key())
                && one.table().equals(other.table())
                && !(one.isShared() && other.isShared());
    }

    /** The user's frames. The thread that closes a cycle is not parked yet, but in the kit. */
    private static String stackOf(final Waiter waiter) {
        return Arrays.stream(waiter.strand.thread.getStackTrace())
                .dropWhile(frame -> !Frames.isUser(frame.getClassName()))
                .takeWhile(frame -> !Frames.isKit(frame.getClassName()))
                .filter(frame -> Frames.isUser(frame.getClassName()))
                .limit(FRAMES_SHOWN)
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
    }

    private static String nameOf(final Side side) {
        return (side.isShared() ? "read lock " : "lock ")
                + Words.text(side.key())
                + (side.table().equals(LockEngine.DEFAULT_TABLE) ? "" : " of table " + side.table());
    }
}
