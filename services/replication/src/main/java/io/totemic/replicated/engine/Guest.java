/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.spi.GuestView;
import io.totemic.spi.Visit;

/**
 * The session of a client, as all replicas of one state hold it.
 *
 * @param member the sender of its commands, and the owner of what they make
 * @param host the replica that has attached it last
 * @param since the place at which it was last attached or orphaned
 * @param isOrphan whether its host has been lost since
 * @param isRevoked whether an operator has ended the session
 */
record Guest(
        Visit.Identity identity,
        GroupMember member,
        GroupMember host,
        Place since,
        boolean isOrphan,
        boolean isRevoked) {

    long key() {
        return identity.key();
    }

    long epoch() {
        return identity.epoch();
    }

    Guest orphanedAt(final Place place) {
        return new Guest(identity, member, host, place, true, isRevoked);
    }

    Guest revoked() {
        return new Guest(identity, member, host, since, isOrphan, true);
    }

    boolean isHostedBy(final GroupMember replica, final long inEpoch) {
        return !isOrphan && host.equals(replica) && epoch() == inEpoch;
    }

    /** Each epoch belongs to one node, or two nodes could each give leases and release what the other has leased. */
    boolean admits(final GroupMember replica, final long inEpoch) {
        return inEpoch > epoch() || (inEpoch == epoch() && host.node().equals(replica.node()));
    }

    GuestView view() {
        return new GuestView(key(), identity.name(), identity.timeout(), host.node(), isOrphan, isRevoked, 0);
    }
}
