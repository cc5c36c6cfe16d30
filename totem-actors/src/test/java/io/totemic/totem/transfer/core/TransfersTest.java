/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer.core;

import static io.totemic.totem.transfer.core.TransferPath.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.message.TransferId;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransfersTest {

    private static final int MIB = 1024 * 1024;
    private static final long SECOND = 1000 * MS;
    private static final TransferId ONE = TransferPath.id(1);
    private static final TransferId TWO = TransferPath.id(2);

    private final TransferPath path = new TransferPath(1);

    @ParameterizedTest
    @CsvSource({"1000, 1", "1000, 10", "100, 1", "100, 40", "10, 10", "10, 100"})
    @Tag("full")
    @Tag("virtual")
    void shouldUseMostOfTheBandwidthAndKeepTheQueueShort(final int megabits, final int roundTripMs) {
        path.bytesPerNs = megabits / 8000.0;
        path.roundTripNs = roundTripMs * MS;
        final int length = Math.min(64 * MIB, megabits * MIB);
        final byte[] content = path.offer(ONE, length);

        path.start(ONE);
        path.runFor(30 * SECOND);

        assertThat(path.received.get(ONE).toByteArray()).isEqualTo(content);
        assertThat(length / path.bytesPerNs / path.completedNs.get(ONE)).isGreaterThan(0.6);
        assertThat(path.longestQueueNs).isLessThan(30 * MS + path.roundTripNs);
        assertThat(path.sentBytes).isLessThan(length + length / 50L);
        assertThat(path.ended).containsExactly(ONE);
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldDeliverTheSameBytesOverAnyFaultyPath() {
        for (int seed = 0; seed < 200; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final TransferPath faulty = new TransferPath(seed);
            faulty.loss = random.nextDouble(0.3);
            faulty.duplication = random.nextDouble(0.3);
            faulty.jitterNs = random.nextLong(20 * MS);
            faulty.roundTripNs = random.nextLong(300 * MS);
            faulty.start(ONE);
            faulty.runFor(random.nextLong(100 * MS));
            final byte[] first = faulty.offer(ONE, random.nextInt(200_000));
            final byte[] second = faulty.offer(TWO, random.nextInt(3));
            faulty.start(TWO);

            faulty.runFor(60 * SECOND);

            assertThat(faulty.completedNs).as("seed %d", seed).containsOnlyKeys(ONE, TWO);
            assertThat(faulty.received.get(ONE).toByteArray()).isEqualTo(first);
            assertThat(faulty.received.get(TWO).toByteArray()).isEqualTo(second);
            assertThat(faulty.uploads.isEmpty() && faulty.downloads.isEmpty()).isTrue();
        }
    }

    @Test
    void shouldNotKeepAShortTransferBehindALongOne() {
        path.offer(ONE, 64 * MIB);
        path.start(ONE);
        path.runFor(200 * MS);
        path.offer(TWO, 5000);

        path.start(TWO);
        path.runFor(50 * MS);

        assertThat(path.completedNs).containsOnlyKeys(TWO);
    }

    @Test
    void shouldGoOnAfterAnOutageWithoutSendingAgainWhatHasArrived() {
        final byte[] content = path.offer(ONE, 32 * MIB);
        path.start(ONE);
        path.runFor(250 * MS);

        path.loss = 1;
        path.runFor(8 * SECOND);
        path.loss = 0;
        path.runFor(3 * SECOND);

        assertThat(path.received.get(ONE).toByteArray()).isEqualTo(content);
        assertThat(path.sentBytes).isLessThan(34L * MIB);
    }

    @Test
    void shouldGiveUpOnBothSidesAfterALongSilence() {
        path.offer(ONE, 32 * MIB);
        path.start(ONE);
        path.runFor(100 * MS);

        path.loss = 1;
        path.runFor(Downloads.PATIENCE_NS + SECOND);
        assertThat(path.lost).containsExactly(ONE);
        assertThat(path.ended).isEmpty();

        path.runFor(Uploads.PATIENCE_NS);
        assertThat(path.ended).containsExactly(ONE);
    }

    @Test
    void shouldGiveUpAtOnceWhatItsSourceHasWithdrawn() {
        path.offer(ONE, 32 * MIB);
        path.start(ONE);
        path.runFor(100 * MS);

        path.uploads.onWithdraw(ONE);
        path.runFor(50 * MS);

        assertThat(path.lost).containsExactly(ONE);
    }
}
