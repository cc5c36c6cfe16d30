/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Reservation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Numbers the packets that all members forward while the token is reserved for this node. The token returns here before
 * it reaches the tracker, and leaves with the highest seq so far. The rest of the node sees only a slow link.
 *
 * <table>
 *   <caption>States</caption>
 *   <tr><th>input<th>OFF<th>TOKEN_AWAY<th>TOKEN_RESTING<th>ENDING
 *   <tr><td>a grant<td>TOKEN_AWAY<td>TOKEN_AWAY<td>TOKEN_AWAY<td>TOKEN_AWAY
 *   <tr><td>a writer's next forward<td>drop<td>number<td>number<td>number
 *   <tr><td>a later forward, or the token is wanted<td>-<td>ENDING<td>free the token, OFF<td>-
 *   <tr><td>the token<td>drop<td>TOKEN_RESTING<td>drop<td>free the token, OFF
 *   <tr><td>the token, with frames to repair or confirm<td>drop<td>pass it on<td>drop<td>free the token, OFF
 *   <tr><td>the token, with a veto<td>drop<td>free the token, OFF<td>drop<td>free the token, OFF
 *   <tr><td>the rest is over<td>-<td>-<td>pass it on, TOKEN_AWAY<td>-
 *   <tr><td>the ring has ended<td>-<td>OFF<td>OFF<td>OFF
 * </table>
 *
 * <p>Not thread-safe; called only by the sequencer actor. Source: {@code docs/decisions/0118-sequencer.md}.
 */
public final class Sequencer {

    /** The token rests this long in each rotation, unless {@code hold} is shorter. */
    static final long REST_NS = 20_000_000L;

    /** Only the token confirms the frames from before the reservation, and it needs so many rotations for that. */
    static final int RETURNS_WITHOUT_REST = 2;

    enum State {
        OFF,
        TOKEN_AWAY,
        TOKEN_RESTING,
        ENDING
    }

    /**
     * The right to number.
     *
     * @param token as this node has passed it on, with the reservation
     * @param restNs how long the token rests in each rotation
     * @param idleRestNs the same on a ring that {@linkplain RestWatch is idle}
     */
    public record Grant(OrfToken token, NodeSet members, long restNs, long idleRestNs) {}

    private final NodeId self;
    private final Deque<Forward> waiting = new ArrayDeque<>();
    private State state = State.OFF;
    private Grant grant;
    private SequencerWindow window;
    private OrfToken token;
    private long restsUntilNs;
    private RestWatch rests;
    private long restBeganNs;
    private int returns;
    private int seq;
    private int confirmedSeq;

    // By the index of each member: the number of its last forward, and the bytes of those that wait.
    private int[] accepted;
    private int[] waitingBytes;

    /** A sequencer without a reservation. */
    public Sequencer(final NodeId self) {
        this.self = self;
    }

    /** The holder has reserved the token. */
    public void onGrant(final Grant newGrant) {
        waiting.clear();
        state = State.TOKEN_AWAY;
        grant = newGrant;
        token = grant.token;
        seq = token.seq();
        confirmedSeq = seq - SortQueue.CAPACITY;
        window = new SequencerWindow(self, grant.members, seq);
        accepted = new int[grant.members.size()];
        waitingBytes = new int[grant.members.size()];
        returns = 0;
        rests = new RestWatch();
    }

    /** Forwards of any members, this one included. Those that arrive together share a frame. */
    public void onForwards(final List<Forward> forwards, final Effects<SequencerEffect> out) {
        for (final Forward forward : forwards) {
            if (!accept(forward, out)) {
                out.add(new SequencerEffect.ReportDropped());
            }
        }
        number(out);
    }

    private boolean accept(final Forward forward, final Effects<SequencerEffect> out) {
        if (!isOn(forward.ringId())
                || forward.reservation() != token.reservation().id()) {
            return false;
        }
        final int writer = grant.members.indexOf(forward.sender());
        if (writer < 0 || !SequenceNumbers.isAfter(forward.number(), accepted[writer])) {
            return false;
        }
        if (forward.number() != accepted[writer] + 1
                || forward.packet().length > token.reservation().packetBytes()
                || waitingBytes[writer] >= Forwarder.WINDOW_BYTES) {
            // Nothing is forwarded twice. The writer sends it itself when it has the token.
            RareBranch.SEQUENCER_REFUSES_A_FORWARD.reach();
            onWanted(out);
            return false;
        }
        accepted[writer] = forward.number();
        waitingBytes[writer] += SequencerWindow.bytesOf(forward.packet());
        waiting.addLast(forward);
        if (!SequenceNumbers.isAfter(forward.confirmedSeq(), seq)) {
            confirmedSeq = SequenceNumbers.later(confirmedSeq, forward.confirmedSeq());
        }
        return true;
    }

    /** A member has acknowledged frames. */
    public void onReceipt(final Receipt receipt, final Effects<SequencerEffect> out) {
        if (isOn(receipt.ringId())) {
            window.onReceipt(receipt);
            number(out);
        }
    }

    /** A token that names this node as the sequencer. */
    public void onToken(final OrfToken returned, final long nowNs, final Effects<SequencerEffect> out) {
        if (!isOn(returned.ringId())
                || state == State.TOKEN_RESTING
                || !returned.reservation().equals(token.reservation())
                || !SequenceNumbers.isAfter(returned.tokenSeq(), token.tokenSeq())) {
            return;
        }
        token = returned;
        final boolean isIdle = rests.onToken(token.seq()) > RestWatch.VISITS;
        window.onToken(token.aru());
        number(out);
        if (returns <= RETURNS_WITHOUT_REST && !SequenceNumbers.isBefore(token.aru(), grant.token.seq())) {
            returns++;
        }
        if (state == State.ENDING || token.vetoHops() > 0) {
            freeToken(out);
        } else if (token.aru() != token.seq() || returns <= RETURNS_WITHOUT_REST) {
            passToken(out);
        } else {
            state = State.TOKEN_RESTING;
            restBeganNs = nowNs;
            restsUntilNs = nowNs + (isIdle && token.seq() == seq ? grant.idleRestNs : grant.restNs);
        }
    }

    /** A member needs the token. Numbering goes on until the token is here, which it may never be again. */
    public void onWanted(final Effects<SequencerEffect> out) {
        if (state == State.TOKEN_RESTING) {
            freeToken(out);
        } else if (state == State.TOKEN_AWAY) {
            state = State.ENDING;
        }
    }

    /** Passes the token on if its rest is over. */
    public void onTime(final long nowNs, final Effects<SequencerEffect> out) {
        if (nowNs >= nextDeadlineNs()) {
            passToken(out);
        }
    }

    /** The node has entered GATHER. */
    public void onSuspend() {
        stop();
    }

    /** When to call {@link #onTime} next, in ns; {@code Deadlines.NONE} for never. */
    public long nextDeadlineNs() {
        return state == State.TOKEN_RESTING ? restsUntilNs : Deadlines.NONE;
    }

    State state() {
        return state;
    }

    private boolean isOn(final RingId ringId) {
        return state != State.OFF && ringId.equals(token.ringId());
    }

    private void number(final Effects<SequencerEffect> out) {
        final List<RegularMessage> frames = new ArrayList<>(1);
        while (!waiting.isEmpty() && window.isOpen()) {
            final RegularMessage frame = Bundle.frameOf(self, ++seq, confirmedSeq, takeFrameful());
            window.onSent(frame);
            frames.add(frame);
        }
        if (!frames.isEmpty()) {
            out.add(new SequencerEffect.PassFrames(frames));
            // Only the token repairs a lost frame or receipt.
            restsUntilNs = Math.min(restsUntilNs, restBeganNs + grant.restNs);
        }
    }

    private List<Forward> takeFrameful() {
        final List<Forward> forwards = new ArrayList<>(2);
        int roomBytes = token.reservation().packetBytes();
        while (!waiting.isEmpty() && waiting.getFirst().packet().length <= roomBytes) {
            final Forward forward = waiting.removeFirst();
            roomBytes -= Bundle.PART_HEADER_BYTES + forward.packet().length;
            waitingBytes[grant.members.indexOf(forward.sender())] -= SequencerWindow.bytesOf(forward.packet());
            forwards.add(forward);
        }
        return forwards;
    }

    private void passToken(final Effects<SequencerEffect> out) {
        state = State.TOKEN_AWAY;
        out.add(new SequencerEffect.PassToken(token.edit().seq(seq).build()));
    }

    /** The veto gives each member a turn before the token can be reserved again. */
    private void freeToken(final Effects<SequencerEffect> out) {
        out.add(new SequencerEffect.PassToken(token.edit()
                .seq(seq)
                .reservation(Reservation.NONE)
                .vetoHops(grant.members.size())
                .build()));
        stop();
    }

    private void stop() {
        state = State.OFF;
        waiting.clear();
        window = null;
    }
}
