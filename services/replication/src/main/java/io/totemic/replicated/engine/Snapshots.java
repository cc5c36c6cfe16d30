/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.FrozenState;
import io.totemic.memory.HeavyWork;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.core.Round;
import java.util.concurrent.CompletableFuture;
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

    /** The round was over before its chunk was encoded. */
    record Dropped<S>() implements Outcome<S> {}

    record Failed<S>(Throwable failure) implements Outcome<S> {}

    /** Runs on another thread when the stage of {@code turn} is complete. */
    private record Task<S>(Supplier<CompletableFuture<?>> turn, Supplier<Outcome<S>> work) {}

    /** A state that is being sent. Only tasks use its bytes. */
    private final class Outgoing {
        private final Round round;
        private final FrozenState state;
        private ByteSource bytes;

        private Outgoing(final Round round, final FrozenState state) {
            this.round = round;
            this.state = state;
        }

        private Outcome<S> nextChunk() {
            try {
                bytes = bytes == null ? state.encode() : bytes;
                return new Encoded<>(round, bytes.takeUpTo(chunkBytes), bytes.remainingBytes());
            } catch (final FrozenState.GivenUp dropped) {
                return new Dropped<>();
            } finally {
                // A slow transfer must not keep other states waiting.
                state.endTurn();
            }
        }
    }

    private final StreamingCodec<S> codec;
    private final int chunkBytes;
    private final ReplicaMemory<S> memory;
    private final Executor threads;
    private final Ticks.Work encoding;
    private final BiConsumer<Snapshots<S>, Outcome<S>> toActor;
    private Outgoing outgoing;
    private boolean isBusy;
    /** A later task replaces this one, whose round is over then. */
    private Task<S> waiting;

    Snapshots(
            final ReplicationSettings<S, ?> settings,
            final ReplicaMemory<S> memory,
            final Executor threads,
            final Ticks.Work encoding,
            final BiConsumer<Snapshots<S>, Outcome<S>> toActor) {
        codec = StreamingCodec.of(settings.states());
        chunkBytes = settings.chunkBytes();
        this.memory = memory;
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
        drop();
        outgoing = new Outgoing(round, memory.freeze(state, false));
        encodeChunk(outgoing.state::awaitTurn);
    }

    void encodeChunk() {
        encodeChunk(() -> CompletableFuture.completedFuture(null));
    }

    private void encodeChunk(final Supplier<CompletableFuture<?>> turn) {
        if (!encoding.isUnderWay()) {
            encoding.begin();
        }
        run(new Task<>(turn, outgoing::nextChunk));
    }

    void drop() {
        if (outgoing != null) {
            outgoing.state.close();
        }
        outgoing = null;
        waiting = null;
    }

    /** Nothing else may be asked for until this is done. */
    void decode(final ByteSource snapshot) {
        final HeavyWork.Permit permit = memory.permit();
        run(new Task<>(() -> permit.ask(snapshot.remainingBytes()), () -> {
            try (permit) {
                return new Decoded<>(codec.read(snapshot.watchedBy(permit::onProgress)));
            }
        }));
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

    @SuppressWarnings("FutureReturnValueIgnored") // each task has an outcome
    private void run(final Task<S> task) {
        waiting = isBusy ? task : null;
        if (!isBusy) {
            isBusy = true;
            task.turn.get().thenRunAsync(() -> toActor.accept(this, outcomeOf(task.work)), threads);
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
