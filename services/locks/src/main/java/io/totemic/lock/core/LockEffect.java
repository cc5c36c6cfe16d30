/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.replicated.Place;

/** What {@link LockRequests} want done. */
public sealed interface LockEffect {

    /** Calls the method of the handler for this effect. */
    void applyTo(Handler handler);

    /** What is requested from the replicas. */
    enum Request {
        ACQUIRE,
        RELEASE,
        /** Changes nothing, but takes a place in the order, which can then serve as a token. */
        ADVANCE
    }

    /** Send a request to the replicas, and pass the answer to {@link LockRequests#onAnswered}. */
    record Ask(long requestNumber, Request request) implements LockEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.ask(this);
        }
    }

    /** Call {@link LockRequests#compare} after a pause. */
    record CompareLater() implements LockEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.compareLater(this);
        }
    }

    /** Notify the owner that it holds the lock. */
    record TellGranted(long requestNumber, Place token) implements LockEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.notifyGranted(this);
        }
    }

    /** Notify the owner that its grant is suspended, because others may be granted the lock. */
    record TellSuspended(long requestNumber) implements LockEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.notifySuspended(this);
        }
    }

    /** Notify the owner that it no longer holds the lock. This ends its request. */
    record TellLost(long requestNumber) implements LockEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.notifyLost(this);
        }
    }

    /** Notify the owner that it has released the lock. This ends its request. */
    record TellReleased(long requestNumber) implements LockEffect {
        @Override
        public void applyTo(final Handler handler) {
            handler.notifyReleased(this);
        }
    }

    /** Has a method for each effect. */
    interface Handler {
        /** See {@link Ask}. */
        void ask(Ask effect);

        /** See {@link CompareLater}. */
        void compareLater(CompareLater effect);

        /** See {@link TellGranted}. */
        void notifyGranted(TellGranted effect);

        /** See {@link TellSuspended}. */
        void notifySuspended(TellSuspended effect);

        /** See {@link TellLost}. */
        void notifyLost(TellLost effect);

        /** See {@link TellReleased}. */
        void notifyReleased(TellReleased effect);
    }
}
