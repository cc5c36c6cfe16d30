/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.queue.data.RetryPolicy;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that never has jobs. */
final class ClientConsumerTest {

    @Test
    void shouldLeaveTheWaitingToTheHeartbeatsWhileItIsIdle() {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        node.answers = call ->
                call instanceof ConsumerCall.TakeJobs ? new Answer.Jobs(0, 1, List.of(), List.of()) : new Answer.Done();
        TotemicClient.over(node).queue("mails", String.class).consume(1, job -> {});

        node.runFor(Duration.ofMinutes(1));

        assertThat(node.received(ConsumerCall.TakeJobs.class)).hasSize(1);
        assertThat(node.heartbeat.consumers())
                .containsExactly(
                        node.received(ConsumerCall.TakeJobs.class).get(0).consumer());

        node.due = node.heartbeat.consumers();
        node.runFor(Duration.ofMillis(500));

        assertThat(node.received(ConsumerCall.TakeJobs.class))
                .extracting(ConsumerCall.TakeJobs::waitMs)
                .containsExactly(0L, 0L);
    }

    @Test
    void shouldNotWaitForJobsInACallThatMayNeedANewConnection() {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        final TotemicClient client = TotemicClient.over(node);
        node.answers = call -> {
            if (!(call instanceof ConsumerCall.TakeJobs)) {
                return new Answer.Done();
            }
            // Each answer has news, so the consumer is busy from the second on.
            final int taken = node.received(ConsumerCall.TakeJobs.class).size();
            return taken == 4 ? null : new Answer.Jobs(taken, 1, List.of(), List.of());
        };

        client.queue("mails", String.class).consume(1, job -> {});
        node.runFor(Duration.ofSeconds(1));

        assertThat(node.received(ConsumerCall.TakeJobs.class))
                .extracting(ConsumerCall.TakeJobs::waitMs)
                .startsWith(0L, 0L, 250L, 250L, 0L, 250L);
    }

    @Test
    void shouldSetNoTimeLimitForTheHandlersOfWork() {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        node.answers = call ->
                call instanceof ConsumerCall.TakeJobs ? new Answer.Jobs(0, 1, List.of(), List.of()) : new Answer.Done();

        TotemicClient.over(node).queue("mails", String.class).work(2, job -> {});
        node.runFor(Duration.ofSeconds(1));

        final QueueCall.Consume consume = node.received(QueueCall.Consume.class).get(0);
        assertThat(consume.slots()).isEqualTo(2);
        assertThat(consume.redelivery().ackWait()).isEqualTo(RetryPolicy.UNLIMITED);
    }
}
