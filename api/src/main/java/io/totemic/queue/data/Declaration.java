/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

import io.totemic.map.data.Bytes;

/** A repeated job that runs for as long as a consumer declares it. */
public record Declaration(String id, Bytes value, String schedule) {

    public static final int VALUE_BYTES_MAX = 1_024;

    public Declaration {
        if (schedule == null || value == null || value.length() > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a declared job needs a schedule, and a value of at most " + VALUE_BYTES_MAX + " bytes");
        }
        final var _ = new NewJob(id, value, 0, null, schedule);
    }
}
