/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RingId;

/**
 * Determines which rings have a lease, and when it begins. A member protects the leases of its last ring by waiting for
 * silent nodes, unless it was restarted and has forgotten them. So a new lease waits for one term if those who have
 * certainly not forgotten are too few to have been on every primary ring.
 *
 * <p>Not thread-safe; called only by the votequorum actor.
 */
public final class LeaseStart {
    /** The nodes that have been with this one since it last had a lease. */
    private NodeSet steady = NodeSet.EMPTY;

    private NodeSet members = NodeSet.EMPTY;
    private RingId ring;
    private long startNs;

    /** The rule for the settings by which votes are counted now. Other members may have a device that these lack. */
    public static PrimaryRule ruleOf(final VoteQuorumSettings settings, final boolean isFenced, final int deviceVotes) {
        final TallyModes modes = settings.modes();
        final long listed =
                settings.votes().values().stream().mapToLong(Integer::longValue).sum();
        final PrimaryRule.Trust trust;
        if (isFenced) {
            trust = PrimaryRule.Trust.VERDICT;
        } else if (!settings.hasProvider() || modes.isLastManStanding() || settings.expectedVotes() < listed) {
            trust = PrimaryRule.Trust.NOTHING;
        } else {
            trust = settings.device().isPresent() || deviceVotes > 0
                    ? PrimaryRule.Trust.EXPECTED_VOTES
                    : PrimaryRule.Trust.COUNTED_VOTES;
        }
        return new PrimaryRule(settings.votes(), modes.tieBreaker(), trust);
    }

    /** These nodes did not come along when the ring changed. */
    public void onLeft(final NodeSet left, final long nowNs) {
        steady = (ring != null && nowNs >= startNs ? members : steady).minus(left);
        ring = null;
    }

    /** The ring of this status is primary. Returns when its lease, which lasts {@code termNs}, may begin. */
    public long onPrimary(final QuorumStatus status, final PrimaryRule rule, final long termNs, final long nowNs) {
        if (ring == null || !ring.equals(status.ringId())) {
            ring = status.ringId();
            members = status.members();
            // Without a majority, fencing or an operator vouches for the absent nodes.
            final boolean mayOverlap = !rule.nodes().minus(members).isEmpty()
                    && rule.isMajority(members)
                    && rule.isMajority(rule.nodes().minus(steady));
            startNs = mayOverlap ? nowNs + termNs : Long.MIN_VALUE;
        }
        return startNs;
    }
}
