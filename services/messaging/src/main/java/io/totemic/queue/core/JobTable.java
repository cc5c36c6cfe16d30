/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.memory.core.Padding;
import io.totemic.protocol.Invariants;
import java.util.EnumMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The jobs of a queue, by id and by phase. Immutable; each operation takes logarithmic time. */
public final class JobTable {

    public static final JobTable EMPTY =
            new JobTable(TreePMap.empty(), new EnumMap<>(Phase.class), Subsets.NONE, 0, 0, Padding.NONE);

    private static final TreePSet<StoredJob> NO_JOBS = TreePSet.empty(StoredJob.BY_RANK);

    /** The ids of the jobs that are dead, that are repeated, and that are claimed although they are suspects. */
    private record Subsets(TreePSet<String> dead, TreePSet<String> repeated, TreePSet<String> runningSuspects) {

        static final Subsets NONE = new Subsets(TreePSet.empty(), TreePSet.empty(), TreePSet.empty());

        Subsets replace(final StoredJob before, final StoredJob after) {
            return new Subsets(
                    replace(dead, before, after, job -> job.phase().isDead()),
                    replace(repeated, before, after, job -> job.repetition() != null),
                    replace(
                            runningSuspects,
                            before,
                            after,
                            job -> job.holder() != null && job.trail().isSuspect()));
        }

        private static TreePSet<String> replace(
                final TreePSet<String> ids,
                final StoredJob before,
                final StoredJob after,
                final Predicate<StoredJob> test) {
            if (after != null && test.test(after)) {
                return ids.plus(after.id());
            }
            return before != null && test.test(before) ? ids.minus(before.id()) : ids;
        }
    }

    private final TreePMap<String, StoredJob> byId;
    private final EnumMap<Phase, TreePSet<StoredJob>> byPhase;
    private final Subsets subsets;
    private final long bytes;
    private final long deadBytes;
    private final Padding padding;

    private JobTable(
            final TreePMap<String, StoredJob> byId,
            final EnumMap<Phase, TreePSet<StoredJob>> byPhase,
            final Subsets subsets,
            final long bytes,
            final long deadBytes,
            final Padding padding) {
        this.byId = byId;
        this.byPhase = byPhase;
        this.subsets = subsets;
        this.bytes = bytes;
        this.deadBytes = deadBytes;
        this.padding = padding;
    }

    public SortedMap<String, StoredJob> byId() {
        return byId;
    }

    /** Sorted by rank, and then by id. */
    public TreePSet<StoredJob> in(final Phase phase) {
        return byPhase.getOrDefault(phase, NO_JOBS);
    }

    /** The jobs of a phase from this rank and id on. */
    public SortedSet<StoredJob> from(final Phase phase, final long rank, final String id) {
        return in(phase).tailSet(StoredJob.position(rank, id), true);
    }

    public int deadCount() {
        return subsets.dead.size();
    }

    /** The dead jobs from this id on. */
    public Stream<StoredJob> deadFrom(final String id) {
        return subsets.dead.tailSet(id, true).stream().map(byId::get);
    }

    /** The repeated jobs from this id on. */
    public Stream<StoredJob> repeatedFrom(final String id) {
        return subsets.repeated.tailSet(id, true).stream().map(byId::get);
    }

    Stream<StoredJob> runningSuspects() {
        return subsets.runningSuspects.stream().map(byId::get);
    }

    /** Whether any job waits for the wall clocks. */
    boolean needsWallClock() {
        return !in(Phase.TIMED).isEmpty()
                || !in(Phase.STARTING).isEmpty()
                || !in(Phase.UNDATED).isEmpty()
                || !in(Phase.EXPIRING).isEmpty();
    }

    /** The first job of a phase if its rank is at most {@code rank}, else null. */
    StoredJob firstUpTo(final Phase phase, final long rank) {
        final StoredJob first = in(phase).isEmpty() ? null : in(phase).first();
        return first == null || first.rank() > rank ? null : first;
    }

    public long bytes() {
        return bytes;
    }

    /** The part of {@link #bytes} that dead jobs take. */
    public long deadBytes() {
        return deadBytes;
    }

    private static long deadBytesOf(final StoredJob job) {
        return job != null && job.phase().isDead() ? job.bytes() : 0;
    }

    public Padding padding() {
        return padding;
    }

    /** With this job in place of any with its id. */
    public JobTable with(final StoredJob job) {
        return replace(byId.get(job.id()), job, byId.plus(job.id(), job));
    }

    JobTable without(final StoredJob job) {
        return replace(job, null, byId.minus(job.id()));
    }

    private JobTable replace(
            final StoredJob before, final StoredJob after, final TreePMap<String, StoredJob> nextById) {
        final EnumMap<Phase, TreePSet<StoredJob>> next = new EnumMap<>(byPhase);
        long nextBytes = bytes;
        Padding nextPadding = padding;
        if (before != null) {
            next.put(before.phase(), in(before.phase()).minus(before));
            nextBytes -= before.bytes();
            nextPadding = nextPadding.minus(before.value().length());
        }
        if (after != null) {
            next.put(after.phase(), next.getOrDefault(after.phase(), NO_JOBS).plus(after));
            nextBytes += after.bytes();
            nextPadding = nextPadding.plus(after.value().length());
        }
        int inPhases = 0;
        for (final TreePSet<StoredJob> jobs : next.values()) {
            inPhases += jobs.size();
        }
        Invariants.check(inPhases == nextById.size(), "each job must be in exactly one phase");
        final long nextDeadBytes = deadBytes - deadBytesOf(before) + deadBytesOf(after);
        return new JobTable(nextById, next, subsets.replace(before, after), nextBytes, nextDeadBytes, nextPadding);
    }
}
