/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.NodeId;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * What the replicas have last said of their wall clocks. No single clock decides anything.
 *
 * @param majority how many reports are a majority, according to the last one
 */
public record ClockReports(TreePMap<NodeId, Reading> byNode, int majority) {

    public static final ClockReports NONE = new ClockReports(TreePMap.empty(), 1);

    /** Two clocks that differ by no more than this confirm each other. */
    private static final long CLOSE_MS = 2_000;

    /** A report, and the sequence number at which it was applied. */
    public record Reading(long ms, long sequence) {}

    public ClockReports {
        majority = Math.max(1, majority);
    }

    /** The latest instant that a majority of the clocks has passed. */
    OptionalLong passedMs() {
        if (byNode.size() < majority) {
            return OptionalLong.empty();
        }
        final long[] all = sortedSince(Long.MIN_VALUE);
        return all.length < majority ? OptionalLong.empty() : OptionalLong.of(all[all.length - majority]);
    }

    /**
     * About the time at this sequence number. A slow clock must not move it either, so it is the median of three or
     * more later reports. Fewer reports count only if they agree.
     */
    OptionalLong estimateAfter(final long sequence) {
        final long[] later = sortedSince(sequence);
        return later.length >= majority && (later.length > 2 || later[later.length - 1] - later[0] <= CLOSE_MS)
                ? OptionalLong.of(later[later.length / 2])
                : OptionalLong.empty();
    }

    private long[] sortedSince(final long sequence) {
        return byNode.values().stream()
                .filter(reading -> reading.sequence > sequence)
                .mapToLong(Reading::ms)
                .sorted()
                .toArray();
    }

    /** In how many milliseconds this node must report its clock; empty if no job waits for that. */
    public OptionalLong untilReportMs(final JobTable jobs, final NodeId node, final long nowMs) {
        final Reading last = byNode.get(node);
        if (last != null && last.ms > nowMs) {
            // The clock was set back, so the report must no longer count.
            return OptionalLong.of(0);
        }
        if (Stream.of(Phase.STARTING, Phase.UNDATED)
                .map(jobs::in)
                .anyMatch(undated -> needsReport(undated, last, nowMs))) {
            return OptionalLong.of(0);
        }
        return Stream.of(Phase.TIMED, Phase.EXPIRING)
                .map(phase -> last == null ? jobs.in(phase) : jobs.from(phase, last.ms + 1, ""))
                .filter(later -> !later.isEmpty())
                .mapToLong(later -> Math.max(nowMs, later.first().rank()) - nowMs)
                .min();
    }

    private static boolean needsReport(final SortedSet<StoredJob> undated, final Reading last, final long nowMs) {
        return !undated.isEmpty()
                && (last == null || last.sequence < undated.last().rank() || nowMs - last.ms >= CLOSE_MS / 2);
    }
}
