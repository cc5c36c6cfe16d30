/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import java.util.concurrent.CompletionStage;

/** What the clients on a node use of a replicated map. Safe from any thread. */
interface MeasuredMap {

    /** Completes when the write can no longer be lost. */
    CompletionStage<?> put(String key, byte[] value);

    /** A linearizable read. Completes with no bytes if there is no entry. */
    CompletionStage<byte[]> get(String key);

    /** What the replica of this node has, which may be stale. */
    byte[] getLocal(String key);
}
