/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.function.LongSupplier;

/**
 * A moment up to which all frames that a node had received have been passed on. No node delivers a safe message in a
 * regular configuration before all have received it, so this covers all that any node had delivered on the ring by
 * then.
 *
 * @param safeFrames how many safe frames the node had received
 * @param safeFramesNow the same number as it grows; called by any thread
 */
@InternalApi
public record ReadFence(RingId ringId, long safeFrames, LongSupplier safeFramesNow) {

    /** Whether no safe frame has arrived since, so that the fence holds for this moment too. */
    public boolean isCurrent() {
        return safeFramesNow.getAsLong() == safeFrames;
    }
}
