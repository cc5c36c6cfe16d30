/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.group.Payload;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A ring buffer of messages in two files, which one process writes and another one reads, in the layout of libqb. The
 * header contains the indexes, and a POSIX semaphore that counts messages; the other file contains the data.
 *
 * <pre>
 * header    0 write index, 4 read index, 8 size, all in words of 4 bytes; 12 and 4108 paths of both files;
 *           8204 reference count; 8208 semaphore of glibc: count u32, waiters u32, 128 for one between processes;
 *           8240 flow control
 * message   length in bytes, magic, then its bytes; the next one begins at the next word
 * </pre>
 *
 * <p>The other process maps the files into its memory, can write anything there at any time, and can truncate them. So
 * this class accesses them only with reads and writes of files, whose failure the JVM survives, and copies data before
 * it validates them.
 *
 * <p>Not thread-safe. Source: libqb, ringbuffer.
 */
public final class SharedRing {

    /** Length of a header file. */
    public static final int HEADER_BYTES = 8252;

    /** Offset of the semaphore's count in the header. */
    public static final int SEMAPHORE_OFFSET = 8208;

    /** No message is waiting. */
    public static final int NONE = -1;

    /** The ring does not contain a valid message, or the file is gone. */
    public static final int BROKEN = -2;

    private static final int WRITE_INDEX_OFFSET = 0;
    private static final int READ_INDEX_OFFSET = 4;
    private static final int SIZE_OFFSET = 8;
    private static final int HEADER_PATH_OFFSET = 12;
    private static final int DATA_PATH_OFFSET = 4108;
    private static final int REFERENCES_OFFSET = 8204;
    private static final int SEMAPHORE_KIND_OFFSET = 8216;
    private static final int BETWEEN_PROCESSES = 128;

    private static final int WORD = Integer.BYTES;
    private static final int CHUNK_HEADER_BYTES = 2 * WORD;
    private static final int CHUNK_MARGIN_BYTES = 12;
    private static final int COMPLETE = 0xA1A1A1A1;
    private static final int COUNTED_AT_ONCE = 2047;
    private static final int READ_AT_ONCE_BYTES = 64 * 1024;
    private static final int JOINED_BYTES = 4096;
    private static final ByteOrder NATIVE = ByteOrder.nativeOrder();

    /** One of the files. */
    public interface Memory {

        /** Copies bytes out of the file; false if the file is too short. */
        boolean read(int from, UnsafeBuffer target, int at, int length);

        /** Copies bytes into the file; false if there is no room for them. */
        boolean write(int to, UnsafeBuffer source, int at, int length);
    }

    /** Counts the messages that wait in a ring. */
    @FunctionalInterface
    public interface Semaphore {

        /**
         * Changes the count. If it grows, wakes that many waiters.
         *
         * @param count -2047..2047
         * @return false if the memory of the semaphore is gone
         */
        boolean add(int count);
    }

    /** Buffers for copying messages, shared by all rings that one thread serves. */
    public static final class Scratch {

        private final UnsafeBuffer reading;
        private final UnsafeBuffer writing;
        private final UnsafeBuffer number = new UnsafeBuffer(ByteBuffer.allocateDirect(Long.BYTES));
        private SharedRing reader;
        private SharedRing writer;

        /** For rings with at most {@code bytes} of data. */
        public Scratch(final int bytes) {
            reading = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes));
            writing = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes));
        }
    }

    private final Memory header;
    private final Memory data;
    private final int dataBytes;
    private final int words;
    private final Semaphore semaphore;
    private final Scratch scratch;

    /** The next word that this process reads or writes. Each ring is used in one direction only. */
    private int index;

    /**
     * Reader: messages that are subtracted from the count and not read yet. Writer: messages that are written and not
     * counted yet.
     */
    private int counted;

    /** Last known index of the other process. */
    private int otherIndex;

    /** The read index that was last published to the other process. */
    private int givenBack;

    /** Offset in the scratch buffer of the message that was read last. */
    private int messageOffset;

    /** Bytes of the messages before {@code index} that are in the scratch buffer and not in the file yet. */
    private int stagedBytes;

    /** Where the message begins that was read last. */
    private int lastIndex;

    private boolean isGone;

    /**
     * Position and length in the scratch buffer of the data from {@code index} on, if this ring was the last to use it.
     */
    private int aheadOffset;

    private int aheadBytes;

    /**
     * A ring over files that contain only zeros.
     *
     * @param header a file of {@link #HEADER_BYTES}
     * @param data a file with a whole number of words
     * @param dataBytes length of the data file
     * @param semaphore at {@link #SEMAPHORE_OFFSET} of the header
     */
    public SharedRing(
            final Memory header,
            final Memory data,
            final int dataBytes,
            final Semaphore semaphore,
            final Scratch scratch) {
        this.header = header;
        this.data = data;
        this.dataBytes = dataBytes;
        this.semaphore = semaphore;
        this.scratch = scratch;
        words = dataBytes / WORD;
    }

    /** Initialises the header of a new ring. The other process finds the files at these paths. */
    public void format(final String headerPath, final String dataPath) {
        final UnsafeBuffer content = new UnsafeBuffer(ByteBuffer.allocateDirect(HEADER_BYTES));
        content.putInt(SIZE_OFFSET, words, NATIVE);
        content.putBytes(HEADER_PATH_OFFSET, headerPath.getBytes(StandardCharsets.UTF_8));
        content.putBytes(DATA_PATH_OFFSET, dataPath.getBytes(StandardCharsets.UTF_8));
        content.putInt(REFERENCES_OFFSET, 1, NATIVE);
        content.putInt(SEMAPHORE_KIND_OFFSET, BETWEEN_PROCESSES, NATIVE);
        header.write(0, content, 0, HEADER_BYTES);
    }

    // Reading.

    /**
     * Reads the next message. Returns its length, {@link #NONE} or {@link #BROKEN}. The other process may overwrite the
     * message after the next {@link #giveBack}.
     */
    public int next() {
        if (counted == 0) {
            final int waiting = readHeader(SEMAPHORE_OFFSET);
            if (waiting <= 0) {
                return waiting == 0 ? NONE : BROKEN;
            }
            counted = Math.min(waiting, COUNTED_AT_ONCE);
            otherIndex = readHeader(WRITE_INDEX_OFFSET);
            // The writer moves its index before it completes a message: what was read ahead of the count may be stale.
            aheadBytes = 0;
            if (!semaphore.add(-counted)) {
                return BROKEN;
            }
        }
        if (!isAhead(CHUNK_HEADER_BYTES)) {
            return BROKEN;
        }
        final int length = scratch.reading.getInt(aheadOffset, NATIVE);
        final int magic = scratch.reading.getInt(aheadOffset + WORD, NATIVE);
        if (magic != COMPLETE || length < 0 || length > dataBytes - CHUNK_MARGIN_BYTES) {
            return BROKEN;
        }
        if (!isAhead(CHUNK_HEADER_BYTES + length)) {
            return BROKEN;
        }
        final int chunkWords = wordsOf(length);
        messageOffset = aheadOffset + CHUNK_HEADER_BYTES;
        aheadOffset += chunkWords * WORD;
        aheadBytes -= chunkWords * WORD;
        lastIndex = index;
        index = wrap(index + chunkWords);
        counted--;
        return length;
    }

    /** Leaves the message that {@link #next} has just read in the ring, to be read again. */
    public void putBack() {
        index = lastIndex;
        counted++;
        aheadBytes = 0;
    }

    /** The number of messages that wait to be read. */
    public int waiting() {
        return counted + Math.max(0, readHeader(SEMAPHORE_OFFSET));
    }

    /** The first word of the last of so many waiting messages; negative if it cannot be read. Reads each header. */
    public int firstWordOfLast(final int messages) {
        int at = index;
        for (int i = 1; i < Math.min(messages, words); i++) {
            final int length = wordAt(at);
            if (length < 0 || length > dataBytes - CHUNK_MARGIN_BYTES) {
                return BROKEN;
            }
            at = wrap(at + wordsOf(length));
        }
        return messages == 0 ? NONE : wordAt(wrap(at + CHUNK_HEADER_BYTES / WORD));
    }

    private int wordAt(final int word) {
        return data.read(word * WORD, scratch.number, 0, WORD) ? scratch.number.getInt(0, NATIVE) : BROKEN;
    }

    /** A number in the header; -1 if the file is too short. */
    private int readHeader(final int offset) {
        // The kernel may copy less than an aligned long byte by byte, while the other process changes it.
        final int within = offset % Long.BYTES;
        return header.read(offset - within, scratch.number, 0, Long.BYTES) ? scratch.number.getInt(within, NATIVE) : -1;
    }

    /**
     * Ensures that at least {@code length} bytes from {@code index} on are in the scratch buffer, and reads further
     * waiting data with them. False if the file is too short.
     */
    private boolean isAhead(final int length) {
        if (scratch.reader == this && aheadBytes >= length) {
            return true;
        }
        final int waitingBytes = WORD * wrap(otherIndex - index + words);
        final int wanted = Math.min(dataBytes, Math.max(length, Math.min(waitingBytes, READ_AT_ONCE_BYTES)));
        final int start = index * WORD;
        final int first = Math.min(wanted, dataBytes - start);
        if (!data.read(start, scratch.reading, 0, first)
                || (first < wanted && !data.read(0, scratch.reading, first, wanted - first))) {
            return false;
        }
        scratch.reader = this;
        aheadOffset = 0;
        aheadBytes = wanted;
        return true;
    }

    /**
     * Copies {@code length} bytes of the message that {@link #next} has read, starting at {@code from}. Valid only
     * until another ring with the same scratch buffer is read.
     */
    public void copy(final int from, final byte[] target, final int at, final int length) {
        scratch.reading.getBytes(messageOffset + from, target, at, length);
    }

    /** Publishes the read index to the other process, if it has changed. */
    public void giveBack() {
        if (index != givenBack) {
            givenBack = index;
            writeHeader(READ_INDEX_OFFSET);
        }
    }

    // Writing.

    /**
     * Writes a message: the first {@code headBytes} of {@code head}, then {@code count} bytes of {@code tail} from
     * {@code from} on. The other process can read it after the next {@link #post}.
     *
     * @param tail null if there is none
     * @return false if there is currently no room for the message
     */
    public boolean write(final byte[] head, final int headBytes, final Payload tail, final int from, final int count) {
        final int length = headBytes + count;
        if (length + CHUNK_MARGIN_BYTES > freeBytes()) {
            otherIndex = readHeader(READ_INDEX_OFFSET);
            if (otherIndex < 0 || otherIndex >= words || length + CHUNK_MARGIN_BYTES > freeBytes()) {
                return false;
            }
        }
        final int chunkBytes = WORD * wordsOf(length);
        if (!isStaging(chunkBytes)) {
            return false;
        }
        final UnsafeBuffer staged = scratch.writing;
        staged.putInt(stagedBytes, length, NATIVE);
        staged.putInt(stagedBytes + WORD, COMPLETE, NATIVE);
        staged.putBytes(stagedBytes + CHUNK_HEADER_BYTES, head, 0, headBytes);
        if (count > 0) {
            put(staged, stagedBytes + CHUNK_HEADER_BYTES + headBytes, tail, from, count);
        }
        stagedBytes += chunkBytes;
        index = wrap(index + chunkBytes / WORD);
        counted++;
        return true;
    }

    /**
     * Collects messages in the scratch buffer, which are written to the file together when it is full or another ring
     * needs it. False if the file is gone.
     */
    private boolean isStaging(final int chunkBytes) {
        if (scratch.writer != this) {
            if (scratch.writer != null) {
                scratch.writer.writeStaged();
            }
            scratch.writer = this;
        }
        return stagedBytes + chunkBytes <= scratch.writing.capacity() || writeStaged();
    }

    private boolean writeStaged() {
        final int bytes = stagedBytes;
        stagedBytes = 0;
        final int start = WORD * wrap(index - bytes / WORD + words);
        final int first = Math.min(bytes, dataBytes - start);
        isGone |= bytes > 0
                && (!data.write(start, scratch.writing, 0, first)
                        || (first < bytes && !data.write(0, scratch.writing, first, bytes - first)));
        return !isGone;
    }

    private static void put(
            final UnsafeBuffer target, final int start, final Payload payload, final int from, final int count) {
        if (payload.length() <= JOINED_BYTES) {
            target.putBytes(start, payload.bytes(), from, count);
            return;
        }
        int at = start;
        int skipped = from;
        int left = count;
        for (final ByteBuffer piece : payload.buffers()) {
            final int skippedHere = Math.min(skipped, piece.remaining());
            final int taken = Math.min(piece.remaining() - skippedHere, left);
            target.putBytes(at, piece, piece.position() + skippedHere, taken);
            skipped -= skippedHere;
            left -= taken;
            at += taken;
        }
    }

    /** Where the reader was when {@link #write} last lacked room. It changes with each message that is read. */
    public int readerIndex() {
        return otherIndex;
    }

    /** One word always remains free, so that a full ring differs from an empty one. */
    private int freeBytes() {
        return WORD * (index == otherIndex ? words - 1 : wrap(otherIndex - index - 1 + words));
    }

    /** Adds the written messages to the count and wakes the waiting reader. False if the memory is gone. */
    public boolean post() {
        if (counted > 0 && !(writeStaged() && writeHeader(WRITE_INDEX_OFFSET))) {
            return false;
        }
        while (counted > 0) {
            final int count = Math.min(counted, COUNTED_AT_ONCE);
            counted -= count;
            if (!semaphore.add(count)) {
                return false;
            }
        }
        return true;
    }

    private boolean writeHeader(final int offset) {
        scratch.number.putInt(0, index, NATIVE);
        return header.write(offset, scratch.number, 0, WORD);
    }

    private static int wordsOf(final int length) {
        return (CHUNK_HEADER_BYTES + length + WORD - 1) / WORD;
    }

    private int wrap(final int word) {
        return word % words;
    }
}
