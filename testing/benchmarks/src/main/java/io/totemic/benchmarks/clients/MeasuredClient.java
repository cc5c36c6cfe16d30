/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

/** A client with connections of its own. Each call waits for the answer of the cluster. */
interface MeasuredClient extends AutoCloseable {
    void put(String key, byte[] value);

    byte[] get(String key);

    void lockAndUnlock();

    @Override
    void close();
}
