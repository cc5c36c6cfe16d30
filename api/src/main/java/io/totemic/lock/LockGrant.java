/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.InternalApi;
import io.totemic.async.OpenTerm;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;

/** A lock that was granted, on a node or to a client. Safe from any thread. */
@InternalApi
public interface LockGrant {

    /** Why a node suspends or loses its locks. */
    String TROUBLE_ON_NODE = "its node has lost the ring or quorum, or is leaving or closed";

    String key();

    /** The token of the last grant, which a downgrade makes greater. */
    Place token();

    boolean isHeld();

    /** Which grant this is, counting those after a suspension; 0 while there is none. */
    int grant();

    /** Whether a lock that is not held now is worth waiting for, because it may be confirmed in a moment. */
    default boolean isInDoubt() {
        return grant() != 0;
    }

    boolean isLost();

    boolean isReleased();

    /** What connects this lock with the writes of its node or client. */
    OpenTerm term();

    /** The lock passes on when the writes of its term are over. */
    void release();

    /**
     * Called just before {@link #release}. Returns whether the lock is refused to nobody once that has returned, even
     * before {@link #whenOver}. If so, later writes do not delay the release.
     */
    default boolean prepareRelease() {
        return false;
    }

    /** Completes when the cluster has taken note of the release, or cannot. */
    Future<?> whenOver();

    /** Shares the lock from now on. Completes when readers are admitted, or when that will take longer. */
    Future<?> downgrade();

    /** Attaches a value to the lock for as long as it is held under this token. */
    void publish(String value);

    /** Sets what runs after each change, and must only pass the news on. */
    void onChange(Runnable action);

    /** Why the lock was last suspended or lost; empty if it never was. */
    Optional<String> trouble();

    /** For how long from before this call the lock is certainly held. Only the lease of a client promises any time. */
    default Duration remaining() {
        return Duration.ZERO;
    }
}
