/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.Links;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** One node's end of the simulated network. */
final class SimulatedLinks implements Links {

    /** After a pause the socket is emptied. One turn in this many handles some frames first. */
    private static final int TURNS_WITH_A_FULL_SOCKET = 4;

    private final NodeId self;
    private final SimulatedNetwork network;
    private final IntUnaryOperator random;
    private final Runnable onArrival;
    private final Deque<byte[]> data = new ArrayDeque<>();
    private final Deque<byte[]> tokens = new ArrayDeque<>();
    private final Deque<byte[]> controls = new ArrayDeque<>();
    private final UnsafeBuffer view = new UnsafeBuffer(new byte[0]);
    private final Deque<LastWill> wills = new ArrayDeque<>();
    private final SimulatedFailover failover;
    private final SortedSet<NodeId> moved = new TreeSet<>();
    private Consumer<NodeId> failoverListener = peer -> {};
    private NodeSet peers;
    private Consumer<LastWill> heir = will -> {};
    private boolean isResubscribing;
    private boolean isClosed;

    /**
     * Attaches the node to {@code network}.
     *
     * @param configured the nodelist; nothing is sent to other nodes
     * @param random returns a number from 0 up to, but not including, its argument
     * @param onArrival run when there is something to poll
     */
    SimulatedLinks(
            final NodeId self,
            final NodeSet configured,
            final SimulatedNetwork network,
            final IntUnaryOperator random,
            final Runnable onArrival) {
        this.self = self;
        peers = configured.minus(self);
        this.network = network;
        this.random = random;
        this.onArrival = onArrival;
        failover = network.failoverOf(self);
        failover.onFailover(peer -> {
            moved.add(peer);
            onArrival.run();
        });
        network.attach(this);
    }

    NodeId self() {
        return self;
    }

    void arrived(final FrameStream stream, final byte[] frame) {
        switch (stream) {
            case DATA -> data.addLast(frame);
            case TOKEN -> tokens.addLast(frame);
            case CONTROL -> controls.addLast(frame);
        }
        onArrival.run();
    }

    void arrived(final LastWill will) {
        wills.addLast(will);
        onArrival.run();
    }

    boolean hasArrivals() {
        return !wills.isEmpty() || !moved.isEmpty() || !data.isEmpty() || !tokens.isEmpty() || !controls.isEmpty();
    }

    @Override
    public void change(final LinkPlan plan) {
        peers = NodeSet.copyOf(plan.nodes().keySet()).minus(self);
        failover.change(plan.links(), peers);
    }

    /** The links that frames to a peer take, one bit for each. */
    int chosen(final NodeId peer) {
        return failover.chosen(peer);
    }

    @Override
    public void multicastData(final DirectBuffer buffer, final int offset, final int length) {
        if (!isClosed) {
            network.broadcast(self, peers, FrameStream.DATA, buffer, offset, length);
        }
    }

    @Override
    public boolean sendToken(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        if (!isClosed && peers.contains(peer)) {
            network.send(self, peer, FrameStream.TOKEN, buffer, offset, length);
        }
        return peers.contains(peer);
    }

    @Override
    public void broadcastControl(final DirectBuffer buffer, final int offset, final int length) {
        if (!isClosed) {
            network.broadcast(self, peers, FrameStream.CONTROL, buffer, offset, length);
        }
    }

    @Override
    public void sendControl(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        if (!isClosed && peers.contains(peer)) {
            network.send(self, peer, FrameStream.CONTROL, buffer, offset, length);
        }
    }

    @Override
    public void sendBulk(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        if (!isClosed && peers.contains(peer)) {
            network.send(self, peer, FrameStream.DATA, buffer, offset, length);
        }
    }

    /** As long as a piece, which is the longest frame that a narrow path must carry. */
    @Override
    public int bulkBytes() {
        return EnvelopeCodec.OVERHEAD + FrameLayout.PIECE_MAX_LENGTH;
    }

    @Override
    public void onLastWill(final Consumer<LastWill> newHeir) {
        heir = newHeir;
    }

    @Override
    public void onFailover(final Consumer<NodeId> listener) {
        failoverListener = listener;
    }

    @Override
    public int drive() {
        moved.forEach(failoverListener);
        moved.clear();
        for (LastWill will = wills.pollFirst(); will != null; will = wills.pollFirst()) {
            heir.accept(will);
        }
        if (isResubscribing && random.applyAsInt(TURNS_WITH_A_FULL_SOCKET) != 0) {
            isResubscribing = false;
            data.clear();
            tokens.clear();
            controls.clear();
        }
        return isResubscribing ? 1 : 0;
    }

    @Override
    public int pollData(final Receiver receiver, final int limitFrames) {
        return poll(data, receiver, limitFrames);
    }

    @Override
    public int pollTokenAndControl(final Receiver receiver, final int limitFrames) {
        final int polled = poll(tokens, receiver, limitFrames);
        return polled + poll(controls, receiver, limitFrames - polled);
    }

    private int poll(final Deque<byte[]> frames, final Receiver receiver, final int limitFrames) {
        int polled = 0;
        while (polled < limitFrames && !frames.isEmpty()) {
            final byte[] frame = frames.pollFirst();
            view.wrap(frame);
            if (receiver.onFrame(view, 0, frame.length)) {
                network.taken(self, frame);
            }
            polled++;
        }
        return polled;
    }

    @Override
    public void resubscribe() {
        isResubscribing = true;
    }

    @Override
    public void close() {
        isClosed = true;
        failover.close();
        network.detach(this);
    }
}
