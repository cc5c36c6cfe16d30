/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An operation of a client on a {@code ReplicatedMap} with a few keys. Every written value is different, so a condition
 * on the version of an entry is one on its value.
 *
 * @param expected the value that the entry must have, for conditional writes
 * @param value the new value
 */
record SharedMapAct(Kind kind, int key, int otherKey, long expected, long value) {

    static final int KEYS = 3;

    enum Kind {
        PUT,
        /** A put that returns the former value. */
        SWAP,
        /** Writes by a function. Returns the value that the function has seen last. */
        UPDATE,
        /** A function that throws. Returns the value that it has seen last. */
        THROW,
        /** Returns the value that is there; 0 if the new one was written. */
        PUT_IF_ABSENT,
        /** Returns whether the entry had the expected version. */
        REPLACE,
        /** Returns whether there was an entry. */
        REMOVE,
        /** Removes an entry and writes another one, both or none. Returns whether that was done. */
        MOVE,
        GET,
        /** Returns the values of all keys. */
        READ
    }

    /** The values of all keys, as one client after another sees them; 0 stands for no entry. */
    static final SequentialModel<List<Long>, SharedMapAct, Object> MODEL = new SequentialModel<>() {
        @Override
        public List<Long> initialState() {
            return Collections.nCopies(KEYS, 0L);
        }

        @Override
        public List<Long> next(final List<Long> state, final SharedMapAct act) {
            if (!act.isDoneIn(state)) {
                return state;
            }
            final List<Long> next = new ArrayList<>(state);
            switch (act.kind) {
                case PUT, SWAP, UPDATE, PUT_IF_ABSENT, REPLACE -> next.set(act.key, act.value);
                case REMOVE -> next.set(act.key, 0L);
                case MOVE -> {
                    next.set(act.key, 0L);
                    next.set(act.otherKey, act.value);
                }
                case THROW, GET, READ -> {
                    return state;
                }
            }
            return next;
        }

        @Override
        public Object output(final List<Long> state, final SharedMapAct act) {
            return switch (act.kind) {
                case PUT, REPLACE, REMOVE, MOVE -> act.isDoneIn(state);
                case SWAP, UPDATE, THROW, PUT_IF_ABSENT, GET -> state.get(act.key);
                case READ -> state;
            };
        }

        @Override
        public boolean isReadOnly(final SharedMapAct act, final Object output) {
            return switch (act.kind) {
                case PUT, SWAP, UPDATE -> false;
                case PUT_IF_ABSENT -> !output.equals(0L);
                case REPLACE, REMOVE, MOVE -> output.equals(false);
                case THROW, GET, READ -> true;
            };
        }
    };

    private boolean isDoneIn(final List<Long> state) {
        final long current = state.get(key);
        return switch (kind) {
            case PUT, SWAP, UPDATE, THROW, GET, READ -> true;
            case PUT_IF_ABSENT -> current == 0;
            case REPLACE -> current != 0 && current == expected;
            case REMOVE -> current != 0;
            case MOVE -> current != 0 && current == expected && state.get(otherKey) == 0;
        };
    }
}
