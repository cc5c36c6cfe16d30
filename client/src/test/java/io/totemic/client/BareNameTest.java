/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.NamePrefix;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A client with a prefix asks its node before it creates a state whose name was written without that prefix. */
final class BareNameTest {
    private PlayedNode node;
    private TotemicClient client;

    private void start(final int version, final Answer toCheck) {
        node = new PlayedNode(version);
        node.answers = call -> call instanceof SessionCall.CheckName ? toCheck : new Answer.AtPlace(new Place(1, 1));
        client = TotemicClient.over(node, "client", Limits.SESSION_TIMEOUT, NamePrefix.of("billing/"));
    }

    private CompletableFuture<?> publishTo(final String topic) {
        final CompletableFuture<?> done =
                client.topic(topic, String.class).publish("a", "b").toCompletableFuture();
        node.runFor(Duration.ofSeconds(1));
        return done;
    }

    @Test
    void shouldCreateNothingUntilTheNameIsWrittenInFull() {
        start(Call.VERSION, Refusal.PREFIX_HIDES_STATE.because("it would hide news"));

        assertThatThrownBy(() -> publishTo("news").getNow(null)).hasMessageContaining("it would hide news");
        assertThat(node.received(TopicCall.Publish.class)).isEmpty();

        assertThat(publishTo("../news")).isCompleted();
        assertThat(publishTo("billing/news")).isCompleted();
        assertThat(publishTo("news")).isCompleted();
        assertThat(node.received(SessionCall.CheckName.class))
                .containsExactly(new SessionCall.CheckName(StateName.parse("topic/billing/news"), "news"));
    }

    @Test
    void shouldAskOnlyOnce() {
        start(Call.VERSION, new Answer.Done());

        assertThat(publishTo("news")).isCompleted();
        assertThat(publishTo("news")).isCompleted();
        assertThat(node.received(SessionCall.CheckName.class)).hasSize(1);
    }

    @Test
    @MixedWith(Level.V0_6)
    void shouldNotAskANodeOfThePreviousRelease() {
        start(8, new Answer.Done());

        assertThat(publishTo("news")).isCompleted();
        assertThat(node.received(SessionCall.CheckName.class)).isEmpty();
    }
}
