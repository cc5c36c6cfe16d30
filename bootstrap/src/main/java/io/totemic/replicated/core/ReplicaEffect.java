/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.group.GroupMember;
import java.util.SortedSet;

/** What a {@link Replica} wants done. Effects must be applied in their order. */
public sealed interface ReplicaEffect {

    /** Calls the method of the handler for this effect. */
    void applyTo(Handler handler);

    /** Multicast the message to the group, and pass the result to {@link Replica#onSendResult}. */
    record Multicast(ReplicaMessage message) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.multicast(this);
        }
    }

    /**
     * Apply a command to the state.
     *
     * @param version the version of the state after the command
     * @param sender the replica that received the command from a client
     * @param command the encoded command
     * @param ownRequest number of the request if it was made at this replica, else 0
     * @param isCertain whether all replicas that can continue from here will have applied it
     */
    record Apply(Version version, GroupMember sender, byte[] command, long ownRequest, boolean isCertain)
            implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.apply(this);
        }
    }

    /**
     * Tell the state machine which of the replicas that it may know are still there; all others have gone.
     *
     * @param durableReplicas 0 if the state is in memory only. Otherwise store this entry and the following ones, call
     *     {@link Replica#onStored}, and show clients nothing of them before {@link Confirm}
     */
    record Retain(Version version, SortedSet<GroupMember> stayed, int durableReplicas) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.retain(this);
        }
    }

    /** The entries up to this index are on the disks of a majority: clients may see them. */
    record Confirm(long index) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.confirm(this);
        }
    }

    /** The entries that wait for {@link Confirm} will get none: their outcome is unknown. */
    record Abandon() implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.abandon(this);
        }
    }

    /** Answer a read of this replica with the state. */
    record Read(long ownRequest) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.read(this);
        }
    }

    /** Answer a request of this replica with a refusal. */
    record Refuse(long ownRequest, Refusal refusal) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.refuse(this);
        }
    }

    /** Encode the state as it is at this place, then call {@link Replica#onSnapshotTaken}. */
    record TakeSnapshot() implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.takeSnapshot(this);
        }
    }

    /** Replace the state by this encoded one. */
    record InstallSnapshot(byte[] snapshot) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.installSnapshot(this);
        }
    }

    /** Replace the state by the initial one. */
    record Forget() implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.forget(this);
        }
    }

    /**
     * A life begins. This only needs to be logged.
     *
     * @param shortage what the members had; at the very first start, too, none of them has a state
     */
    record BeginLife(Shortage shortage) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.beginLife(this);
        }
    }

    /** Store that this life exists and is in force on that ring, then call {@link Replica#onLifeStored}. */
    record StoreLife(long life, long ringSeq) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.storeLife(this);
        }
    }

    /** The replica may leave: others have its state. */
    record Depart() implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.depart(this);
        }
    }

    /** What the replica can do has changed. */
    record StandingChanged(Standing standing) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.standingChanged(this);
        }
    }

    /** Call {@link Replica#onChangeOver} with this number after all messages that are already waiting. */
    record AwaitMoreChanges(long number) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.awaitMoreChanges(this);
        }
    }

    /** The state has no place in this cluster: leave the group, and pass no more input. */
    record Disown(Misfit misfit, ClusterId cluster) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.disown(this);
        }
    }

    /** The state in the file has no say. Keep the file when the chosen state replaces it. */
    record KeepFile() implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.keepFile(this);
        }
    }

    /** From now on the state belongs to this cluster and these nodes. */
    record Relabel(ReplicaSet set) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.relabel(this);
        }
    }

    /** Why a request was not executed. */
    enum Refusal {
        /** Not executed, and will not be: too many bytes are already waiting. */
        NO_CAPACITY,
        /** Not executed, and will not be: see {@link Replica#shortage}. */
        FORGOTTEN,
        /** A read that was in flight when the ring changed. */
        RING_CHANGED,
        /** It may have been executed in another part. */
        UNKNOWN,
        /** Not executed: there is no quorum. */
        NOT_QUORATE,
        /** Not executed: there is no quorum provider. */
        NO_PROVIDER
    }

    /** Has a method for each effect. */
    interface Handler {
        /** See {@link Erase}. */
        void erase(Erase effect);

        /** See {@link Multicast}. */
        void multicast(Multicast effect);

        /** See {@link Apply}. */
        void apply(Apply effect);

        /** See {@link Retain}. */
        void retain(Retain effect);

        /** See {@link Confirm}. */
        void confirm(Confirm effect);

        /** See {@link Abandon}. */
        void abandon(Abandon effect);

        /** See {@link Read}. */
        void read(Read effect);

        /** See {@link Refuse}. */
        void refuse(Refuse effect);

        /** See {@link TakeSnapshot}. */
        void takeSnapshot(TakeSnapshot effect);

        /** See {@link InstallSnapshot}. */
        void installSnapshot(InstallSnapshot effect);

        /** See {@link Forget}. */
        void forget(Forget effect);

        /** See {@link BeginLife}. */
        void beginLife(BeginLife effect);

        /** See {@link StoreLife}. */
        void storeLife(StoreLife effect);

        /** See {@link Depart}. */
        void relabel(Relabel effect);

        void keepFile(KeepFile effect);

        void disown(Disown effect);

        void depart(Depart effect);

        /** See {@link StandingChanged}. */
        void standingChanged(StandingChanged effect);

        /** See {@link AwaitMoreChanges}. */
        void awaitMoreChanges(AwaitMoreChanges effect);
    }

    /**
     * Erase what is stored of the state, and end.
     *
     * @param isCertain whether all other replicas do so too
     */
    record Erase(boolean isCertain) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.erase(this);
        }
    }
}
