/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.Totemic;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locks of ShedLock, as entries with a TTL in a durable map. A job cannot be told that it has lost a lock, so an
 * entry outlasts partitions and restarts until {@code lockAtMostFor} is over. No time of day is compared.
 *
 * <p>Safe from any thread. Create one on each node.
 */
public final class TotemicLockProvider implements ExtensibleLockProvider, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("totemic.LOCK");

    /** A TTL is longer by this, and is renewed if its confirmation took longer: the job gets all of its time. */
    private static final Duration ANSWER_MARGIN = Duration.ofSeconds(1);

    private static final int RENEWALS_MAX = 3;
    private static final long SWEEP_INTERVAL_MS = 1_000;

    private final ReplicatedMap<String, String> claims;
    private final String ownPrefix;
    private final AtomicLong numbers = new AtomicLong();

    /** Any other claim of this provider is left over from a call that was interrupted. */
    private final Set<String> wanted = ConcurrentHashMap.newKeySet();

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        final Thread thread = new Thread(task, "totemic-shedlock");
        thread.setDaemon(true);
        return thread;
    });

    /** Opens the map {@code shedlock} on this node. */
    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    public TotemicLockProvider(final Totemic totemic) {
        ownPrefix = "node " + totemic.self() + " " + UUID.randomUUID() + " ";
        claims = ReplicatedMap.open(
                totemic, "shedlock", MapSettings.of(String.class, String.class).durable());
        timer.scheduleWithFixedDelay(this::sweep, SWEEP_INTERVAL_MS, SWEEP_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public Optional<SimpleLock> lock(final LockConfiguration job) {
        final String claim = ownPrefix + numbers.incrementAndGet();
        final long beganNs = System.nanoTime();
        wanted.add(claim);
        final Optional<SimpleLock> lock = write(
                        Write.put(job.getName(), claim).ifAbsent().withLifetime(lifetimeOf(job)))
                .flatMap(revision -> isRecent(beganNs)
                        ? Optional.of(new JobLock(job, claim, revision, beganNs))
                        : renew(job, claim, revision));
        if (lock.isEmpty()) {
            wanted.remove(claim);
        }
        return lock;
    }

    private Optional<SimpleLock> renew(final LockConfiguration job, final String claim, final Place revision) {
        for (int attempt = 0; attempt < RENEWALS_MAX; attempt++) {
            final long beganNs = System.nanoTime();
            if (write(Write.<String, String>touch(job.getName(), lifetimeOf(job))
                            .ifVersion(revision))
                    .isEmpty()) {
                return Optional.empty();
            }
            if (isRecent(beganNs)) {
                return Optional.of(new JobLock(job, claim, revision, beganNs));
            }
        }
        LOG.warn("The lock of job {} is not confirmed: the cluster answers too slowly", job.getName());
        return Optional.empty();
    }

    private static Lifetime lifetimeOf(final LockConfiguration job) {
        return Lifetime.ttl(job.getLockAtMostFor().plus(ANSWER_MARGIN));
    }

    private static boolean isRecent(final long beganNs) {
        return System.nanoTime() - beganNs < ANSWER_MARGIN.toNanos();
    }

    /** Empty unless the change was certainly made. */
    private Optional<Place> write(final Write<String, String> change) {
        try {
            return claims.write(List.of(change)).toCompletableFuture().get();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException e) {
            LOG.warn(
                    "The lock of job {} is not confirmed: {}",
                    change.key(),
                    e.getCause().getMessage());
        }
        return Optional.empty();
    }

    private void sweep() {
        if (claims.local().isServing()) {
            claims.local().forEach((name, entry) -> {
                if (entry.value().startsWith(ownPrefix) && !wanted.contains(entry.value())) {
                    claims.remove(name, entry.version());
                }
            });
        }
    }

    /** The locks of jobs that still run remain until their time is over. */
    @Override
    public void close() {
        timer.shutdownNow();
        sweep();
        claims.closeAsync().toCompletableFuture().join();
    }

    private final class JobLock extends AbstractSimpleLock {
        private final String claim;
        private final Place revision;
        private final long beganNs;

        JobLock(final LockConfiguration job, final String claim, final Place revision, final long beganNs) {
            super(job);
            this.claim = claim;
            this.revision = revision;
            this.beganNs = beganNs;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the TTL and the sweep make up for a failure
        protected void doUnlock() {
            final String name = lockConfiguration.getName();
            final Duration left = lockConfiguration.getLockAtLeastFor().minusNanos(System.nanoTime() - beganNs);
            if (left.isNegative() || left.isZero()) {
                wanted.remove(claim);
                write(Write.<String, String>remove(name).ifVersion(revision));
                return;
            }
            try {
                // A TTL counts whole seconds, so it serves only if this process ends first.
                timer.schedule(
                        () -> {
                            wanted.remove(claim);
                            claims.remove(name, revision);
                        },
                        left.toNanos(),
                        TimeUnit.NANOSECONDS);
            } catch (final RejectedExecutionException closed) {
                return;
            }
            write(Write.<String, String>touch(name, Lifetime.ttl(left)).ifVersion(revision));
        }

        @Override
        protected Optional<SimpleLock> doExtend(final LockConfiguration longer) {
            return renew(longer, claim, revision);
        }
    }
}
