/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Carries bytes between the nodes of the nodelist, without guarantees: frames may be lost, duplicated, or reordered
 * between streams, and everything that uses this interface expects that.
 *
 * <p>Called only on the ring loop. No method blocks, and none throws because of the network.
 */
public interface Links extends AutoCloseable {

    /** Receives frames; the buffer is valid only during the call. */
    @FunctionalInterface
    interface Receiver {
        /** Returns whether the frame was accepted: it is genuine, new and well-formed, and was passed on. */
        boolean onFrame(DirectBuffer buffer, int offset, int length);
    }

    /** Sends a data frame to all peers, but not to this node. */
    void multicastData(DirectBuffer buffer, int offset, int length);

    /**
     * Sends an ORF or commit token to one peer, after every data frame that was given before it.
     *
     * @return false if the peer is not in the nodelist and nothing was sent
     */
    boolean sendToken(NodeId peer, DirectBuffer buffer, int offset, int length);

    /** Sends a control frame to every peer, but not to this node. */
    void broadcastControl(DirectBuffer buffer, int offset, int length);

    /** Sends a control frame to one peer; does nothing if the peer is not in the nodelist. */
    void sendControl(NodeId peer, DirectBuffer buffer, int offset, int length);

    /**
     * Sends a frame of a transfer to one peer, at once or not at all. It waits behind no other frame, and none waits
     * for it. The peer gets it with its control frames.
     */
    void sendBulk(NodeId peer, DirectBuffer buffer, int offset, int length);

    /** The longest frame that {@link #sendBulk} carries. */
    int bulkBytes();

    /**
     * Replaces the nodelist and the links. Frames to nodes that remain are not lost because of it. If this node has
     * another address, frames are received there as soon as possible, and at the old one until the other nodes have
     * changed too.
     *
     * @param plan contains this node
     */
    void change(LinkPlan plan);

    /** Runs driver and client, and offers refused frames again. Returns the work done. */
    int drive();

    /** Sends what is waiting now, and not in the next turn: a thread that this turn wakes may take the core first. */
    default void flush() {}

    /** Polls the data stream. Returns the number of frames. */
    int pollData(Receiver receiver, int limitFrames);

    /** Polls tokens and control frames. Returns the number of frames. */
    int pollTokenAndControl(Receiver receiver, int limitFrames);

    /**
     * Sets the receiver of last wills, by which a host reports that the process of a node has ended. It is called
     * during {@link #drive()}, or never by links that do not carry such reports.
     *
     * @param heir receives each will that arrives, genuine or not
     */
    default void onLastWill(final Consumer<LastWill> heir) {}

    /** Sets who is told, during {@link #drive()}, that frames to a peer take another link, and the last may be lost. */
    default void onFailover(final Consumer<NodeId> listener) {}

    /**
     * Called after a pause so long that the ring has gone on without this node: opens the incoming streams again, so
     * that they join the live position of the peers instead of waiting for a stale one.
     */
    void resubscribe();

    /**
     * Sleeps until something has arrived, {@link #wake()} is called, or the time is over.
     *
     * @param waitNs at least a millisecond, in ns
     * @return false immediately if these links cannot sleep at the moment
     */
    default boolean sleep(final long waitNs) {
        return false;
    }

    /** Ends the current sleep, or the next one if there is none. Called by any thread. */
    default void wake() {}

    /** Where the user of these links counts its frames. Asked for once; by default, nobody reads the counts. */
    default FrameCounts frameCounts() {
        return new FrameCounts();
    }

    @Override
    void close();
}
