/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ClusterId;

/** What a {@link Replica} wants done. Effects must be applied in their order. */
public sealed interface ReplicaEffect
        permits StateEffect,
                ReplicaEffect.Ask,
                ReplicaEffect.AwaitEarlierLeases,
                ReplicaEffect.Multicast,
                ReplicaEffect.Refuse,
                ReplicaEffect.BeginLife,
                ReplicaEffect.StoreLife,
                ReplicaEffect.Depart,
                ReplicaEffect.StandingChanged,
                ReplicaEffect.AwaitMoreChanges,
                ReplicaEffect.Disown,
                ReplicaEffect.Erase {

    /** Calls the method of the handler for this effect. */
    void applyTo(Handler handler);

    /** Multicast the message to the group, and pass the result to {@link Replica#onSendResult}. */
    record Multicast(ReplicaMessage message) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.multicast(this);
        }
    }

    /** Answer a request of this replica with a refusal. */
    record Refuse(long ownRequest, Refusal refusal) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.refuse(this);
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

    /** Call {@link Replica#onEarlierLeasesOver} when no node outside the ring can have a lease any more. */
    record AwaitEarlierLeases(Round round) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.awaitEarlierLeases(this);
        }
    }

    /** The members cannot continue by themselves: ask the node for this. */
    record Ask(Need need) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.ask(this);
        }
    }

    /** What only the node can bring about. */
    enum Need {
        /** Nodes that are banned from the ring may have the disks or the states that are missing. */
        ABSENT_NODES,
        /** The states that are here would be enough on another ring. */
        NEW_RING,
        /** A ring whose sequence is above those of all rings that the absent nodes may have had. */
        YOUNGER_RING
    }

    /** Why a request was not executed. */
    enum Refusal {
        /** Not executed, and will not be: too many bytes are already waiting. */
        NO_CAPACITY,
        /** Not executed, and will not be: see {@link Replica#shortage}. */
        FORGOTTEN,
        /** A read that was in flight when the ring changed. */
        RING_CHANGED,
        /** Not executed: this replica stands aside. */
        ASIDE,
        /** It may have been executed in another part. */
        UNKNOWN,
        /** Not executed: there is no quorum. */
        NOT_QUORATE,
        /** Not executed: there is no quorum provider. */
        NO_PROVIDER
    }

    /** Has a method for each effect. */
    interface Handler {
        void onState(StateEffect effect);

        void multicast(Multicast effect);

        void refuse(Refuse effect);

        void beginLife(BeginLife effect);

        void storeLife(StoreLife effect);

        void awaitEarlierLeases(AwaitEarlierLeases effect);

        void depart(Depart effect);

        void standingChanged(StandingChanged effect);

        void awaitMoreChanges(AwaitMoreChanges effect);

        void disown(Disown effect);

        void erase(Erase effect);

        void ask(Ask effect);
    }

    /** Erase what is stored of the state, pass all further events to {@code erasure}, and end when that is over. */
    record Erase(Erasure erasure) implements ReplicaEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.erase(this);
        }
    }
}
