/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Messages that a client has sent and the ring has not accepted yet. Only one batch is in flight at a time, so that
 * nothing overtakes a refused message. Meanwhile, the next batch accumulates.
 *
 * <p>Not thread-safe.
 */
public final class Outbox {

    /**
     * When this much is waiting, further messages stay in the client's ring until its library reports that it is full.
     */
    private static final long ENOUGH_BYTES = 1024 * 1024;

    private static final int BATCH_MESSAGES = 256;
    private static final int BATCH_BYTES = 1024 * 1024;

    private final ArrayDeque<byte[]> messages = new ArrayDeque<>();
    private long bytes;
    private boolean isOnItsWay;
    private boolean isRefused;

    /** Adds a message of the client. */
    public void add(final byte[] message) {
        messages.addLast(message);
        bytes += message.length;
    }

    /** Whether all messages have been accepted. */
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    /** Whether the client must wait. */
    public boolean isFull() {
        return bytes >= ENOUGH_BYTES;
    }

    /**
     * The next batch to send. Null if there is none, or if the result of the last one or the end of a refusal is
     * awaited.
     */
    public List<byte[]> next() {
        if (isOnItsWay || isRefused || messages.isEmpty()) {
            return null;
        }
        isOnItsWay = true;
        final List<byte[]> batch = new ArrayList<>(Math.min(messages.size(), BATCH_MESSAGES));
        int batchBytes = 0;
        final Iterator<byte[]> each = messages.iterator();
        while (each.hasNext() && batch.size() < BATCH_MESSAGES && batchBytes < BATCH_BYTES) {
            final byte[] message = each.next();
            batch.add(message);
            batchBytes += message.length;
        }
        return batch;
    }

    /** The result of the last batch. */
    public void onSent(final SentInOrder sent) {
        isOnItsWay = false;
        isRefused = sent.refusal() instanceof SendResult.TryAgain;
        // A message that was refused permanently is dropped: it would be refused again.
        final int done = sent.accepted() + (sent.refusal() == null || isRefused ? 0 : 1);
        for (int i = 0; i < done && !messages.isEmpty(); i++) {
            bytes -= messages.removeFirst().length;
        }
    }

    /** Discards all messages, because they can no longer be sent. */
    public void clear() {
        messages.clear();
        bytes = 0;
    }

    /** A message that was refused would be accepted now. */
    public void onOpen() {
        isRefused = false;
    }
}
