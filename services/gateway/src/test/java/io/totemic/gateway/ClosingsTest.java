/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.SessionCall;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ClosingsTest {

    private final Closings closings = new Closings();
    private final CompletableFuture<Answer> outcome = new CompletableFuture<>();
    private final Question question =
            new Question(new SessionCall.CloseSession("s", null), Rights.ALL, () -> "", new CompletableFuture<>());

    @Test
    void shouldAnswerAsSoonAsTheStatesHaveConfirmed() {
        closings.add(question, outcome, 0);
        assertThat(question.answer()).isNotDone();

        outcome.complete(new Answer.Done());
        assertThat(question.answer()).isCompletedWithValue(new Answer.Done());

        closings.onTick(1);
        assertThat(closings.isIdle()).isTrue();
    }

    @Test
    void shouldSendTheClientElsewhereIfTheStatesStaySilent() {
        closings.add(question, outcome, 0);
        closings.onTick(Limits.WAIT_MAX.toNanos() - 1);
        assertThat(question.answer()).isNotDone();
        assertThat(closings.isIdle()).isFalse();

        closings.onTick(Limits.WAIT_MAX.toNanos());

        assertThat(question.answer().thenApply(answer -> ((Answer.NotDone) answer).code()))
                .isCompletedWithValue("STATE_NOT_SERVING");
        assertThat(closings.isIdle()).isTrue();
    }
}
