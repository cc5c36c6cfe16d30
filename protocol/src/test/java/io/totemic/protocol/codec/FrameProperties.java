/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.TotemMessage;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.agrona.concurrent.UnsafeBuffer;

/** Properties of all frames, valid and random ones. */
class FrameProperties {

    private static final int OFFSET = 3;
    private static final int HIGH_BITS_BYTES = 6;

    @Provide
    Arbitrary<TotemMessage> messages() {
        return TotemMessages.any().withoutEdgeCases();
    }

    /** Random bytes after a header that passes the first checks, so that later checks are reached. */
    @Provide
    Arbitrary<byte[]> rubbish() {
        return Combinators.combine(
                        Arbitraries.of("70c0", "c070"),
                        Arbitraries.integers().between(0, FrameLayout.TYPE_PIECE),
                        Arbitraries.bytes().array(byte[].class).ofMaxSize(120))
                .as((magic, type, tail) -> {
                    final byte[] frame = Arrays.copyOf(Frames.hex(magic + "03"), 4 + tail.length);
                    frame[3] = type.byteValue();
                    System.arraycopy(tail, 0, frame, 4, tail.length);
                    return frame;
                });
    }

    /**
     * Replaces one to four bytes at random positions. Small values are frequent, because counts and indexes are small.
     */
    @Provide
    Arbitrary<List<Mutation>> mutations() {
        final Arbitrary<Byte> values =
                Arbitraries.oneOf(Arbitraries.bytes(), Arbitraries.bytes().between((byte) -1, (byte) 4));
        return Combinators.combine(Arbitraries.integers().between(0, Integer.MAX_VALUE), values)
                .as(Mutation::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(4);
    }

    record Mutation(int place, byte value) {}

    @Property(tries = 1500, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    @Tag("full")
    @Tag("virtual")
    void shouldReadWhatWasWritten(@ForAll("messages") final TotemMessage message) {
        final byte[] frame = Frames.encode(message);

        assertThat(Frames.check(frame)).isNull();
        assertThat(Frames.decode(frame)).usingRecursiveComparison().isEqualTo(message);
    }

    @Property(tries = 200, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    void shouldWriteAtAnyOffset(@ForAll("messages") final TotemMessage message) {
        final byte[] alone = Frames.encode(message);
        final byte[] padded = new byte[OFFSET + alone.length];

        final int length = FrameCodec.encode(message, new UnsafeBuffer(padded), OFFSET);

        assertThat(length).isEqualTo(alone.length);
        assertThat(Arrays.copyOfRange(padded, OFFSET, padded.length)).isEqualTo(alone);
    }

    @Property(tries = 5_000, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    void shouldSurviveAnyBytes(@ForAll final byte[] bytes) {
        assertDecodesIfSane(bytes);
    }

    @Property(tries = 8_000, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    void shouldSurviveRubbishBehindAHeader(@ForAll("rubbish") final byte[] bytes) {
        assertDecodesIfSane(bytes);
    }

    @Property(tries = 200, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    void shouldRejectEveryTruncation(@ForAll("messages") final TotemMessage message) {
        final byte[] frame = Frames.encode(message);
        for (int length = 0; length < frame.length; length++) {
            final byte[] truncated = Arrays.copyOf(frame, length);
            // The payload has no length field, so truncation cannot be detected.
            if (message instanceof RegularMessage && length >= FrameLayout.MCAST_HEADER_LENGTH) {
                assertDecodesIfSane(truncated);
            } else if (message instanceof MergeDetect && length == FrameLayout.MERGE_DETECT_LENGTH) {
                // Without its trailer it is a merge detect as sent by Corosync.
                assertDecodesIfSane(truncated);
            } else if (length == frame.length - HIGH_BITS_BYTES
                    && (message instanceof Join || message instanceof CommitToken)) {
                // Without its trailer it is a frame of an older node.
                assertThat(Frames.check(truncated)).isEqualTo(FrameFault.OLDER_NODE);
            } else if (message instanceof DiskReceipt && length >= 49 && (length - 49) % 24 == 0) {
                // It has fewer marks.
                assertThat(Frames.check(truncated)).isNull();
            } else if (message instanceof MergeDetect detect && length == lengthWithoutOffer(detect.hearing())) {
                assertThat(Frames.check(truncated)).isNull();
            } else if (message instanceof Beacon beacon && length == unpaddedLengthOf(beacon)) {
                // The padding is not needed to read it.
                assertThat(Frames.check(truncated)).isNull();
            } else if (message instanceof OrfToken token
                    && length
                            == Frames.encode(token.edit()
                                            .congestion(Congestion.NONE)
                                            .build())
                                    .length) {
                // Without the mark of congestion it is a token of a clear ring.
                assertDecodesIfSane(truncated);
            } else {
                assertThat(Frames.check(truncated)).isNotNull();
            }
        }
    }

    private static int lengthWithoutOffer(final Hearing hearing) {
        return hearing == null
                ? 29
                : 50 + 4 * (hearing.members().size() + hearing.heard().size());
    }

    private static int unpaddedLengthOf(final Beacon beacon) {
        return 33 + 16 * beacon.receipts().size() + 5 * beacon.findings().size();
    }

    @Provide
    Arbitrary<Beacon> beacons() {
        return TotemMessages.beacons();
    }

    /** Otherwise a path that passes beacons but no commit token would stop all rings, and nobody would be blamed. */
    @Property(tries = 200, shrinking = ShrinkingMode.BOUNDED, seed = "1")
    void shouldFillTheShortestPacketWithABeaconOfTheTokenStream(@ForAll("beacons") final Beacon beacon) {
        final int least = beacon.channel() == Beacon.Channel.TOKEN ? BeaconCodec.TOKEN_STREAM_MIN_BYTES : 0;
        final int expected = Math.max(least, unpaddedLengthOf(beacon));

        assertThat(Frames.encode(beacon).length).isBetween(expected, expected + 1);
    }

    @Property(tries = 200, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    void shouldRejectTrailingBytes(@ForAll("messages") final TotemMessage message) {
        final byte[] frame = Frames.encode(message);
        final byte[] longer = Arrays.copyOf(frame, frame.length + 1);

        assertThat(Frames.check(longer)).isEqualTo(message instanceof RegularMessage ? null : FrameFault.LENGTH);
    }

    @Property(tries = 8_000, shrinking = ShrinkingMode.BOUNDED, edgeCases = EdgeCasesMode.NONE, seed = "1")
    @Tag("full")
    @Tag("virtual")
    void shouldSurviveMutations(
            @ForAll("messages") final TotemMessage message, @ForAll("mutations") final List<Mutation> mutations) {
        final byte[] frame = Frames.encode(message);
        for (final Mutation mutation : mutations) {
            frame[mutation.place() % frame.length] = mutation.value();
        }
        assertDecodesIfSane(frame);
    }

    /**
     * The frame ends at the end of its buffer, so that reading beyond it throws. A decoded message must be valid when
     * it is encoded again.
     */
    private static void assertDecodesIfSane(final byte[] frame) {
        final byte[] padded = new byte[OFFSET + frame.length];
        System.arraycopy(frame, 0, padded, OFFSET, frame.length);
        final UnsafeBuffer buffer = new UnsafeBuffer(padded);
        if (FrameSanity.check(buffer, OFFSET, frame.length) == null) {
            final TotemMessage message = FrameCodec.decode(buffer, OFFSET, frame.length);
            assertThat(Frames.check(Frames.encode(message))).as("%s", message).isNull();
        }
    }
}
