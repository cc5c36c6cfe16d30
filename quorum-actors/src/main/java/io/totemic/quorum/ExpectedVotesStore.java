/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

/**
 * Persists the highest number of expected votes across restarts, for expected_votes_tracking.
 *
 * <p>Called only on the ring loop.
 */
public interface ExpectedVotesStore {

    /** For a node without expected_votes_tracking. */
    ExpectedVotesStore NONE = new ExpectedVotesStore() {
        @Override
        public int load() {
            return 0;
        }

        @Override
        public void store(final int votes) {}
    };

    /**
     * Loads the last stored value; 0 if there is none. Called once, before the node starts.
     *
     * @throws java.io.UncheckedIOException if a stored value exists but cannot be read
     */
    int load();

    /** Stores {@code votes} asynchronously. A write that fails is repeated; until then the value is too low. */
    void store(int votes);

    /** Whether a value was stored, and is lost. Called once, before the node starts. */
    default boolean isDamaged() {
        return false;
    }
}
