/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.codec.FrameCodec;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.protocol.codec.FrameSanity;
import io.totemic.protocol.codec.Framing;
import java.util.Locale;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Filter between the link and the protocol actors: opens each envelope, and passes on frames that are genuine, new and
 * well-formed. All others are counted by kind and logged; none causes an exception. Called only on the ring loop.
 */
public final class FrameIntake {

    private final NodeId self;
    private NodeSet configured = NodeSet.EMPTY;
    private NodeSet peers = NodeSet.EMPTY;
    private final Framing envelopes;
    private final EpochKeeper epochs;
    private final FrameCounters counters;
    private final FaultLog log;
    private final EndedNodes ended;
    private final OlderPeers older = new OlderPeers();
    private long[] lives = {};
    private final DirectBuffer frame = new UnsafeBuffer(0, 0);

    /**
     * The intake of one node.
     *
     * @param self this node; frames that claim to be its own are dropped
     * @param configured the nodelist; frames of other nodes are dropped
     * @param epochs tells new frames from replayed ones
     * @param ended updated by this class
     */
    public FrameIntake(
            final NodeId self,
            final NodeSet configured,
            final Framing envelopes,
            final EpochKeeper epochs,
            final FrameCounters counters,
            final EndedNodes ended,
            final RingTime time) {
        this.self = self;
        this.envelopes = envelopes;
        this.epochs = epochs;
        this.counters = counters;
        this.ended = ended;
        log = new FaultLog(time);
        change(configured);
    }

    /** Replaces the nodelist. */
    void change(final NodeSet newConfigured) {
        final NodeSet newPeers = newConfigured.minus(self);
        final long[] newLives = new long[newPeers.size()];
        for (int i = 0; i < newLives.length; i++) {
            final int before = peers.indexOf(newPeers.get(i));
            newLives[i] = before < 0 ? 0 : lives[before];
        }
        configured = newConfigured;
        peers = newPeers;
        lives = newLives;
        older.retain(newPeers);
    }

    /** Sets who learns of peers that are too old. */
    void onOlderPeers(final OlderPeers.Listener listener) {
        older.listen(listener);
    }

    /** The epoch of the process of this node that was heard last; 0 if none was, or the node is not configured. */
    public long lifeOf(final NodeId node) {
        final int index = peers.indexOf(node);
        return index < 0 ? 0 : lives[index];
    }

    /** The nodelist. */
    NodeSet configured() {
        return configured;
    }

    /**
     * Opens an envelope from the network. Returns its frame for the protocol actors, or null if there is none for them.
     * Valid until the next call.
     */
    DirectBuffer take(final DirectBuffer buffer, final int offset, final int length) {
        final FrameFault damage = envelopes.checkFixedPart(buffer, offset, length);
        if (damage != null) {
            drop(damage, buffer, offset, length);
            return null;
        }
        final int transmitter = envelopes.transmitterOf(buffer, offset);
        final int index = peers.indexOf(transmitter);
        if (index < 0) {
            drop(FrameFault.TRANSMITTER, buffer, offset, length);
            return null;
        }
        final FrameFault forgery = envelopes.open(buffer, offset, length, frame);
        if (forgery != null) {
            drop(forgery, buffer, offset, length);
            return null;
        }
        final NodeId peer = peers.get(index);
        final long epoch = envelopes.epochOf(buffer, offset);
        final long counter = envelopes.counterOf(buffer, offset);
        final int keyId = envelopes.keyIdOf(buffer, offset);
        final boolean isForActors = !epochs.isHandshake(frame);
        FrameFault fault = isForActors
                ? epochs.onFrame(peer, epoch, counter, keyId)
                : epochs.onHandshake(peer, epoch, counter, keyId, frame);
        if (fault == null && isForActors) {
            fault = check(peer, epoch);
        }
        if (fault != null) {
            drop(fault, buffer, offset, length);
            return null;
        }
        if (isForActors) {
            if (lives[index] != epoch) {
                lives[index] = epoch;
                ended.remove(peer);
            }
            return frame;
        }
        counters.countHandshake();
        return null;
    }

    /** Checks the opened frame, which is genuine and new. */
    private FrameFault check(final NodeId peer, final long epoch) {
        final FrameFault fault = FrameSanity.check(frame, 0, frame.capacity());
        if (fault != null && fault != FrameFault.OLDER_NODE) {
            return fault;
        }
        if (!FrameSanity.maySend(peer.value(), frame, 0)) {
            return FrameFault.SENDER;
        }
        if (fault != null) {
            FrameCodec.decodeOlder(frame, 0, frame.capacity()).ifPresent(join -> older.refuse(join, epoch));
            return fault;
        }
        final boolean isJoin = frame.getByte(FrameLayout.TYPE_OFFSET) == FrameLayout.TYPE_JOIN;
        return older.isRefused(peer, epoch, isJoin) ? FrameFault.OLDER_NODE : null;
    }

    /**
     * Whether {@code will} is new and belongs to the process of its node that was heard last. Then that node has ended.
     */
    boolean hasEnded(final LastWill will) {
        final int index = peers.indexOf(will.node().value());
        if (index < 0 || lives[index] != will.epoch() || ended.contains(will.node())) {
            return false;
        }
        ended.add(will.node());
        return true;
    }

    /** The peer has left the cluster: its members have left their groups, and none of its processes is active. */
    void hasLeft(final NodeId peer) {
        ended.add(peer);
    }

    private void drop(final FrameFault fault, final DirectBuffer buffer, final int offset, final int length) {
        counters.count(fault);
        final int source = source(buffer, offset, length);
        final long count = log.count(fault, source);
        if (count > 0) {
            log.tell(fault, source, reason(fault, buffer, offset), count);
        }
    }

    /** The transmitter, 0 if it is not in the nodelist: otherwise invented ids could fill the memory. */
    private int source(final DirectBuffer buffer, final int offset, final int length) {
        if (length < envelopes.frameOffset()) {
            return 0;
        }
        final int transmitter = envelopes.transmitterOf(buffer, offset);
        return peers.indexOf(transmitter) < 0 ? 0 : transmitter;
    }

    private String reason(final FrameFault fault, final DirectBuffer buffer, final int offset) {
        return switch (fault) {
            case ENVELOPE_LENGTH -> "it is shorter than its envelope or longer than any frame";
            case ENVELOPE_VERSION -> "its envelope has a version that this build cannot read";
            case CLUSTER -> "it is of another cluster, totem.cluster_name differs";
            case ENVELOPE_KEY ->
                "it was sealed with "
                        + envelopes.protectionOf(buffer, offset)
                        + " and this node seals with " + envelopes.protectionText();
            case TRANSMITTER -> "its transmitter is not in the nodelist, or is this node";
            case TAG -> "its tag does not match, it was damaged, forged or sealed with another key";
            case EPOCH -> "its epoch is not confirmed yet, the node is challenged";
            case REPLAY -> "it was received before or is far too old";
            case SENDER -> "it names another node as its sender: a member that has the key forges frames";
            case OLDER_NODE -> older.reasonFor(new NodeId(envelopes.transmitterOf(buffer, offset)));
            case HANDSHAKE -> "it is a challenge or an answer that does not belong here";
            default -> "it cannot be read (" + fault.name().toLowerCase(Locale.ROOT) + ")";
        };
    }
}
