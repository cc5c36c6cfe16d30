/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RingId;
import java.util.Comparator;
import java.util.Map;

/**
 * Determines which rings have a lease, and when it begins. A member protects earlier leases by its promises, unless it
 * was restarted and has forgotten them. So a new lease waits while those who have certainly forgotten nothing are too
 * few to have been on every primary ring.
 *
 * <p>Not thread-safe; called only by the votequorum actor.
 */
public final class LeaseStart {
    /** The nodes that have been with this one since it last had a lease. */
    private NodeSet steady = NodeSet.EMPTY;

    private NodeSet members = NodeSet.EMPTY;

    /** The nodes of the roster and of the file. With the roster of another cluster, only the file names the absent. */
    private NodeSet listed = NodeSet.EMPTY;

    /** Whether the roster has ever changed. A node that was removed may still rely on a promise of a member. */
    private boolean mayHaveFormerNodes;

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

    /** Whether only a majority of the roster can be primary while the votes are as in this count. */
    public static boolean needsMajority(
            final VoteQuorumSettings settings, final boolean isFenced, final QuorumExplanation count) {
        if (ruleOf(settings, isFenced, count.deviceVotes()).trust() == PrimaryRule.Trust.NOTHING) {
            return true;
        }
        final TallyModes modes = settings.modes();
        final boolean hasSmallQuorums = modes.isTwoNode()
                || modes.isLastManStanding()
                || modes.tieBreaker().isOn()
                || settings.device().isPresent();
        return !(isFenced && hasSmallQuorums)
                && !modes.allowsDownscale()
                && count.expectedVotes()
                        >= settings.roster().votesOf(settings.roster().nodes())
                && settings.votes().entrySet().containsAll(count.votes().entrySet());
    }

    /**
     * The ring of this status is primary. Returns when its lease may begin.
     *
     * @param forgottenUntilNs for each member, when the promises of its previous process have ended
     */
    public long onPrimary(
            final QuorumStatus status,
            final PrimaryRule rule,
            final Map<NodeId, Long> forgottenUntilNs,
            final long nowNs) {
        if (ring == null || !ring.equals(status.ringId())) {
            ring = status.ringId();
            members = status.members();
            listed = status.roster().nodes();
            mayHaveFormerNodes = status.roster().number() > 1;
            final long knownNs = promisesKnownNs(rule, forgottenUntilNs);
            startNs = knownNs > nowNs ? knownNs : Long.MIN_VALUE;
        }
        return startNs;
    }

    /** Whether the last primary ring has all nodes that its cluster has ever had. */
    public boolean isNobodyAbsent(final PrimaryRule rule) {
        return !mayHaveFormerNodes && rule.nodes().plus(listed).isSubsetOf(members);
    }

    /** By these times of the members, when each majority has one that has forgotten nothing that still matters. */
    public long promisesKnownNs(final PrimaryRule rule, final Map<NodeId, Long> forgottenUntilNs) {

        // Without a majority, fencing or an operator vouches for the absent nodes.
        if (isNobodyAbsent(rule) || !rule.isMajority(members)) {
            return Long.MIN_VALUE;
        }
        NodeSet unknown = rule.nodes().minus(steady);
        long knownNs = Long.MIN_VALUE;
        for (final NodeId member : members.asList().stream()
                .sorted(Comparator.comparing(forgottenUntilNs::get))
                .toList()) {
            if (rule.isMajority(unknown)) {
                unknown = unknown.minus(member);
                knownNs = forgottenUntilNs.get(member);
            }
        }
        return knownNs;
    }
}
