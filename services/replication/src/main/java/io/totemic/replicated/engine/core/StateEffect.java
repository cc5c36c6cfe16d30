/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import java.util.List;

/** An effect on the state. While a snapshot is decoded, these wait in their order, and other effects overtake them. */
public sealed interface StateEffect extends ReplicaEffect
        permits TransferStep,
                StateEffect.Apply,
                StateEffect.Retain,
                StateEffect.Renumber,
                StateEffect.Confirm,
                StateEffect.Abandon,
                StateEffect.Read,
                StateEffect.Forget,
                StateEffect.KeepFile,
                StateEffect.Relabel,
                StateEffect.KeepCheckpoint,
                StateEffect.Replay,
                StateEffect.TakeSnapshot,
                StateEffect.EncodeChunk,
                StateEffect.DropSnapshot,
                StateEffect.InstallSnapshot {

    /** Calls the method of the handler for this effect. */
    void applyTo(StateHandler handler);

    @Override
    default void applyTo(final Handler handler) {
        handler.onState(this);
    }

    /**
     * Apply a command to the state.
     *
     * @param ownRequest number of the request if it was made at this replica, else 0
     * @param isCertain whether all replicas that can continue from here will have applied it
     * @param isSpacer whether the command only takes a place, at which no client may see the state
     */
    record Apply(LogEntry.Executed entry, long ownRequest, boolean isCertain, boolean isSpacer) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.apply(this);
        }
    }

    /**
     * Tell the state machine which of the replicas that it may know are still there; all others have gone.
     *
     * <p>If the entry names a number of replicas, the state is durable: store this entry and the following ones, call
     * {@link Replica#onStored}, and show clients nothing of them before {@link Confirm}.
     *
     * @param base the version of the state from which the round continues
     */
    record Retain(Version base, LogEntry.Agreed entry) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.retain(this);
        }
    }

    /** A new life begins with the next {@link Retain}: give new numbers to what the state names by its entry. */
    record Renumber(Renumbering renumbering) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.renumber(this);
        }
    }

    /** The entries up to this index are on the disks of a majority: clients may see them. */
    record Confirm(long index) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.confirm(this);
        }
    }

    /** The entries that wait for {@link Confirm} will get none: their outcome is unknown. */
    record Abandon() implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.abandon(this);
        }
    }

    /** Answer a read of this replica with the state. */
    record Read(long ownRequest) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.read(this);
        }
    }

    /** Replace the state by the initial one. */
    record Forget() implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.forget(this);
        }
    }

    /** The state in the file has no say. Keep the file when the chosen state replaces it. */
    record KeepFile() implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.keepFile(this);
        }
    }

    /** From now on the state belongs to this cluster and these nodes. */
    record Relabel(ReplicaSet set) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.relabel(this);
        }
    }

    /** Keep the current state, or the one that clients see, until the next {@link Retain}. */
    record KeepCheckpoint(boolean isOfClients) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.keepCheckpoint(this);
        }
    }

    /**
     * Apply these entries to the state or to the checkpoint, all or none. The next input must be
     * {@link Replica#onReplayed} or {@link Replica#onReplayFailed}.
     *
     * @param base the version that the first entry follows
     */
    record Replay(boolean isFromCheckpoint, Version base, List<LogEntry> entries) implements StateEffect {
        /** The version after the last entry. */
        public Version end() {
            return entries.isEmpty() ? base : entries.get(entries.size() - 1).version();
        }

        @Override
        public void applyTo(final StateHandler handler) {
            handler.replay(this);
        }
    }

    /** Begin to encode the state as it is now, and pass the first chunk to {@link Replica#onChunkEncoded}. */
    @MixedWith(Level.V0_6)
    record TakeSnapshot(Round round) implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.takeSnapshot(this);
        }
    }

    /** Pass the next chunk of the snapshot to {@link Replica#onChunkEncoded}. */
    @MixedWith(Level.V0_6)
    record EncodeChunk() implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.encodeChunk(this);
        }
    }

    /** No more chunks of the snapshot are needed, if one was taken. */
    @MixedWith(Level.V0_6)
    record DropSnapshot() implements StateEffect {
        @Override
        public void applyTo(final StateHandler handler) {
            handler.dropSnapshot(this);
        }
    }

    /** Replace the state by this encoded one with these entries after it, then call {@link Replica#onInstalled}. */
    record InstallSnapshot(Version version, ByteSource snapshot, List<LogEntry> entries) implements StateEffect {

        /** The version after the last entry. */
        public Version end() {
            return entries.isEmpty() ? version : entries.getLast().version();
        }

        @Override
        public void applyTo(final StateHandler handler) {
            handler.installSnapshot(this);
        }
    }

    /** Has a method for each effect. */
    interface StateHandler {
        void apply(Apply effect);

        void retain(Retain effect);

        void renumber(Renumber effect);

        void confirm(Confirm effect);

        void abandon(Abandon effect);

        void read(Read effect);

        void forget(Forget effect);

        void keepFile(KeepFile effect);

        void relabel(Relabel effect);

        void keepCheckpoint(KeepCheckpoint effect);

        void replay(Replay effect);

        void takeSnapshot(TakeSnapshot effect);

        void encodeChunk(EncodeChunk effect);

        void dropSnapshot(DropSnapshot effect);

        void installSnapshot(InstallSnapshot effect);

        void transfer(TransferStep effect);
    }
}
