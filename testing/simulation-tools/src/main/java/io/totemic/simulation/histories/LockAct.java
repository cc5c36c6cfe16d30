/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.LockTable.Mode;
import io.totemic.replicated.Place;
import java.util.Set;
import java.util.TreeSet;

/**
 * A step in the life of a request for one lock. Its output is whether the lock allows it. A request that is refused or
 * withdrawn has no steps.
 *
 * @param request distinguishes the requests of a history
 * @param token the token that the owner was given
 */
record LockAct(Kind kind, int request, Mode mode, Place token) {

    enum Kind {
        ACQUIRE,
        /** The owner learns after a suspension that it has had the lock all the time. */
        CONTINUE,
        /** The lock is released or lost. */
        END
    }

    /** The requests that hold a lock, and mode and token of its last grant. */
    record Lock(Set<Integer> holders, Mode mode, Place token) {}

    /** A lock for readers and writers, with fencing tokens. */
    static final SequentialModel<Lock, LockAct, Boolean> MODEL = new SequentialModel<>() {
        @Override
        public Lock initialState() {
            return new Lock(Set.of(), Mode.EXCLUSIVE, Place.NONE);
        }

        @Override
        public Lock next(final Lock lock, final LockAct act) {
            final Set<Integer> holders = new TreeSet<>(lock.holders);
            if (act.kind == Kind.END) {
                holders.remove(act.request);
            } else {
                holders.add(act.request);
            }
            return new Lock(holders, act.mode, act.token);
        }

        @Override
        public Boolean output(final Lock lock, final LockAct act) {
            final int order = act.token.compareTo(lock.token);
            if (act.kind != Kind.ACQUIRE) {
                return order == 0 && lock.holders.contains(act.request);
            }
            return order == 0
                    ? act.mode == Mode.SHARED && lock.mode == Mode.SHARED
                    : order > 0 && lock.holders.isEmpty();
        }
    };
}
