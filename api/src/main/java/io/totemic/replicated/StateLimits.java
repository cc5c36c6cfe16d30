/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.annotation.InternalApi;
import java.util.stream.Stream;

/**
 * The limits that are stored with a map, queue or topic, or a change of them. Each is 0 for its default. In a change,
 * it is {@link #KEPT} if it is not named.
 *
 * @param bytes how large a map or a queue may grow, or how much a topic retains
 * @param events how many events a topic retains
 * @param ageSeconds for how long a topic retains an event
 * @param isLossless whether the change is refused if it would remove events at once
 */
@InternalApi
public record StateLimits(long bytes, int events, int ageSeconds, boolean isLossless) {

    public static final long BYTES_MAX = 1024L * 1024 * 1024;

    /** The limit stays as it is stored. */
    public static final int KEPT = -1;

    public static final StateLimits ALL_KEPT = new StateLimits(KEPT, KEPT, KEPT);

    /** How operators set them. */
    public static final String COMMAND = "totemic data limit";

    public StateLimits {
        if (bytes < KEPT || bytes > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the limit is " + bytes + " bytes, and must be 1 to " + BYTES_MAX + ", or 0 for the default");
        }
        if (events < KEPT || ageSeconds < KEPT) {
            throw new IllegalArgumentException("the number and the age of events must not be negative");
        }
    }

    public StateLimits(final long bytes, final int events, final int ageSeconds) {
        this(bytes, events, ageSeconds, false);
    }

    /** A change that keeps each limit that is null. The numbers are a caller's, so none may be negative. */
    public static StateLimits of(
            final Long bytes, final Integer events, final Integer ageSeconds, final boolean isLossless) {
        if (Stream.<Number>of(bytes, events, ageSeconds).anyMatch(limit -> limit != null && limit.longValue() < 0)) {
            throw new IllegalArgumentException("a limit must not be negative; 0 stands for the default");
        }
        return new StateLimits(
                bytes == null ? KEPT : bytes,
                events == null ? KEPT : events,
                ageSeconds == null ? KEPT : ageSeconds,
                isLossless);
    }

    public static StateLimits ofBytes(final long bytes) {
        return of(bytes, 0, 0, false);
    }

    /** These limits, and the earlier ones where these name none. */
    public StateLimits over(final StateLimits earlier) {
        return new StateLimits(
                bytes == KEPT ? earlier.bytes : bytes,
                events == KEPT ? earlier.events : events,
                ageSeconds == KEPT ? earlier.ageSeconds : ageSeconds);
    }

    /** The limit of a map or a queue. Throws if another one is set. */
    public long onlyBytes() {
        if (events > 0 || ageSeconds > 0) {
            throw new IllegalArgumentException("only a topic limits the number or the age of what it holds");
        }
        if (bytes == KEPT) {
            throw new IllegalArgumentException("name the limit in bytes, or 0 for the default");
        }
        return bytes;
    }
}
