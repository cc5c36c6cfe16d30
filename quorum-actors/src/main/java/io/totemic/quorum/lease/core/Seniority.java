/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import java.util.Comparator;

/**
 * Since when a process has been in its cluster. The process fixes this once, so all nodes order the members alike.
 *
 * @param ringSeq of its first ring with other nodes
 * @param waitedNs how long it had run before that ring
 */
public record Seniority(long ringSeq, long waitedNs) implements Comparable<Seniority> {

    /** Of a process that has only been alone. */
    public static final Seniority NONE = new Seniority(0, 0);

    private static final Comparator<Seniority> OLDEST_FIRST = Comparator.comparing(
                    Seniority::ringSeq, Long::compareUnsigned)
            .thenComparing(Seniority::waitedNs, Comparator.reverseOrder());

    @Override
    public int compareTo(final Seniority other) {
        return OLDEST_FIRST.compare(this, other);
    }
}
