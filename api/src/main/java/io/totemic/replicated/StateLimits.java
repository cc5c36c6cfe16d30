/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.annotation.InternalApi;

/**
 * The limits that are stored with a map, queue or topic. Each is 0 if it is not set.
 *
 * @param bytes how large a map or a queue may grow, or how much a topic retains
 * @param events how many events a topic retains
 * @param ageSeconds for how long a topic retains an event
 */
@InternalApi
public record StateLimits(long bytes, int events, int ageSeconds) {

    public static final long BYTES_MAX = 1024L * 1024 * 1024;

    /** How operators set them. */
    public static final String COMMAND = "totemic data limit";

    public StateLimits {
        if (bytes < 0 || bytes > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the limit is " + bytes + " bytes, and must be 1 to " + BYTES_MAX + ", or 0 for the default");
        }
        if (events < 0 || ageSeconds < 0) {
            throw new IllegalArgumentException("the number and the age of events must not be negative");
        }
    }

    public static StateLimits ofBytes(final long bytes) {
        return new StateLimits(bytes, 0, 0);
    }

    /** The limit of a map or a queue. Throws if another one is set. */
    public long onlyBytes() {
        if (events != 0 || ageSeconds != 0) {
            throw new IllegalArgumentException("only a topic limits the number or the age of what it holds");
        }
        return bytes;
    }
}
