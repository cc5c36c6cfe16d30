/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.budget;

/** A kind of input that fills a cluster. */
enum Input {
    SMALL_ENTRIES(1, 0, 4),
    TIMED_ENTRIES(1, 0, 4),
    /** G1 gives each of these values a region of 1 MiB. */
    HALF_REGIONS(3, 0, 520 * 1024),
    LARGEST_VALUES(3, 0, 2_000_000),
    LONG_KEYS(1, 50_000, 4),
    MANY_MAPS(60, 0, 20_000),
    JOBS(0, 0, 50_000),
    LOCKS(0, 100, 0),
    WAITERS(0, 0, 0);

    final int maps;
    final int keyPadding;
    final int valueBytes;

    Input(final int maps, final int keyPadding, final int valueBytes) {
        this.maps = maps;
        this.keyPadding = keyPadding;
        this.valueBytes = valueBytes;
    }
}
