/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.OlderJoin;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JOINs and commit tokens below the oldest level. */
class OlderFramesTest {

    private static final NodeSet BOTH = NodeSet.of(NodeId.of(1), NodeId.of(3));

    /** The bytes are those of a JOIN of node 3 with the candidates 1 and 3. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        00000000; ''; 0.1 or acts like it; Upgrade node 3 to 0.6 first and start it without -Dtotemic.capabilities
        7f000000; ''; 0.2 or acts like it; Upgrade node 3 to 0.6 first and
        ffff0100; ''; 0.3 or acts like it; Upgrade node 3 to 0.6 first and
        fffffffd; 0400 1f000000; 0.4 or acts like it; Upgrade node 3 to 0.6 first and
        fffffffd; 1400 ff030000 0000000000000000 31caf315 00050000; 0.5.0 (15f3ca31); Upgrade node 3 to 0.6 first, or
        fffffffd; 1400 ff030000 0000000000000000 00000000 00060000; 0.6.0 but acts like 0.5; Restart node 3 without -D
        """)
    void shouldNameTheReleaseAndTheWayUp(
            final String low, final String appendix, final String runs, final String remedy) {
        final byte[] frame = Frames.hex("70c0 03 03 00 03000000" + low
                + "03000000 02000000 00000000 0500000000000000 01000000 03000000" + appendix);

        assertThat(Frames.check(frame)).isEqualTo(FrameFault.OLDER_NODE);
        final OlderJoin join = decode(frame).orElseThrow();
        assertThat(join.candidates()).isEqualTo(BOTH);
        assertThat(join.sentence())
                .startsWith("node 3 is refused: it runs " + runs + ", and")
                .contains(remedy)
                .endsWith("start this node with 0.6");
    }

    @Test
    void shouldRefuseAFrameThatLacksAnyBitOfTheOldestLevel() {
        for (final int number : LevelBits.numbersOf(Level.OLDEST)) {
            final byte[] join = without(
                    number,
                    Frames.encode(
                            new Join(NodeId.of(3), BOTH, NodeSet.EMPTY, 5, false, Level.CURRENT, 0, Release.UNKNOWN)));
            final byte[] token = without(number, Frames.encode(CommitToken.create(NodeId.of(1), 5, BOTH)));

            assertThat(Frames.check(join)).isEqualTo(FrameFault.OLDER_NODE);
            assertThat(Frames.check(token)).isEqualTo(FrameFault.OLDER_NODE);
            assertThat(decode(token)).isEmpty();
        }
    }

    private static byte[] without(final int number, final byte[] frame) {
        final int half = number < Integer.SIZE ? FrameLayout.LEVEL_OFFSET : frame.length - Integer.BYTES;
        frame[half + number % Integer.SIZE / 8] ^= (byte) (1 << number % 8);
        return frame;
    }

    private static Optional<OlderJoin> decode(final byte[] frame) {
        return FrameCodec.decodeOlder(new UnsafeBuffer(frame), 0, frame.length);
    }
}
