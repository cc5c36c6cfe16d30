/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** What a keeper holds for the consumers of its clients, and how it tells them of jobs. */
@Tag("full")
@Tag("virtual")
final class RestingConsumersTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private SimulatedCluster cluster;
    private WorkQueue<String> producer;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3).start().awaitOneRing();
        producer = cluster.client(1).totemic().queue("scans", String.class);
        cluster.await(producer.counts(), A_WHILE);
    }

    @SimulatedTest(seeds = 2)
    void shouldGiveAnIdleConsumerItsJobAtOnceAlsoAfterAMove(final SimulatedCluster given) {
        start(given);
        final List<String> done = new ArrayList<>();
        cluster.client(2, 3).totemic().queue("scans", String.class).consume(1, job -> done.add(job.value()));

        for (final String job : List.of("first", "second", "third", "after the move")) {
            if (job.equals("after the move")) {
                cluster.kill(2);
            }
            // Longer than a keeper waits for a consumer that does not ask, and out of step with the heartbeats.
            cluster.runFor(Duration.ofMillis(20_330));
            cluster.await(producer.put(job), A_WHILE);
            cluster.runFor(Duration.ofMillis(150));
            assertThat(done).endsWith(job);
        }
        assertThat(done).hasSize(4);
    }
}
