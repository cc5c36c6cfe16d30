/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.protocol.codec.FrameStreams;
import io.totemic.protocol.message.Handshake;
import io.totemic.protocol.message.Nonce;

/**
 * Tells new frames from replayed ones. All frames that it checks are genuine: a node with the key has sealed them, but
 * perhaps long ago.
 *
 * <p>One epoch of each peer is accepted, and each frame in it once. A frame of any other epoch is dropped, and its
 * transmitter is challenged with a nonce. Only a peer that is running can answer with this nonce. The epoch of its
 * answer is then accepted, from the frame numbers in the answer on, and the previous epoch is closed for ever. So no
 * frame that was recorded before the answer is accepted after it, even if both sides have lost their clocks and disks.
 *
 * <p>A peer whose memory was reverted to a snapshot sends its old numbers again. It is reminded of how far it had come.
 *
 * <p>If a challenge is lost, later frames cause another one; a peer that sends nothing needs no acceptance. A node
 * answers every genuine challenge, even a replayed one, but only a limited number from epochs that are not accepted.
 * With an answer it repeats a JOIN that the challenger cannot have accepted, so a ring forms one round trip later than
 * without challenges. Memory: about 1 KB for each peer.
 */
public final class EpochGate {

    /** Minimum time between challenges to the same peer. */
    static final long CHALLENGE_INTERVAL_NS = 10_000_000L;

    /**
     * Maximum number of answers to a peer in {@link #ANSWER_INTERVAL_NS}, for challenges of epochs that are not
     * accepted.
     */
    static final int ANSWERS_IN_INTERVAL = 32;

    static final long ANSWER_INTERVAL_NS = 100_000_000L;

    /** Fewer in a row are the network's duplicates. */
    static final int REFUSALS_BEFORE_REMINDER = 3;

    static final long REMINDER_INTERVAL_NS = 100_000_000L;

    private final NodeId self;
    private NodeSet peers = NodeSet.EMPTY;
    private PeerEpoch[] states = {};
    private long challengeLifetimeNs;
    private long joinNs;

    /**
     * A gate that has accepted no epoch yet.
     *
     * @param peers all other nodes of the nodelist
     * @param challengeLifetimeNs time after which an answer no longer proves anything, in ns
     * @param joinNs time after which a JOIN is not repeated, because a node that still gathers sends the next one
     */
    public EpochGate(final NodeId self, final NodeSet peers, final long challengeLifetimeNs, final long joinNs) {
        this.self = self;
        change(peers, challengeLifetimeNs, joinNs);
    }

    /** Replaces the settings; the parameters are those of the constructor. The epochs of remaining peers stay open. */
    public void change(final NodeSet newPeers, final long newChallengeLifetimeNs, final long newJoinNs) {
        final PeerEpoch[] next = new PeerEpoch[newPeers.size()];
        for (int i = 0; i < next.length; i++) {
            final int before = peers.indexOf(newPeers.get(i));
            next[i] = before < 0 ? new PeerEpoch() : states[before];
        }
        states = next;
        peers = newPeers;
        challengeLifetimeNs = newChallengeLifetimeNs;
        joinNs = newJoinNs;
    }

    /**
     * Checks a frame for the protocol actors.
     *
     * @param keyId the key that it was sealed with, which its transmitter has
     * @param isOtherKey whether this node seals with another key; then the transmitter is asked for its key state
     * @param fresh used if a challenge needs a nonce
     * @return why it is dropped, null if it is accepted
     */
    public FrameFault onFrame(
            final NodeId transmitter,
            final long epoch,
            final long counter,
            final int keyId,
            final boolean isOtherKey,
            final long nowNs,
            final Nonce fresh,
            final Effects<GateEffect> out) {
        final PeerEpoch peer = stateOf(transmitter);
        if (peer.isOf(epoch)) {
            if (!peer.take(counter)) {
                if (peer.takeReminder(REFUSALS_BEFORE_REMINDER, REMINDER_INTERVAL_NS, nowNs)) {
                    out.add(new GateEffect.SendReached(
                            new Handshake.Reached(transmitter, epoch, peer.reachedOn(FrameStreams.streamOf(counter))),
                            keyId));
                }
                return FrameFault.REPLAY;
            }
            if (isOtherKey) {
                challenge(transmitter, peer, keyId, nowNs, fresh, out);
            }
            return null;
        }
        challenge(transmitter, peer, keyId, nowNs, fresh, out);
        return FrameFault.EPOCH;
    }

    /** Whether a frame of this epoch may cause {@link #onFrame} to send a challenge, which needs a nonce. */
    public boolean needsNonce(final NodeId transmitter, final long epoch) {
        return !stateOf(transmitter).isOf(epoch);
    }

    /**
     * Handles a challenge.
     *
     * @param keyId the key that it was sealed with
     * @param lastJoinNs when this node last sent a JOIN, in ns; {@code Long.MIN_VALUE} if it never did
     * @param fresh used if this node sends a challenge too, which needs a nonce
     * @return why it is dropped, null if it is answered
     */
    public FrameFault onChallenge(
            final NodeId transmitter,
            final long epoch,
            final long counter,
            final int keyId,
            final Handshake.Challenge challenge,
            final long lastJoinNs,
            final long nowNs,
            final Nonce fresh,
            final Effects<GateEffect> out) {
        if (!challenge.target().equals(self)) {
            return FrameFault.HANDSHAKE;
        }
        final PeerEpoch peer = stateOf(transmitter);
        if (peer.isOf(epoch)) {
            if (!peer.take(counter)) {
                return FrameFault.REPLAY;
            }
            answer(transmitter, challenge.nonce(), keyId, lastJoinNs, nowNs, out);
            return null;
        }
        final boolean mayAnswer = peer.mayAnswer(ANSWERS_IN_INTERVAL, ANSWER_INTERVAL_NS, nowNs);
        if (mayAnswer) {
            answer(transmitter, challenge.nonce(), keyId, lastJoinNs, nowNs, out);
        }
        challenge(transmitter, peer, keyId, nowNs, fresh, out);
        return mayAnswer ? null : FrameFault.EPOCH;
    }

    /**
     * Handles an answer.
     *
     * @param isOtherKey whether it was sealed with another key than this node seals with: then it shows the key state
     *     of its transmitter, but not that the transmitter can read frames of this node, so its epoch is not accepted
     * @return why it is dropped, null if it is valid
     */
    public FrameFault onAnswer(
            final NodeId transmitter,
            final long epoch,
            final long counter,
            final boolean isOtherKey,
            final Handshake.Answer answer,
            final long nowNs) {
        if (!answer.target().equals(self)) {
            return FrameFault.HANDSHAKE;
        }
        final PeerEpoch peer = stateOf(transmitter);
        if (peer.isOf(epoch)) {
            // The second answer to a challenge that was sent twice proves nothing new.
            if (!peer.take(counter)) {
                return FrameFault.REPLAY;
            }
            peer.redeem(answer.nonce(), challengeLifetimeNs, nowNs);
            return null;
        }
        if (!peer.redeem(answer.nonce(), challengeLifetimeNs, nowNs)) {
            return FrameFault.HANDSHAKE;
        }
        if (!isOtherKey) {
            peer.accept(epoch, answer);
        }
        return null;
    }

    /** Challenges a peer that has sent nothing with this key yet, so that its first frames are not dropped. */
    public void invite(
            final NodeId peer, final int keyId, final long nowNs, final Nonce fresh, final Effects<GateEffect> out) {
        if (peers.contains(peer)) {
            challenge(peer, stateOf(peer), keyId, nowNs, fresh, out);
        }
    }

    /** No longer accepts the epochs of these peers until they have answered the next challenge. */
    public void close(final NodeSet closed) {
        for (final NodeId peer : closed.and(peers)) {
            stateOf(peer).close();
        }
    }

    private void answer(
            final NodeId challenger,
            final Nonce nonce,
            final int keyId,
            final long lastJoinNs,
            final long nowNs,
            final Effects<GateEffect> out) {
        out.add(new GateEffect.SendAnswer(challenger, nonce, keyId));
        if (lastJoinNs != Long.MIN_VALUE && nowNs - lastJoinNs < joinNs) {
            out.add(new GateEffect.RepeatJoin(challenger));
        }
    }

    private void challenge(
            final NodeId transmitter,
            final PeerEpoch peer,
            final int keyId,
            final long nowNs,
            final Nonce fresh,
            final Effects<GateEffect> out) {
        if (peer.isChallengeDue(CHALLENGE_INTERVAL_NS, nowNs)) {
            out.add(new GateEffect.SendChallenge(
                    transmitter, peer.challenge(fresh, challengeLifetimeNs, nowNs), keyId));
        }
    }

    private PeerEpoch stateOf(final NodeId transmitter) {
        return states[peers.indexOf(transmitter)];
    }
}
