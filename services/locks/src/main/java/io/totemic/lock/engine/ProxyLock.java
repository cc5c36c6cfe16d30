/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.Candidate;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.replicated.Place;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * A request that a node makes for a client. The node passes its certainty on as leases. Safe from any thread.
 * Source: {@code docs/decisions/0112-clients.md}, {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 */
public final class ProxyLock {
    /** The longest lease that the ring has not agreed on. All builds wait this long, so none may ever raise it. */
    public static final Duration LEASE_MAX = Duration.ofSeconds(2);

    /** The setting with which the only node of a cluster waits for such leases at its start. */
    public static final String EXPECTED = "totemic.clients.expected";

    /** The time between the last lease of a session and its end, in which the client can stop its work. */
    private static final Duration TO_STOP = Duration.ofSeconds(1);

    /**
     * The request of a session that is a guest of the table.
     *
     * @param id by which its client knows it on every node
     * @param wasHeld whether an earlier host has granted it
     */
    public record OfGuest(Visit visit, long id, boolean wasHeld) {}

    /** Empty if the node holds the lock as its own. */
    private final Optional<OfGuest> guest;

    private final CompletableFuture<Locks.Attempt> attempt;
    private final AtomicReference<Caller> request = new AtomicReference<>();

    /** {@code onChange} runs on any thread, and must only pass the news on. */
    public ProxyLock(
            final TableCalls table,
            final String key,
            final Mode mode,
            final Duration timeout,
            final Optional<OfGuest> guest,
            final Runnable onChange) {
        this.guest = guest;
        final Function<TableSignal.Call, TableSignal> message =
                call -> guest.<TableSignal>map(of -> new TableSignal.OfGuest(call, of.visit, of.id, of.wasHeld))
                        .orElse(call);
        attempt = table.acquireUnlimited(
                table.sender(key, mode, timeout, TableSignal.Origin.CLIENT, request::set, message));
        final var _ = attempt.thenRun(() -> {
            holder().ifPresent(holder -> holder.onChange(onChange));
            onChange.run();
        });
    }

    /** Whether clients can have locks in the table of this name. */
    static boolean isOpenToClients(final String table) {
        return table.equals(LockEngine.DEFAULT_TABLE)
                || LockEngine.TABLES.groupOf(table).startsWith(Candidate.ELECTIONS.prefix());
    }

    private Locks.Attempt answer() {
        return attempt.isCancelled() ? null : attempt.getNow(null);
    }

    private Optional<Caller> holder() {
        return answer() instanceof Locks.Held ? Optional.of(request.get()) : Optional.empty();
    }

    /** Why the client does not get the lock; empty if it has the lock, or still may. */
    public Optional<Locks.NotHeld> refusal() {
        return answer() instanceof Locks.NotHeld refused ? Optional.of(refused) : Optional.empty();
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
        if (tenure == null) {
            return Duration.ZERO;
        }
        final Duration remaining = tenure.lease().remaining();
        final Duration agreed = Duration.ofNanos(tenure.lease().forClients().leaseNs());
        if (!tenure.isInForce() || !holder.isHeld()) {
            return Duration.ZERO;
        }
        final Duration ofNode = Collections.min(List.of(remaining, LEASE_MAX));
        if (guest.isEmpty()) {
            return ofNode;
        }
        final Visit visit = guest.get().visit;
        final Duration longest = visit.identity().timeout().minus(TO_STOP);
        return visit.isInForce()
                ? Collections.min(List.of(longest, Collections.max(List.of(ofNode, agreed))))
                : Duration.ZERO;
    }

    /** See {@link LockGrant#publish}. Without effect until the lock is granted. */
    public void publish(final String value) {
        holder().ifPresent(holder -> holder.publish(value));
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
