/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

/** Persists the length of the longest promise that a node makes. Called only on the ring loop. */
public interface PromiseStore {

    /** The stored time in ns; 0 if there is none. */
    long load();

    /** Whether nothing on the disk shows that the node has run before. A missing promise alone does not prove that. */
    boolean isFirstStart();

    /** Stores a time, and then runs {@code onDone} on any thread. Not called again before that. */
    void store(long promiseNs, Runnable onDone);

    /** The same for the longest lease of a client that the node waits for. */
    PromiseStore forClients();
}
