/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Copies of the frames that Aeron refused, and of all data frames and tokens that were given after them, in order.
 *
 * <p>Bounded in bytes and allocated once. Called only by the loop.
 */
final class OutgoingQueue {

    /** Sends the oldest frame, or refuses it and all later ones for the moment. */
    @FunctionalInterface
    interface Sender {
        /** Returns false to keep the frame. {@code kind} is as given to {@link #add}. */
        boolean send(int kind, DirectBuffer buffer, int offset, int length);
    }

    private static final int FRAMES_AT_LEAST = 16;
    private static final int FRAMES_PER_READ = 64;

    private final OneToOneRingBuffer ring;

    /** A queue with space for two windows. */
    OutgoingQueue(final int windowBytes, final int frameBytes) {
        final int capacity = BitUtil.findNextPositivePowerOfTwo(
                Math.max(2 * windowBytes, FRAMES_AT_LEAST * BitUtil.findNextPositivePowerOfTwo(frameBytes)));
        ring = new OneToOneRingBuffer(
                new UnsafeBuffer(java.nio.ByteBuffer.allocateDirect(capacity + RingBufferDescriptor.TRAILER_LENGTH)));
    }

    boolean isEmpty() {
        return ring.consumerPosition() == ring.producerPosition();
    }

    /** Adds a copy at the end; returns false if there is no space. {@code kind} must be above 0. */
    boolean add(final int kind, final DirectBuffer buffer, final int offset, final int length) {
        return length <= ring.maxMsgLength() && ring.write(kind, buffer, offset, length);
    }

    /** Passes the oldest frames to the sender until it refuses one. Returns how many it accepted. */
    int drain(final ControlledMessageHandler handler) {
        return ring.controlledRead(handler, FRAMES_PER_READ);
    }

    /** The handler that {@link #drain} needs for a sender; to be created once. */
    static ControlledMessageHandler handlerFor(final Sender sender) {
        return (kind, buffer, index, length) -> sender.send(kind, buffer, index, length)
                ? ControlledMessageHandler.Action.COMMIT
                : ControlledMessageHandler.Action.ABORT;
    }
}
