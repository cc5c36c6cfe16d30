/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.TieBreaker;

/**
 * Says when a ring may change the roster although the agreed one gives it no quorum.
 *
 * <p>Source: {@code docs/decisions/0054-cluster-identity.md}, {@code docs/decisions/0067-votes-of-a-device.md},
 * {@code docs/decisions/0104-replaced-while-stopped.md}.
 *
 * @param count the vote counts of the members by the agreed roster
 * @param informed the members that have stored that roster, or have been quorate since their start
 * @param hasData whether any member has replicated state
 */
record QuorumlessChange(Roster agreed, Consensus count, NodeSet informed, boolean hasData) {

    /** Whether a ring of these members may change to this roster. */
    boolean allows(final Roster roster, final NodeSet ring) {
        final boolean isWhole = roster.nodes().equals(ring);
        if (!roster.equals(agreed)
                && (onlyWaitsForAll() || (isWhole && (isSurvivorOfTwoNode(roster) || isDecidingHalf())))) {
            return true;
        }
        if (agreed.expectsDevice()) {
            return !roster.equals(agreed) && agreed.isMajority(informed);
        }
        if (count.deviceVotes() > 0) {
            return !roster.equals(agreed) && agreed.nodes().isSubsetOf(informed);
        }
        return isWhole && agreed.modes().equals(TallyModes.PLAIN) && agreed.isHalfWithLowest(informed);
    }

    /** The same members could have made the change before they lost quorum, and the absent ones are a minority. */
    private boolean onlyWaitsForAll() {
        final TallyModes modes = agreed.modes();
        final long listed = agreed.votesOf(agreed.nodes());
        // With these options a minority can be quorate, and waiting for all is what keeps the majority from joining it.
        final boolean hasQuorateMinorities = modes.isLastManStanding()
                || modes.allowsDownscale()
                || agreed.expectedVotes() < listed
                || (modes.tieBreaker().isOn() && agreed.expectedVotes() % 2 != 0);
        return modes.isWaitForAll()
                && !hasQuorateMinorities
                && agreed.isMajority(informed)
                && count.withoutWaitingForAll().isQuorate();
    }

    /**
     * The other node may have gone on alone, so a replicated state here could lack writes that were confirmed. A new
     * node must be present, because a file with this node alone may be left over from before the other one was added.
     */
    private boolean isSurvivorOfTwoNode(final Roster roster) {
        return agreed.modes().isTwoNode()
                && !roster.nodes().isSubsetOf(agreed.nodes())
                && !hasData
                && agreed.votesOf(informed) > 0
                && count.withoutWaitingForAll().isQuorate();
    }

    /** Whether the other half cannot be quorate, and may not give up this one. */
    private boolean isDecidingHalf() {
        final TallyModes modes = agreed.modes();
        if (count.deviceVotes() > 0
                || modes.isTwoNode()
                || modes.isLastManStanding()
                || modes.isTrackingExpectedVotes()
                || modes.allowsDownscale()) {
            return false;
        }
        final TieBreaker tieBreaker = modes.tieBreaker();
        // Among more than two nodes, the tie-breaker moves with the membership.
        final boolean isHalfOfAPair = agreed.votes().size() == 2 && agreed.isHalf(informed);
        return switch (tieBreaker.kind()) {
            case NONE -> agreed.isHalfWithLowest(informed);
            case LOWEST -> isHalfOfAPair && informed.contains(agreed.votes().firstKey());
            case HIGHEST -> isHalfOfAPair && informed.contains(agreed.votes().lastKey());
            case LIST -> isHalfOfAPair && tieBreaker.nodes().stream().allMatch(informed::contains);
        };
    }
}
