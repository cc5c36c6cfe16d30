/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

/** Claims about decoders that targets check in addition to their bounds. */
public final class Expect {

    private Expect() {}

    /**
     * Checks a claim.
     *
     * @throws IllegalStateException if it does not hold; Jazzer reports it as a finding
     */
    public static void that(final boolean holds, final String claim) {
        if (!holds) {
            throw new IllegalStateException("does not hold: " + claim);
        }
    }
}
