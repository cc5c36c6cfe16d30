/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.embedded.EmbeddedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Attempts of ShedLock on one real node, whose replicas are held up for a given time. */
@Timeout(60)
@Tag("full")
final class LateGrantTest {

    private static final Duration AT_LEAST = Duration.ofSeconds(2);

    private static final int THREADS = 2;
    private static final Config FEW_THREADS =
            ConfigFactory.parseString("totemic.replica-dispatcher.fork-join-executor.parallelism-max = " + THREADS);

    @Test
    void shouldGiveBackAGrantThatComesInTheLastTenthOfLockAtLeastFor() throws InterruptedException {
        try (EmbeddedNode node = EmbeddedNode.startAlone(FEW_THREADS);
                TotemicLockProvider provider = new TotemicLockProvider(node.totemic())) {
            lock(provider, "first", Duration.ZERO).orElseThrow().unlock();

            holdUpReplicas(node, AT_LEAST.dividedBy(10));
            assertThat(lock(provider, "in time", AT_LEAST)).isPresent();

            holdUpReplicas(node, AT_LEAST.multipliedBy(93).dividedBy(100));
            assertThat(lock(provider, "late", AT_LEAST)).isEmpty();

            // A claim that was kept would last for an hour.
            awaitUntil(() -> lock(provider, "late", Duration.ZERO).isPresent());
        }
    }

    private static Optional<SimpleLock> lock(
            final TotemicLockProvider provider, final String job, final Duration atLeast) {
        return provider.lock(new LockConfiguration(Instant.now(), job, Duration.ofHours(1), atLeast));
    }

    private static void holdUpReplicas(final EmbeddedNode node, final Duration time) throws InterruptedException {
        final Executor replicas =
                node.totemic().system().dispatchers().lookup((DispatcherSelector) ReplicaDispatcher.PROPS);
        final CountDownLatch areTaken = new CountDownLatch(THREADS);
        final Semaphore mayEnd = new Semaphore(0);
        for (int i = 0; i < THREADS; i++) {
            replicas.execute(() -> {
                areTaken.countDown();
                mayEnd.acquireUninterruptibly();
            });
        }
        areTaken.await();
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> mayEnd.release(THREADS));
    }
}
