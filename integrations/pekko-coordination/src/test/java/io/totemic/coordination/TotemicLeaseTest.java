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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Owners of a lease on one real node. */
@Tag("full")
final class TotemicLeaseTest {

    private static final Config ONE_NODE =
            ConfigFactory.parseString("""
            totemic.cluster.nodelist.node = [ { nodeid = 1, ring0_addr = "127.0.0.1" } ]
            totemic.pekko.lease.lease-operation-timeout = 20 s
            """).withFallback(ConfigFactory.load("three-nodes"));

    private PekkoCluster cluster;
    private Lease ada;

    @BeforeEach
    void start(@TempDir final Path directory) throws SocketException {
        cluster = new PekkoCluster(ONE_NODE, directory);
        cluster.start();
        ada = cluster.node(1).lease("Ada");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Regression: a shard that had stopped while it waited was granted its lease, and kept it for ever. */
    @Test
    void shouldWithdrawARequestThatIsReleased() {
        final Lease ben = cluster.node(1).lease("Ben");
        assertThat(answer(ada.acquire())).isTrue();
        final CompletionStage<Boolean> waiting = ben.acquire();

        ben.release();
        ada.release();

        assertThat(answer(waiting)).isFalse();
        assertThat(answer(ada.acquire())).isTrue();
        assertThat(ben.checkLease()).isFalse();
    }

    @Test
    void shouldNeverBeLostByAShardCoordinator() {
        final Lease lease = LeaseProvider.get(cluster.node(1).system())
                .getLease("shop-singleton-pekko://shop/system/sharding/CartCoordinator", "totemic.pekko.lease", "Ada");
        final CompletableFuture<Boolean> isLost = new CompletableFuture<>();
        final CompletableFuture<Boolean> isOtherLost = new CompletableFuture<>();
        assertThat(answer(lease.acquire(reason -> isLost.complete(true)))).isTrue();
        assertThat(answer(ada.acquire(reason -> isOtherLost.complete(true)))).isTrue();

        cluster.node(1).breakNode();

        assertThat(answer(isOtherLost)).isTrue();
        assertThat(lease.checkLease()).isTrue();
        assertThat(isLost).isNotDone();
    }

    /** Regression: a node that failed told nobody, so its singletons ran on beside their successors. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBeLostWhenItsNodeEnds(final boolean isFailure) {
        final CompletableFuture<Boolean> isLost = new CompletableFuture<>();
        assertThat(answer(ada.acquire(reason -> isLost.complete(true)))).isTrue();

        if (isFailure) {
            cluster.node(1).breakNode();
        } else {
            cluster.node(1).totemic().leave();
        }

        assertThat(answer(isLost)).isTrue();
        assertThat(ada.checkLease()).isFalse();
    }

    private static boolean answer(final CompletionStage<Boolean> stage) {
        return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
    }
}
