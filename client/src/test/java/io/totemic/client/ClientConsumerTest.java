/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that never has jobs. */
final class ClientConsumerTest {

    private final PlayedNode node = new PlayedNode(Call.VERSION);
    private final TotemicClient client = TotemicClient.over(node);

    @Test
    void shouldNotWaitForJobsInACallThatMayNeedANewConnection() {
        node.answers = call -> {
            if (!(call instanceof Call.TakeJobs)) {
                return new Answer.Done();
            }
            final boolean isBroken = node.received(Call.TakeJobs.class).size() == 3;
            return isBroken ? null : new Answer.Jobs(0, 1, List.of(), List.of());
        };

        client.queue("mails", String.class).consume(1, job -> {});
        node.runFor(Duration.ofSeconds(1));

        assertThat(node.received(Call.TakeJobs.class))
                .extracting(Call.TakeJobs::waitMs)
                .startsWith(0L, null, null, 0L, null);
    }
}
