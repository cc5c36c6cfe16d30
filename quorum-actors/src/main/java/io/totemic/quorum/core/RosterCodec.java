/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.TieBreaker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Encodes rosters within the messages of {@link QuorumCodec}: expected votes u32, options u32, kind of tie-breaker u32,
 * number of its nodes u32 and their ids, number of nodes u32, and the id and votes of each.
 */
final class RosterCodec {

    /** Identity u64, ring sequence u64, random bits u64, lost number u64, flags u32. */
    static final int CLAIM_BYTES = 36;

    private static final int TWO_NODE = 1;
    private static final int WAIT_FOR_ALL = 2;
    private static final int LAST_MAN_STANDING = 4;
    private static final int ALLOW_DOWNSCALE = 8;
    private static final int TRACKING = 16;

    private static final int SETTLED = 1;
    private static final int RENAMED = 2;
    private static final int DATA = 4;
    private static final int CONFIRMED = 8;
    private static final int DAMAGED = 16;
    private static final int WAS_CONFIRMED = 32;

    private RosterCodec() {}

    static int sizeOf(final Roster roster) {
        return 4
                * (5
                        + roster.modes().tieBreaker().nodes().size()
                        + 2 * roster.votes().size());
    }

    static void put(final ByteBuffer bytes, final Roster roster) {
        final TallyModes modes = roster.modes();
        final List<NodeId> list = modes.tieBreaker().nodes();
        bytes.putInt(roster.expectedVotes())
                .putInt((modes.isTwoNode() ? TWO_NODE : 0)
                        | (modes.isWaitForAll() ? WAIT_FOR_ALL : 0)
                        | (modes.isLastManStanding() ? LAST_MAN_STANDING : 0)
                        | (modes.allowsDownscale() ? ALLOW_DOWNSCALE : 0)
                        | (modes.isTrackingExpectedVotes() ? TRACKING : 0))
                .putInt(modes.tieBreaker().kind().number())
                .putInt(list.size());
        list.forEach(node -> bytes.putInt(node.value()));
        bytes.putInt(roster.votes().size());
        roster.votes().forEach((node, votes) -> bytes.putInt(node.value()).putInt(votes));
    }

    /**
     * Reads a roster; null if it is invalid.
     *
     * @throws java.nio.BufferUnderflowException if it is incomplete
     */
    static Roster get(final ByteBuffer bytes) {
        final int expectedVotes = bytes.getInt();
        final int bits = bytes.getInt();
        final TieBreaker.Kind kind = TieBreaker.Kind.of(bytes.getInt());
        final int listed = bytes.getInt();
        if (kind == null
                || expectedVotes < 0
                || expectedVotes > VoteQuorumSettings.EXPECTED_VOTES_MAX
                || listed < 0
                || listed > QuorumCodec.NODES_MAX
                || (kind == TieBreaker.Kind.LIST) == (listed == 0)) {
            return null;
        }
        final List<NodeId> list = new ArrayList<>();
        for (int i = 0; i < listed; i++) {
            final int node = bytes.getInt();
            if (node == 0) {
                return null;
            }
            list.add(new NodeId(node));
        }
        final int nodes = bytes.getInt();
        if (nodes < 0 || nodes > QuorumCodec.NODES_MAX) {
            return null;
        }
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        for (int i = 0; i < nodes; i++) {
            final int node = bytes.getInt();
            final int own = bytes.getInt();
            if (node == 0 || own < 0 || own > VoteQuorumSettings.VOTES_MAX) {
                return null;
            }
            votes.put(new NodeId(node), own);
        }
        return new Roster(
                votes,
                expectedVotes,
                new TallyModes(
                        (bits & TWO_NODE) != 0,
                        (bits & WAIT_FOR_ALL) != 0,
                        (bits & LAST_MAN_STANDING) != 0,
                        new TieBreaker(kind, list),
                        (bits & ALLOW_DOWNSCALE) != 0,
                        (bits & TRACKING) != 0));
    }

    static int sizeOf(final RosterRecord known) {
        return 8
                + 4
                + sizeOf(known.agreed())
                + known.pledge().map(pledge -> 8 + sizeOf(pledge.roster())).orElse(0);
    }

    static void put(final ByteBuffer bytes, final RosterRecord known) {
        bytes.putLong(known.number()).putInt(known.pledge().isPresent() ? 1 : 0);
        put(bytes, known.agreed());
        known.pledge().ifPresent(pledge -> put(bytes.putLong(pledge.ringSeq()), pledge.roster()));
    }

    /** Like {@link #get}. */
    static RosterRecord getRecord(final ByteBuffer bytes, final RosterReader rosters) {
        final long number = bytes.getLong();
        final boolean hasPledge = bytes.getInt() != 0;
        final Roster agreed = rosters.get(bytes);
        if (agreed == null || number < 0) {
            return null;
        }
        if (!hasPledge) {
            return new RosterRecord(number, agreed, Optional.empty(), Identity.NONE);
        }
        final long ringSeq = bytes.getLong();
        final Roster next = rosters.get(bytes);
        return next == null
                ? null
                : new RosterRecord(number, agreed, Optional.of(new RosterRecord.Pledge(ringSeq, next)), Identity.NONE);
    }

    static void put(final ByteBuffer bytes, final QuorumMessage.Claim claim) {
        final Identity identity = claim.identity();
        bytes.putLong(identity.cluster().bits())
                .putLong(identity.ringSeq())
                .putLong(claim.randomBits())
                .putLong(claim.lostNumber());
        bytes.putInt((identity.isSettled() ? SETTLED : 0)
                | (identity.isRenamed() ? RENAMED : 0)
                | (claim.hasData() ? DATA : 0)
                | (claim.isConfirmed() ? CONFIRMED : 0)
                | (claim.wasConfirmed() ? WAS_CONFIRMED : 0)
                | (claim.isDamaged() ? DAMAGED : 0));
    }

    static QuorumMessage.Claim getClaim(final ByteBuffer bytes) {
        final ClusterId cluster = new ClusterId(bytes.getLong());
        final long ringSeq = bytes.getLong();
        final long randomBits = bytes.getLong();
        final long lostNumber = bytes.getLong();
        final int bits = bytes.getInt();
        return new QuorumMessage.Claim(
                new Identity(cluster, ringSeq, (bits & SETTLED) != 0, (bits & RENAMED) != 0),
                randomBits,
                lostNumber,
                (bits & DATA) != 0,
                (bits & CONFIRMED) != 0,
                (bits & WAS_CONFIRMED) != 0,
                (bits & DAMAGED) != 0);
    }
}
