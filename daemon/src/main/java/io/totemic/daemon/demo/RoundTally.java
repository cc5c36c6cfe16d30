/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What was delivered to one node in one round: a hash over (sender, payload) in the order of delivery. Two nodes have
 * the same hash only if they have received the same messages in the same order.
 */
final class RoundTally {

    private final MessageDigest digest;
    private final SortedSet<Integer> ended = new TreeSet<>();
    private int count;
    private int turns;
    private int lastSender;

    RoundTally() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException absent) {
            throw new IllegalStateException("every JDK has SHA-256", absent);
        }
    }

    /** The next message of the round was delivered. */
    void delivered(final int sender, final byte[] payload) {
        digest.update(ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(sender)
                .putInt(payload.length)
                .array());
        digest.update(payload);
        count++;
        if (sender != lastSender) {
            turns++;
            lastSender = sender;
        }
    }

    /** The sender has finished the round. */
    void ended(final int sender) {
        ended.add(sender);
    }

    /** Whether all these senders have finished the round. */
    boolean hasEnded(final List<Integer> senders) {
        return ended.containsAll(senders);
    }

    /** Number of messages so far. */
    int count() {
        return count;
    }

    /** How often a message had another sender than the one before it. */
    int turns() {
        return turns;
    }

    /** The hash so far, in hexadecimal. Can be called repeatedly. */
    String sha256() {
        try {
            return HexFormat.of().formatHex(((MessageDigest) digest.clone()).digest());
        } catch (final CloneNotSupportedException notClonable) {
            throw new IllegalStateException("the JDK's SHA-256 can be cloned", notClonable);
        }
    }
}
