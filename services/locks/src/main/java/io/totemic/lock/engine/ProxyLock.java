/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A request that a node makes for a client. The node holds the lock, and passes its certainty on as short leases. Safe
 * from any thread. Source: {@code docs/decisions/0112-clients.md}.
 */
public final class ProxyLock {
    /** The longest lease of a client. Other nodes wait at least this long, so no build may ever raise it. */
    public static final Duration LEASE_MAX = Duration.ofSeconds(2);

    /** The lock table that clients share with each {@code EmbeddedNode}. */
    public static final String DEFAULT_TABLE = "totemic.default";

    /** The setting with which the only node of a cluster waits for such leases at its start. */
    public static final String EXPECTED = "totemic.clients.expected";

    private final CompletableFuture<Locks.Attempt> attempt;
    private final AtomicReference<Caller> request = new AtomicReference<>();

    /** {@code onChange} runs on any thread, and must only pass the news on. */
    public ProxyLock(
            final TableCalls table,
            final String key,
            final Mode mode,
            final Duration timeout,
            final Runnable onChange) {
        attempt = table.acquireUnlimited(table.sender(key, mode, timeout, TableSignal.Origin.CLIENT, request::set));
        final var unused = attempt.thenRun(() -> {
            holder().ifPresent(holder -> holder.onChange(onChange));
            onChange.run();
        });
    }

    private Locks.Attempt answer() {
        return attempt.isCancelled() ? null : attempt.getNow(null);
    }

    private Optional<Caller> holder() {
        return answer() instanceof Locks.Held ? Optional.of(request.get()) : Optional.empty();
    }

    /** Why the client does not get the lock, or must give it up; empty if it has the lock, or still may. */
    public Optional<Locks.NotHeld> refusal() {
        if (answer() instanceof Locks.NotHeld refused) {
            return Optional.of(refused);
        }
        return holder().map(Caller::tenure)
                .filter(tenure -> !tenure.admitsClients())
                .map(tenure -> new Locks.NotHeld(
                        LockTable.Reason.NOT_SERVING,
                        "a node runs a build that does not know clients: upgrade all nodes"));
    }

    /** Empty until the lock is granted. */
    public Optional<Place> token() {
        return holder().map(Caller::token);
    }

    public boolean isLost() {
        return holder().filter(Caller::isLost).isPresent();
    }

    /** For how long from before this call nobody else is granted the lock, unless it is released. */
    public Duration lease() {
        final Caller holder = holder().orElse(null);
        final Caller.Tenure tenure = holder == null ? null : holder.tenure();
        if (tenure == null || !tenure.admitsClients()) {
            return Duration.ZERO;
        }
        final Duration remaining = tenure.lease().remaining();
        if (!tenure.isInForce() || !holder.isHeld()) {
            return Duration.ZERO;
        }

        return remaining.compareTo(LEASE_MAX) < 0 ? remaining : LEASE_MAX;
    }

    /** See {@link LockGrant#downgrade}. */
    public CompletableFuture<?> downgrade() {
        return holder().map(Caller::downgrade).orElse(CompletableFuture.completedFuture(null));
    }

    /** Releases the lock, or withdraws the request. Completes when the cluster has taken note of that, or cannot. */
    public CompletableFuture<?> release() {
        attempt.cancel(false);
        holder().ifPresent(Caller::release);
        return holder().map(Caller::whenOver).orElse(CompletableFuture.completedFuture(null));
    }
}
