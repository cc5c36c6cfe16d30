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
 */
record Claimant(NodeId node, RosterRecord record, Roster file, QuorumMessage.Claim claim) {
    /** Empty if a part is missing, as from a member without a quorum provider. */
    static Optional<Claimant> of(final NodeId node, final List<QuorumMessage> contribution) {
        final Optional<RosterRecord> record = find(RosterRecord.class, contribution);
        final Optional<QuorumMessage.RosterWanted> wish = find(QuorumMessage.RosterWanted.class, contribution);
        return find(QuorumMessage.Claim.class, contribution)
                .filter(claim -> record.isPresent() && wish.isPresent())
                .map(claim -> new Claimant(
                        node, record.get().of(claim.identity()), wish.get().roster(), claim));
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
