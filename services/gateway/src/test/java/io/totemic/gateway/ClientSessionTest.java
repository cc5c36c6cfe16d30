/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.EncodedKey;
import io.totemic.map.MapStore;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClientSessionTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final ClientSession.NodeCondition HEALTHY =
            new ClientSession.NodeCondition(true, false, false, Set.of());

    private ClientSession session = open(Optional.empty());

    private static ClientSession open(final Optional<Visit.Identity> lasting) {
        return new ClientSession(
                "s", Rights.ALL, ClientRequests.Session.NONE, lasting, new Watches(null, state -> {}), List.of(), 0);
    }

    private CompletableFuture<Answer> heartbeat(final long waitMs) {
        final SessionCall.Heartbeat call = new SessionCall.Heartbeat("s", waitMs, null);
        final Question question = new Question(call, Rights.ALL, () -> "", new CompletableFuture<>());
        session.onHeartbeat(question, call, 0);
        return question.answer();
    }

    private CompletableFuture<Answer> takeJobs() {
        final Question question = new Question(
                new ConsumerCall.TakeJobs("s", 1, 0, null), Rights.ALL, () -> "", new CompletableFuture<>());
        session.onWaiting(question, new ClientRequests.Waiting(null, () -> false, Answer.Done::new), 0);
        return question.answer();
    }

    private Watches.Watch watch(final long id) {
        return new Watches.Watch(session, id, new StateName(MapStore.KIND, "map"), Bytes.of(new byte[0]), false);
    }

    @Test
    void shouldHoldAHeartbeatBackForFiveSecondsAtMost() {
        final var answer = heartbeat(Long.MAX_VALUE);
        session.review(HEALTHY, 4 * SECOND_NS);
        assertThat(answer).isNotDone();

        session.review(HEALTHY, 5 * SECOND_NS);
        assertThat(answer)
                .isCompletedWithValue(new Answer.Status(
                        1, true, false, List.of(), List.of(), List.of(), null, null, null, null, null));
    }

    @Test
    void shouldAnswerAReplacedHeartbeatWithItsCode() {
        final var first = heartbeat(1_000);
        assertThat(heartbeat(1_000)).isNotDone();

        assertThat(((Answer.NotDone) first.getNow(null)).code()).isEqualTo("HEARTBEAT_REPLACED");
    }

    @Test
    void shouldSayThatAnyKeyMayHaveChangedInsteadOfNotingTooMany() {
        final var answer = heartbeat(1_000);
        final Bytes key = Bytes.of(new byte[1]);
        session.onChanged(watch(1), key, Place.NONE);
        session.onChanged(watch(2), Bytes.of(new byte[20_000]), Place.NONE);
        session.onChanged(watch(2), key, Place.NONE);
        session.review(HEALTHY, 0);

        assertThat(((Answer.Status) answer.getNow(null)).changes())
                .containsExactly(
                        new Answer.Changed(1, List.of(EncodedKey.exactly(key))), new Answer.Changed(2, List.of()));
    }

    @Test
    void shouldNotLetAConsumerKeepASessionAlive() {
        final var answer = takeJobs();
        session.review(HEALTHY, 5 * SECOND_NS);

        assertThat(answer).isCompletedWithValue(new Answer.Done());
        assertThat(session.hasRunOut(9 * SECOND_NS)).isFalse();
        assertThat(session.hasRunOut(10 * SECOND_NS)).isTrue();
    }

    @Test
    void shouldAnswerAllWaitingCallsAtItsEnd() {
        final var answers = List.of(heartbeat(1_000), takeJobs());
        session.end(Visit.Ending.CLOSED);

        assertThat(answers).allMatch(answer -> answer.getNow(null) instanceof Answer.SessionEnded);
    }

    @Test
    void shouldSayInAHeartbeatThatTheNodeIsOverloaded() {
        final var answer = heartbeat(0);

        session.review(new ClientSession.NodeCondition(true, false, true, Set.of()), 0);

        assertThat(((Answer.Status) answer.join()).overloaded()).isTrue();
    }

    @Test
    void shouldAnswerAHeartbeatEarlyOnlyWhenTheNodeStopsOrBeginsToServe() {
        session = open(Optional.of(new Visit.Identity(1, 1, "a", Duration.ofSeconds(10))));
        final var notServing = new ClientSession.NodeCondition(false, false, false, Set.of());
        final var first = heartbeat(1_000);
        session.review(notServing, 0);
        assertThat(((Answer.Status) first.getNow(null)).serving()).isFalse();

        final var second = heartbeat(1_000);
        session.review(notServing, 0);
        assertThat(second).isNotDone();

        session.review(HEALTHY, 0);
        assertThat(((Answer.Status) second.getNow(null)).serving()).isTrue();
    }
}
