/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.loop;

import io.totemic.protocol.Alarm;
import io.totemic.protocol.Deadlines;
import java.util.ArrayList;
import java.util.List;

/**
 * The alarms of one loop. Those that are due go off in the order of their creation, whatever their times, so that a run
 * can be repeated.
 *
 * <p>A node has about a dozen alarms, so a list is the fastest structure. Called only by the loop.
 */
final class LoopAlarms {

    private final List<Entry> entries = new ArrayList<>();
    private long earliestNs = Deadlines.NONE;

    Alarm create(final Runnable onDue, final Runnable onSet) {
        final Entry entry = new Entry(onDue, onSet);
        entries.add(entry);
        return entry;
    }

    /** The earliest time at which an alarm may be due; {@link Deadlines#NONE} if none is set. */
    long earliestNs() {
        return earliestNs;
    }

    /** Whether an alarm that must not be late is due before this time. */
    boolean hasExactBefore(final long timeNs) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).isExact && entries.get(i).dueNs < timeNs) {
                return true;
            }
        }
        return false;
    }

    /**
     * Runs the alarms that are due at {@code nowNs}; returns how many. An alarm that is set meanwhile goes off at the
     * next call, even if it is due.
     */
    int fire(final long nowNs) {
        if (nowNs < earliestNs) {
            return 0;
        }
        int fired = 0;
        final int count = entries.size();
        for (int i = 0; i < count; i++) {
            final Entry entry = entries.get(i);
            entry.isDue = entry.dueNs <= nowNs;
        }
        for (int i = 0; i < count; i++) {
            final Entry entry = entries.get(i);
            if (entry.isDue) {
                entry.isDue = false;
                entry.dueNs = Deadlines.NONE;
                fired++;
                entry.onDue.run();
            }
        }
        earliestNs = Deadlines.NONE;
        for (int i = 0; i < entries.size(); i++) {
            earliestNs = Math.min(earliestNs, entries.get(i).dueNs);
        }
        return fired;
    }

    private final class Entry implements Alarm {
        private final Runnable onDue;
        private final Runnable onSet;
        private long dueNs = Deadlines.NONE;
        private boolean isDue;
        private boolean isExact;

        Entry(final Runnable onDue, final Runnable onSet) {
            this.onDue = onDue;
            this.onSet = onSet;
        }

        @Override
        public void set(final long newDueNs) {
            onSet.run();
            dueNs = newDueNs;
            isExact = false;
            isDue = false;
            earliestNs = Math.min(earliestNs, newDueNs);
        }

        @Override
        public void setExactly(final long newDueNs) {
            set(newDueNs);
            isExact = true;
        }
    }
}
