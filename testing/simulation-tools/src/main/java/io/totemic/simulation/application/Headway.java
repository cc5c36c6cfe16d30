/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;

/** How far one user has come. */
final class Headway implements Served {

    private final String user;
    private final Duration allowance;
    private Duration servedUntil = Duration.ZERO;

    Headway(final String user) {
        this(user, Duration.ZERO);
    }

    Headway(final String user, final Duration allowance) {
        this.user = user;
        this.allowance = allowance;
    }

    @Override
    public Duration allowance() {
        return allowance;
    }

    /** The user has got what was asked for, or written, at this moment of virtual time. */
    void reach(final long ms) {
        servedUntil = Duration.ofMillis(Math.max(ms, servedUntil.toMillis()));
    }

    @Override
    public Duration servedUntil() {
        return servedUntil;
    }

    @Override
    public String toString() {
        return user;
    }
}
