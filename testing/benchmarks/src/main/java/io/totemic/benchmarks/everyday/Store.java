/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

/** One node of a system, as the threads of its application use it. Each call blocks until it is confirmed. */
interface Store {
    int MAPS = 48;

    int PERMITS = 4;

    /** What a thread does under a lock. */
    @FunctionalInterface
    interface Guarded {
        void run() throws Exception;
    }

    void underLock(String key, Guarded work) throws Exception;

    void put(int map, String key, long value) throws Exception;

    /** A linearizable read of the first map. */
    long get(String key) throws Exception;

    /** Adds one to an entry of the first map. */
    void increment(String key) throws Exception;

    /** The same in the fastest way that the system has. */
    default void add(final String key) throws Exception {
        increment(key);
    }

    void takeAndReturnPermit() throws Exception;

    /** Sends the number to the node that is in charge of the key, and waits until that has sent it back. */
    long ask(String key, long number) throws Exception;
}
