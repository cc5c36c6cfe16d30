/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.Reservation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Sends this node's packets to the sequencer, and keeps them until they are numbered. A packet is forwarded only once.
 * If its reservation ends without numbering it, this node sends it on the token, before any later message.
 *
 * <table>
 *   <caption>States</caption>
 *   <tr><th>state<th>this node sends<th>until
 *   <tr><td>OFF<td>its queue, on a free token<td>a reserved token: FORWARDING
 *   <tr><td>FORWARDING<td>its queue, to the sequencer<td>a token without that reservation: SETTLING
 *   <tr><td>SETTLING<td>nothing<td>all forwards are numbered, or all frames of the reservation are here: TAKING_BACK
 *   <tr><td>TAKING_BACK<td>the other forwards, on a free token<td>none is left: OFF
 * </table>
 */
final class Forwarder {

    /** No packet is forwarded while so many bytes are not numbered. With one more, they fit the stream to a peer. */
    static final int WINDOW_BYTES = 16 * 1024;

    /** The stream to a peer carries frames of 8 KiB. */
    static final int REMOTE_PACKET_BYTES = 7 * 1024;

    /** How long the next forward has to carry a confirmation, before a receipt to all members does. */
    static final long CONFIRMATION_DELAY_NS = 1_000_000L;

    enum State {
        OFF,
        FORWARDING,
        SETTLING,
        TAKING_BACK
    }

    private final NodeId self;
    private final Deque<Forward> unnumbered = new ArrayDeque<>();
    private State state = State.OFF;
    private RingId ringId;
    private Reservation reservation = Reservation.NONE;
    private int unnumberedBytes;
    private int lastNumber;
    private int lastSeq;
    private int confirmedSeq;

    // For how many visits of the token, and since when, the same forward has been the first that is not numbered.
    private int stuckVisits;
    private long stuckSinceNs;

    Forwarder(final NodeId self) {
        this.self = self;
    }

    State state() {
        return state;
    }

    /** Whether this node forwards to its own sequencer. */
    boolean isSequencer() {
        return state == State.FORWARDING && reservation.isFor(self);
    }

    /**
     * The token has arrived, or this node has reserved it.
     *
     * @param aru this node has all frames up to this seq, and {@link #onProgress} was called for them
     * @param releasedSeq the last frame that this node has freed
     */
    void onToken(final OrfToken token, final int aru, final int releasedSeq, final long nowNs) {
        if (state == State.FORWARDING && !token.reservation().equals(reservation)) {
            state = State.SETTLING;
            lastSeq = token.seq();
        }
        if (state == State.SETTLING && !SequenceNumbers.isBefore(aru, lastSeq)) {
            state = State.TAKING_BACK;
        }
        if (state != State.FORWARDING && unnumbered.isEmpty()) {
            state = token.isReserved() ? State.FORWARDING : State.OFF;
            ringId = token.ringId();
            reservation = token.reservation();
            lastNumber = 0;
            confirmedSeq = releasedSeq;
        }
        confirmedSeq = SequenceNumbers.later(confirmedSeq, releasedSeq);
        if (!unnumbered.isEmpty() && stuckVisits++ == 0) {
            stuckSinceNs = nowNs;
        }
    }

    /** Whether a forward should long have been numbered, because the token has been to the sequencer since. */
    boolean isOverdue(final long nowNs) {
        return state == State.FORWARDING && stuckVisits > 2 && nowNs - stuckSinceNs >= Sequencer.REST_NS;
    }

    boolean isAwaitingNumbers() {
        return state == State.FORWARDING && !unnumbered.isEmpty();
    }

    /** Whether forwards are left over from a reservation that has ended. */
    boolean needsToken() {
        return state == State.SETTLING || state == State.TAKING_BACK;
    }

    void onProgress(final ForwardProgress progress) {
        confirmedSeq = progress.confirmedSeq();
        while (!unnumbered.isEmpty() && progress.covers(unnumbered.getFirst())) {
            removeFirst();
        }
    }

    /** Forwards as much of the queue as may be; returns whether that was anything. */
    boolean forward(final SendQueue queue, final Effects<HolderEffect> out) {
        final int before = lastNumber;
        while (state == State.FORWARDING && unnumberedBytes < WINDOW_BYTES) {
            final Packet packet = queue.nextForward(
                    isSequencer()
                            ? reservation.packetBytes()
                            : Math.min(REMOTE_PACKET_BYTES, reservation.packetBytes()));
            if (packet == null) {
                break;
            }
            final Forward forward = new Forward(
                    self,
                    ringId,
                    reservation.id(),
                    ++lastNumber,
                    confirmedSeq,
                    packet.mayLack(),
                    packet.isUrgent(),
                    packet.payload());
            unnumbered.addLast(forward);
            unnumberedBytes += SequencerWindow.bytesOf(forward.packet());
            out.add(new HolderEffect.SendForward(new NodeId(reservation.sequencer()), forward));
        }
        return lastNumber != before;
    }

    /** Tells the other members how far they may deliver. */
    Receipt confirmation() {
        return new Receipt(self, ringId, confirmedSeq, confirmedSeq);
    }

    /** Frames that wait for a free token. */
    int backlogFrames(final SendQueue queue) {
        return switch (state) {
            case OFF, TAKING_BACK -> unnumbered.size() + queue.backlogFrames();
            case FORWARDING, SETTLING -> 0;
        };
    }

    /** The next of those frames; null if there is none. A forward keeps its length, even above {@code maxBytes}. */
    Packet nextPacket(final SendQueue queue, final int maxBytes) {
        if (unnumbered.isEmpty()) {
            return queue.nextPacket(maxBytes);
        }
        final Forward forward = removeFirst();
        return new Packet(forward.packet(), forward.mayLack(), forward.isUrgent());
    }

    /** The ring has ended. Returns the forwards that are not known to be numbered. */
    List<Forward> onSeal() {
        final List<Forward> rest = new ArrayList<>();
        while (!unnumbered.isEmpty()) {
            rest.add(removeFirst());
        }
        state = State.OFF;
        return rest;
    }

    private Forward removeFirst() {
        final Forward forward = unnumbered.removeFirst();
        unnumberedBytes -= SequencerWindow.bytesOf(forward.packet());
        stuckVisits = 0;
        return forward;
    }
}
