/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BulkFramesTest {

    private static final InetSocketAddress ONE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress TWO = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

    private final LinkCounters counters = new LinkCounters();
    private final BulkFrames sender = new BulkFrames(counters);
    private final BulkFrames receiver = new BulkFrames(counters);
    private final SplittableRandom random = new SplittableRandom(1);

    @ParameterizedTest
    @CsvSource({"1, 1472", "1456, 1472", "1457, 1472", "16384, 192", "16384, 65504"})
    void shouldJoinTheEnvelopesOfTwoSources(final int length, final int datagramBytes) {
        final byte[] first = drawn(length);
        final byte[] second = drawn(length);
        final List<UnsafeBuffer> ofFirst = cut(first, datagramBytes);
        final List<UnsafeBuffer> ofSecond = cut(second, datagramBytes);

        for (int index = 0; index < ofFirst.size(); index++) {
            take(ofFirst.get(index), ONE);
            take(ofSecond.get(index), TWO);
        }

        assertThat(polled()).containsExactly(first, second);
    }

    @Test
    void shouldNotJoinTheHalvesOfTwoEnvelopes() {
        take(cut(drawn(2000), 1472).getFirst(), ONE);
        take(cut(drawn(2000), 1472).getLast(), ONE);

        assertThat(polled()).isEmpty();
        assertThat(counters.get(LinkCounters.Counter.INCOMPLETE_FRAMES)).isOne();
    }

    @Test
    void shouldSurviveDamagedHeadersFromManySources() {
        for (int attempt = 0; attempt < 20_000; attempt++) {
            final UnsafeBuffer datagram =
                    cut(drawn(1 + random.nextInt(200)), 1472).getFirst();
            datagram.putByte(random.nextInt(16), (byte) random.nextInt());
            final InetSocketAddress source = new InetSocketAddress(ONE.getAddress(), 1 + random.nextInt(100));

            assertThat(receiver.take(datagram, datagram.capacity(), source)).isBetween(0, datagram.capacity());
        }
    }

    private byte[] drawn(final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private List<UnsafeBuffer> cut(final byte[] envelope, final int datagramBytes) {
        final ByteBuffer all = sender.datagramsOf(new UnsafeBuffer(envelope), 0, envelope.length, datagramBytes);
        final List<UnsafeBuffer> datagrams = new ArrayList<>();
        while (all.hasRemaining()) {
            final byte[] datagram = new byte[Math.min(datagramBytes, all.remaining())];
            all.get(datagram);
            datagrams.add(new UnsafeBuffer(datagram));
        }
        return datagrams;
    }

    private void take(final UnsafeBuffer datagram, final InetSocketAddress source) {
        assertThat(receiver.take(datagram, datagram.capacity(), source)).isEqualTo(datagram.capacity());
    }

    private List<byte[]> polled() {
        final List<byte[]> envelopes = new ArrayList<>();
        receiver.poll((buffer, offset, length) -> {
            final byte[] envelope = new byte[length];
            buffer.getBytes(offset, envelope);
            return envelopes.add(envelope);
        });
        return envelopes;
    }
}
