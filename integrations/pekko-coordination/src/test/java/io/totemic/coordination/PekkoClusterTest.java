/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real actor systems on loopback, with Pekko Cluster beside Totemic. */
@Tag("full")
final class PekkoClusterTest {

    private static final Config WITHOUT_DOWNING = ConfigFactory.parseMap(
                    Map.of("pekko.cluster.downing-provider-class", ""))
            .withFallback(ConfigFactory.load("three-nodes"));

    @TempDir
    Path directory;

    @Test
    void shouldRemoveThePartWithoutQuorumAndPassOnWhatItHad() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(ConfigFactory.load("three-nodes"), directory)) {
            cluster.start();
            cluster.startActors();
            final PekkoSystem lost = cluster.node(1);
            final List<PekkoSystem> left = cluster.without(List.of(lost));
            final Lease held = lost.lease("Ada");
            final Lease wanted = left.get(0).lease("Ben");
            final AtomicBoolean isLost = new AtomicBoolean();
            cluster.await("the lease is granted", () -> isAcquired(held.acquire(reason -> isLost.set(true))));
            assertThat(isAcquired(wanted.acquire()) && !isLost.get())
                    .as("held by two")
                    .isFalse();

            cluster.cutRing(List.of(lost), left);
            cluster.await("the lease passes on", () -> isAcquired(wanted.acquire()));

            assertThat(isLost).isTrue();
            assertThat(held.checkLease()).isFalse();
            cluster.await("the part without quorum shuts down", lost::hasEnded);
            cluster.awaitAgreement();
            cluster.awaitService(left);
            assertThat(cluster.running()).isEqualTo(left);
            assertThat(wanted.checkLease()).isTrue();
            assertThat(cluster.instances().overlaps()).isEmpty();
        }
    }

    /** A planted split brain: each side removes the other. It shows that overlaps are found, and that leases work. */
    @Test
    void shouldRunOnlyTheSingletonWithoutLeaseTwiceInASplitBrain() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(WITHOUT_DOWNING, directory)) {
            cluster.start();
            cluster.startActors();
            final PekkoSystem oldest = cluster.node(1);
            final List<PekkoSystem> others = cluster.without(List.of(oldest));

            cluster.cut(List.of(oldest), others);
            for (final PekkoSystem other : others) {
                other.cluster().down(oldest.cluster().selfAddress());
                oldest.cluster().down(other.cluster().selfAddress());
            }
            cluster.awaitService(others);

            assertThat(cluster.instances().overlaps())
                    .extracting(Instances.Overlap::name)
                    .containsExactly(PekkoSystem.SINGLETON_WITHOUT_LEASE);
        }
    }

    /** Regression: the singleton and the shard region of the oldest node were never reached again. */
    @Test
    void shouldReachWhatHasLostItsLeaseForAMoment() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(WITHOUT_DOWNING, directory)) {
            cluster.start();
            cluster.startActors();
            final List<PekkoSystem> oldest = List.of(cluster.node(1));

            cluster.cutRing(oldest, cluster.without(oldest));
            cluster.await(
                    "the singleton stops",
                    () -> cluster.instances().nodesOf(PekkoSystem.SINGLETON).isEmpty());
            cluster.heal();

            cluster.awaitService(cluster.running());
            assertThat(cluster.instances().nodesOf(PekkoSystem.SINGLETON)).containsExactly(1);
        }
    }

    /** Regression: a starved node came back, was granted the lease, and its resolver removed three nodes of five. */
    @Test
    void shouldNotLetTheResolverOfAnOutsiderAct() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(WITHOUT_DOWNING, directory)) {
            cluster.start();
            final List<Lease> resolvers =
                    cluster.running().stream().map(PekkoSystem::leaseOfResolver).toList();
            final PekkoSystem outsider = cluster.node(1);
            final List<PekkoSystem> others = cluster.without(List.of(outsider));
            cluster.await(
                    "the table serves", () -> isAcquired(outsider.lease("Ada").acquire()));
            cluster.cutRing(List.of(outsider), others);
            cluster.await(
                    "the others go on",
                    () -> isAcquired(others.get(0).lease("Ben").acquire()));
            cluster.heal();
            cluster.await("it is back", outsider.totemic().replicas()::areServing);

            final CompletableFuture<Boolean> answer = resolvers.get(0).acquire().toCompletableFuture();
            cluster.await("it is answered", answer::isDone);

            assertThat(answer).isCompletedWithValue(false);
            assertThat(cluster.running()).isEqualTo(others);
            cluster.awaitAgreement();
            assertThat(isAcquired(resolvers.get(1).acquire())).isTrue();
        }
    }

    /** An attempt without quorum fails. */
    private static boolean isAcquired(final CompletionStage<Boolean> attempt) {
        return attempt.exceptionally(failure -> false).toCompletableFuture().join();
    }
}
