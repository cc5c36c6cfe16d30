/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import java.util.Optional;

/**
 * A row in a database outside the cluster, fenced as the manual shows: it refuses a token below one that it has seen.
 * It survives every disaster of the cluster, so it must never refuse the current holder.
 */
final class FencedDatabase {
    private final String row;
    private final Findings findings;
    private Place token = Place.NONE;
    private Optional<Instance> writer = Optional.empty();

    FencedDatabase(final String row, final Findings findings) {
        this.row = row;
        this.findings = findings;
    }

    /** A write of an instance that is the holder at this very moment. */
    void writeAsHolder(final Instance holder, final Place itsToken) {
        findings.check(
                itsToken.compareTo(token) >= 0,
                () -> "Tokens: " + holder + " has " + row + " under " + itsToken + " after " + token);
        findings.check(
                !itsToken.equals(token) || writer.equals(Optional.of(holder)),
                () -> "Tokens: " + holder + " has " + row + " under " + token + ", the token of "
                        + writer.orElseThrow());
        token = itsToken;
        writer = Optional.of(holder);
    }

    /** Whether a later holder has written, so that a late write with this token would be refused. */
    boolean refuses(final Place earlierToken) {
        return earlierToken.compareTo(token) < 0;
    }
}
