/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

/** What the clients call. */
enum Workload {
    WRITE,
    READ,
    /** Reads of the local replica, which promise nothing while others write. */
    LOCAL_READ,
    /** Writes and reads in turn. A stale read would show here. */
    MIXED
}
