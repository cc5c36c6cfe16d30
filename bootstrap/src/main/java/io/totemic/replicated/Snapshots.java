/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.replicated.core.ByteSource;
import io.totemic.replicated.core.Round;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Encodes and decodes the snapshots of one replica on other threads, one task at a time. Called only by its actor,
 * which receives each {@link Outcome} as a message.
 */
final class Snapshots<S> {

    sealed interface Outcome<S> {}

    record Encoded<S>(Round round, byte[] bytes, int remainingBytes) implements Outcome<S> {}

    record Decoded<S>(S state) implements Outcome<S> {}

    record Failed<S>(Throwable failure) implements Outcome<S> {}

    /** A state that is being sent. Only tasks use its bytes. */
    private final class Outgoing {
        private final Round round;
        private final S state;
        private ByteSource bytes;

        private Outgoing(final Round round, final S state) {
            this.round = round;
            this.state = state;
        }

        private Encoded<S> nextChunk() {
            bytes = bytes == null ? codec.write(state) : bytes;
            final byte[] chunk = bytes.take(Math.min(chunkBytes, bytes.remainingBytes()));
            return new Encoded<>(round, chunk, bytes.remainingBytes());
        }
    }

    private final StreamingCodec<S> codec;
    private final int chunkBytes;
    private final Executor threads;
    private final Ticks.Work encoding;
    private final BiConsumer<Snapshots<S>, Outcome<S>> toActor;

    private Outgoing outgoing;
    private boolean isBusy;

    /** A later task replaces this one, whose round is over then. */
    private Supplier<Outcome<S>> waiting;

    Snapshots(
            final ReplicationSettings<S, ?> settings,
            final Executor threads,
            final Ticks.Work encoding,
            final BiConsumer<Snapshots<S>, Outcome<S>> toActor) {
        codec = StreamingCodec.of(settings.states());
        chunkBytes = settings.chunkBytes();
        this.threads = threads;
        this.encoding = encoding;
        this.toActor = toActor;
    }

    /** See {@link StreamingCodec#estimatedBytes}. */
    long estimatedBytes(final S state) {
        return codec.estimatedBytes(state);
    }

    /** States are immutable, so the replica continues meanwhile. */
    void take(final Round round, final S state) {
        outgoing = new Outgoing(round, state);
        encodeChunk();
    }

    void encodeChunk() {
        if (!encoding.isUnderWay()) {
            encoding.begin();
        }
        run(outgoing::nextChunk);
    }

    void drop() {
        outgoing = null;
        waiting = null;
    }

    /** Nothing else may be asked for until this is done. */
    void decode(final ByteSource snapshot) {
        run(() -> new Decoded<>(codec.read(snapshot)));
    }

    /** The actor has received an outcome. */
    void onOutcome() {
        isBusy = false;
        encoding.end(false);
        if (waiting != null && outgoing != null) {
            encoding.begin();
        }
        if (waiting != null) {
            run(waiting);
        }
    }

    private void run(final Supplier<Outcome<S>> task) {
        waiting = isBusy ? task : null;
        if (!isBusy) {
            isBusy = true;
            threads.execute(() -> toActor.accept(this, outcomeOf(task)));
        }
    }

    private Outcome<S> outcomeOf(final Supplier<Outcome<S>> task) {
        try {
            return task.get();
        } catch (final Throwable thrown) {
            // Whatever it is: the round would wait for ever.
            return new Failed<>(thrown);
        }
    }
}
