/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram of durations that is written without locks or allocation, and that any thread reads with a short delay.
 */
public final class Durations {

    /** Upper bounds of the buckets in ns: 10 µs, 15 µs, 20 µs, 30 µs, 50 µs, 70 µs, 100 µs, and so on up to 10 s. */
    private static final long[] BOUNDS_NS = bounds();

    private static final int SUM = BOUNDS_NS.length + 1;

    /** One counter for each bucket, one for what is longer, and the sum in ns. */
    private final AtomicLongArray counters = new AtomicLongArray(SUM + 1);

    private static long[] bounds() {
        final long[] steps = {10, 15, 20, 30, 50, 70};
        final int decades = 6;
        final long[] bounds = new long[steps.length * decades + 1];
        long unitNs = TimeUnit.MICROSECONDS.toNanos(1);
        for (int i = 0; i < bounds.length; i++) {
            bounds[i] = steps[i % steps.length] * unitNs;
            if (i % steps.length == steps.length - 1) {
                unitNs *= 10;
            }
        }
        return bounds;
    }

    /**
     * What has been recorded so far.
     *
     * @param boundsNs upper bounds of the buckets, in ascending order
     * @param counts number of durations in each bucket; the last one, without a bound, is for longer durations
     * @param sumNs all durations together
     */
    public record Snapshot(long[] boundsNs, long[] counts, long sumNs) {

        /** Number of durations. */
        public long count() {
            return Arrays.stream(counts).sum();
        }

        /** What has been recorded after {@code earlier}, a snapshot of the same durations. */
        public Snapshot since(final Snapshot earlier) {
            final long[] more = new long[counts.length];
            Arrays.setAll(more, i -> counts[i] - earlier.counts[i]);
            return new Snapshot(boundsNs, more, sumNs - earlier.sumNs);
        }

        /** These durations and the others. */
        Snapshot plus(final Snapshot others) {
            final long[] both = new long[counts.length];
            Arrays.setAll(both, i -> counts[i] + others.counts[i]);
            return new Snapshot(boundsNs, both, sumNs + others.sumNs);
        }

        /** The same durations in a third of the buckets, with the bounds 10 µs, 30 µs, 100 µs, and so on. */
        public Snapshot coarse() {
            final int step = 3;
            final long[] bounds = new long[boundsNs.length / step + 1];
            Arrays.setAll(bounds, i -> boundsNs[i * step]);
            final long[] joined = new long[bounds.length + 1];
            for (int i = 0; i < counts.length; i++) {
                joined[(i + step - 1) / step] += counts[i];
            }
            return new Snapshot(bounds, joined, sumNs);
        }

        /**
         * The duration that {@code share} of all do not exceed, estimated within its bucket; 0 if there are none.
         *
         * @param share 0..1
         */
        public long quantileNs(final double share) {
            double rank = share * count();
            for (int i = 0; i < boundsNs.length; i++) {
                if (counts[i] > 0 && rank <= counts[i]) {
                    final long lowerNs = i == 0 ? 0 : boundsNs[i - 1];
                    return lowerNs + Math.round((boundsNs[i] - lowerNs) * rank / counts[i]);
                }
                rank -= counts[i];
            }
            return count() == 0 ? 0 : boundsNs[boundsNs.length - 1];
        }
    }

    void record(final long durationNs) {
        add(bucketOf(durationNs), 1);
        add(SUM, durationNs);
    }

    /** For a histogram that several threads write. */
    void recordShared(final long durationNs) {
        counters.incrementAndGet(bucketOf(durationNs));
        counters.addAndGet(SUM, durationNs);
    }

    private static int bucketOf(final long durationNs) {
        final int at = Arrays.binarySearch(BOUNDS_NS, durationNs);
        return at < 0 ? -at - 1 : at;
    }

    private void add(final int index, final long more) {
        counters.setOpaque(index, counters.getPlain(index) + more);
    }

    /** The content now. Called by any thread. */
    public Snapshot snapshot() {
        final long[] counts = new long[SUM];
        Arrays.setAll(counts, counters::getOpaque);
        return new Snapshot(BOUNDS_NS.clone(), counts, counters.getOpaque(SUM));
    }
}
