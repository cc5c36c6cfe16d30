/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LastWill;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

final class LastWillTest {

    private static final int KIND_OFFSET = 5;

    private final SplittableRandom random = new SplittableRandom(5405);

    private LastWill draw(final long node) {
        return LastWill.draw(NodeId.of(node), random::nextLong);
    }

    private static LastWill read(final byte[] datagram) {
        return WillDatagram.read(new UnsafeBuffer(datagram), datagram.length);
    }

    /** A shell sends the will, and would start another datagram after a newline. */
    @Test
    void shouldBeReadAsItWasWrittenAndHaveNoNewLine() {
        for (final long node : new long[] {1, 10, 2_560, NodeId.MAX}) {
            for (int i = 0; i < 500; i++) {
                final LastWill will = draw(node);

                assertThat(WillDatagram.of(will)).doesNotContain('\n');
                assertThat(read(WillDatagram.of(will))).isEqualTo(will);
                assertThat(read(WillDatagram.of(will)).epoch()).isEqualTo(will.epoch());
            }
        }
    }

    @Test
    void shouldHaveAnotherEpochForEachLifeAndNode() {
        final LastWill will = draw(1);
        final byte[] ofAnother = WillDatagram.of(will);
        ofAnother[15] = '2';

        assertThat(draw(1).epoch()).isNotEqualTo(will.epoch());
        assertThat(read(ofAnother).node()).isEqualTo(NodeId.of(2));
        assertThat(read(ofAnother).epoch()).isNotEqualTo(will.epoch());
    }

    @Test
    void shouldReadNothingElse() {
        final byte[] datagram = WillDatagram.of(draw(1));
        final byte[] probe = datagram.clone();
        probe[KIND_OFFSET] = 0;
        final byte[] noDigits = datagram.clone();
        noDigits[40] = 'x';
        final byte[] ofNobody = datagram.clone();
        ofNobody[15] = '0';

        assertThat(read(probe)).isNull();
        assertThat(read(noDigits)).isNull();
        assertThat(read(ofNobody)).isNull();
        assertThat(WillDatagram.read(new UnsafeBuffer(datagram), datagram.length - 1))
                .isNull();
    }

    @Test
    void shouldKeepItsSecretOutOfTheLog() {
        assertThat(draw(3)).hasToString("last will of node 3");
    }
}
