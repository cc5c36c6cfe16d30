/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.ByteSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A state as it was at one moment, on its way to a file, a backup or another node. The replica continues meanwhile, and
 * {@link StateCopies} counts what only this state still keeps in memory. Safe from any thread.
 */
@InternalApi
public final class FrozenState implements AutoCloseable {

    /** The state was dropped, because its memory was needed. */
    public static final class GivenUp extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        private GivenUp() {
            super(new IOException("the state changes faster than it is written out, and the heap has no room for"
                    + " both versions"));
        }
    }

    private static final int PIECE_BYTES = 64 * 1024;

    private final HeavyWork.Permit permit;
    private final long arrayBytes;
    private final StateCopies.Copy outdated;
    private final StateCopies.Copy array;
    private final long heapBytes;
    private final long writtenBytesThen;

    // The only references to the state. At most one is set.
    private volatile Supplier<ByteSource> encoder;
    private volatile ByteSource bytes;

    /**
     * Keeps the state that {@code encoder} encodes.
     *
     * @param arrayBytes about the length of the array that its codec needs; 0 if it needs none
     * @param writtenBytesThen see {@link #onChanged}
     */
    public FrozenState(
            final Supplier<ByteSource> encoder,
            final HeavyWork.Permit permit,
            final StateCopies copies,
            final boolean isDispensable,
            final long arrayBytes,
            final long heapBytes,
            final long writtenBytesThen) {
        this.encoder = encoder;
        this.permit = permit;
        this.arrayBytes = arrayBytes;
        this.heapBytes = heapBytes;
        this.writtenBytesThen = writtenBytesThen;
        outdated = isDispensable ? copies.dispensable(this::drop) : copies.needed();
        array = copies.needed();
    }

    /** Completes when {@link #encode} may be called. Call it once. */
    public CompletableFuture<Void> awaitTurn() {
        return permit.ask(arrayBytes);
    }

    /** Lets other states take their turn, although these bytes are still in use. */
    public void endTurn() {
        permit.close();
    }

    /** The encoded state. This call and the source throw {@link GivenUp} once the state has been dropped. */
    public ByteSource encode() {
        final ByteSource encoded = present(encoder).get();
        final int length = encoded.remainingBytes();
        synchronized (this) {
            present(encoder);
            bytes = encoded;
            encoder = null;
            array.set(arrayBytes > 0 ? length : 0);
        }
        return ByteSource.of(length, () -> {
            permit.onProgress();
            return present(bytes).takeUpTo(PIECE_BYTES);
        });
    }

    private static <T> T present(final T reference) {
        if (reference == null) {
            throw new GivenUp();
        }
        return reference;
    }

    /**
     * The replica has continued. Whatever this state had and the current one lacks is a copy, and the current one can
     * share only what was not written since.
     *
     * @param writtenBytes the heap that all commands so far may have filled
     * @return whether this state is still kept
     */
    public synchronized boolean onChanged(final long heapBytesNow, final long writtenBytes) {
        final boolean isKept = encoder != null || bytes != null;
        final long sharedBytes = Math.max(0, heapBytesNow - (writtenBytes - writtenBytesThen));
        outdated.set(isKept ? Math.max(0, heapBytes - sharedBytes) : 0);
        return isKept;
    }

    private void drop() {
        encoder = null;
        bytes = null;
    }

    @Override
    public void close() {
        synchronized (this) {
            drop();
            outdated.set(0);
            array.set(0);
        }
        permit.close();
    }
}
