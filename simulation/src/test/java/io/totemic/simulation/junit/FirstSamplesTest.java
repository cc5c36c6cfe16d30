/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LockLostException;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The samples that users copy count each confirmed sale, whatever happens between two of their calls. In each gap, the
 * seller stands still until a rival has taken the lock and sold a seat.
 */
@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FirstSamplesTest {

    enum Sample {
        README(3),
        README_OF_RELEASE_0_5(3),
        TUTORIAL(2);

        private final int gaps;

        Sample(final int gaps) {
            this.gaps = gaps;
        }
    }

    @RegisterExtension
    private final LocalCluster cluster = LocalCluster.ofNodes(3);

    private final AtomicLong confirmed = new AtomicLong();

    private static SharedMap<String, Long> seatsOf(final Coordinator totemic) {
        return totemic.map("seats", String.class, Long.class);
    }

    private void sell(final Sample sample, final Coordinator totemic, final Runnable gap) {
        final FencedLock lock = totemic.lock("concert");
        final ConcurrentMap<String, Long> seats = sample == Sample.README
                ? seatsOf(totemic).asMap(lock)
                : seatsOf(totemic).asMap();
        lock.lock();
        try {
            gap.run();
            if (sample == Sample.TUTORIAL) {
                seats.merge("sold", 1L, Long::sum);
            } else {
                final long sold = seats.getOrDefault("sold", 0L);
                gap.run();
                seats.put("sold", sold + 1);
            }
            confirmed.incrementAndGet();
            gap.run();
        } finally {
            lock.unlock();
        }
    }

    private void sellAsRival(final Sample sample) {
        CompletableFuture.runAsync(() -> sell(sample, cluster.node(1), () -> {}), task -> new Thread(task).start())
                .join();
    }

    /** Has a sale interrupted in each gap in turn. */
    private void check(final Sample sample, final Supplier<Coordinator> sellers, final Runnable fault) {
        cluster.nodes().forEach(FirstSamplesTest::seatsOf);
        sellAsRival(sample);
        for (int gap = 0; gap < sample.gaps; gap++) {
            final AtomicInteger gapsLeft = new AtomicInteger(gap);
            try {
                sell(sample, sellers.get(), () -> {
                    if (gapsLeft.getAndDecrement() == 0) {
                        fault.run();
                    }
                });
            } catch (final LockLostException | NotDoneException | IllegalStateException told) {
                assertThat(gapsLeft)
                        .as("the sale has failed before its fault: %s", told)
                        .hasNegativeValue();
            }
            assertThat(seatsOf(cluster.node(2)).asMap()).as("after gap %d", gap).containsEntry("sold", confirmed.get());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldCountEachSaleThroughACut(final Sample sample) {
        check(sample, () -> cluster.node(3), () -> {
            cluster.isolate(3);
            sellAsRival(sample);
            cluster.heal().awaitReady();
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldCountEachSaleOfANodeThatCloses(final Sample sample) {
        check(sample, this::thirdNode, () -> {
            cluster.stop(3);
            sellAsRival(sample);
        });
    }

    private Coordinator thirdNode() {
        if (cluster.nodes().size() < 3) {
            seatsOf(cluster.start(3));
        }
        return cluster.awaitReady().node(3);
    }

    @ParameterizedTest
    @EnumSource
    void shouldCountEachSaleOfAClientThatCloses(final Sample sample) {
        final AtomicReference<TotemicClient> client = new AtomicReference<>();
        check(sample, () -> client.updateAndGet(closed -> cluster.client(3, 2)), () -> {
            client.get().close();
            sellAsRival(sample);
        });
    }
}
