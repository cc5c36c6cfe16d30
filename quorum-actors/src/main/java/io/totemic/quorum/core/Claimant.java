/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one member has contributed about the roster.
 *
 * @param record what it has stored, with its identity
 * @param file the roster of its configuration file
 * @param claim null from a build without identities
 */
record Claimant(NodeId node, RosterRecord record, Roster file, QuorumMessage.Claim claim) {
    /** Empty for a build without rosters. */
    static Optional<Claimant> of(final NodeId node, final List<QuorumMessage> contribution) {
        final Optional<QuorumMessage.Claim> claim = find(QuorumMessage.Claim.class, contribution);
        final Identity identity = claim.map(QuorumMessage.Claim::identity).orElse(Identity.NONE);
        return find(RosterRecord.class, contribution)
                .flatMap(record -> find(QuorumMessage.RosterWanted.class, contribution)
                        .map(wish -> new Claimant(node, record.of(identity), wish.roster(), claim.orElse(null))));
    }

    private static <T> Optional<T> find(final Class<T> type, final List<QuorumMessage> messages) {
        return messages.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    static NodeSet nodesOf(final Stream<Claimant> members) {
        return NodeSet.copyOf(members.map(Claimant::node).toList());
    }

    /** Whether it has stored nothing. */
    boolean isNew() {
        return record.number() == 0 && record.pledge().isEmpty();
    }
}
