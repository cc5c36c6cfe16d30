/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.ByteGroup;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.NotSentException;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A multicast whose future completes normally was sent. */
final class MulticastBurstTest {

    private static final int BYTES = 10_000;

    private final List<Integer> delivered = new ArrayList<>();

    private ByteGroup sender(final SimulatedCluster cluster) {
        delivered.clear();
        cluster.await(
                cluster.totemic(2).joinBytes("orders", events -> events.forEach(this::onEvent), Runnable::run, 0),
                Subject.MINUTE);
        return cluster.await(cluster.totemic(1).joinBytes("orders", events -> {}, Runnable::run, 0), Subject.MINUTE);
    }

    private void onEvent(final MemberEvent event) {
        if (event instanceof MemberEvent.Delivered message) {
            delivered.add(ByteBuffer.wrap(message.payload()).getInt());
        }
    }

    private static List<CompletableFuture<SendResult>> burst(final ByteGroup group, final int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> group.multicast(
                                ByteBuffer.allocate(number == 7 ? 3 << 20 : BYTES)
                                        .putInt(number)
                                        .array(),
                                number % 10 == 0 ? SendOptions.SAFE.awaitingDelivery() : SendOptions.AGREED)
                        .toCompletableFuture())
                .toList();
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldSendABurstInItsOrderBeforeItLeaves() {
        Subject.NODE.check((cluster, node) -> {
            final ByteGroup group = sender(cluster);
            final List<CompletableFuture<SendResult>> sent = burst(group, 1_000);

            cluster.await(group.leave(), Subject.MINUTE);
            cluster.runFor(Duration.ofSeconds(1));

            assertThat(sent).allMatch(each -> each.join().isAccepted());
            assertThat(delivered).isEqualTo(IntStream.range(0, 1_000).boxed().toList());
            assertThatThrownBy(() -> cluster.await(group.multicast(new byte[4]), Subject.MINUTE))
                    .hasRootCauseInstanceOf(NotSentException.class);
        });
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldFailExactlyThoseThatItDoesNotSend() {
        Subject.NODE.check((cluster, node) -> {
            final List<CompletableFuture<SendResult>> sent = burst(sender(cluster), 4_000);

            cluster.runFor(Duration.ofSeconds(10));

            assertThat(sent).allMatch(CompletableFuture::isDone).anyMatch(CompletableFuture::isCompletedExceptionally);
            assertThat(delivered)
                    .isEqualTo(IntStream.range(0, 4_000)
                            .filter(number -> !sent.get(number).isCompletedExceptionally())
                            .boxed()
                            .toList());
        });
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldSendABurstBeforeItsNodeCloses() {
        Subject.NODE.check((cluster, node) -> {
            burst(sender(cluster), 1_000);

            node.close();
            cluster.runFor(Duration.ofSeconds(1));

            assertThat(delivered).hasSize(1_000);
        });
    }

    @Test
    void shouldAnswerAnOfferAtOnce() {
        Subject.NODE.check((cluster, node) -> {
            final ByteGroup group = sender(cluster);
            final List<CompletionStage<SendResult>> offers = IntStream.range(0, 1_000)
                    .mapToObj(number -> group.offer(new byte[BYTES]))
                    .toList();

            assertThat(offers)
                    .map(offer -> cluster.await(offer, Subject.MINUTE))
                    .contains(SendResult.TryAgain.INSTANCE);
        });
    }
}
