/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

/** What is measured. Each caller makes one transfer after the other, between two random accounts. */
enum Row {
    MANY_1("1 000 accounts, one caller", Bank.ACCOUNTS, 1, false),
    MANY_48("1 000 accounts, 48 callers", Bank.ACCOUNTS, 48, false),
    TWO_1("2 accounts, one caller", 2, 1, false),
    TWO_48("2 accounts, 48 callers", 2, 48, false),
    EVENTS_1("with a job and an event, one caller", Bank.ACCOUNTS, 1, true),
    EVENTS_48("with a job and an event, 48 callers", Bank.ACCOUNTS, 48, true);

    final String title;
    final int accounts;
    final int callers;
    final boolean hasMessages;

    Row(final String title, final int accounts, final int callers, final boolean hasMessages) {
        this.title = title;
        this.accounts = accounts;
        this.callers = callers;
        this.hasMessages = hasMessages;
    }

    /** Whether most attempts meet a conflict. */
    boolean isContended() {
        return callers > accounts;
    }
}
