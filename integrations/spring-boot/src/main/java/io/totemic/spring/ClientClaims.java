/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.client.TotemicClient;
import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** The claims of jobs on the servers. Each sweep costs a call, so there are sweeps only after a write has failed. */
final class ClientClaims implements JobClaims {
    /** A client cannot tell a failover from a lack of quorum, except that a failover has ended after this time. */
    private static final Duration FAILOVER = Duration.ofSeconds(5);

    /** A write that was given up may still be under way. One that takes even longer ends by its TTL. */
    private static final int SWEEPS_AFTER_FAILURE = 30;

    private final TotemicClient client;
    private final SharedMap<String, String> map;
    private final AtomicInteger sweepsLeft = new AtomicInteger();
    private final AtomicBoolean isSweeping = new AtomicBoolean();
    private volatile long servedAtNs = System.nanoTime();

    ClientClaims(final TotemicClient client) {
        this.client = client;
        // In full, because other applications on these keepers may have the map without a prefix.
        map = client.map(client.resolve(MAP), String.class, String.class);
        // The keepers create a map at its first use, which the first job should not have to wait for.
        map.get("");
    }

    @Override
    public String owner() {
        return "client";
    }

    @Override
    public CompletionStage<Optional<Place>> write(final Write<String, String> change) {
        final CompletionStage<Optional<Place>> answer = map.write(List.of(change));
        answer.whenComplete((revision, failure) -> {
            if (failure != null) {
                sweepsLeft.set(SWEEPS_AFTER_FAILURE);
            }
        });
        return answer;
    }

    @Override
    public boolean isServing() {
        final boolean isReady = client.isReady();
        if (isReady) {
            servedAtNs = System.nanoTime();
        }
        return isReady;
    }

    @Override
    public CompletionStage<Boolean> lacksQuorum() {
        return CompletableFuture.completedFuture(!isServing() && System.nanoTime() - servedAtNs > FAILOVER.toNanos());
    }

    @Override
    public void sweep(final BiConsumer<String, Entry<String>> action) {
        if (isServing() && sweepsLeft.get() > 0 && !isSweeping.getAndSet(true)) {
            map.read()
                    .thenAccept(claims -> {
                        sweepsLeft.decrementAndGet();
                        claims.forEach(action);
                    })
                    .whenComplete((done, failure) -> isSweeping.set(false));
        }
    }

    @Override
    public void close() {
        map.close();
    }
}
