/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.gateway.Gateway;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/** A keeper that stops sends its clients away first. */
@Tag("full")
@Tag("virtual")
final class DismissedClientsTest {

    private static final Duration A_WHILE = Duration.ofSeconds(15);

    @SimulatedTest(seeds = 1)
    void shouldLetTheNodeLeaveSoonAfterTheLastOfACrowdHasGone(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final Gateway gateway = new Gateway(cluster.totemic(1), Optional.empty());
        cluster.runFor(A_WHILE);
        final List<Call> crowd = Collections.nCopies(40, new Call.OpenSession(Call.VERSION, "one of many", 60_000L));
        assertThat(cluster.await(gateway.call(crowd), A_WHILE)).hasOnlyElementsOfType(Answer.SessionOpened.class);

        final CompletableFuture<Void> over = gateway.dismissClients().toCompletableFuture();

        cluster.runFor(Duration.ofSeconds(3));
        assertThat(over).isNotDone();
        cluster.runFor(Duration.ofSeconds(2));
        assertThat(over).isCompleted();
    }
}
