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
 * phase         MEMBERS  OPEN       LAST_REPORT  BEGIN     STATE_COMPLETE  NO_WAY_TO_CATCH_UP  a command is
 * IDLE          changed  -          -            -         -               -                   refused
 * OPENING       changed  REPORTING  -            -         -               -                   held
 * REPORTING     changed  REPORTING  decision     -         -               -                   held
 * NOT_ENOUGH    changed  REPORTING  -            decision  -               -                   refused
 * LACKING_RING  changed  REPORTING  -            decision  -               -                   refused
 * SHARING       changed  REPORTING  -            -         IN_FORCE        -                   held
 * RECEIVING     changed  REPORTING  -            -         IN_FORCE        OUTRUN              held
 * BEHIND        changed  REPORTING  -            -         IN_FORCE        OUTRUN              held
 * OUTRUN        changed  REPORTING  -            -         IN_FORCE        OUTRUN              held
 * IN_FORCE      changed  REPORTING  -            -         -               -                   applied
 * DISOWNED      -        -          -            -         -               -                   refused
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
    /** The last chunk of the chosen state was delivered, and this replica has that state. */
    STATE_COMPLETE,
    /** This replica has no room for more commands, or cannot apply the entries that it has received. */
    NO_WAY_TO_CATCH_UP;

    private static final Set<Phase> DECISIONS =
            EnumSet.of(NOT_ENOUGH, LACKING_RING, SHARING, RECEIVING, BEHIND, IN_FORCE, DISOWNED);

    /** Whether this input can take a replica from one phase to the other. */
    boolean leads(final Phase from, final Phase to) {
        final boolean lacksState = from == RECEIVING || from == BEHIND || from == OUTRUN;
        return from != DISOWNED
                && switch (this) {
                    case MEMBERS -> to == IDLE || to == OPENING;
                    case OPEN -> from != IDLE && (to == REPORTING || to == DISOWNED);
                    case LAST_REPORT -> from == REPORTING && DECISIONS.contains(to);
                    case BEGIN -> from.isUndecided() && DECISIONS.contains(to);
                    case STATE_COMPLETE -> (lacksState || from == SHARING) && to == IN_FORCE;
                    case NO_WAY_TO_CATCH_UP -> lacksState && to == OUTRUN;
                };
    }
}
