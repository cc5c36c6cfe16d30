/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import java.util.Arrays;

/**
 * The token of a ring, for ordering, reliability and flow control.
 *
 * <p>Immutable; each hop creates a new token with {@link #edit()}.
 *
 * <p>Source: paper section 4.
 *
 * @param sender the node that forwarded the token
 * @param seq highest message seq on the ring
 * @param tokenSeq number of hops so far; identifies duplicates
 * @param aru all-received-up-to: as far as known, all members have received every message up to this seq
 * @param aruAddress id of the node that last lowered aru; 0 if there is none
 * @param ringId the ring
 * @param backlogMessages number of messages waiting to be sent at all members together
 * @param fccMessages flow-control count: number of messages sent in the last rotation
 * @param isRetransmitting whether a member still has messages of its old ring to send in RECOVERY
 * @param retransmitRequests the requested seqs, at most 30; not copied
 * @param reservation which member keeps the right to number. Its frames may then be beyond {@code seq}
 * @param vetoHops for how many more hops no reservation may begin or continue
 * @param congestion whether frames must be short, and which pieces are requested
 */
public record OrfToken(
        NodeId sender,
        int seq,
        int tokenSeq,
        int aru,
        int aruAddress,
        RingId ringId,
        int backlogMessages,
        int fccMessages,
        boolean isRetransmitting,
        int[] retransmitRequests,
        Reservation reservation,
        int vetoHops,
        Congestion congestion)
        implements TotemMessage {

    /** Maximum number of retransmit requests in a token. */
    public static final int RETRANSMIT_ENTRIES_MAX = 30;

    private static final int[] NO_REQUESTS = {};

    public OrfToken {
        if (retransmitRequests.length > RETRANSMIT_ENTRIES_MAX) {
            throw new IllegalArgumentException(
                    retransmitRequests.length + " retransmit requests, must be at most " + RETRANSMIT_ENTRIES_MAX);
        }
    }

    /** Creates a draft of a token for {@code ringId}, sent by {@code sender}. All other fields are 0. */
    public static Draft draft(final NodeId sender, final RingId ringId) {
        return new Draft(sender, ringId);
    }

    /** Creates a draft with the fields of this token. */
    public Draft edit() {
        final Draft draft = new Draft(sender, ringId);
        draft.seq = seq;
        draft.tokenSeq = tokenSeq;
        draft.aru = aru;
        draft.aruAddress = aruAddress;
        draft.backlogMessages = backlogMessages;
        draft.fccMessages = fccMessages;
        draft.isRetransmitting = isRetransmitting;
        draft.retransmitRequests = retransmitRequests;
        draft.reservation = reservation;
        draft.vetoHops = vetoHops;
        draft.congestion = congestion;
        return draft;
    }

    /** Whether only a sequencer may number frames. */
    public boolean isReserved() {
        return reservation.sequencer() != 0;
    }

    /** Number of retransmit requests, 0..30. */
    public int retransmitRequestCount() {
        return retransmitRequests.length;
    }

    /** The requested seq at {@code index}. */
    public int retransmitRequest(final int index) {
        return retransmitRequests[index];
    }

    /** A copy of the retransmit requests. */
    @Override
    public int[] retransmitRequests() {
        return retransmitRequests.length == 0 ? retransmitRequests : retransmitRequests.clone();
    }

    @Override
    public String toString() {
        return "token " + ringId + " tokenSeq=" + Integer.toUnsignedString(tokenSeq) + " seq="
                + Integer.toUnsignedString(seq) + " aru=" + Integer.toUnsignedString(aru) + "@"
                + Integer.toUnsignedString(aruAddress) + " fcc=" + fccMessages + " backlog=" + backlogMessages
                + (isRetransmitting ? " retransmitting" : "") + " rtr=" + Arrays.toString(retransmitRequests)
                + (isReserved() ? " " + reservation : "") + (vetoHops > 0 ? " veto=" + vetoHops : "")
                + (congestion.isPresent() ? " " + congestion : "");
    }

    /** A mutable token. */
    public static final class Draft {
        private NodeId sender;
        private final RingId ringId;
        private int seq;
        private int tokenSeq;
        private int aru;
        private int aruAddress;
        private int backlogMessages;
        private int fccMessages;
        private boolean isRetransmitting;
        private int[] retransmitRequests = NO_REQUESTS;
        private Reservation reservation = Reservation.NONE;
        private int vetoHops;
        private Congestion congestion = Congestion.NONE;

        private Draft(final NodeId sender, final RingId ringId) {
            this.sender = sender;
            this.ringId = ringId;
        }

        /** See {@link OrfToken#sender()}. */
        public Draft sender(final NodeId value) {
            sender = value;
            return this;
        }

        /** See {@link OrfToken#seq()}. */
        public Draft seq(final int value) {
            seq = value;
            return this;
        }

        /** See {@link OrfToken#tokenSeq()}. */
        public Draft tokenSeq(final int value) {
            tokenSeq = value;
            return this;
        }

        /** See {@link OrfToken#aru()} and {@link OrfToken#aruAddress()}. */
        public Draft aru(final int value, final int address) {
            aru = value;
            aruAddress = address;
            return this;
        }

        /** See {@link OrfToken#backlogMessages()}. */
        public Draft backlogMessages(final int value) {
            backlogMessages = value;
            return this;
        }

        /** See {@link OrfToken#fccMessages()}. */
        public Draft fccMessages(final int value) {
            fccMessages = value;
            return this;
        }

        /** See {@link OrfToken#isRetransmitting()}. */
        public Draft retransmitting(final boolean value) {
            isRetransmitting = value;
            return this;
        }

        /** Sets the requested seqs; the array is not copied. */
        public Draft retransmitRequests(final int... seqs) {
            retransmitRequests = seqs;
            return this;
        }

        /** See {@link OrfToken#reservation()}. */
        public Draft reservation(final Reservation value) {
            reservation = value;
            return this;
        }

        /** See {@link OrfToken#vetoHops()}. */
        public Draft vetoHops(final int value) {
            vetoHops = value;
            return this;
        }

        /** See {@link OrfToken#congestion()}. */
        public Draft congestion(final Congestion value) {
            congestion = value;
            return this;
        }

        /** Creates the token. */
        public OrfToken build() {
            return new OrfToken(
                    sender,
                    seq,
                    tokenSeq,
                    aru,
                    aruAddress,
                    ringId,
                    backlogMessages,
                    fccMessages,
                    isRetransmitting,
                    retransmitRequests,
                    reservation,
                    vetoHops,
                    congestion);
        }
    }
}
