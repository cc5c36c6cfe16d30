/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.calls.Callbacks;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.Locks.NotHeld;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;

/**
 * A lease of Pekko that is a lock of Totemic. Select it by configuration: {@code use-lease = "totemic.pekko.lease"}.
 *
 * <p>The lease is lost as soon as others may be granted it: when its node loses quorum or is cut off. It passes on when
 * its node ends, without a time to live. While there is no quorum, nobody is granted a lease, and attempts fail with
 * {@link LeaseTimeoutException}.
 *
 * <p>The lease of a singleton passes on only when its instance has ended, even if Pekko releases it earlier.
 *
 * <p>A shard coordinator is always granted its lease, and never loses it, because it would take that for a shutdown
 * and stop the shard region of its node for good. The leases of the shards protect the entities.
 *
 * <p>If the Split Brain Resolver asks on a node that was outside the ring with quorum, and would remove nodes of that
 * ring, the node leaves the Pekko cluster instead.
 *
 * <p>Safe from any thread.
 */
public final class TotemicLease extends Lease {

    private static final Pattern OF_SHARD_COORDINATOR =
            Pattern.compile(".*-singleton-.*/system/[^/]+/[^/]+Coordinator");

    private final LeaseSettings settings;
    private final Locks locks;
    private final Executor callbacks;
    private final Duration timeout;
    private final Optional<ResolverGuard> guard;
    private final Optional<LeasedSingleton> singleton;
    private final boolean isOfShardCoordinator;
    private CompletableFuture<Boolean> acquiring;

    private Held held;
    private Consumer<Optional<Throwable>> onLost = reason -> {};

    /** Called by Pekko. */
    public TotemicLease(final LeaseSettings settings, final ExtendedActorSystem system) {
        this.settings = settings;
        final PekkoNode shared = PekkoNode.get(Adapter.toTyped(system));
        locks = shared.locks();
        callbacks = Callbacks.of(Adapter.toTyped(system));
        guard = ResolverGuard.guards(system, settings.leaseName())
                ? Optional.of(new ResolverGuard(system, shared, settings.ownerName()))
                : Optional.empty();
        SingletonFinder.singletonOf(settings.leaseName())
                .ifPresent(name -> shared.node().spawn(SingletonFinder.create(name), "totemic-singleton-finder"));
        isOfShardCoordinator =
                OF_SHARD_COORDINATOR.matcher(settings.leaseName()).matches();
        singleton = isOfShardCoordinator ? Optional.empty() : LeasedSingleton.of(system, settings.leaseName());
        singleton.ifPresent(LeasedSingleton::stopWhenTheNodeLeaves);
        timeout = settings.timeoutSettings().getOperationTimeout();
    }

    @Override
    public LeaseSettings getSettings() {
        return settings;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
        return acquire(reason -> {});
    }

    @Override
    public CompletionStage<Boolean> acquire(final Consumer<Optional<Throwable>> leaseLostCallback) {
        if (isOfShardCoordinator) {
            return CompletableFuture.completedFuture(true);
        }
        final CompletionStage<Boolean> answer = request(leaseLostCallback);
        return guard.isPresent() ? guard.get().screen(answer, this::release) : answer;
    }

    private synchronized CompletionStage<Boolean> request(final Consumer<Optional<Throwable>> leaseLostCallback) {
        onLost = leaseLostCallback;
        if (held != null) {
            return confirm(held, System.nanoTime() + timeout.toNanos());
        }
        if (acquiring == null || acquiring.isDone()) {
            final CompletableFuture<Boolean> result = new CompletableFuture<>();
            final CompletionStage<Attempt> request = locks.acquireWithin(settings.leaseName(), Mode.EXCLUSIVE, timeout);
            acquiring = result;
            final CompletionStage<Boolean> answered = result;
            // If the caller gives up, or releases the lease meanwhile.
            answered.whenComplete(
                    (isGranted, failure) -> request.toCompletableFuture().cancel(false));
            request.thenAccept(attempt -> onAttempt(attempt, result));
            // The table may have answered already, which has cleared the field.
            return result;
        }
        return acquiring;
    }

    /** Whether a lock that was granted is still held. While the ring changes, that is not known. */
    private CompletionStage<Boolean> confirm(final Held granted, final long untilNs) {
        final boolean isHeld = granted.isHeld();
        if (isHeld || System.nanoTime() - untilNs > 0) {
            return CompletableFuture.completedFuture(isHeld);
        }
        return CompletableFuture.runAsync(
                        () -> {}, CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, callbacks))
                .thenCompose(waited -> confirm(granted, untilNs));
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void onAttempt(final Attempt attempt, final CompletableFuture<Boolean> result) {
        synchronized (this) {
            if (acquiring != result) {
                // Released meanwhile.
                if (attempt instanceof Held unwanted) {
                    unwanted.close();
                }
                return;
            }
            acquiring = null;
            held = attempt instanceof Held granted ? granted : null;
        }
        if (attempt instanceof NotHeld refused) {
            refuse(refused, result);
        } else if (attempt instanceof Held granted) {
            if (result.complete(true)) {
                // Only now, because a lease must not be reported as lost before it was granted.
                granted.whenSuspended().thenRun(() -> lose(granted));
            } else {
                release();
            }
        }
    }

    private void refuse(final NotHeld refused, final CompletableFuture<Boolean> result) {
        switch (refused.isTakeoverPending() ? Reason.BUSY : refused.reason()) {
            case BUSY -> result.complete(false);
            case NOT_SERVING ->
                result.completeExceptionally(new LeaseTimeoutException("lease " + settings.leaseName()
                        + " was not granted within " + timeout + ": " + refused.explanation()));
            case FULL -> result.completeExceptionally(new LeaseException("there are too many leases"));
        }
    }

    private void lose(final Held lost) {
        final Consumer<Optional<Throwable>> callback;
        synchronized (this) {
            if (held != lost) {
                return;
            }
            held = null;
            callback = onLost;
        }
        try {
            callback.accept(Optional.empty());
        } finally {
            if (!closeAfterInstance(lost)) {
                lost.close();
            }
        }
    }

    /** Returns false if no instance of a singleton runs under this lease. */
    private boolean closeAfterInstance(final Held lock) {
        final Optional<CompletionStage<Done>> end = singleton.flatMap(LeasedSingleton::endOfInstance);
        end.ifPresent(ended -> ended.thenRun(lock::close));
        return end.isPresent();
    }

    @Override
    public CompletionStage<Boolean> release() {
        final Held released;
        final CompletableFuture<Boolean> withdrawn;
        synchronized (this) {
            released = held;
            held = null;
            withdrawn = acquiring;
            acquiring = null;
        }
        // A shard that stops while it waits for its lease must not be granted it afterwards: nobody would release it.
        if (withdrawn != null) {
            withdrawn.complete(false);
        }
        if (released == null || closeAfterInstance(released)) {
            return CompletableFuture.completedFuture(true);
        }
        return released.release()
                .toCompletableFuture()
                .thenApply(done -> true)
                .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionallyCompose(late -> CompletableFuture.failedFuture(new LeaseTimeoutException(
                        "no quorum to release lease " + settings.leaseName() + " within " + timeout)));
    }

    @Override
    public synchronized boolean checkLease() {
        return isOfShardCoordinator || (held != null && held.isHeld());
    }
}
