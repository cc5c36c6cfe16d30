/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

/** What one call does. */
enum Service {
    MAP("a put"),
    LOCK("a free lock"),
    QUEUE("a job, put and handled"),
    TOPIC("an event, published and heard"),
    TRANSFER("a transfer");

    final String label;

    Service(final String label) {
        this.label = label;
    }

    /** Whether the call is measured with values of each size. */
    boolean hasSizes() {
        return this != LOCK && this != TRANSFER;
    }
}
