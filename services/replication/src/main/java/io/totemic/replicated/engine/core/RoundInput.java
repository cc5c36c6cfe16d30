/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static io.totemic.replicated.engine.core.Phase.BEHIND;
import static io.totemic.replicated.engine.core.Phase.DISOWNED;
import static io.totemic.replicated.engine.core.Phase.IDLE;
import static io.totemic.replicated.engine.core.Phase.IN_FORCE;
import static io.totemic.replicated.engine.core.Phase.LACKING_RING;
import static io.totemic.replicated.engine.core.Phase.NOT_ENOUGH;
import static io.totemic.replicated.engine.core.Phase.OPENING;
import static io.totemic.replicated.engine.core.Phase.OUTRUN;
import static io.totemic.replicated.engine.core.Phase.RECEIVING;
import static io.totemic.replicated.engine.core.Phase.REPORTING;
import static io.totemic.replicated.engine.core.Phase.SHARING;

import java.util.EnumSet;
import java.util.Set;

/**
 * The inputs that change the {@link Phase} of a replica. {@link Rounds} checks each change against this table, and the
 * file {@code rounds-table.txt} of the tests has the effects of every cell.
 *
 * <pre>
 * phase         MEMBERS  OPEN       LAST_REPORT  BEGIN     STATE_COMPLETE  OTHERS_COMPLETE  NO_WAY_TO_CATCH_UP
 * IDLE          changed  -          -            -         -               -                -
 * OPENING       changed  REPORTING  -            -         -               -                -
 * REPORTING     changed  REPORTING  decision     -         -               -                -
 * NOT_ENOUGH    changed  REPORTING  -            decision  -               -                -
 * LACKING_RING  changed  REPORTING  -            decision  -               -                -
 * SHARING       changed  REPORTING  -            -         IN_FORCE        -                -
 * RECEIVING     changed  REPORTING  -            -         IN_FORCE        BEHIND           OUTRUN
 * BEHIND        changed  REPORTING  -            -         IN_FORCE        -                OUTRUN
 * OUTRUN        changed  REPORTING  -            -         IN_FORCE        -                OUTRUN
 * IN_FORCE      changed  REPORTING  -            -         -               -                -
 * DISOWNED      -        -          -            -         -               -                -
 *
 * changed   OPENING, or IDLE without quorum and while the replica stands aside
 * decision  NOT_ENOUGH, LACKING_RING, SHARING, RECEIVING, BEHIND, IN_FORCE or DISOWNED, as {@link Agreement} says
 * </pre>
 *
 * <p>An OPEN also leads to DISOWNED, if its roster shows that the state of the replica belongs to another cluster.
 */
enum RoundInput {
    /** The ring, its quorum or the members that take part have changed. */
    MEMBERS,
    /** A member has opened a round. */
    OPEN,
    /** The report of the last member was delivered. */
    LAST_REPORT,
    /** An operator has forced a recovery. */
    BEGIN,
    /** Enough members have the chosen state, and so has this replica. */
    STATE_COMPLETE,

    /** Enough members have the chosen state, without this replica. */
    OTHERS_COMPLETE,
    /** This replica has no room for more commands, has lost a transfer, or cannot apply what it has received. */
    NO_WAY_TO_CATCH_UP;

    private static final Set<Phase> DECISIONS =
            EnumSet.of(NOT_ENOUGH, LACKING_RING, SHARING, RECEIVING, BEHIND, IN_FORCE, DISOWNED);

    /** Whether this input can take a replica from one phase to the other. */
    boolean leads(final Phase from, final Phase to) {
        return from != DISOWNED
                && switch (this) {
                    case MEMBERS -> to == IDLE || to == OPENING;
                    case OPEN -> from != IDLE && (to == REPORTING || to == DISOWNED);
                    case LAST_REPORT -> from == REPORTING && DECISIONS.contains(to);
                    case BEGIN -> from.isUndecided() && DECISIONS.contains(to);
                    case STATE_COMPLETE -> (from.lacksState() || from == SHARING) && to == IN_FORCE;
                    case OTHERS_COMPLETE -> from == RECEIVING && to == BEHIND;
                    case NO_WAY_TO_CATCH_UP -> from.lacksState() && to == OUTRUN;
                };
    }
}
