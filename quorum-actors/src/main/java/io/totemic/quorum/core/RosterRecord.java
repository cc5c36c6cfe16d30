/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node knows of the cluster's roster. Stored on its disk, and contributed to the synchronisation of a ring.
 *
 * @param number how many rosters the cluster has agreed on, the last one included; 0 if the node knows of none
 * @param agreed the roster with this number; that of the node's own file if the number is 0
 * @param pledge the roster with the next number, if the node has promised to follow it
 * @param identity whose roster this is; on the wire it is part of the node's {@link QuorumMessage.Claim}
 */
public record RosterRecord(long number, Roster agreed, Optional<Pledge> pledge, Identity identity)
        implements QuorumMessage {

    /**
     * A promise not to decide about quorum by the agreed roster alone, since a ring may have agreed on the next one.
     *
     * @param ringSeq sequence of the last ring in which the promise was made or repeated
     */
    public record Pledge(long ringSeq, Roster roster) {

        Pledge in(final long laterRingSeq) {
            return new Pledge(laterRingSeq, roster);
        }
    }

    /** This record with another identity. */
    public RosterRecord of(final Identity other) {
        return new RosterRecord(number, agreed, pledge, other);
    }

    /** The form in which a node stores it, without the identity. */
    public byte[] encode() {
        return QuorumCodec.encode(this);
    }

    /** Reads what {@link #encode} returned; empty if it is damaged. Never throws. */
    public static Optional<RosterRecord> decode(final byte[] stored) {
        return QuorumCodec.decode(null, stored) instanceof RosterRecord known ? Optional.of(known) : Optional.empty();
    }

    /** For a node that has never been in a quorate ring. */
    public static RosterRecord first(final Roster roster) {
        return new RosterRecord(0, roster, Optional.empty(), Identity.NONE);
    }

    /** Whether the other record has the same agreed roster. */
    boolean hasSameRoster(final RosterRecord other) {
        return number == other.number && agreed.equals(other.agreed);
    }

    /** This record without a promise. */
    RosterRecord settled() {
        return new RosterRecord(number, agreed, Optional.empty(), identity);
    }

    /** This record with a promise. */
    RosterRecord pledging(final Pledge promise) {
        return new RosterRecord(number, agreed, Optional.of(promise), identity);
    }

    /** The record after the cluster has agreed on this roster. */
    RosterRecord followedBy(final Roster roster) {
        return new RosterRecord(number + 1, roster, Optional.empty(), identity);
    }

    ClusterId cluster() {
        return identity.cluster();
    }

    /** The latest agreed roster among these records, with the latest promise to change it. */
    static RosterRecord latestOf(final Stream<RosterRecord> records) {
        return records.max(Comparator.comparingLong(RosterRecord::number)
                        .thenComparingLong(
                                known -> known.pledge.map(Pledge::ringSeq).orElse(-1L)))
                .orElseThrow();
    }
}
