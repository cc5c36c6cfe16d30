/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.totemic.Totemic;
import io.totemic.async.DaemonThreads;
import io.totemic.client.TotemicClient;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Lifetime;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;

/**
 * The locks of ShedLock, as entries with a TTL in a durable map. A job cannot be told that it has lost a lock, so an
 * entry outlasts partitions and restarts until {@code lockAtMostFor} is over. No time of day is compared.
 *
 * <p>An attempt is skipped as soon as the node knows that it has no quorum. A grant that takes longer than 90 % of
 * {@code lockAtLeastFor} is given back, since another node may have run the job for the same firing meanwhile.
 *
 * <p>Safe from any thread. Create one on each node or client.
 */
public final class TotemicLockProvider implements ExtensibleLockProvider, AutoCloseable {

    private static final Logger LOG = NodeLoggers.get("totemic.LOCK");

    /** A TTL is longer by this, and is renewed if its confirmation took longer: the job gets all of its time. */
    private static final Duration ANSWER_MARGIN = Duration.ofSeconds(1);

    private static final int RENEWALS_MAX = 3;
    private static final long SWEEP_INTERVAL_MS = 1_000;

    private static final long QUORUM_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final JobClaims claims;
    private final String ownPrefix;
    private final AtomicLong numbers = new AtomicLong();

    /** Any other claim of this provider is left over from an attempt that was given up. */
    private final Set<String> wanted = ConcurrentHashMap.newKeySet();

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new DaemonThreads("totemic-shedlock"));

    /** Opens the map {@code shedlock} on this node. */
    public TotemicLockProvider(final Totemic totemic) {
        this(new NodeClaims(totemic, JobClaims.MAP));
    }

    /** Uses the map {@code shedlock} of the servers. Attempts are skipped once none has served for five seconds. */
    public TotemicLockProvider(final TotemicClient client) {
        this(new ClientClaims(client));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
    TotemicLockProvider(final JobClaims claims) {
        this.claims = claims;
        timer.setRemoveOnCancelPolicy(true);
        ownPrefix = claims.owner() + " " + UUID.randomUUID() + " ";
        timer.scheduleWithFixedDelay(this::sweep, SWEEP_INTERVAL_MS, SWEEP_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public Optional<SimpleLock> lock(final LockConfiguration job) {
        final String claim = ownPrefix + numbers.incrementAndGet();
        final long beganNs = System.nanoTime();
        final LongSupplier leftNs = new Patience(job, beganNs);
        wanted.add(claim);
        final Optional<Place> revision =
                attempt(Write.put(job.getName(), claim).ifAbsent().withLifetime(lifetimeOf(job)), leftNs);
        final Optional<SimpleLock> lock = revision.flatMap(granted -> isRecent(beganNs)
                ? Optional.of(new JobLock(job, claim, granted, beganNs))
                : renew(job, claim, granted, touch -> attempt(touch, leftNs)));
        if (lock.isEmpty()) {
            wanted.remove(claim);
            revision.ifPresent(granted -> claims.remove(job.getName(), granted));
        }
        return lock;
    }

    /**
     * How much longer a grant counts for an attempt, in nanoseconds. While the map serves, it counts for at least the
     * margin: otherwise a job whose {@code lockAtLeastFor} is shorter than a write would never run.
     */
    private final class Patience implements LongSupplier {
        private final long atLeastNs;
        private final long atMostNs;
        private final long beganNs;
        private boolean wasInterrupted;

        Patience(final LockConfiguration job, final long beganNs) {
            atLeastNs = NANOSECONDS.convert(job.getLockAtLeastFor());
            atMostNs = NANOSECONDS.convert(job.getLockAtMostFor());
            this.beganNs = beganNs;
        }

        @Override
        public long getAsLong() {
            wasInterrupted |= !claims.isServing();
            return limitNs() - (System.nanoTime() - beganNs);
        }

        private long limitNs() {
            // Without lockAtLeastFor any grant may follow another run, so nothing is gained by haste.
            if (atLeastNs == 0) {
                return Math.max(atMostNs, ANSWER_MARGIN.toNanos());
            }
            // A tenth is left for a node whose clock is ahead, and which has therefore run the job earlier.
            final long safeNs = atLeastNs - atLeastNs / 10;
            return wasInterrupted ? safeNs : Math.max(safeNs, ANSWER_MARGIN.toNanos());
        }
    }

    /** Empty unless the change was made, and confirmed in time. The sweep removes a claim that is made later. */
    @SuppressWarnings("FutureReturnValueIgnored") // the sweep makes up for a failure
    private Optional<Place> attempt(final Write<String, String> change, final LongSupplier leftNs) {
        final CompletableFuture<Optional<Place>> answer = claims.write(change).toCompletableFuture();
        final Wait wait = await(answer, leftNs);
        if (wait == Wait.ANSWERED) {
            return resultOf(change, answer);
        }
        answer.thenAccept(made -> made.ifPresent(revision -> claims.remove(change.key(), revision)));
        answer.cancel(false);
        if (wait == Wait.NO_QUORUM) {
            LOG.warn("Job {} is skipped here: this instance has no quorum", change.key());
        } else if (wait == Wait.TOO_LATE) {
            LOG.warn(
                    "Job {} is skipped here: the cluster has not answered in time for its lockAtLeastFor or"
                            + " lockAtMostFor, so another node may have run it",
                    change.key());
        }
        return Optional.empty();
    }

    private enum Wait {
        ANSWERED,
        NO_QUORUM,
        TOO_LATE,
        INTERRUPTED
    }

    /** Waits while the ring changes, but not on a ring without quorum. Each call to the map has a timeout too. */
    private Wait await(final CompletableFuture<?> answer, final LongSupplier leftNs) {
        CompletableFuture<Boolean> lacksQuorum = null;
        while (leftNs.getAsLong() > 0) {
            if (answer.isDone()) {
                return Wait.ANSWERED;
            }
            if (lacksQuorum != null && lacksQuorum.isDone()) {
                if (!lacksQuorum.isCompletedExceptionally() && lacksQuorum.join()) {
                    return Wait.NO_QUORUM;
                }
                lacksQuorum = null;
            }
            if (lacksQuorum == null && !claims.isServing()) {
                lacksQuorum = claims.lacksQuorum().toCompletableFuture();
            }
            try {
                answer.get(Math.min(leftNs.getAsLong(), QUORUM_POLL_NS), NANOSECONDS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return Wait.INTERRUPTED;
            } catch (final ExecutionException | TimeoutException seenAbove) {
                // The next turn of the loop looks at the answer.
            }
        }
        return Wait.TOO_LATE;
    }

    private Optional<SimpleLock> renew(
            final LockConfiguration job,
            final String claim,
            final Place revision,
            final Function<Write<String, String>, Optional<Place>> writer) {
        for (int attempt = 0; attempt < RENEWALS_MAX; attempt++) {
            final long beganNs = System.nanoTime();
            if (writer.apply(Write.<String, String>touch(job.getName(), lifetimeOf(job))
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
    private static Optional<Place> resultOf(
            final Write<String, String> change, final CompletionStage<Optional<Place>> answer) {
        try {
            return answer.toCompletableFuture().get();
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
        claims.sweep((name, entry) -> {
            if (entry.value().startsWith(ownPrefix) && !wanted.contains(entry.value())) {
                claims.remove(name, entry.version());
            }
        });
    }

    /** The locks of jobs that still run remain until their time is over. */
    @Override
    public void close() {
        timer.shutdownNow();
        sweep();
        claims.close();
    }

    /** A TTL counts whole seconds, so it serves only if this process ends first. Otherwise a timer ends the lock. */
    private final class JobLock extends AbstractSimpleLock {
        private final String claim;
        private final Place revision;
        private final long beganNs;
        private final long grantedNs = System.nanoTime();

        /** Decides between the timer and the job, so that no timer removes a lock that was extended. */
        private final AtomicBoolean isSettled = new AtomicBoolean();

        private final Future<?> expiry;

        JobLock(final LockConfiguration job, final String claim, final Place revision, final long beganNs) {
            super(job);
            this.claim = claim;
            this.revision = revision;
            this.beganNs = beganNs;
            expiry = schedule(job.getLockAtMostFor(), () -> {
                if (!isSettled.getAndSet(true)) {
                    giveBack();
                }
            });
        }

        /** Whether the lock was still held. From now on the timer leaves it alone. */
        private boolean settle() {
            expiry.cancel(false);
            return !isSettled.getAndSet(true);
        }

        private void giveBack() {
            wanted.remove(claim);
            claims.remove(lockConfiguration.getName(), revision);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
        protected void doUnlock() {
            final String name = lockConfiguration.getName();
            final Duration left = lockConfiguration.getLockAtLeastFor().minusNanos(System.nanoTime() - beganNs);
            if (!settle() || left.isNegative() || left.isZero()) {
                wanted.remove(claim);
                tell(Write.<String, String>remove(name).ifVersion(revision));
            } else {
                schedule(left, this::giveBack);
                tell(Write.<String, String>touch(name, Lifetime.ttl(left)).ifVersion(revision));
            }
        }

        /** Without quorum the scheduler's thread goes on, and the change is made when quorum returns. */
        private void tell(final Write<String, String> change) {
            final CompletableFuture<Optional<Place>> answer =
                    claims.write(change).toCompletableFuture();
            if (await(answer, () -> Long.MAX_VALUE) == Wait.ANSWERED) {
                resultOf(change, answer);
            }
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // ends with the timer
        protected Optional<SimpleLock> doExtend(final LockConfiguration longer) {
            final Supplier<Duration> left =
                    () -> lockConfiguration.getLockAtMostFor().minusNanos(System.nanoTime() - grantedNs);
            if (!settle() || left.get().isNegative()) {
                giveBack();
                return Optional.empty();
            }
            final Optional<SimpleLock> extended =
                    renew(longer, claim, revision, touch -> resultOf(touch, claims.write(touch)));
            if (extended.isEmpty()) {
                schedule(left.get(), this::giveBack);
            }
            return extended;
        }

        private Future<?> schedule(final Duration delay, final Runnable task) {
            try {
                return timer.schedule(task, NANOSECONDS.convert(delay), NANOSECONDS);
            } catch (final RejectedExecutionException closed) {
                return CompletableFuture.completedFuture(null);
            }
        }
    }
}
