/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.protocol.HeaderFlyweight;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.PingProof;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes and reads probes and their answers, which are frames of a type that Aeron skips. Little-endian:
 *
 * <pre>
 *  0  Aeron's header: length, version, kind (probe or answer), type
 *  8  number  u64  known only to a receiver of the probe, and repeated in the answer
 * 16  asked   u32  length of the probe
 * 20  mark    u8   0 path probe or plain answer, 2 ping or its answer, with a {@link PingProof}
 * 24  the block of the proof, if the mark is 2
 * </pre>
 *
 * <p>Every build answers every probe, and an answer is never longer than its probe. Called only by the loop.
 */
final class ProbeFrames {
    /** Length of the shortest probe, and of a plain answer. */
    static final int HEADER_BYTES = 32;

    private static final int PROOF_OFFSET = 24;

    /** Length of a ping, and of its answer. */
    static final int PING_BYTES = PROOF_OFFSET + PingProof.BYTES;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int LONGEST_DATAGRAM_BYTES = 65_507;
    private static final int NUMBER_OFFSET = 8;
    private static final int ASKED_OFFSET = 16;
    private static final int MARK_OFFSET = 20;
    private static final byte ASK = 0;
    private static final byte ANSWER = 1;
    private static final byte PLAIN = 0;
    private static final byte WITH_PROOF = 2;

    private final ByteBuffer datagram = ByteBuffer.allocateDirect(LONGEST_DATAGRAM_BYTES);
    private final UnsafeBuffer out = new UnsafeBuffer(datagram);
    private final SecureRandom random = new SecureRandom();
    private PingProof proof;

    /** Sets who this node is. */
    void identify(final PingProof newProof) {
        proof = newProof;
    }

    /** Unpredictable bits. */
    long draw() {
        return random.nextLong();
    }

    /** A path probe of this length. Like the other datagrams, it is valid until the next one is written. */
    ByteBuffer probe(final int bytes, final long number) {
        return header(bytes, ASK, number, bytes, PLAIN);
    }

    /** A ping, padded to at least {@link #PING_BYTES}. */
    ByteBuffer ping(final int bytes, final long number, final long nonce) {
        proof.writePing(out, PROOF_OFFSET, nonce);
        return header(bytes, ASK, number, bytes, WITH_PROOF);
    }

    /** Whether this node knows who it is, and so can answer. */
    boolean isIdentified() {
        return proof != null;
    }

    /** The answer to a probe or ping. */
    ByteBuffer answer(final DirectBuffer probe) {
        if (!hasProof(probe)) {
            return header(HEADER_BYTES, ANSWER, number(probe), bytes(probe), PLAIN);
        }
        proof.writeAnswer(probe, out, PROOF_OFFSET);
        return header(PING_BYTES, ANSWER, number(probe), bytes(probe), WITH_PROOF);
    }

    /** Judges an answer that {@link #hasProof}. */
    PingProof.Verdict judge(final DirectBuffer answer, final NodeId expected, final long nonce) {
        return proof.judge(answer, PROOF_OFFSET, expected, nonce);
    }

    private ByteBuffer header(final int bytes, final byte kind, final long number, final int asked, final byte mark) {
        out.putInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, bytes, ORDER);
        out.putByte(HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION);
        out.putByte(HeaderFlyweight.FLAGS_FIELD_OFFSET, kind);
        out.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT, ORDER);
        out.putLong(NUMBER_OFFSET, number, ORDER);
        out.putInt(ASKED_OFFSET, asked, ORDER);
        out.putByte(MARK_OFFSET, mark);
        if (mark == PLAIN) {
            // The nonce of the last ping is still there, and is not for this receiver.
            out.setMemory(PROOF_OFFSET, PingProof.BYTES, (byte) 0);
        }
        return datagram.clear().limit(bytes);
    }

    /** The length that a frame claims to have. The other methods may be called only if that many bytes are there. */
    static int bytes(final DirectBuffer frame) {
        return frame.getInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, ORDER);
    }

    static boolean isProbe(final DirectBuffer frame) {
        return frame.getByte(HeaderFlyweight.FLAGS_FIELD_OFFSET) == ASK;
    }

    static boolean isAnswer(final DirectBuffer frame) {
        return frame.getByte(HeaderFlyweight.FLAGS_FIELD_OFFSET) == ANSWER;
    }

    static boolean hasProof(final DirectBuffer frame) {
        return frame.getByte(MARK_OFFSET) == WITH_PROOF && bytes(frame) >= PING_BYTES;
    }

    static long number(final DirectBuffer frame) {
        return frame.getLong(NUMBER_OFFSET, ORDER);
    }

    static int askedBytes(final DirectBuffer answer) {
        return answer.getInt(ASKED_OFFSET, ORDER);
    }

    /** The id that a frame with a proof names as its sender. */
    static int sender(final DirectBuffer frame) {
        return PingProof.senderOf(frame, PROOF_OFFSET);
    }
}
