/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import java.util.ArrayList;
import java.util.List;

/**
 * The credit of a client for messages that the ring has not accepted yet. Batches leave without waiting for each other,
 * and only some ask for a receipt, which returns the credit of all before.
 *
 * <p>Not thread-safe.
 */
public final class Outbox {
    /** Without credit, further messages stay in the client's ring until its library reports that it is full. */
    static final int CREDIT_BYTES = 1024 * 1024;

    /** About the memory that a message needs beside its payload. */
    public static final int MESSAGE_BYTES = 64;

    /** Little, because an idle client keeps this much of the budget. */
    private static final int RECEIPT_BYTES = 16 * 1024;

    /**
     * Messages to be sent.
     *
     * @param receiptBytes for {@link #onReceipt}, when they are accepted; 0 if no receipt is wanted
     */
    public record Batch(List<byte[]> messages, long receiptBytes) {}

    private List<byte[]> messages = new ArrayList<>();
    private long owedBytes;
    private long unaskedBytes;

    /** Adds a message of the client. */
    public void add(final byte[] message) {
        add(message, (long) message.length + MESSAGE_BYTES);
    }

    /** Adds a message that takes {@code bytes} of the credit. */
    public void add(final byte[] message, final long bytes) {
        messages.add(message);
        owedBytes += bytes;
        unaskedBytes += bytes;
    }

    /** Whether all messages are known to have been accepted. */
    public boolean isEmpty() {
        return owedBytes == 0;
    }

    /** Whether the client must wait. */
    public boolean isFull() {
        return owedBytes >= CREDIT_BYTES;
    }

    /** The next batch, or null. {@code isAwaited} says that the client waits until {@link #isEmpty}. */
    public Batch next(final boolean isAwaited) {
        final long receiptBytes = isAwaited || unaskedBytes >= RECEIPT_BYTES ? unaskedBytes : 0;
        if (messages.isEmpty() && receiptBytes == 0) {
            return null;
        }
        final Batch batch = new Batch(messages, receiptBytes);
        messages = new ArrayList<>();
        unaskedBytes -= receiptBytes;
        return batch;
    }

    /** A batch that wanted a receipt was accepted. */
    public void onReceipt(final long receiptBytes) {
        owedBytes -= receiptBytes;
    }

    /**
     * Discards what can no longer be sent. Receipts that were asked for still come. Returns the credit that is free
     * now.
     */
    public long clear() {
        final long freedBytes = unaskedBytes;
        messages.clear();
        owedBytes -= freedBytes;
        unaskedBytes = 0;
        return freedBytes;
    }
}
