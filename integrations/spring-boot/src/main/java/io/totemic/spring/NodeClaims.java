/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.Totemic;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Write;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** The claims of jobs in the replica of this node. */
final class NodeClaims implements JobClaims {
    private final Totemic totemic;
    private final ReplicatedMap<String, String> map;

    NodeClaims(final Totemic totemic, final String name) {
        this.totemic = totemic;
        // The scheduler's thread waits for the answers, so they must not wait for the application's callbacks.
        map = ReplicatedMap.open(
                totemic, name, MapSettings.of(String.class, String.class).withDirectCallbacks());
    }

    @Override
    public String owner() {
        return "node " + totemic.self();
    }

    @Override
    public CompletionStage<Optional<Place>> write(final Write<String, String> change) {
        return map.write(List.of(change));
    }

    @Override
    public boolean isServing() {
        return map.local().isServing();
    }

    @Override
    public CompletionStage<Boolean> lacksQuorum() {
        return totemic.quorum()
                .status()
                .thenApply(status ->
                        status.ringId() != null && status.verdict().state() == QuorumVerdict.State.NOT_QUORATE);
    }

    @Override
    public void sweep(final BiConsumer<String, Entry<String>> action) {
        if (isServing()) {
            map.local().forEach(action);
        }
    }

    @Override
    public void close() {
        map.closeAsync().toCompletableFuture().join();
    }
}
