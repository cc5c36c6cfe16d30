/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.Optional;

/**
 * The branches of the cores that matter for safety or liveness, and that only an unusual order of events takes. A core
 * calls {@link #reach} in such a branch, and {@code totemic explore} lists the branches that no seed has reached.
 *
 * <p>A mark is shared by all nodes of a JVM, so it must not influence any of them. Only the simulator may call
 * {@link #isReached}, which the architecture rules enforce. Safe from any thread.
 */
@InternalApi
@SuppressWarnings("ImmutableEnumChecker") // the mark is the purpose of this type
public enum RareBranch {
// Membership

// Ordering

// Quorum and leases

// Groups

// Replication

// Maps

// Locks

// Roles

// Queues and topics
;

    private final String whyNotSimulated;
    private volatile boolean isReached;

    RareBranch() {
        this("");
    }

    /** A branch that no run of the simulator can reach, for the reason that this sentence gives. */
    RareBranch(final String whyNotSimulated) {
        this.whyNotSimulated = whyNotSimulated;
    }

    /** Marks this branch as taken. Every call after the first only reads one field. */
    public void reach() {
        if (!isReached) {
            isReached = true;
        }
    }

    /** Marks this branch as taken if the condition holds, for a case that has no block of its own. */
    public void reachIf(final boolean isTaken) {
        if (isTaken) {
            reach();
        }
    }

    /** Whether any node of this JVM has taken this branch. */
    public boolean isReached() {
        return isReached;
    }

    /** Why the simulator cannot reach this branch; empty if it can. */
    public Optional<String> whyNotSimulated() {
        return Optional.of(whyNotSimulated).filter(reason -> !reason.isEmpty());
    }
}
