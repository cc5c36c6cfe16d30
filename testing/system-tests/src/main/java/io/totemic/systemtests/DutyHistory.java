/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.NodeProcess.Line;
import io.totemic.systemtests.member.Duties;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** When nodes got and lost something that only one node has at a time. Times are those of {@code System.nanoTime()}. */
final class DutyHistory {

    /** A time. */
    record Span(long fromNs, long toNs) {

        boolean overlaps(final long otherFromNs, final long otherToNs) {
            return otherFromNs < toNs && otherToNs > fromNs;
        }
    }

    /** A node got it, or lost it. */
    record Change(int node, boolean isHere, long atNs) {

        static Change of(final NodeProcess process, final Line line) {
            return new Change(process.node(), line.text(0).equals(Duties.HERE), line.number(1));
        }
    }

    private final List<Change> changes;

    /** By what all processes have reported of a duty; one that died has lost it. */
    DutyHistory(final String duty, final List<NodeProcess> lives, final List<Change> deaths) {
        changes = new ArrayList<>(deaths);
        lives.forEach(process -> process.reported(duty).forEach(line -> changes.add(Change.of(process, line))));
        changes.sort(Comparator.comparingLong(Change::atNs));
    }

    /** Each time in which nobody had it. */
    List<Span> gaps() {
        final List<Span> gaps = new ArrayList<>();
        final TreeSet<Integer> holders = new TreeSet<>();
        long sinceNs = 0;
        for (final Change change : changes) {
            if (change.isHere()) {
                if (holders.isEmpty()) {
                    gaps.add(new Span(sinceNs, change.atNs()));
                }
                holders.add(change.node());
            } else if (holders.remove(change.node())) {
                sinceNs = change.atNs();
            }
        }
        return gaps;
    }

    /**
     * Each time a node got it while another one had it, but not while that was stopped: such a node does nothing until
     * it is resumed and learns that it has lost it.
     */
    List<Change> doubles(final List<Span> stopped) {
        final List<Change> doubles = new ArrayList<>();
        final TreeSet<Integer> holders = new TreeSet<>();
        for (final Change change : changes) {
            if (!change.isHere()) {
                holders.remove(change.node());
                continue;
            }
            if (!holders.isEmpty() && stopped.stream().noneMatch(span -> span.overlaps(change.atNs(), change.atNs()))) {
                doubles.add(change);
            }
            holders.add(change.node());
        }
        return doubles;
    }
}
