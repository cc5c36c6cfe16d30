/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

/** What happens while node 2 is short of something, in this order. */
enum Event {
    TRAFFIC("its first long message, key and question"),
    RELOAD("a reload"),
    CUT("a peer that is cut off"),
    HEAL("the return of that peer"),
    KILL("a peer that is killed"),
    START("the start of that peer"),
    STOP("a peer that stops"),
    OWN_STOP("its own stop");

    private final String text;

    Event(final String text) {
        this.text = text;
    }

    String text() {
        return text;
    }
}
