/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LockLostException;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.simulation.junit.LocalCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
@Timeout(120)
final class TotemicLockProviderTest {

    private static final Duration HOUR = Duration.ofHours(1);

    /** So that a test can delay the map by not opening it on one node. */
    private static final Config NOT_KEEPING = ConfigFactory.parseString("totemic.replicas.keep = off");

    @RegisterExtension
    final LocalCluster cluster = LocalCluster.ofNodes(3).withConfig(NOT_KEEPING);

    private List<TotemicLockProvider> providers;

    private Optional<SimpleLock> lock(
            final int node, final String name, final Duration atMost, final Duration atLeast) {
        return providers.get(node - 1).lock(new LockConfiguration(Instant.now(), name, atMost, atLeast));
    }

    private Optional<SimpleLock> lock(final int node, final String name) {
        return lock(node, name, HOUR, Duration.ZERO);
    }

    private void awaitFree(final String name) throws InterruptedException {
        awaitUntil(() -> lock(2, name).isPresent());
    }

    private void openProviders() {
        providers = cluster.nodes().stream()
                .map(node -> new TotemicLockProvider(node.totemic()))
                .toList();
        lock(1, "first").orElseThrow().unlock();
    }

    @Test
    void shouldSkipAtOnceWithoutQuorumAndNotRunLater() throws Exception {
        openProviders();
        final SimpleLock running = lock(3, "running").orElseThrow();
        cluster.isolate(3);
        awaitUntil(() -> cluster.node(3)
                        .totemic()
                        .quorum()
                        .status()
                        .toCompletableFuture()
                        .get()
                        .verdict()
                        .state()
                == QuorumVerdict.State.NOT_QUORATE);
        final long beganNs = System.nanoTime();
        assertThat(lock(3, "job", HOUR, HOUR)).isEmpty();
        running.unlock();
        assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isLessThan(Duration.ofSeconds(2));

        cluster.heal();
        awaitFree("running");
        assertThat(lock(2, "job")).as("node 3 has left no claim").isPresent();
    }

    /** The map begins only when the last node opens it, so the grant comes late. */
    @Test
    void shouldNotUseAGrantThatComesAfterLockAtLeastFor() throws Exception {
        providers = new ArrayList<>(List.of(
                new TotemicLockProvider(cluster.node(1).totemic()),
                new TotemicLockProvider(cluster.node(2).totemic())));
        assertThat(lock(1, "job", HOUR, Duration.ofMillis(300))).isEmpty();
        providers.add(new TotemicLockProvider(cluster.node(3).totemic()));
        lock(1, "first").orElseThrow().unlock();
        awaitFree("job");

        // The node does not know yet that it is cut off, so it sends its claim.
        cluster.isolate(1);
        assertThat(lock(1, "sent", HOUR, Duration.ofMillis(300))).isEmpty();
        cluster.heal();
        awaitUntil(() -> lock(1, "back").isPresent());
        awaitFree("sent");
    }

    @Test
    void shouldRunAJobWhoseLockAtLeastForIsShorterThanAWrite() throws Exception {
        openProviders();
        assertThat(lock(1, "job", HOUR, Duration.ofNanos(100_000))).isPresent();
    }

    @Test
    void shouldEndALockAtLockAtMostForWhileItsNodeRuns() throws Exception {
        openProviders();
        final SimpleLock overdue =
                lock(1, "job", Duration.ofMillis(50), Duration.ZERO).orElseThrow();
        Thread.sleep(400);
        assertThat(lock(1, "job")).isPresent();
        assertThat(overdue.extend(HOUR, Duration.ZERO)).isEmpty();
        assertThat(lock(2, "job")).isEmpty();
    }

    @Test
    void shouldKeepTheContractOfShedLockThroughAPartition() throws Exception {
        providers = cluster.nodes().stream()
                .map(node -> new TotemicLockProvider(node.totemic()))
                .toList();
        lock(1, "job").orElseThrow().unlock();
        final SimpleLock running = lock(3, "job").orElseThrow();
        assertThat(lock(3, "job")).as("not reentrant").isEmpty();

        final Duration second = Duration.ofSeconds(1);
        final long beganNs = System.nanoTime();
        assertThat(lock(1, "extended", second, Duration.ZERO).orElseThrow().extend(HOUR, Duration.ZERO))
                .isPresent();
        final SimpleLock overdue = lock(1, "overdue", second, Duration.ZERO).orElseThrow();
        lock(1, "short", HOUR, second).orElseThrow().unlock();
        awaitFree("short");
        assertThat(System.nanoTime() - beganNs).isGreaterThan(second.toNanos());
        awaitFree("overdue");
        overdue.unlock();
        assertThat(lock(1, "overdue")).as("its successor keeps it").isEmpty();
        assertThat(lock(2, "extended")).isEmpty();

        Thread.currentThread().interrupt();
        lock(1, "interrupted").ifPresent(SimpleLock::unlock);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(lock(1, "later")).isPresent();
        awaitFree("interrupted");

        final FencedLock plain = cluster.node(3).lock("plain");
        plain.lock();
        cluster.isolate(3);
        assertThat(cluster.node(1).lock("plain").tryLock(1, TimeUnit.MINUTES)).isTrue();
        cluster.node(1).lock("plain").unlock();
        assertThatThrownBy(plain::unlock).isInstanceOf(LockLostException.class);
        assertThat(lock(1, "job")).as("the job may still run on node 3").isEmpty();
        cluster.heal();
        running.unlock();
        awaitFree("job");

        providers.forEach(TotemicLockProvider::close);
        assertThat(lock(1, "closed")).isEmpty();
    }
}
