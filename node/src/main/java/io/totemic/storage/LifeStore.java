/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.ClusterId;

/**
 * Persists what a node must remember of its replicas of state machines: that a state existed (its life), and the last
 * ring on which it was in force on this node. These records distinguish a first
 * start from a loss of state, and an outdated state from the most recent one.
 */
@InternalApi
public interface LifeStore {

    /**
     * What is stored for one group of replicas.
     *
     * @param number number of the life; 0 if there was none
     * @param ringSeq sequence number of the last ring on which its state was in force on this node
     * @param cluster in which that was; {@link ClusterId#NONE} if it had no identity
     */
    record Life(long number, long ringSeq, ClusterId cluster) {

        /** Nothing is stored. */
        public static final Life NONE = new Life(0, 0);

        /** A life in a cluster without an identity. */
        public Life(final long number, final long ringSeq) {
            this(number, ringSeq, ClusterId.NONE);
        }
    }

    /** For a node that stores nothing. */
    LifeStore NONE = new LifeStore() {
        @Override
        public Life load(final String group) {
            return Life.NONE;
        }

        @Override
        public void store(final String group, final Life life, final Runnable onStored) {
            onStored.run();
        }
    };

    /** The last life that was stored for this group of replicas. Does not block. */
    Life load(String group);

    /**
     * Stores a life, without waiting for the disk. {@code onStored} is run, by any thread, when the life is on disk or
     * cannot be written.
     */
    void store(String group, Life life, Runnable onStored);

    /** Whether the last write has failed. The next one that succeeds stores the lives of all groups. */
    default boolean isFailing() {
        return false;
    }
}
