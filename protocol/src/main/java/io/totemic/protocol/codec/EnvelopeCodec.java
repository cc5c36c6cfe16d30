/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The envelope of each frame on the Aeron transport: version u8, suite u8, key id u16, cluster id u64, transmitter node
 * id u32, transmitter epoch u64, counter u64, then the frame and a tag of 16 bytes. Little-endian.
 *
 * <p>The fields before the frame are unencrypted in every suite. {@link FrameProtection} defines the encoding of frame
 * and tag.
 */
public final class EnvelopeCodec implements Framing {

    public static final int ENVELOPE_VERSION = 1;
    public static final int SUITE_CLEAR = 0;

    public static final int VERSION_OFFSET = 0;
    public static final int SUITE_OFFSET = 1;
    public static final int KEY_ID_OFFSET = 2;
    public static final int CLUSTER_ID_OFFSET = 4;
    public static final int TRANSMITTER_OFFSET = 12;
    public static final int EPOCH_OFFSET = 16;
    public static final int COUNTER_OFFSET = 24;
    public static final int FRAME_OFFSET = 32;
    public static final int TAG_LENGTH = 16;

    /** Target of a frame that is addressed to more than one node. */
    public static final int EVERYBODY = 0;

    /** Number of bytes that the envelope adds to a frame. */
    public static final int OVERHEAD = FRAME_OFFSET + TAG_LENGTH;

    private final long clusterId;
    private final int maxLength;
    private final FrameProtection protection;

    /**
     * Creates a codec for unencrypted frames of one cluster. Not thread-safe.
     *
     * @param clusterId see {@link #clusterId(String)}
     * @param maxLength maximum length of an envelope with its frame, in bytes
     */
    public EnvelopeCodec(final long clusterId, final int maxLength) {
        this(clusterId, maxLength, new ChecksummedFrames(maxLength));
    }

    /** Creates a codec for frames of one cluster that are protected by {@code protection}. Not thread-safe. */
    public EnvelopeCodec(final long clusterId, final int maxLength, final FrameProtection protection) {
        this.clusterId = clusterId;
        this.maxLength = maxLength;
        this.protection = protection;
    }

    /** The id of a cluster: the first 8 bytes of the SHA-256 hash of its name. */
    public static long clusterId(final String clusterName) {
        try {
            final byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(clusterName.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).order(ByteOrder.LITTLE_ENDIAN).getLong();
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /**
     * Completes the envelope of a frame that has been written at {@code offset + FRAME_OFFSET}.
     *
     * @param counter counter of the frame in its stream, see {@link FrameStreams}; must be unique within the epoch
     * @param target id of the receiving node if the stream is addressed to single nodes; otherwise {@link #EVERYBODY}
     * @return length of the envelope with its frame
     */
    public int seal(
            final MutableDirectBuffer buffer,
            final int offset,
            final int frameLength,
            final int transmitter,
            final long epoch,
            final long counter,
            final int target) {
        return seal(buffer, offset, frameLength, transmitter, epoch, counter, target, protection.keyId());
    }

    /**
     * The same with an explicit key.
     *
     * @param keyId id of a key with which frames can be opened
     */
    @Override
    public int seal(
            final MutableDirectBuffer buffer,
            final int offset,
            final int frameLength,
            final int transmitter,
            final long epoch,
            final long counter,
            final int target,
            final int keyId) {
        buffer.putByte(offset + VERSION_OFFSET, (byte) ENVELOPE_VERSION);
        buffer.putByte(offset + SUITE_OFFSET, (byte) protection.suiteOf(keyId));
        buffer.putShort(offset + KEY_ID_OFFSET, (short) keyId, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + CLUSTER_ID_OFFSET, clusterId, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TRANSMITTER_OFFSET, transmitter, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + EPOCH_OFFSET, epoch, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + COUNTER_OFFSET, counter, ByteOrder.LITTLE_ENDIAN);
        protection.seal(buffer, offset, frameLength, target);
        return FRAME_OFFSET + frameLength + TAG_LENGTH;
    }

    /**
     * Checks the length and the unencrypted fields of a received envelope. Never throws.
     *
     * @return the fault; null if there is none
     */
    @Override
    public FrameFault checkFixedPart(final DirectBuffer buffer, final int offset, final int length) {
        if (length < OVERHEAD + FrameLayout.HEADER_LENGTH || length > maxLength) {
            return FrameFault.ENVELOPE_LENGTH;
        }
        if (buffer.getByte(offset + VERSION_OFFSET) != ENVELOPE_VERSION) {
            return FrameFault.ENVELOPE_VERSION;
        }
        if (buffer.getLong(offset + CLUSTER_ID_OFFSET, ByteOrder.LITTLE_ENDIAN) != clusterId) {
            return FrameFault.CLUSTER;
        }
        return protection.opens(suite(buffer, offset), keyId(buffer, offset)) ? null : FrameFault.ENVELOPE_KEY;
    }

    /**
     * Opens an envelope that {@link #checkFixedPart} has accepted. Never throws.
     *
     * @param frame if there is no fault, wrapped around the decrypted frame; valid until the next call
     * @return {@link FrameFault#TAG} if the tag does not match; otherwise null
     */
    @Override
    public FrameFault open(final DirectBuffer buffer, final int offset, final int length, final DirectBuffer frame) {
        return protection.open(buffer, offset, length, frame) ? null : FrameFault.TAG;
    }

    /** Id of the key that this codec seals with by default; 0 without a key. */
    @Override
    public int keyId() {
        return protection.keyId();
    }

    /** Describes the default key and suite for users. */
    @Override
    public String protectionText() {
        return protectionText(protection.suite(), protection.keyId());
    }

    /** Describes a key and its suite for users. */
    public static String protectionText(final int suite, final int keyId) {
        return suite == SUITE_CLEAR ? "no key" : String.format("key %04x in suite %d", keyId, suite);
    }

    /** Suite number, 0..255. */
    public static int suite(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + SUITE_OFFSET) & 0xFF;
    }

    /** Key id, 0..65535. */
    public static int keyId(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset + KEY_ID_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    /** Node id of the transmitter; 0 if the envelope does not specify one. */
    public static int transmitter(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + TRANSMITTER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Epoch of the transmitter, which changes with each start of the node. */
    public static long epoch(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + EPOCH_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Counter of the frame, see {@link FrameStreams}. */
    public static long counter(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + COUNTER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public int frameOffset() {
        return FRAME_OFFSET;
    }

    @Override
    public int transmitterOf(final DirectBuffer buffer, final int offset) {
        return transmitter(buffer, offset);
    }

    @Override
    public long epochOf(final DirectBuffer buffer, final int offset) {
        return epoch(buffer, offset);
    }

    @Override
    public long counterOf(final DirectBuffer buffer, final int offset) {
        return counter(buffer, offset);
    }

    @Override
    public int keyIdOf(final DirectBuffer buffer, final int offset) {
        return keyId(buffer, offset);
    }

    @Override
    public String protectionOf(final DirectBuffer buffer, final int offset) {
        return protectionText(suite(buffer, offset), keyId(buffer, offset));
    }
}
