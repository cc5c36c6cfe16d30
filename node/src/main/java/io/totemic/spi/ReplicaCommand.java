/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.memory.FrozenState;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;

/** What a replica receives from its node. */
public sealed interface ReplicaCommand {

    /**
     * The node is about to leave: complete {@code gone} when other nodes have the state of this replica, or when it is
     * useless to wait for that.
     */
    record Depart(CompletableFuture<Done> gone) implements ReplicaCommand {}

    /**
     * An operator tells the replicas to continue with the state that they have. Complete {@code isNeeded} with whether
     * they were waiting for that.
     */
    record ForceRecovery(CompletableFuture<Boolean> isNeeded) implements ReplicaCommand {}

    /**
     * Complete {@code isReady} when {@code cut} includes all commands that were answered so far, and {@code records}
     * with the state at that cut.
     */
    record Export(Cut cut, CompletableFuture<Void> isReady, CompletableFuture<Exported> records)
            implements ReplicaCommand {}

    /** An encoded label, and a state that its receiver must close. {@code estimatedBytes} may be far off. */
    record Exported(byte[] label, FrozenState state, long estimatedBytes) {}
}
