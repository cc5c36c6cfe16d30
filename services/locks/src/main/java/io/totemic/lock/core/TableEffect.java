/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.replicated.Place;

/** What {@link TableRequests} want done. */
public sealed interface TableEffect {

    /** Calls the method of the handler for this effect. */
    void applyTo(Handler handler);

    /** What an owner is notified of. All but the first four end its request. */
    enum Notice {
        /** The owner holds the lock. */
        GRANTED,
        /** Others may be granted the lock. */
        SUSPENDED,
        /** Somebody waits to share the lock. */
        WANTED_SHARED,
        /** Somebody waits to have the lock alone. */
        WANTED_ALONE,
        /** The lock has passed to others. */
        LOST,
        /** The owner has released the lock. */
        RELEASED,
        /** Others have held the lock for as long as the owner would wait. */
        BUSY,
        /** Nobody holds the lock, but a lost holder may not have noticed that yet. */
        TAKEOVER,
        /** The lock is free, but holders of an earlier life of the table may not have noticed that yet. */
        STARTING,
        /** The table was not in force for as long as the owner would wait. */
        SUSPENDED_TABLE,
        /** The table has reached its maximum size. */
        FULL;

        /** Whether this notice ends the request. */
        public boolean isLast() {
            return switch (this) {
                case GRANTED, SUSPENDED, WANTED_SHARED, WANTED_ALONE -> false;
                case LOST, RELEASED, BUSY, TAKEOVER, STARTING, SUSPENDED_TABLE, FULL -> true;
            };
        }
    }

    /** Request the lock for this owner from the replicas, and pass on the answer. */
    record AskAcquire(long requestNumber, String key, boolean isShared, boolean isPatient) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.askAcquire(this);
        }
    }

    /** Release the lock of this owner at the replicas, and pass on the answer. */
    record AskRelease(long requestNumber, String key) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.askRelease(this);
        }
    }

    /** Have the replicas share the lock that this owner holds alone under this token, and pass on the answer. */
    record AskDowngrade(long requestNumber, String key, Place token) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.askDowngrade(this);
        }
    }

    /** Have the replicas show this value while the owner holds the lock under this token, and pass on the answer. */
    record AskPublish(long requestNumber, String key, Place token, String value) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.askPublish(this);
        }
    }

    /** Ask the nodes of the holders whether one of these has yet to unlock, and pass on the answer of the replicas. */
    record AskDoubt(long requestNumber, String key) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.askDoubt(this);
        }
    }

    /** Tell the replicas that a holder on this node had yet to unlock when the node had seen this place. */
    record Vouch(String key, Place seen) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.vouch(this);
        }
    }

    /** Notify the replicas that all holders that were lost up to a place have stopped, and pass on the answer. */
    record AskSettle(Place until) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.askSettle(this);
        }
    }

    /** Call {@link TableRequests#comparePostponed} after a pause. */
    record CompareLater() implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.compareLater();
        }
    }

    /**
     * Notify the owner.
     *
     * @param token the token of a grant; null for other notices
     */
    record Tell(long requestNumber, Notice notice, Place token) implements TableEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.tell(this);
        }
    }

    /** Has a method for each effect. */
    interface Handler {
        /** See {@link AskAcquire}. */
        void askAcquire(AskAcquire effect);

        /** See {@link AskRelease}. */
        void askRelease(AskRelease effect);

        /** See {@link AskDowngrade}. */
        void askDowngrade(AskDowngrade effect);

        /** See {@link AskPublish}. */
        void askPublish(AskPublish effect);

        /** See {@link AskDoubt}. */
        void askDoubt(AskDoubt effect);

        /** See {@link Vouch}. */
        void vouch(Vouch effect);

        /** See {@link AskSettle}. */
        void askSettle(AskSettle effect);

        /** See {@link CompareLater}. */
        void compareLater();

        /** See {@link Tell}. */
        void tell(Tell effect);
    }
}
