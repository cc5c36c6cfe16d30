/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Handshake;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.KeyState;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.Nonce;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Reservation;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.protocol.message.TotemMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Later builds may extend the frames that are sent before the level of the receiver is known. */
class LaterBuildsTest {

    private static final NodeId NODE_1 = NodeId.of(1);
    private static final NodeId NODE_2 = NodeId.of(2);
    private static final NodeSet BOTH = NodeSet.of(NODE_1, NODE_2);
    private static final RingId RING = new RingId(NODE_1, 5);

    static Stream<TotemMessage> extensible() {
        return Stream.of(
                new MergeDetect(NODE_1, RING, new Hearing(BOTH, BOTH, null, false, null)),
                new Nodelist(NODE_1, 3, 5, List.of(new Nodelist.Entry(NODE_2, "10.0.0.2", "")), ClusterId.NONE));
    }

    @ParameterizedTest
    @MethodSource("extensible")
    void shouldSkipAnAppendixThatItDoesNotKnow(final TotemMessage message) {
        // A field of two bytes is too short and must be ignored.
        for (final int length : new int[] {0, 2, Appendix.MAX_BYTES - 2}) {
            final byte[] frame = appended(Frames.encode(message), length, (byte) 0);

            assertThat(Frames.check(frame)).as("appendix of %d bytes", length).isNull();
            assertThat(Frames.decode(frame)).usingRecursiveComparison().isEqualTo(message);
        }
    }

    @Test
    void shouldCarryTheReleaseOfTheSenderBehindAllThatEarlierBuildsRead() {
        for (final long nodelist : new long[] {0, 7}) {
            final Join join = new Join(
                    NODE_1, BOTH, NodeSet.EMPTY, 5, false, Level.CURRENT, nodelist, Release.of("0.5.0", "1cdd8fcd"));

            assertThat(Frames.decode(Frames.encode(join))).isEqualTo(join);
        }
    }

    static Stream<TotemMessage> withLevel() {
        return Stream.of(
                new Join(NODE_1, BOTH, NodeSet.EMPTY, 5, false, Level.CURRENT, 0, Release.UNKNOWN),
                new Join(NODE_1, NodeSet.of(NODE_2), NodeSet.of(NODE_1), 5, true, Level.CURRENT, 0, Release.UNKNOWN),
                new CommitToken(NODE_1, 1, RING, 0, BOTH, Arrays.asList(null, null), Level.CURRENT));
    }

    @ParameterizedTest
    @MethodSource("withLevel")
    void shouldTakeALaterReleaseForItsOwnLevel(final TotemMessage message) {
        final byte[] frame = Frames.encode(message);
        final byte[] longer = Arrays.copyOf(frame, frame.length + 3);
        Arrays.fill(longer, frame.length - 3, longer.length, (byte) 0xFF);
        longer[frame.length - 6] = 4 + 3;

        assertThat(Frames.check(longer)).isNull();
        assertThat(Frames.decode(longer)).isEqualTo(message);
        assertThat(Frames.check(Arrays.copyOf(longer, longer.length - 1))).isEqualTo(FrameFault.LENGTH);
    }

    @Test
    void shouldReadTheEditionOfTheNodelistAfterTheLevel() {
        for (final Level level : Level.values()) {
            final Join join =
                    new Join(NODE_1, BOTH, NodeSet.EMPTY, 5, false, level, 0x0102_0304_0506_0708L, Release.UNKNOWN);

            assertThat(Frames.decode(Frames.encode(join))).isEqualTo(join);
        }
    }

    @ParameterizedTest
    @MethodSource("extensible")
    void shouldRefuseAnAppendixOfAnotherLengthThanItSays(final TotemMessage message) {
        final byte[] frame = appended(Frames.encode(message), 10, (byte) 1);

        assertThat(Frames.check(Arrays.copyOf(frame, frame.length - 1))).isEqualTo(FrameFault.LENGTH);
        assertThat(Frames.check(Arrays.copyOf(frame, frame.length + 1))).isEqualTo(FrameFault.LENGTH);
        assertThat(Frames.check(appended(Frames.encode(message), Appendix.MAX_BYTES - 1, (byte) 1)))
                .isEqualTo(FrameFault.LENGTH);
    }

    @Test
    void shouldSkipWhatIsAppendedToHandshakes() {
        for (final Handshake handshake : new Handshake[] {
            new Handshake.Challenge(NODE_2, new Nonce(1, 2)),
            new Handshake.Answer(NODE_2, new Nonce(1, 2), 3, 4, 5, new KeyState(6, 7, 8))
        }) {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final byte[] frame = new byte[HandshakeCodec.encode(handshake, buffer, 0)];
            buffer.getBytes(0, frame);
            final byte[] longer = appended(frame, 7, (byte) 0xEE);

            assertThat(HandshakeCodec.check(new UnsafeBuffer(longer), 0, longer.length))
                    .isNull();
            assertThat(HandshakeCodec.decode(new UnsafeBuffer(longer), 0)).isEqualTo(handshake);
        }
    }

    /**
     * These frames are sent only within a ring, whose members support all their fields. Additional bytes are therefore
     * damage.
     */
    @Test
    void shouldRefuseAnAppendixOfWhatStaysInARing() {
        for (final TotemMessage message :
                new TotemMessage[] {OrfToken.draft(NODE_1, RING).build(), new TokenHoldCancel(NODE_1, RING)}) {
            assertThat(Frames.check(appended(Frames.encode(message), 4, (byte) 1)))
                    .isEqualTo(FrameFault.LENGTH);
        }
    }

    @Test
    void shouldLengthenATokenOnlyForAReservationOrAVeto() {
        final OrfToken plain = OrfToken.draft(NODE_1, RING).build();
        final OrfToken reserved = plain.edit()
                .reservation(new Reservation(2, -7, 60_000))
                .vetoHops(3)
                .build();
        final byte[] frame = Frames.encode(reserved);

        assertThat(Frames.encode(plain)).hasSize(FrameLayout.TOKEN_RTR_LIST_OFFSET);
        assertThat(frame).endsWith(Frames.hex("02000000 f9ffffff 60ea 0300"));
        assertThat(Frames.check(frame)).isNull();
        assertThat(FrameCodec.decode(new UnsafeBuffer(frame), 0, frame.length))
                .usingRecursiveComparison()
                .isEqualTo(reserved);
        assertThat(Frames.check(Frames.encode(
                        plain.edit().reservation(new Reservation(2, 7, 1)).build())))
                .isNotNull();
    }

    @Test
    void shouldDropAFrameOfATypeThatItDoesNotKnow() {
        final byte[] frame = Frames.encode(new TokenHoldCancel(NODE_1, RING));
        frame[FrameLayout.TYPE_OFFSET] = 31;

        assertThat(Frames.check(frame)).isEqualTo(FrameFault.TYPE);
    }

    private static byte[] appended(final byte[] frame, final int length, final byte filling) {
        final byte[] longer = Arrays.copyOf(frame, frame.length + 2 + length);
        Arrays.fill(longer, frame.length, longer.length, filling);
        ByteBuffer.wrap(longer).order(ByteOrder.LITTLE_ENDIAN).putShort(frame.length, (short) length);
        return longer;
    }
}
