/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.group.Payload;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring whose reader and writer share memory like two processes. */
class SharedRingTest {

    private static final int DATA_BYTES = 4096;
    private static final int CHUNK_BYTES = 12;

    private final HeapFile headerFile = new HeapFile(SharedRing.HEADER_BYTES);
    private final HeapFile dataFile = new HeapFile(DATA_BYTES);
    private final UnsafeBuffer header = headerFile.content;
    private final UnsafeBuffer data = dataFile.content;
    private final List<Integer> counts = new ArrayList<>();
    private final SharedRing writer = ring();
    private final SharedRing reader = ring();

    @Test
    void shouldSayWhereItsFilesAre() {
        writer.format("header", "data");

        assertThat(header.getInt(8)).isEqualTo(DATA_BYTES / 4);
        assertThat(header.getStringWithoutLengthAscii(12, 7)).isEqualTo("header\0");
        assertThat(header.getStringWithoutLengthAscii(4108, 5)).isEqualTo("data\0");
        assertThat(header.getInt(8204)).as("references").isEqualTo(1);
        assertThat(header.getInt(8216)).as("a semaphore between processes").isEqualTo(128);
    }

    @Test
    void shouldLayAMessageOutAsLibqbDoes() {
        write(new byte[] {1, 2, 3, 4, 5});

        assertThat(data.getInt(0)).isEqualTo(5);
        assertThat(data.getInt(4)).isEqualTo(0xA1A1A1A1);
        assertThat(data.getByte(8)).isEqualTo((byte) 1);
        assertThat(header.getInt(0)).as("write index").isEqualTo(4);
        assertThat(header.getInt(8208)).as("count").isEqualTo(1);

        assertThat(read()).containsExactly(1, 2, 3, 4, 5);
        assertThat(header.getInt(8208)).as("count").isZero();
        reader.giveBack();
        assertThat(header.getInt(4)).as("read index").isEqualTo(4);
        assertThat(reader.next()).isEqualTo(SharedRing.NONE);
    }

    @Test
    void shouldReadAMessageAgainThatWasPutBack() {
        write(new byte[] {1});
        write(new byte[] {2});

        assertThat(reader.next()).isOne();
        reader.putBack();
        reader.giveBack();

        assertThat(header.getInt(4)).as("read index").isZero();
        assertThat(read()).containsExactly(1);
        assertThat(read()).containsExactly(2);
    }

    @Test
    void shouldShowThatTheReaderMovesOnWhileALongMessageStillDoesNotFit() {
        write(new byte[] {1});
        write(new byte[DATA_BYTES / 2]);
        final byte[] next = new byte[DATA_BYTES / 2];
        assertThat(writer.write(next, next.length, null, 0, 0)).isFalse();
        final int before = writer.readerIndex();

        read();
        reader.giveBack();

        assertThat(writer.write(next, next.length, null, 0, 0)).isFalse();
        assertThat(writer.readerIndex()).isNotEqualTo(before);
    }

    /** libqb moves its write index, then marks the message as complete, and then counts it. */
    @Test
    void shouldNotTrustWhatItReadBeforeItWasCounted() {
        final int secondMagic = CHUNK_BYTES + 4;
        write(new byte[] {1});
        write(new byte[] {2});
        data.putInt(secondMagic, 0xA110CED0);
        headerFile.add(-1);
        assertThat(read()).containsExactly(1);

        data.putInt(secondMagic, 0xA1A1A1A1);
        headerFile.add(1);

        assertThat(read()).containsExactly(2);
    }

    /** A batch needs only one system call for the semaphore. */
    @Test
    void shouldCountABatchAtOnce() {
        for (int i = 0; i < 3; i++) {
            writer.write(new byte[] {(byte) i}, 1, null, 0, 0);
        }
        assertThat(reader.next()).as("not counted yet").isEqualTo(SharedRing.NONE);
        writer.post();
        for (int i = 0; i < 3; i++) {
            assertThat(read()).containsExactly(i);
        }

        assertThat(counts).containsExactly(3, -3);
    }

    /** Messages of one ring are written to its file before another ring uses the scratch buffer. */
    @Test
    void shouldShareTheScratch() {
        final SharedRing.Scratch scratch = new SharedRing.Scratch(DATA_BYTES);
        final HeapFile otherHeader = new HeapFile(SharedRing.HEADER_BYTES);
        final HeapFile otherData = new HeapFile(DATA_BYTES);
        final SharedRing first = new SharedRing(headerFile, dataFile, DATA_BYTES, headerFile, scratch);
        final SharedRing second = new SharedRing(otherHeader, otherData, DATA_BYTES, otherHeader, scratch);

        first.write(new byte[] {1}, 1, null, 0, 0);
        second.write(new byte[] {2}, 1, null, 0, 0);
        first.write(new byte[] {3}, 1, null, 0, 0);
        second.post();
        first.post();

        assertThat(read()).containsExactly(1);
        assertThat(read()).containsExactly(3);
        assertThat(otherData.content.getByte(8)).isEqualTo((byte) 2);
    }

    @Test
    void shouldSayThatTheMemoryIsGone() {
        write(new byte[1]);
        dataFile.truncate();
        assertThat(reader.next()).isEqualTo(SharedRing.BROKEN);
        writer.write(new byte[1], 1, null, 0, 0);
        assertThat(writer.post()).isFalse();

        headerFile.truncate();
        assertThat(reader.next()).isEqualTo(SharedRing.BROKEN);
        assertThat(ring().next()).isEqualTo(SharedRing.BROKEN);
    }

    /** Messages of all lengths, over many rounds of the ring, with as many waiting as there is room for. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldCarryEverythingOnceAndInOrder(final long seed) {
        final Random random = new Random(seed);
        final ArrayDeque<byte[]> expected = new ArrayDeque<>();
        int written = 0;
        while (written < 5_000) {
            if (random.nextInt(5) < 3) {
                final byte[] message = new byte[random.nextInt(random.nextBoolean() ? 64 : DATA_BYTES - CHUNK_BYTES)];
                random.nextBytes(message);
                final int headBytes = random.nextInt(message.length + 1);
                final int cut = headBytes + random.nextInt(message.length - headBytes + 1);
                final Payload tail = Payload.of(List.of(
                        ByteBuffer.wrap(message, headBytes, cut - headBytes),
                        ByteBuffer.wrap(message, cut, message.length - cut)));
                if (writer.write(message, headBytes, tail, 0, tail.length())) {
                    writer.post();
                    expected.addLast(message);
                }
                written++;
            } else if (expected.isEmpty()) {
                assertThat(reader.next()).isEqualTo(SharedRing.NONE);
            } else {
                assertThat(read()).isEqualTo(expected.removeFirst());
            }
        }
    }

    @Test
    void shouldWriteAPartOfALongMessage() {
        final Payload tail = Payload.of(List.of(
                ByteBuffer.wrap(new byte[] {1, 2, 3}), ByteBuffer.wrap(new byte[] {4, 5}), ByteBuffer.wrap(new byte[] {6
                })));

        writer.write(new byte[] {0}, 1, tail, 2, 3);
        writer.post();

        assertThat(read()).containsExactly(0, 3, 4, 5);
    }

    @Test
    void shouldRefuseMessagesBeyondItsCapacity() {
        assertThat(writer.write(new byte[DATA_BYTES], DATA_BYTES, null, 0, 0)).isFalse();
        assertThat(writer.write(new byte[DATA_BYTES - CHUNK_BYTES - 4], DATA_BYTES - CHUNK_BYTES - 4, null, 0, 0))
                .isTrue();
        writer.post();
        assertThat(writer.write(new byte[0], 0, null, 0, 0)).isFalse();
    }

    /** Whatever a client writes to the shared memory, nothing outside of it is accessed and nothing is thrown. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldSurviveNonsense(final long seed) {
        final Random random = new Random(seed);
        final int[] telling = {0, 1, -1, 5, DATA_BYTES, Integer.MAX_VALUE, Integer.MIN_VALUE, 0xA1A1A1A1};
        int broken = 0;
        for (int i = 0; i < 5_000; i++) {
            final int value = random.nextBoolean() ? random.nextInt() : telling[random.nextInt(telling.length)];
            if (random.nextInt(4) == 0) {
                header.putInt(new int[] {0, 4, 8, 8204, 8208, 8212}[random.nextInt(6)], value);
            } else {
                data.putInt(4 * random.nextInt(DATA_BYTES / 4), value);
            }
            final int length = reader.next();
            if (length >= 0) {
                reader.copy(0, new byte[length], 0, length);
                reader.giveBack();
            }
            broken += length == SharedRing.BROKEN ? 1 : 0;
            writer.write(new byte[16], 16, null, 0, 0);
        }
        assertThat(broken).isPositive();
    }

    private void write(final byte[] message) {
        assertThat(writer.write(message, message.length, null, 0, 0)).isTrue();
        writer.post();
    }

    private byte[] read() {
        final int length = reader.next();
        assertThat(length).isNotNegative();
        final byte[] message = new byte[length + 2];
        reader.copy(0, message, 1, length);
        reader.giveBack();
        return Arrays.copyOfRange(message, 1, length + 1);
    }

    private SharedRing ring() {
        return new SharedRing(
                headerFile,
                dataFile,
                DATA_BYTES,
                count -> {
                    counts.add(count);
                    return headerFile.add(count);
                },
                new SharedRing.Scratch(DATA_BYTES));
    }
}
