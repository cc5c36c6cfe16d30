/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/** How far one replica has got since the members of its group last changed. {@link RoundInput} has the transitions. */
enum Phase {
    /** The ring is not quorate, there is none yet, or this replica stands aside. */
    IDLE,
    /** The members have changed, and the first of them has yet to open a round. */
    OPENING,
    /** The members report which state they have. */
    REPORTING,
    /** All have reported, but their states are not enough to continue. */
    NOT_ENOUGH,
    /** The reports are not enough, but the same states will be enough on the next ring. */
    LACKING_RING,
    /** This replica has the chosen state, which is not in force until more members have received it. */
    SHARING,
    /** This replica is receiving the chosen state, which is not in force until more members have received it. */
    RECEIVING,
    /** The chosen state is in force at other members, and this replica is still receiving it. */
    BEHIND,
    /** The chosen state may be in force elsewhere. This replica cannot reach it, and has asked for another round. */
    OUTRUN,
    /** The chosen state is in force, and this replica applies commands to it. */
    IN_FORCE,
    /** The state of this replica does not belong with that of the others, so the replica ends. */
    DISOWNED;

    /** Whether no decision has been reached, because a round or a report is awaited. */
    boolean isAgreeing() {
        return this == OPENING || this == REPORTING;
    }

    /** Whether the round has ended without a state. */
    boolean isUndecided() {
        return this == NOT_ENOUGH || this == LACKING_RING;
    }

    /** Whether the round has chosen a state. */
    boolean hasChosen() {
        return this == SHARING || this == RECEIVING || isInForceSomewhere();
    }

    /** Whether the round has chosen a state that this replica does not have. */
    boolean lacksState() {
        return this == RECEIVING || this == BEHIND || this == OUTRUN;
    }

    /** Whether some member applies the commands that are delivered. */
    boolean isInForceSomewhere() {
        return this == BEHIND || this == OUTRUN || this == IN_FORCE;
    }
}
