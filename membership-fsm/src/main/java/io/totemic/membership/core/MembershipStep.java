/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.GatherReason;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;

/**
 * The result of one input, which corresponds to one cell of the table in {@link MembershipFsm}.
 *
 * @param input the input
 * @param before the state before the input; null at the start
 * @param outcome the result
 * @param reason why GATHER was entered; null unless the outcome is {@code GATHER}
 * @param ringId the ring id after the input; in COMMIT and RECOVERY, the id of the ring being formed
 */
public record MembershipStep(
        MembershipInput input, StateName before, Outcome outcome, GatherReason reason, RingId ringId) {

    /** Possible results of an input. */
    public enum Outcome {
        /** No visible effect; the input was dropped or stored for later. */
        NOTHING,
        /** GATHER was entered, possibly from GATHER. */
        GATHER,
        /** COMMIT was entered. */
        COMMIT,
        /** RECOVERY was entered. */
        RECOVERY,
        /** OPERATIONAL was entered. */
        OPERATIONAL,
        /** A JOIN was sent. */
        JOIN_SENT,
        /** The node reported which nodes it hears. */
        HEARING_SENT,
        /** The commit token was sent. */
        COMMIT_TOKEN_SENT,
        /** The first ORF token of a ring was created. */
        TOKEN_STARTED;

        /** The state that was entered; null if the state did not change. */
        public StateName entered() {
            return switch (this) {
                case GATHER -> StateName.GATHER;
                case COMMIT -> StateName.COMMIT;
                case RECOVERY -> StateName.RECOVERY;
                case OPERATIONAL -> StateName.OPERATIONAL;
                case NOTHING, JOIN_SENT, HEARING_SENT, COMMIT_TOKEN_SENT, TOKEN_STARTED -> null;
            };
        }
    }
}
