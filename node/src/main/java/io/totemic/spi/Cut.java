/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.group.Position;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One position of the total order, at which the replicas of a node export their states. It moves on with the furthest
 * of them until it is fixed, so that none has passed it. Safe from any thread.
 */
public final class Cut {
    private final CompletableFuture<Void> fixed = new CompletableFuture<>();
    private boolean isFixed;

    /** Null until a replica has reached one. */
    private Position position;

    /** A replica has come to this position. Returns whether that is at or before the cut. */
    public synchronized boolean includes(final Position reached) {
        final boolean isBeyond = position == null || isAfter(reached, position);
        if (isBeyond && !isFixed) {
            position = reached;
        }
        return !isBeyond || !isFixed;
    }

    private static boolean isAfter(final Position one, final Position other) {
        if (!one.ringId().equals(other.ringId())) {
            return RingId.isYounger(one.ringId().seq(), other.ringId().seq());
        }
        return one.seq() == other.seq() ? one.index() > other.index() : SequenceNumbers.isAfter(one.seq(), other.seq());
    }

    /** The cut stays where it is. */
    public void fix() {
        synchronized (this) {
            isFixed = true;
        }
        fixed.complete(null);
    }

    public CompletionStage<Void> whenFixed() {
        return fixed;
    }
}
