/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.ratelimit;

import io.totemic.Totemic;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.replicated.core.NewLife;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Admits at most a number of requests of each client within any period. Each permit that is in use is an entry of a map
 * that lives for that period, so no node's clock is compared with another's.
 */
public final class RateLimit {

    /** Permits are not worth a disk, nor an operator after all nodes have stopped. A client does not wait long. */
    private static final MapSettings<Permit, Boolean> IN_USE = MapSettings.ofInMemory(Permit.class, Boolean.class)
            .withNewLife(NewLife.WHEN_QUORATE)
            .withTimeout(Duration.ofSeconds(2));

    /** The key of an entry. */
    public record Permit(String client, int number) {}

    private final ReplicatedMap<Permit, Boolean> inUse;
    private final int permits;
    private final Lifetime lifetime;
    private final AtomicInteger calls = new AtomicInteger();

    /** Create it once on each node, with the same arguments. */
    public RateLimit(final Totemic totemic, final String name, final int permits, final Duration period) {
        if (permits < 1) {
            throw new IllegalArgumentException("permits is " + permits + ", must be at least 1");
        }
        this.permits = permits;
        lifetime = Lifetime.ttl(period);
        inUse = ReplicatedMap.open(totemic, name, IN_USE);
    }

    /** Completes with whether the request is admitted. Fails if it cannot be decided, as without quorum. */
    public CompletionStage<Boolean> tryAcquire(final String client) {
        // Calls at the same time begin at different permits, instead of all competing for the first.
        final int first = Math.floorMod(calls.getAndIncrement(), permits);
        return takeOneOf(client, first, first + permits);
    }

    private CompletionStage<Boolean> takeOneOf(final String client, final int from, final int until) {
        final Snapshot<Permit, Boolean> known = inUse.local();
        for (int number = from; number < until; number++) {
            final Permit permit = new Permit(client, number % permits);
            // A client above its limit costs the cluster no message.
            if (!known.isServing() || known.get(permit).isEmpty()) {
                final int next = number + 1;
                return inUse.putIfAbsent(permit, true, lifetime)
                        .thenCompose(taken -> taken.isEmpty()
                                ? CompletableFuture.completedFuture(true)
                                : takeOneOf(client, next, until));
            }
        }
        return CompletableFuture.completedFuture(false);
    }
}
