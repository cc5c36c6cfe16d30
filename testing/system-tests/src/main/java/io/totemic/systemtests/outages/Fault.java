/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

/** What happens to a host. */
enum Fault {
    KILL("process killed"),
    CABLE("cable cut"),
    FREEZE("frozen"),
    PAUSE("paused for 2 s"),
    LINK("link between the two others broken");

    private final String words;

    Fault(final String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Whether the victim is certain to lose its locks. */
    boolean movesLocks() {
        return this != PAUSE && this != LINK;
    }
}
