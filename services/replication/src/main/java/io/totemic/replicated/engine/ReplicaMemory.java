/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.memory.FrozenState;
import io.totemic.memory.Headroom;
import io.totemic.memory.HeavyWork;
import io.totemic.memory.Shares;
import io.totemic.memory.StateCopies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Scheduler;
import scala.concurrent.ExecutionContext;

/** What one replica uses of the {@link Headroom} of its node. Called only by its actor. */
final class ReplicaMemory<S> {

    /** About the memory that a command leaves behind beside its bytes. */
    private static final int COMMAND_BYTES = 128;

    /** The entries that wait for the disk. */
    final Shares.Share unwritten;

    /** The commands that wait for a snapshot to arrive, or to be decoded. */
    final Shares.Share unapplied;

    /** The snapshots that arrive, or are decoded. */
    final StateCopies.Copy incoming;

    private final Headroom headroom;
    private final StreamingCodec<S> codec;
    private final Executor afterPatience;
    private final List<FrozenState> frozen = new ArrayList<>();
    private long commandBytes;
    private long writtenBytes;
    /** For a codec that needs an array: the last length of that, and the commands since. */
    private long arrayBytes = 1;

    ReplicaMemory(final Headroom headroom, final PayloadCodec<S> states, final Scheduler scheduler) {
        this.headroom = headroom;
        codec = StreamingCodec.of(states);
        afterPatience = task -> scheduler.scheduleOnce(HeavyWork.PATIENCE, task, ExecutionContext.parasitic$.MODULE$);
        unwritten = headroom.backlogs.open();
        unapplied = headroom.backlogs.open();
        incoming = headroom.copies.needed();
    }

    HeavyWork.Permit permit() {
        return headroom.work.permit(afterPatience);
    }

    /** Keeps the current state until the result is closed. If it is dispensable, it may be given up before. */
    FrozenState freeze(final S state, final boolean isDispensable) {
        countCommands(state);
        final StreamingCodec<S> streaming = codec;
        final FrozenState result = new FrozenState(
                () -> streaming.write(state),
                permit(),
                headroom.copies,
                isDispensable,
                codec.needsArray() ? arrayBytes : 0,
                codec.heapBytes(state),
                writtenBytes);
        frozen.add(result);
        return result;
    }

    /** About the length of this state when it is encoded. */
    long estimatedBytes(final S state) {
        return codec.needsArray() ? arrayBytes : codec.estimatedBytes(state);
    }

    /** A command of this length was applied. */
    void onApplied(final int bytes) {
        commandBytes += bytes;
        writtenBytes += COMMAND_BYTES;
        arrayBytes += bytes;
    }

    /** The encoded state has this length. */
    void onStateBytes(final long bytes) {
        arrayBytes = Math.max(1, bytes);
    }

    /** The current state shares nothing with the earlier ones. */
    void onReplaced() {
        frozen.removeIf(earlier -> !earlier.onChanged(0, writtenBytes));
        writtenBytes += 4L * Integer.MAX_VALUE;
    }

    /** Called after each message. */
    void update(final S state) {
        if (frozen.isEmpty()) {
            commandBytes = 0;
            return;
        }
        countCommands(state);
        final long heapBytes = codec.heapBytes(state);
        frozen.removeIf(earlier -> !earlier.onChanged(heapBytes, writtenBytes));
    }

    /** Small entries take several times as much heap as they have bytes, and so do the commands that write them. */
    private void countCommands(final S state) {
        final double factor = (double) codec.heapBytes(state) / Math.max(1, codec.estimatedBytes(state));
        writtenBytes += (long) (commandBytes * Math.max(1, factor));
        commandBytes = 0;
    }

    /** The replica has ended. */
    void close() {
        onReplaced();
        unwritten.set(0);
        unapplied.set(0);
        incoming.set(0);
    }
}
