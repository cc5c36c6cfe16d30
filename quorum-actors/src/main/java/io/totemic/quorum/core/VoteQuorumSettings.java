/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of the votequorum service of one node.
 *
 * @param self this node
 * @param hasProvider whether there is a quorum provider; without one, every node is always quorate
 * @param votes configured votes of each node of the nodelist
 * @param expectedVotes the configured expected votes, or the votes of all configured nodes and the device together
 * @param modes the options
 * @param isWaitForAllAutomatic whether wait_for_all is on only because two_node is
 * @param windowNs last_man_standing_window in ns
 * @param device the quorum device, if one is configured
 * @param trackedVotes the highest number of expected votes, loaded from disk; 0 if none is stored
 */
public record VoteQuorumSettings(
        NodeId self,
        boolean hasProvider,
        SortedMap<NodeId, Integer> votes,
        int expectedVotes,
        TallyModes modes,
        boolean isWaitForAllAutomatic,
        long windowNs,
        Optional<DeviceSettings> device,
        int trackedVotes) {

    /** Maximum number of votes of one node. */
    public static final int VOTES_MAX = 1_000_000;

    /** Maximum number of votes of a cluster. */
    public static final int EXPECTED_VOTES_MAX = 1_000_000_000;

    public VoteQuorumSettings {
        votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }

    public int ownVotes() {
        return votes.getOrDefault(self, votes.isEmpty() ? 1 : 0);
    }

    /** These settings with the highest number of expected votes as loaded from disk. */
    public VoteQuorumSettings tracking(final int mostExpectedVotes) {
        return new VoteQuorumSettings(
                self,
                hasProvider,
                votes,
                expectedVotes,
                modes,
                isWaitForAllAutomatic,
                windowNs,
                device,
                mostExpectedVotes);
    }

    /** What all nodes must agree on. */
    public Roster roster() {
        return new Roster(votes, expectedVotes, modes);
    }

    /** These settings with the votes of these nodes, all of which are expected. */
    public VoteQuorumSettings voting(final SortedMap<NodeId, Integer> otherVotes) {
        return with(new Roster(
                otherVotes,
                otherVotes.values().stream().mapToInt(Integer::intValue).sum(),
                modes));
    }

    /** These settings with another roster. */
    public VoteQuorumSettings with(final Roster roster) {
        return new VoteQuorumSettings(
                self,
                hasProvider,
                roster.votes(),
                roster.expectedVotes(),
                roster.modes(),
                isWaitForAllAutomatic,
                windowNs,
                device,
                trackedVotes);
    }

    /** The settings of another node of the nodelist, assuming that it has the same options. */
    VoteQuorumSettings seenFrom(final NodeId node) {
        return new VoteQuorumSettings(
                node, hasProvider, votes, expectedVotes, modes, isWaitForAllAutomatic, windowNs, device, trackedVotes);
    }
}
