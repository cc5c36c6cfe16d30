/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import java.util.Optional;

/** One lock of a workload, which has as many seats as it may have active nodes. They are numbered from 0. */
public record Seat(String workload, int number) implements Comparable<Seat> {

    /** The most seats that a workload can have. */
    public static final int COUNT_MAX = 64;

    /** The key of the lock. All builds must agree on it, because exclusion depends on nothing else. */
    public String key() {
        return workload + '#' + number;
    }

    /** Empty if this key is not that of a seat. */
    public static Optional<Seat> ofKey(final String key) {
        final int mark = key.lastIndexOf('#');
        final String digits = key.substring(mark + 1);
        final boolean isSeat = mark > 0
                && !digits.isEmpty()
                && digits.length() <= 2
                && digits.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        return isSeat ? Optional.of(new Seat(key.substring(0, mark), Integer.parseInt(digits))) : Optional.empty();
    }

    @Override
    public int compareTo(final Seat other) {
        final int byWorkload = workload.compareTo(other.workload);
        return byWorkload == 0 ? Integer.compare(number, other.number) : byWorkload;
    }
}
