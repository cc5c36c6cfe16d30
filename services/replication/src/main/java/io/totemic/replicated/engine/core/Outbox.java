/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.group.SendResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * What a replica wants to send. One message is handed over at a time, and the next one when that was accepted, so that
 * requests keep their order even if a multicast is refused. Meanwhile, the waiting requests are combined into one
 * message. Messages of the agreement go first.
 */
final class Outbox {

    /** Requests are combined into one message up to this length. */
    private static final int BATCH_BYTES = 32 * 1024;

    private final int waitingBytesMax;
    private final ArrayDeque<ReplicaMessage> protocol = new ArrayDeque<>();
    private final ArrayDeque<Entry> waiting = new ArrayDeque<>();
    private int waitingBytes;
    private long sentBytes;
    private ReplicaMessage handedOver;
    private boolean isStale;
    private boolean isRefused;
    private boolean isCapacityReported;

    Outbox(final int waitingBytesMax) {
        this.waitingBytesMax = waitingBytesMax;
    }

    /** Adds a message of the agreement. */
    void add(final ReplicaMessage message) {
        if (message instanceof ReplicaMessage.Stored && protocol.peekLast() instanceof ReplicaMessage.Stored) {
            // The later report includes the earlier one.
            protocol.removeLast();
        }
        if (!(message instanceof ReplicaMessage.Notice && message.equals(protocol.peekLast()))) {
            protocol.addLast(message);
        }
    }

    /** Adds a request after its spacers; false if too many are waiting. */
    boolean offer(final List<byte[]> spacers, final Entry entry) {
        if (waitingBytes + entry.bytes() > waitingBytesMax) {
            return false;
        }
        spacers.forEach(command -> addWaiting(Entry.spacer(command)));
        addWaiting(entry);
        return true;
    }

    private void addWaiting(final Entry entry) {
        waiting.addLast(entry);
        waitingBytes += entry.bytes();
    }

    /**
     * Puts back requests that were sent without success. They are sent again before the waiting ones, in this order.
     */
    void putBack(final List<Entry> entries) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            waiting.addFirst(entries.get(i));
            waitingBytes += entries.get(i).bytes();
        }
    }

    boolean hasWaiting() {
        return !protocol.isEmpty() || !waiting.isEmpty();
    }

    /** The length of all requests that were handed over, and not refused. */
    long sentBytes() {
        return sentBytes;
    }

    /** Discards what was to be sent in earlier rounds. */
    void forgetRounds() {
        protocol.clear();
        isStale = handedOver != null && !(handedOver instanceof ReplicaMessage.Requests);
    }

    /** Refuses all waiting requests. */
    void refuseWaiting(final ReplicaEffect.Refusal refusal, final Effects<ReplicaEffect> out) {
        waiting.forEach(entry -> out.add(entry.refused(refusal)));
        waiting.clear();
        waitingBytes = 0;
    }

    /** Hands over the next message, if one may be handed over. */
    void send(final boolean isServing, final Effects<ReplicaEffect> out) {
        if (handedOver != null || isRefused) {
            return;
        }
        if (!protocol.isEmpty()) {
            handedOver = protocol.pollFirst();
        } else if (isServing && !waiting.isEmpty()) {
            handedOver = batch();
        } else {
            return;
        }
        isStale = false;
        isCapacityReported = false;
        out.add(new ReplicaEffect.Multicast(handedOver));
    }

    private ReplicaMessage batch() {
        final List<Entry> entries = new ArrayList<>();
        int bytes = 0;
        while (!waiting.isEmpty()
                && (entries.isEmpty()
                        || entries.get(entries.size() - 1).isSpacer()
                        || bytes + waiting.peekFirst().bytes() <= BATCH_BYTES)) {
            final Entry entry = waiting.pollFirst();
            bytes += entry.bytes();
            entries.add(entry);
        }
        waitingBytes -= bytes;
        sentBytes += bytes;
        return new ReplicaMessage.Requests(entries);
    }

    void onSendResult(final SendResult result) {
        if (!result.isAccepted()) {
            if (handedOver instanceof ReplicaMessage.Requests requests) {
                putBack(requests.entries());
                sentBytes -= requests.entries().stream().mapToInt(Entry::bytes).sum();
            } else if (!isStale) {
                protocol.addFirst(handedOver);
            }
            // The notice that there is capacity again may have overtaken the refusal.
            isRefused = !isCapacityReported;
        }
        handedOver = null;
    }

    /** There is capacity again. */
    void onCapacity() {
        isRefused = false;
        isCapacityReported = true;
    }
}
