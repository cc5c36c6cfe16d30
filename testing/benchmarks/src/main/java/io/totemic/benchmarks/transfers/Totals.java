/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What an audit compares. The sum alone would miss a transfer that is lost or doubled as a whole.
 *
 * @param weighted the sum of each balance times the number of its account
 */
record Totals(long sum, long weighted) {
    static final Totals OPENING = of(Collections.nCopies(Bank.ACCOUNTS, Bank.OPENING_BALANCE));

    static Totals of(final List<Long> balances) {
        return new Totals(
                balances.stream().mapToLong(Long::longValue).sum(),
                IntStream.range(0, balances.size())
                        .mapToLong(account -> account * balances.get(account))
                        .sum());
    }

    /** After transfers of one unit, where the numbers of the payees exceed those of the payers by so much in all. */
    Totals after(final long weightMoved) {
        return new Totals(sum, weighted + weightMoved);
    }
}
