/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

/** What happens to a host. */
enum Fault {
    KILL("process killed"),
    CABLE("cable cut"),
    SEQUENCER_CABLE("cable of the sequencer cut"),
    FREEZE("frozen"),
    PAUSE("paused for 2 s"),
    LINK("link between the two others broken"),
    LATE_LINK("its round trip grows to 720 ms"),
    HUNG_DISK("its disk hangs"),
    FULL_DISK("its disk is full"),
    LOST_DATA("it receives no data, only short packets");

    private final String words;

    Fault(final String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Whether the victim is certain to lose its locks. */
    boolean movesLocks() {
        return this == KILL || this == CABLE || this == SEQUENCER_CABLE || this == FREEZE;
    }

    /** Whether the victim still runs and answers. Such a fault lasts for a fixed time, with or without service. */
    boolean isSickness() {
        return this == LATE_LINK || this == LOST_DATA || needsDisks();
    }

    /** Whether each node needs a file system of its own. */
    boolean needsDisks() {
        return this == HUNG_DISK || this == FULL_DISK;
    }
}
