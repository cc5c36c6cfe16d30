/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.membership.MembershipFrames;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.FrameCodec;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.protocol.codec.FrameStreams;
import io.totemic.protocol.codec.Framing;
import io.totemic.protocol.codec.HandshakeCodec;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.Handshake;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.KeyState;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.Nonce;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Pulse;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.Trial;
import io.totemic.totem.TotemFrames;
import io.totemic.totem.transfer.TransferFrames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.agrona.ExpandableArrayBuffer;

/**
 * Passes frames from the protocol actors to the link: encodes them, seals the envelope and sends it. Frames for this
 * node itself are handed back in the next turn, so that a ring of one node works like any other.
 *
 * <p>Called only on the ring loop, while effects are applied.
 */
public final class FramePublisher implements TotemFrames, MembershipFrames, TransferFrames {

    /** Even with the longest names, these fit into the frames that all links carry. */
    private static final int NODES_IN_FRAME = 8;

    private final Links links;
    private final FrameCounts counts;
    private final NodeId self;
    private final Framing envelopes;
    private final long epoch;
    private final RingTime time;
    private final long[] nextNumbers = new long[FrameStreams.LAST + 1];
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(2048);
    private Deque<TotemMessage> ownFrames = new ArrayDeque<>();
    private long sentDataFrames;
    private KeyState keys = KeyState.NONE;
    private List<Nodelist.Entry> nodelist = List.of();
    private TotemMessage lastToken;
    private NodeId lastTokenTarget;
    private Join lastJoin;
    private long lastJoinNs = Long.MIN_VALUE;
    private RevertedException reverted;

    /**
     * The publisher of one node.
     *
     * @param epoch a different one for each start of this node
     */
    public FramePublisher(
            final Links links, final NodeId self, final Framing envelopes, final long epoch, final RingTime time) {
        this.links = links;
        counts = links.frameCounts();
        this.self = self;
        this.envelopes = envelopes;
        this.epoch = epoch;
        this.time = time;
        links.onFailover(this::repeatToken);
    }

    @Override
    public void multicast(final List<RegularMessage> frames) {
        for (final RegularMessage frame : frames) {
            links.multicastData(buffer, 0, sealed(FrameStreams.DATA, frame, EnvelopeCodec.EVERYBODY));
            sentDataFrames++;
        }
    }

    @Override
    public void multicastPieces(final List<Piece> pieces) {
        for (final Piece piece : pieces) {
            links.multicastData(buffer, 0, sealed(FrameStreams.DATA, piece, EnvelopeCodec.EVERYBODY));
            sentDataFrames++;
        }
    }

    @Override
    public void sendToken(final NodeId target, final OrfToken token) {
        counts.onSent(FrameCounts.Kind.ORF_TOKEN);
        unicast(target, token);
    }

    @Override
    public void multicastAtOnce(final List<RegularMessage> frames) {
        multicast(frames);
        links.flush();
    }

    @Override
    public void sendForward(final NodeId target, final Forward forward) {
        sendControl(target, forward);
        sentDataFrames++;
    }

    @Override
    public void sendReceipt(final NodeSet targets, final Receipt receipt) {
        final int length = sealed(FrameStreams.CONTROL, receipt, EnvelopeCodec.EVERYBODY);
        targets.forEach(target -> links.sendControl(target, buffer, 0, length));
        links.flush();
    }

    @Override
    public void sendDiskReceipt(final NodeId target, final DiskReceipt receipt, final boolean isBesideToken) {
        sendOn(isBesideToken ? Beacon.Channel.TOKEN : Beacon.Channel.CONTROL, NodeSet.of(target), receipt);
    }

    @Override
    public void sendCommitToken(final NodeId target, final CommitToken token) {
        counts.onSent(FrameCounts.Kind.COMMIT_TOKEN);
        unicast(target, token);
    }

    @Override
    public void broadcastJoin(final Join join) {
        counts.onSent(FrameCounts.Kind.JOIN);
        lastTokenTarget = null;
        lastJoin = join;
        lastJoinNs = time.nowNs();
        ownFrames.addLast(join);
        links.broadcastControl(buffer, 0, sealed(FrameStreams.CONTROL, join, EnvelopeCodec.EVERYBODY));
    }

    @Override
    public void sendJoin(final NodeId target, final Join join) {
        counts.onSent(FrameCounts.Kind.JOIN);
        sendControl(target, join);
    }

    @Override
    public void broadcastMergeDetect(final MergeDetect message) {
        counts.onSent(FrameCounts.Kind.MERGE_DETECT);
        links.broadcastControl(buffer, 0, sealed(FrameStreams.CONTROL, message, EnvelopeCodec.EVERYBODY));
    }

    @Override
    public void broadcastTokenHoldCancel(final TokenHoldCancel message) {
        counts.onSent(FrameCounts.Kind.TOKEN_HOLD_CANCEL);
        links.broadcastControl(buffer, 0, sealed(FrameStreams.CONTROL, message, EnvelopeCodec.EVERYBODY));
    }

    @Override
    public void sendNodelist(
            final NodeId target, final ClusterId cluster, final long edition, final boolean isQuestion) {
        if (isQuestion) {
            sendControl(target, new Nodelist(self, edition, 0, List.of(), cluster));
            return;
        }
        for (int from = 0; from < nodelist.size(); from += NODES_IN_FRAME) {
            final int to = Math.min(from + NODES_IN_FRAME, nodelist.size());
            sendControl(target, new Nodelist(self, edition, nodelist.size(), nodelist.subList(from, to), cluster));
        }
    }

    @Override
    public void sendBeacon(final NodeSet peers, final Beacon beacon) {
        sendOn(beacon.channel(), peers, beacon);
    }

    @Override
    public void sendTrial(final NodeSet peers, final Trial trial) {
        sendOn(trial.channel(), peers, trial);
    }

    private void sendOn(final Beacon.Channel channel, final NodeSet peers, final TotemMessage message) {
        switch (channel) {
            case DATA -> links.multicastData(buffer, 0, sealed(FrameStreams.DATA, message, EnvelopeCodec.EVERYBODY));
            case TOKEN ->
                peers.forEach(
                        peer -> links.sendToken(peer, buffer, 0, sealed(FrameStreams.TOKEN, message, peer.value())));
            case CONTROL -> peers.forEach(peer -> sendControl(peer, message));
        }
    }

    /** These frames are numbered with the data, whose replay window is wide enough for a burst of them. */
    @Override
    public void sendBulk(final NodeId peer, final TotemMessage frame) {
        if (peer.equals(self)) {
            ownFrames.addLast(frame);
        } else {
            links.sendBulk(peer, buffer, 0, sealed(FrameStreams.DATA, frame, EnvelopeCodec.EVERYBODY));
        }
    }

    @Override
    public int segmentBytes() {
        return links.bulkBytes() - EnvelopeCodec.OVERHEAD - FrameLayout.SEGMENT_HEADER_LENGTH;
    }

    /** Sends a pulse to one other node. */
    public void sendPulse(final NodeId target, final Pulse pulse) {
        sendControl(target, pulse);
    }

    private void sendControl(final NodeId target, final TotemMessage message) {
        links.sendControl(target, buffer, 0, sealed(FrameStreams.CONTROL, message, EnvelopeCodec.EVERYBODY));
    }

    /** Sets the nodelist that other nodes receive from here on. */
    public void notifyNodes(final List<Nodelist.Entry> newNodelist) {
        nodelist = newNodelist;
    }

    /** Sets the key state that answers to challenges report from here on. */
    public void notifyKeys(final KeyState newKeys) {
        keys = newKeys;
    }

    /** Id of the key that frames are sealed with. */
    int keyId() {
        return envelopes.keyId();
    }

    /** When this node last sent a JOIN, in ns; {@code Long.MIN_VALUE} if it never did. */
    long lastJoinNs() {
        return lastJoinNs;
    }

    /** Sends the last JOIN to one peer again. */
    void repeatJoin(final NodeId peer) {
        links.sendControl(peer, buffer, 0, sealed(FrameStreams.CONTROL, lastJoin, EnvelopeCodec.EVERYBODY));
    }

    /** Asks a peer to prove that it is running; sealed with a key that it has. */
    void sendChallenge(final NodeId peer, final Nonce nonce, final int keyId) {
        sendHandshake(peer, new Handshake.Challenge(peer, nonce), keyId);
    }

    /**
     * Proves to a peer that this node is running, and tells it which frames are new; sealed with a key that the peer
     * has.
     */
    void sendAnswer(final NodeId peer, final Nonce nonce, final int keyId) {
        sendHandshake(
                peer,
                new Handshake.Answer(
                        peer,
                        nonce,
                        nextNumbers[FrameStreams.DATA],
                        nextNumbers[FrameStreams.TOKEN],
                        nextNumbers[FrameStreams.CONTROL] + 1,
                        keys),
                keyId);
    }

    /** Reminds a peer of how far its frames had come; sealed with a key that it has. */
    void sendReached(final Handshake.Reached reached, final int keyId) {
        sendHandshake(reached.target(), reached, keyId);
    }

    /** If the witness has had a frame that is yet to be sent, nothing is sealed any more. Says why, once. */
    Optional<RevertedException> onReached(final NodeId witness, final Handshake.Reached reached) {
        if (reverted != null
                || !reached.target().equals(self)
                || reached.epoch() != epoch
                || FrameStreams.numberOf(reached.counter()) <= nextNumbers[FrameStreams.streamOf(reached.counter())]) {
            return Optional.empty();
        }
        reverted = new RevertedException(witness);
        return Optional.of(reverted);
    }

    private void sendHandshake(final NodeId peer, final Handshake handshake, final int keyId) {
        final int frameLength = HandshakeCodec.encode(handshake, buffer, envelopes.frameOffset());
        links.sendControl(peer, buffer, 0, sealed(FrameStreams.CONTROL, frameLength, EnvelopeCodec.EVERYBODY, keyId));
    }

    /** Takes the frames that this node has sent to itself so far. */
    Deque<TotemMessage> takeOwnFrames() {
        if (ownFrames.isEmpty()) {
            return ownFrames;
        }
        final Deque<TotemMessage> taken = ownFrames;
        ownFrames = new ArrayDeque<>();
        return taken;
    }

    NodeId self() {
        return self;
    }

    FrameCounts counts() {
        return counts;
    }

    long sentDataFrames() {
        return sentDataFrames;
    }

    /** A link that has failed may have lost the token, and the ring would stand until its retransmission. */
    private void repeatToken(final NodeId peer) {
        if (peer.equals(lastTokenTarget)) {
            unicast(peer, lastToken);
        }
    }

    private void unicast(final NodeId target, final TotemMessage message) {
        lastToken = message;
        lastTokenTarget = target;
        if (target.equals(self)) {
            ownFrames.addLast(message);
        } else {
            links.sendToken(target, buffer, 0, sealed(FrameStreams.TOKEN, message, target.value()));
        }
    }

    private int sealed(final int stream, final TotemMessage message, final int target) {
        return sealed(stream, FrameCodec.encode(message, buffer, envelopes.frameOffset()), target, envelopes.keyId());
    }

    private int sealed(final int stream, final int frameLength, final int target, final int keyId) {
        if (reverted != null) {
            throw reverted;
        }
        final long counter = FrameStreams.counter(stream, nextNumbers[stream]++);
        return envelopes.seal(buffer, 0, frameLength, self.value(), epoch, counter, target, keyId);
    }
}
