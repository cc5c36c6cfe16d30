/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.Reason;
import io.totemic.queue.Redelivery;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.TopicStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client beside nodes of each version of the protocol. */
final class VersionsTest {

    private static final Place PLACE = new Place(1, 1);
    private static final Duration A_WHILE = Duration.ofSeconds(5);

    @ParameterizedTest
    @CsvSource({"1,", "2, s"})
    void shouldSendOnlyTheFieldsThatTheNodeKnows(final int version, final String session) {
        final PlayedNode node = new PlayedNode(version);
        node.answers = call -> new Answer.AtPlace(PLACE);
        final var published =
                TotemicClient.over(node).topic("news", String.class).publish("a", "b");
        node.runFor(A_WHILE);

        assertThat(published).isCompletedWithValue(PLACE);
        assertThat(node.received(TopicCall.Publish.class).get(0).session()).isEqualTo(session);
    }

    @Test
    void shouldRefuseACallThatIsTooNewAndSendItsNeighbours() {
        final PlayedNode node = new PlayedNode(1);
        node.answers = call -> new Answer.Written(PLACE, false, null);
        final var map = TotemicClient.over(node).map("stock", String.class, String.class);
        final var fenced = map.fencedBy("lock", PLACE).put("a", "b").toCompletableFuture();
        final var plain = map.put("a", "c");
        node.runFor(A_WHILE);

        assertThatThrownBy(() -> fenced.getNow(null)).hasMessageContaining("upgrade");
        assertThat(plain).isCompletedWithValue(PLACE);
        assertThat(node.received(MapCall.Write.class)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"2, NO_SUCH_STATE, true", "2, REFUSED, false", "2, OF_A_LATER_NODE, false", "1, , true"})
    void shouldEndASubscriptionByTheCodeWhateverTheWordsAre(
            final int version, final String code, final boolean isEnded) {
        final PlayedNode node = new PlayedNode(version);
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
    void shouldSendNoEmptyNameToANodeThatWouldRefuseItsWholeBatch() {
        final PlayedNode node = new PlayedNode(1);
        final TotemicClient client = TotemicClient.over(node);
        client.election("");
        client.map("", String.class, String.class).put("a", "b");
        client.topic("", String.class).subscribe(From.oldest(), "", (place, key, value) -> {});
        node.runFor(A_WHILE);

        assertThat(node.received).noneMatch(call -> call instanceof Call.Named || call instanceof LockCall.Acquire);
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true"})
    void shouldAskForChangesOnlyIfTheNodeCanTellThem(final int version, final boolean isAsked) {
        final PlayedNode node = new PlayedNode(version);
        node.answers = call -> call instanceof MapCall.Scan scan
                ? new Answer.Entries(PLACE, 0, List.of(), null, scan.since() == null ? null : false, null, null)
                : new Answer.Done();
        final List<Boolean> wholes = new ArrayList<>();

        TotemicClient.over(node)
                .map("stock", String.class, String.class)
                .watchChanges("", PLACE, changes -> wholes.add(changes.isWhole()));
        node.runFor(A_WHILE);

        assertThat(node.received(MapCall.Scan.class))
                .singleElement()
                .matches(scan -> PLACE.equals(scan.since()) == isAsked);
        assertThat(wholes).containsExactly(!isAsked);
    }

    @Test
    void shouldKeepTheSentenceThatClientsOfVersion1Compare() {
        assertThat(new StateName(TopicStore.KIND, "news").absence())
                .isEqualTo("topic news does not exist, or was destroyed");
    }

    @Test
    void shouldExplainEachCodeInTheManual() throws IOException {
        final String page = Files.readString(Path.of("../docs/reference/client-protocol.md"));
        for (final Refusal code : Refusal.values()) {
            assertThat(page).contains("| `" + code + "` | `" + code.because("").reason() + "` |");
        }
    }

    @ParameterizedTest
    @CsvSource({"8, 7,", "7, 8, 3600"})
    void shouldMoveAConsumerWithATimeForRetriesToANodeOfAnotherVersion(
            final int from, final int to, final Integer retryFor) {
        final PlayedNode node = new PlayedNode(from);
        node.resumable = true;
        node.answers = call -> {
            if (call instanceof SessionCall.CheckStates) {
                return new Answer.Checked(1, List.of(), List.of(), null);
            }
            if (call instanceof SessionCall.ResumeSession) {
                return new Answer.SessionOpened("s", 1, 10_000, to, true, null);
            }
            return call instanceof ConsumerCall.TakeJobs
                    ? new Answer.Jobs(0, 1, List.of(), List.of())
                    : new Answer.Done();
        };

        TotemicClient.over(node)
                .queue("mails", String.class)
                .consume(1, Redelivery.RENEWING.withRetriesFor(Duration.ofHours(1)), job -> {});
        node.runFor(A_WHILE);

        node.version = to;
        node.lacksSession = true;
        node.runFor(A_WHILE);

        assertThat(node.received(SessionCall.OpenSession.class)).hasSize(1);
        assertThat(node.received(SessionCall.ResumeSession.class).get(0).consumers())
                .singleElement()
                .extracting(kept -> kept.redelivery().retryFor())
                .isEqualTo(retryFor);
    }
}
