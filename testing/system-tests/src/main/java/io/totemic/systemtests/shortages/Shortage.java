/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

/** What the host of a daemon can lack. */
enum Shortage {
    /** Another program has filled {@code /run} and {@code /dev/shm}. */
    SPACE,
    /** No thread can be started. */
    THREADS,
    /** The disk with the programs answers no read, and the page cache has forgotten them. */
    DISK,
    /** The daemon cannot open another file or socket. */
    DESCRIPTORS,
    /** Another program in the daemon's control group takes all memory, again and again. */
    MEMORY
}
