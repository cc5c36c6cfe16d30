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
import io.totemic.clientprotocol.Refusal;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Which calls a client sends again, and which it must not. */
final class LaneTest {

    private static final Place PLACE = new Place(1, 1);
    private static final Duration A_WHILE = Duration.ofSeconds(2);

    private final PlayedNode node = new PlayedNode(Call.VERSION);
    private final SharedMap<String, String> map = TotemicClient.over(node).map("stock", String.class, String.class);

    private static void assertFailed(final CompletionStage<?> call, final String beginning) {
        assertThatThrownBy(() -> call.toCompletableFuture().getNow(null))
                .cause()
                .hasMessageStartingWith(beginning);
    }

    @Test
    void shouldRepeatAWriteThatWasCertainlyNotMade() {
        node.answers = call -> Refusal.NODE_BUSY.because("busy");
        final var put = map.put("a", "b");
        node.runFor(A_WHILE);
        node.answers = call -> new Answer.Written(PLACE, false, null);
        node.runFor(A_WHILE);

        assertThat(put).isCompletedWithValue(PLACE);
    }

    @Test
    void shouldRepeatAWriteWhoseOutcomeIsUnknownUnderItsNumber() {
        node.answers = call -> call instanceof MapCall.Write ? null : new Answer.Done();
        final var put = map.put("a", "b");
        node.runFor(ClientBuilder.TIMEOUT.plus(A_WHILE));

        assertFailed(put, "UNKNOWN");
        final List<MapCall.Write> sent = node.received(MapCall.Write.class);
        assertThat(sent)
                .hasSizeGreaterThan(1)
                .extracting(write -> write.once().number())
                .containsOnly(sent.get(0).once().number());
    }

    @Test
    void shouldNeitherRepeatNorOvertakeAnUnknownWriteThatHasNoNumber() {
        node.answers = call -> null;
        node.runFor(A_WHILE);
        final var first = map.destroy();
        final var second = map.put("a", "c");
        map.get("a");
        node.runFor(A_WHILE);

        assertFailed(first, "UNKNOWN");
        assertFailed(second, "NOT_READY");
        assertThat(node.received(MapCall.Destroy.class)).hasSize(1);
        assertThat(node.received(MapCall.Write.class)).isEmpty();
        assertThat(node.received(MapCall.Get.class)).hasSizeGreaterThan(1);
    }

    @Test
    void shouldNameTheLastObstacleAtTheTimeout() {
        node.answers = call -> Refusal.STATE_NOT_OPEN.because("nobody has opened it");
        final var put = map.put("a", "b");
        node.runFor(ClientBuilder.TIMEOUT.plus(A_WHILE));

        assertFailed(put, "NOT_READY: nobody has opened it");
    }

    @Test
    void shouldNotSendAWriteThatWasCancelled() {
        map.put("a", "b").toCompletableFuture().cancel(false);
        node.runFor(A_WHILE);

        assertThat(node.received(MapCall.Write.class)).isEmpty();
    }
}
