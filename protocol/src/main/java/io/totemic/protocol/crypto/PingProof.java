/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.crypto;

import io.totemic.protocol.NodeId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Lets a node prove, in its answer to a ping, that it is the node that the ping was meant for. Ping and answer each
 * carry a block of {@link #BYTES} bytes, little-endian:
 *
 * <pre>
 *  0  node      u32  the sender of the block
 *  4  key       u16  ping: the key that the sender seals with; answer: the key of the tag; 0 for none
 *  6  next key  u16  ping: the sender's other key during a change of keys, else 0
 *  8  cluster   u64  as in the envelope
 * 16  nonce     u64  drawn for each ping, and repeated in its answer
 * 24  tag       16 bytes in an answer: an HMAC of cluster, both nodes and nonce, under the cluster key
 * </pre>
 *
 * <p>The nonce makes a recorded answer worthless. Without a key, only cluster and node are compared. Not thread-safe.
 */
public final class PingProof {
    /** Length of a block. */
    public static final int BYTES = 40;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final byte[] LABEL = "totemic ping 1".getBytes(StandardCharsets.US_ASCII);
    private static final int KEY_OFFSET = 4;
    private static final int NEXT_KEY_OFFSET = 6;
    private static final int CLUSTER_OFFSET = 8;
    private static final int NONCE_OFFSET = 16;
    private static final int TAG_OFFSET = 24;
    private static final int NO_KEY = 0;

    /** Who has answered. */
    public enum Verdict {
        /** The expected node. */
        PROVEN,
        /** A node of a cluster with another name. */
        OTHER_CLUSTER,
        /** Another node than the expected one. */
        OTHER_NODE,
        /** A node that shares no key with this one, or somebody who repeats an old answer. */
        OTHER_KEY
    }

    private final NodeId self;
    private final long clusterId;
    private final Optional<KeyRing> keys;
    private final Hkdf hkdf;
    private final ByteBuffer purpose = ByteBuffer.allocate(LABEL.length + 2 * Long.BYTES + 2 * Integer.BYTES)
            .order(ORDER);
    private final byte[] tag = new byte[BYTES - TAG_OFFSET];
    private final byte[] receivedTag = new byte[BYTES - TAG_OFFSET];

    /** The proofs of one node; {@code keys} is empty if frames are not encrypted. */
    public PingProof(final NodeId self, final long clusterId, final Optional<KeyRing> keys) {
        this.self = self;
        this.clusterId = clusterId;
        this.keys = keys;
        hkdf = keys.isPresent() ? new Hkdf() : null;
    }

    /** The node that a block names as its sender. Nothing is proved by that. */
    public static int senderOf(final DirectBuffer block, final int offset) {
        return block.getInt(offset, ORDER);
    }

    /** Writes the block of a ping. */
    public void writePing(final MutableDirectBuffer ping, final int offset, final long nonce) {
        final int active = keys.map(KeyRing::keyId).orElse(NO_KEY);
        writeBlock(ping, offset, active, nonce);
        for (final int other : keys.map(KeyRing::liveIds).orElse(List.of())) {
            if (other != active) {
                ping.putShort(offset + NEXT_KEY_OFFSET, (short) other, ORDER);
            }
        }
    }

    /** Writes the block of the answer to a ping, at the same offset. It has a tag if the two nodes share a key. */
    public void writeAnswer(final DirectBuffer ping, final MutableDirectBuffer answer, final int offset) {
        final int first = keyAt(ping, offset + KEY_OFFSET);
        final int keyId = has(first) ? first : keyAt(ping, offset + NEXT_KEY_OFFSET);
        final long nonce = ping.getLong(offset + NONCE_OFFSET, ORDER);
        if (has(keyId) && ping.getLong(offset + CLUSTER_OFFSET, ORDER) == clusterId) {
            writeBlock(answer, offset, keyId, nonce);
            deriveTag(keyId, senderOf(ping, offset), self.value(), nonce);
            answer.putBytes(offset + TAG_OFFSET, tag);
        } else {
            writeBlock(answer, offset, keys.map(KeyRing::keyId).orElse(NO_KEY), nonce);
        }
    }

    /** Judges the answer to the ping with this nonce, which was meant for {@code expected}. */
    public Verdict judge(final DirectBuffer answer, final int offset, final NodeId expected, final long nonce) {
        if (answer.getLong(offset + CLUSTER_OFFSET, ORDER) != clusterId) {
            return Verdict.OTHER_CLUSTER;
        }
        if (senderOf(answer, offset) != expected.value()) {
            return Verdict.OTHER_NODE;
        }
        final int keyId = keyAt(answer, offset + KEY_OFFSET);
        if (keyId == NO_KEY && keys.map(KeyRing::acceptsUnencrypted).orElse(true)) {
            final boolean isFresh = answer.getLong(offset + NONCE_OFFSET, ORDER) == nonce;
            return isFresh ? Verdict.PROVEN : Verdict.OTHER_KEY;
        }
        if (!has(keyId)) {
            return Verdict.OTHER_KEY;
        }
        deriveTag(keyId, self.value(), expected.value(), nonce);
        answer.getBytes(offset + TAG_OFFSET, receivedTag);
        return MessageDigest.isEqual(tag, receivedTag) ? Verdict.PROVEN : Verdict.OTHER_KEY;
    }

    private void writeBlock(final MutableDirectBuffer block, final int offset, final int keyId, final long nonce) {
        block.setMemory(offset, BYTES, (byte) 0);
        block.putInt(offset, self.value(), ORDER);
        block.putShort(offset + KEY_OFFSET, (short) keyId, ORDER);
        block.putLong(offset + CLUSTER_OFFSET, clusterId, ORDER);
        block.putLong(offset + NONCE_OFFSET, nonce, ORDER);
    }

    private static int keyAt(final DirectBuffer block, final int offset) {
        return Short.toUnsignedInt(block.getShort(offset, ORDER));
    }

    private boolean has(final int keyId) {
        return keys.isPresent() && keys.get().has(keyId);
    }

    private void deriveTag(final int keyId, final int asking, final int answering, final long nonce) {
        purpose.clear()
                .put(LABEL)
                .putLong(clusterId)
                .putInt(asking)
                .putInt(answering)
                .putLong(nonce);
        keys.orElseThrow().derive(keyId, hkdf, purpose.array(), tag);
    }
}
