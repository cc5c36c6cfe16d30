/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.data;

/**
 * The bounds beyond which the oldest events are removed.
 *
 * @param ageTicks 0 if events do not age
 */
public record Retention(int events, long bytes, int ageTicks) {
    public static final long BYTES_MAX = 1024L * 1024 * 1024;

    /** In force until an application sets another. All builds must have the same, or their replicas would differ. */
    public static final Retention DEFAULT = new Retention(Integer.MAX_VALUE, 16L * 1024 * 1024, 0);

    public Retention {
        checkedEvents(events);
        checkedBytes(bytes);
        if (ageTicks < 0) {
            throw new IllegalArgumentException("maxAge is " + ageTicks + " s, must not be negative");
        }
    }

    public static int checkedEvents(final int events) {
        if (events < 1) {
            throw new IllegalArgumentException("maxEvents is " + events + ", must be at least 1");
        }
        return events;
    }

    public static long checkedBytes(final long bytes) {
        if (bytes < StoredEvent.OVERHEAD_BYTES || bytes > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "maxBytes is " + bytes + ", must be " + StoredEvent.OVERHEAD_BYTES + ".." + BYTES_MAX);
        }
        return bytes;
    }

    @Override
    public String toString() {
        return bytes + " bytes" + (events == Integer.MAX_VALUE ? "" : ", " + events + " events")
                + (ageTicks == 0 ? "" : ", " + ageTicks + " s");
    }
}
