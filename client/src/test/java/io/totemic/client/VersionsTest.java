/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.ProtocolVersion;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.Reason;
import io.totemic.map.data.Fence;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client beside nodes of other releases. */
final class VersionsTest {

    private static final Place PLACE = new Place(1, 1);
    private static final Duration A_WHILE = Duration.ofSeconds(5);

    @ParameterizedTest
    @CsvSource({"NO_SUCH_STATE, true", "REFUSED, false", "OF_A_LATER_NODE, false"})
    void shouldEndASubscriptionByTheCodeWhateverTheWordsAre(final String code, final boolean isEnded) {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        node.answers = call -> call instanceof TopicCall.ReadEvents
                ? new Answer.NotDone(Reason.REFUSED, code, "in other words")
                : new Answer.Done();
        TotemicClient.over(node).topic("news", String.class).subscribe(From.oldest(), "", (place, key, value) -> {});
        node.runFor(A_WHILE);
        node.received.clear();
        node.runFor(A_WHILE);

        assertThat(node.received(TopicCall.ReadEvents.class).isEmpty()).isEqualTo(isEnded);
    }

    @Test
    void shouldExplainEachCodeInTheManual() throws IOException {
        final String page = Files.readString(Path.of("../docs/reference/client-protocol.md"));
        for (final Refusal code : Refusal.values()) {
            assertThat(page).contains("| `" + code + "` | `" + code.because("").reason() + "` |");
        }
    }

    @ParameterizedTest
    @CsvSource({"1,", "7, true", "8,"})
    void shouldRefuseAnOutdatedNodeUntilItIsUpgraded(final int version, final Boolean resumable) {
        final PlayedNode node = new PlayedNode(version);
        node.resumable = resumable;
        node.answers = call -> call instanceof TopicCall.Publish ? new Answer.AtPlace(PLACE) : new Answer.Done();
        final TotemicClient client = TotemicClient.over(node);
        final var refused = client.topic("news", String.class).publish("a", "b").toCompletableFuture();
        node.runFor(Duration.ofMinutes(1));

        assertThatThrownBy(() -> refused.getNow(null)).hasMessageContaining("upgrade all nodes to 0.6 first");
        assertThat(node.received).allMatch(SessionCall.OpenSession.class::isInstance);

        node.version = Call.VERSION;
        node.resumable = true;
        node.runFor(Duration.ofSeconds(10));
        assertThat(client.isReady()).isTrue();
    }

    /** Behind one address, node 2 is outdated and answers first, and again and again. */
    @Test
    void shouldMovePastAnOutdatedNodeWithItsSession() {
        final PlayedNode node = new PlayedNode(Call.VERSION);
        final AtomicLong reached = new AtomicLong();
        node.answers = call -> {
            if (call instanceof SessionCall.CheckStates) {
                reached.set(node.received(SessionCall.CheckStates.class).size() <= 3 ? 2 : 3);
                return new Answer.Checked(reached.get(), List.of(), List.of(), null);
            }
            return new Answer.SessionOpened(
                    "s" + reached, reached.get(), 10_000, reached.get() == 2 ? 7 : 8, true, null);
        };
        final TotemicClient client = TotemicClient.over(node);
        node.runFor(A_WHILE);

        node.lacksSession = true;
        node.runFor(A_WHILE);

        assertThat(client.isReady()).isTrue();
        assertThat(node.heartbeat.session()).isEqualTo("s3");
        assertThat(node.received(SessionCall.OpenSession.class)).hasSize(1);
        assertThat(node.received(SessionCall.ResumeSession.class)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"8,", "9, tea"})
    @MixedWith(Level.V0_6)
    void shouldSendTheBareNameOfAFenceOnlyToANodeThatKnowsIt(final int version, final String bareName) {
        final Fence fence = Fence.of("shop/tea", PLACE).formerly("tea", false);

        assertThat(MapCall.FenceField.of(
                                fence, ProtocolVersion.sharedWith(version).orElseThrow())
                        .bareName())
                .isEqualTo(bareName);
    }
}
