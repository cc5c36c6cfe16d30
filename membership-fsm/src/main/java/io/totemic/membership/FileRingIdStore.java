/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The file {@code ringid_<node id>} in the state directory: a {@link CheckedFile} that begins with Corosync's 8 bytes.
 *
 * <p>Differs from Corosync: without a file, the sequence starts at the time of day instead of 0. Otherwise a node that
 * has lost its disk, and meets only nodes that know none of its rings, could reuse the id of a ring on which others
 * still are.
 */
public final class FileRingIdStore implements RingIdStore {

    private static final int WAITING_MAX = 1024;

    private final CheckedFile file;
    private final Executor blocking;
    private final LongSupplier timeOfDayMs;

    // Guarded by this, which is never held during a write.
    private final List<Consumer<Throwable>> waiting = new ArrayList<>();
    private boolean hasYoungest;
    private long youngest;
    private boolean isWriting;

    /**
     * Creates a store among these files.
     *
     * @param blocking executes the writes
     * @param timeOfDayMs time in ms since a fixed date. Sequences increase by less than one per ms, so it is ahead of
     *     all of them
     */
    public FileRingIdStore(
            final StateFiles files, final NodeId node, final Executor blocking, final LongSupplier timeOfDayMs) {
        this.timeOfDayMs = timeOfDayMs;
        this.blocking = blocking;
        file = fileOf(files, node);
    }

    /** The file of this node. */
    public static CheckedFile fileOf(final StateFiles files, final NodeId node) {
        return new CheckedFile(files, "ringid_" + node, Long.BYTES);
    }

    @Override
    public long load() {
        return file.read().map(ByteBuffer::getLong).orElseGet(timeOfDayMs::getAsLong);
    }

    @Override
    public long timeOfDayMs() {
        return timeOfDayMs.getAsLong();
    }

    /**
     * Writes the file again, so that a node that could never join a ring does not start. Blocks.
     *
     * @throws StateFileException if it cannot be written
     */
    public void requireWritable() {
        write(load());
    }

    /**
     * {@inheritDoc}
     *
     * <p>The failure of a write is a {@link StateFileException}. At most one write is under way, and the next one
     * serves all calls that have come meanwhile, so a hung disk takes only one thread.
     */
    @Override
    public void persist(final long seq, final Consumer<Throwable> onDone) {
        final Consumer<Throwable> givenUp;
        final boolean wasWriting;
        synchronized (this) {
            youngest = hasYoungest ? RingId.youngerSeq(youngest, seq) : seq;
            hasYoungest = true;
            givenUp = waiting.size() == WAITING_MAX ? waiting.remove(0) : null;
            waiting.add(onDone);
            wasWriting = isWriting;
            isWriting = true;
        }
        if (givenUp != null) {
            givenUp.accept(new StateFileException(file.toString(), new IOException("the disk does not answer")));
        }
        if (!wasWriting) {
            blocking.execute(this::writeYoungest);
        }
    }

    private void writeYoungest() {
        final long seq;
        final List<Consumer<Throwable>> served;
        synchronized (this) {
            seq = youngest;
            served = List.copyOf(waiting);
            waiting.clear();
        }
        final Throwable failure = failureOfWrite(seq);
        final boolean hasNext;
        synchronized (this) {
            hasNext = !waiting.isEmpty();
            isWriting = hasNext;
        }
        served.forEach(onDone -> onDone.accept(failure));
        if (hasNext) {
            blocking.execute(this::writeYoungest);
        }
    }

    private Throwable failureOfWrite(final long seq) {
        try {
            write(seq);
            return null;
        } catch (final RuntimeException | Error e) {
            // The caller waits for the result, whatever the failure is.
            return e;
        }
    }

    private void write(final long seq) {
        try {
            file.write(content -> content.putLong(seq));
        } catch (final IOException e) {
            throw new StateFileException(file.toString(), e);
        }
    }
}
