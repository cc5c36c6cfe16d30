/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import java.util.Optional;

/** What lets one instance at a time do some work: a lock, an office or a role. */
interface Guard {
    /** The fencing token, if the instance certainly is the holder at this moment. */
    Optional<Place> token();

    /** The instance has no call under way, so it may request the guard, or let go of one that it has lost. */
    void onIdle();

    /** The instance has finished a piece of work, and may let another one continue. */
    void onWorked();
}
