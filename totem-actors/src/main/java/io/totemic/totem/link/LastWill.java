/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * The message by which the host of a node tells the other nodes that the node's process has ended. It contains a secret
 * of that process, which was never sent before. Each frame of the process has an epoch derived from the secret, so any
 * node that has heard the process can verify the message without keys. The next process of the node has another secret.
 *
 * <p>On the wire it is a frame of the type that Aeron skips: length, version 0, kind, then node id and secret in
 * hexadecimal digits. Binary data would not do, because a shell sends it and would start another datagram after each
 * newline.
 */
public final class LastWill {

    /** Length of the secret. */
    public static final int SECRET_BYTES = 32;

    private final NodeId node;
    private final byte[] secret;

    /** The will that a node has sent. */
    public LastWill(final NodeId node, final byte[] secret) {
        this.node = node;
        this.secret = secret.clone();
    }

    /** Proves the will; not to be sent while the process lives. */
    public byte[] secret() {
        return secret.clone();
    }

    /** Creates the will for a process of {@code node} that starts now; {@code random} must be unpredictable. */
    public static LastWill draw(final NodeId node, final LongSupplier random) {
        final ByteBuffer secret = ByteBuffer.allocate(SECRET_BYTES);
        while (secret.hasRemaining()) {
            secret.putLong(random.getAsLong());
        }
        return new LastWill(node, secret.array());
    }

    /** The node whose process has ended. */
    public NodeId node() {
        return node;
    }

    /** The epoch of all frames of this process. */
    public long epoch() {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update("totemic life".getBytes(StandardCharsets.US_ASCII));
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(node.value()).array());
            return ByteBuffer.wrap(digest.digest(secret)).getLong();
        } catch (final NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JVM has SHA-256", missing);
        }
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof LastWill will && will.node.equals(node) && Arrays.equals(will.secret, secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    /** Does not contain the secret, which must not be logged. */
    @Override
    public String toString() {
        return "last will of node " + node;
    }
}
