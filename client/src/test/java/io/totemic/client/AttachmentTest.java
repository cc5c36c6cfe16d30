/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AttachmentTest {
    @Test
    void shouldBackOffFromANodeThatIsFullAndStillGetInLater() {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        node.isFull = true;
        node.answers = call -> Refusal.TOO_MANY_SESSIONS.because("no room");
        final TotemicClient client = TotemicClient.over(node);

        node.runFor(Duration.ofMinutes(1));
        assertThat(node.received(SessionCall.OpenSession.class)).hasSizeBetween(12, 24);

        node.isFull = false;
        node.runFor(Duration.ofSeconds(7));
        assertThat(client.isReady()).isTrue();
    }

    @Test
    void shouldLetItsHeartbeatWaitOnANodeThatDoesNotServe() {
        final PlayedNode played = new PlayedNode(Call.VERSION);
        played.isServing = false;
        final var _ = TotemicClient.over(played);

        played.runFor(Duration.ofMillis(1_050));

        assertThat(played.heartbeat.waitMs()).isEqualTo(500);
    }
}
