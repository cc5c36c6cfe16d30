/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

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

    /**
     * The durable states that all nodes of a roster had together, at a time when they were on one ring. It is stored
     * with the lives, so a node that has it has also kept its trace of each state that it has stored since.
     *
     * @param roster the number of that roster
     * @param files the names of the files of those states
     */
    record Census(ClusterId cluster, long roster, SortedSet<String> files) {

        public Census {
            files = Collections.unmodifiableSortedSet(new TreeSet<>(files));
        }

        /** Whether it was taken among these nodes, of which none has been given up. */
        public boolean isOf(final AgreedRoster now) {
            return now.isSettled()
                    && now.cluster().equals(cluster)
                    && now.number() == roster
                    && now.expectedVotes() >= now.votesOf(now.nodes());
        }

        /** Whether no node had the state of this group. */
        public boolean lacks(final String group) {
            return !files.contains(RecordFiles.nameOf(group));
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

    /** The last census that was stored. Does not block. */
    default Optional<Census> census() {
        return Optional.empty();
    }

    /** Replaces the census. It reaches the disk no later than the next life, and nobody waits for that. */
    default void store(final Optional<Census> census) {}
}
