/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.ByteGroup;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.group.SendOptions;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Traffic;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends messages with consecutive numbers, at a rate or as fast as they are delivered. Waits while two mebibytes of its
 * own are undelivered, so that none is refused for lack of credit.
 */
final class SequenceWriter {

    /** Distinguishes this life of the process from earlier ones. */
    static final long LIFE = System.currentTimeMillis();

    /** The life of single messages, whose deliveries are reported one by one. */
    static final long SINGLE = -1;

    /** The life of messages that are not checked. */
    static final long UNCHECKED = -2;

    private static final int HEADER_BYTES = 3 * Long.BYTES;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long POLL_NS = 50_000;
    private static final long OUTSTANDING_BYTES = 2L * 1024 * 1024;

    private static long submitted;

    private final ByteGroup group;
    private final AtomicLong ownDelivered;
    private final long intervalNs;
    private final int bytes;
    private final Guarantee guarantee;
    private final Thread thread = new Thread(this::run, "writer");
    private volatile boolean isEnding;

    /** Of messages of {@code bytes}, at {@code rate} a second or {@link Traffic#SATURATING}. */
    SequenceWriter(
            final ByteGroup group,
            final AtomicLong ownDelivered,
            final int rate,
            final int bytes,
            final Guarantee guarantee) {
        this.group = group;
        this.ownDelivered = ownDelivered;
        this.intervalNs = rate == Traffic.SATURATING ? 0 : SECOND_NS / rate;
        this.bytes = bytes;
        this.guarantee = guarantee;
    }

    /** A message: its life and number, and when it was due. */
    static byte[] message(final long life, final long number, final long dueNs, final int bytes) {
        return ByteBuffer.allocate(Math.max(bytes, HEADER_BYTES))
                .putLong(life)
                .putLong(number)
                .putLong(dueNs)
                .array();
    }

    /** Sends one message; reports it if it is refused. */
    static void send(final ByteGroup group, final byte[] message, final Guarantee guarantee) {
        group.offer(message, SendOptions.of(guarantee)).whenComplete((result, failure) -> {
            if (failure != null || !result.isAccepted()) {
                Child.report("WRITER-FAILED " + ByteBuffer.wrap(message).getLong(Long.BYTES) + " "
                        + (failure == null ? result : failure));
            }
        });
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops sending; returns the number of the last message of this life. */
    long end() throws InterruptedException {
        isEnding = true;
        thread.join();
        return submitted;
    }

    private void run() {
        final long outstandingLimit = Math.max(1, OUTSTANDING_BYTES / Math.max(bytes, HEADER_BYTES));
        long dueNs = System.nanoTime();
        while (!isEnding) {
            final long nowNs = System.nanoTime();
            if (dueNs - nowNs > 0) {
                LockSupport.parkNanos(dueNs - nowNs);
            } else if (submitted - ownDelivered.get() >= outstandingLimit) {
                LockSupport.parkNanos(POLL_NS);
            } else {
                // After a pause of the ring a second's messages are made up for, not more: that would be a flood.
                dueNs = intervalNs == 0 ? nowNs : Math.max(dueNs, nowNs - SECOND_NS);
                submitted++;
                send(group, message(LIFE, submitted, dueNs, bytes), guarantee);
                dueNs += intervalNs;
            }
        }
    }
}
