/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.util.function.Consumer;

/**
 * Persists a ring sequence that is at least as young as that of the youngest ring, so that no ring id is reused after a
 * restart.
 *
 * <p>Called only on the ring loop.
 */
public interface RingIdStore {

    /**
     * Loads the last stored sequence, or an initial one if none is stored or the stored one is incomplete. Called once,
     * before the node starts.
     *
     * @throws java.io.UncheckedIOException if a stored sequence exists but cannot be read
     */
    long load();

    /** The time of day in ms, which is ahead of the sequences of all nodes. Safe from any thread. */
    long timeOfDayMs();

    /**
     * Stores {@code seq}. It is on disk when {@code onDone} is called.
     *
     * @param seq sequence of a possible future ring, younger than all sequences stored before
     * @param onDone called on any thread with null or with the failure; must do no more than send a message to an actor
     */
    void persist(long seq, Consumer<Throwable> onDone);
}
