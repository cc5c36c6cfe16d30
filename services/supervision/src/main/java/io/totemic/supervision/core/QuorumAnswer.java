/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

/**
 * What the node has answered to the question for its quorum.
 *
 * @param state what follows for the lease
 * @param leaseNs how long the node may rely on its quorum from the question on; 0 unless held
 * @param reason why the lease is not held
 */
public record QuorumAnswer(State state, long leaseNs, String reason) {

    /** What follows from an answer. */
    public enum State {

        /** There is a new lease. */
        HELD,

        /** Nothing: the node did not answer, or is forming a ring. The last lease still holds. */
        UNKNOWN,

        /** The command must stop. */
        LOST
    }

    /** The node is quorate. */
    public static QuorumAnswer held(final long leaseNs) {
        return new QuorumAnswer(State.HELD, leaseNs, "");
    }

    /** The answer neither confirms quorum nor denies it. */
    public static QuorumAnswer unknown(final String reason) {
        return new QuorumAnswer(State.UNKNOWN, 0, reason);
    }

    /** The node is not quorate, or has ended. */
    public static QuorumAnswer lost(final String reason) {
        return new QuorumAnswer(State.LOST, 0, reason);
    }
}
