/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.FrozenState;
import io.totemic.memory.HeavyWork;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.core.Transfer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Encodes and decodes the snapshots of one replica on other threads, one task at a time. Called only by its actor,
 * which receives each {@link Outcome} as a message.
 */
final class Snapshots<S> {

    sealed interface Outcome<S> {}

    record Encoded<S>(Transfer transfer, byte[] bytes, int remainingBytes) implements Outcome<S> {}

    record Decoded<S>(S state) implements Outcome<S> {}

    /** The transfer was over before its bytes were encoded. */
    record Dropped<S>() implements Outcome<S> {}

    record Failed<S>(Throwable failure) implements Outcome<S> {}

    /**
     * Runs on another thread when the stage of {@code turn} is complete.
     *
     * @param transfer null for a task that decodes
     */
    private record Task<S>(Transfer transfer, Supplier<CompletableFuture<?>> turn, Supplier<Outcome<S>> work) {}

    /** A task encodes at most so many chunks, so that other states get their turn on the threads. */
    private static final int CHUNKS_MAX = 16;

    /** A state that is being sent. Only tasks use its bytes. */
    private final class Outgoing {
        private final Transfer transfer;
        private final FrozenState state;
        private boolean hasBegun;
        private ByteSource bytes;

        private Outgoing(final Transfer transfer, final FrozenState state) {
            this.transfer = transfer;
            this.state = state;
        }

        private Outcome<S> next(final int mostBytes) {
            try {
                bytes = bytes == null ? state.encode() : bytes;
                return new Encoded<>(transfer, bytes.takeUpTo(mostBytes), bytes.remainingBytes());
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
    private final Map<Transfer, Outgoing> outgoing = new LinkedHashMap<>();

    /** At most one for each transfer, and one that decodes. */
    private final ArrayDeque<Task<S>> waiting = new ArrayDeque<>();

    private boolean isBusy;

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
    void take(final Transfer transfer, final S state) {
        outgoing.put(transfer, new Outgoing(transfer, memory.freeze(state, false)));
    }

    /** Encodes about so many further bytes, and at least a chunk. */
    void encode(final Transfer transfer, final int wantedBytes) {
        final Outgoing snapshot = outgoing.get(transfer);
        if (snapshot == null) {
            return;
        }
        final int mostBytes = (int) Math.min(Math.max(wantedBytes, chunkBytes), (long) CHUNKS_MAX * chunkBytes);
        run(new Task<>(
                transfer,
                snapshot.hasBegun ? () -> CompletableFuture.completedFuture(null) : snapshot.state::awaitTurn,
                () -> snapshot.next(mostBytes)));
        snapshot.hasBegun = true;
    }

    void drop(final Transfer transfer) {
        final Outgoing snapshot = outgoing.remove(transfer);
        if (snapshot != null) {
            snapshot.state.close();
            waiting.removeIf(task -> transfer.equals(task.transfer));
        }
    }

    void dropAll() {
        List.copyOf(outgoing.keySet()).forEach(this::drop);
        waiting.clear();
    }

    /** The outcome has the state that {@code then} makes of the snapshot. */
    void decode(final ByteSource snapshot, final UnaryOperator<S> then) {
        final HeavyWork.Permit permit = memory.permit();
        run(new Task<>(null, () -> permit.ask(snapshot.remainingBytes()), () -> {
            try (permit) {
                return new Decoded<>(then.apply(codec.read(snapshot.watchedBy(permit::onProgress))));
            }
        }));
    }

    /** The actor has received an outcome. */
    void onOutcome() {
        isBusy = false;
        encoding.end(false);
        runNext();
    }

    private void run(final Task<S> task) {
        waiting.addLast(task);
        runNext();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // each task has an outcome
    private void runNext() {
        if (!encoding.isUnderWay() && waiting.stream().anyMatch(task -> task.transfer != null)) {
            encoding.begin();
        }
        if (!isBusy && !waiting.isEmpty()) {
            isBusy = true;
            final Task<S> task = waiting.removeFirst();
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
