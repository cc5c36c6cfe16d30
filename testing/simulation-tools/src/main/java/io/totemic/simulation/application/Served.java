/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;

/** Something of which {@link Progress} demands that it goes on. */
interface Served {

    /** The latest moment up to which the service has certainly gone on. */
    Duration servedUntil();

    /** How much longer than others this may stand still. */
    default Duration allowance() {
        return Duration.ZERO;
    }

    /** Whether this instance has the lock, the office or the role at this moment, under a lease. */
    default boolean isHeldBy(final Instance instance) {
        return false;
    }
}
