/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.examples.Services;
import io.totemic.examples.idempotency.IdempotentRequests.Answered;
import io.totemic.examples.idempotency.IdempotentRequests.InDoubt;
import io.totemic.examples.idempotency.IdempotentRequests.KeyTaken;
import io.totemic.examples.idempotency.IdempotentRequests.Outcome;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class IdempotentRequestsTest {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration FAIL_OVER = Duration.ofSeconds(30);

    @SimulatedTest(nodes = 3, seeds = 3, systemPerNode = true)
    void shouldPayOnceAndAlwaysGiveThatReceipt(final SimulatedCluster cluster) {
        final List<String> paid = new ArrayList<>();
        final List<Map.Entry<String, String>> receipts = new ArrayList<>();
        final Services<IdempotentRequests> payments = payments(cluster, Duration.ofHours(24));
        payments.repeat(node -> {
            final String key =
                    "order " + (cluster.now().toSeconds() - cluster.random().nextInt(10));
            node.execute(key, "250", () -> {
                        paid.add(key);
                        return CompletableFuture.completedFuture("receipt " + (paid.size() - 1));
                    })
                    .thenAccept(outcome -> {
                        if (outcome instanceof Answered answered) {
                            receipts.add(Map.entry(key, answered.answer()));
                        }
                    });
        });

        payments.disturb();
        final int paidBefore = paid.size();
        payments.failPower();

        assertThat(paid).doesNotHaveDuplicates().hasSizeGreaterThan(Math.max(20, paidBefore));
        assertThat(receipts)
                .hasSizeGreaterThan(paid.size())
                .allMatch(receipt -> receipt.getValue().equals("receipt " + paid.indexOf(receipt.getKey())));
    }

    @SimulatedTest(nodes = 3, seeds = 1, systemPerNode = true)
    void shouldLeaveInDoubtWhatALostNodeHasBegunUntilTheKeyEnds(final SimulatedCluster cluster) {
        final Duration retention = Duration.ofSeconds(40);
        final Services<IdempotentRequests> payments = payments(cluster, retention);
        payments.on(1).execute("order", "250", CompletableFuture::new);

        cluster.runFor(STEP).crash(1);

        assertThat(pay(cluster, payments.on(2), "250")).isEqualTo(new InDoubt());
        assertThat(pay(cluster, payments.on(3), "300")).isEqualTo(new KeyTaken());
        cluster.runFor(retention.plusSeconds(5));
        assertThat(pay(cluster, payments.on(3), "300")).isEqualTo(new Answered("paid 300"));
    }

    private static Outcome pay(final SimulatedCluster cluster, final IdempotentRequests node, final String amount) {
        return cluster.await(
                node.execute("order", amount, () -> CompletableFuture.completedFuture("paid " + amount)), FAIL_OVER);
    }

    private static Services<IdempotentRequests> payments(final SimulatedCluster cluster, final Duration retention) {
        return new Services<>(cluster, STEP, totemic -> new IdempotentRequests(totemic, "payments", retention));
    }
}
