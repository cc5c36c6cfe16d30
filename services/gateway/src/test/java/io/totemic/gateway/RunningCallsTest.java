/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.OpenState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RunningCallsTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Call WRITE = new QueueCall.CancelJob("mails", false, 2_000L, "s", "a", null);
    private static final Call READ = new QueueCall.CountJobs("mails", false, 2_000L, null, null);

    private record State(boolean isClosed) implements OpenState {
        @Override
        public void close() {}

        @Override
        public CompletionStage<?> whenStopped() {
            return new CompletableFuture<>();
        }
    }

    private final RunningCalls running = new RunningCalls();
    private final CompletableFuture<Answer> outcome = new CompletableFuture<>();
    private final CompletableFuture<Void> interest = new CompletableFuture<>();

    private CompletableFuture<String> codeOf(final Call call, final boolean isClosed) {
        final Question question = new Question(call, Rights.ALL, () -> "", new CompletableFuture<>());
        running.add(question, new ClientRequests.Running(outcome, interest), new State(isClosed), 0);
        return question.answer().thenApply(answer -> ((Answer.NotDone) answer).code());
    }

    @Test
    void shouldGiveASilentStateASecondForItsVerdict() {
        final var write = codeOf(WRITE, false);
        final var read = codeOf(READ, false);
        running.onTick(2 * SECOND_NS);
        assertThat(interest).isCancelled();
        assertThat(write).isNotDone();

        running.onTick(3 * SECOND_NS);
        assertThat(write).isCompletedWithValue("UNKNOWN");
        assertThat(read).isCompletedWithValue("NOT_READY");
    }

    @Test
    void shouldNotRefuseForGoodWhatAnotherNodeMayStillServe() {
        final var ofOpen = codeOf(WRITE, false);
        final var ofClosed = codeOf(WRITE, true);
        outcome.completeExceptionally(new CompletionException(new NotDoneException(Reason.REFUSED, "no")));

        assertThat(ofOpen).isCompletedWithValue("REFUSED");
        assertThat(ofClosed).isCompletedWithValue("STATE_NOT_SERVING");
    }

    @Test
    void shouldWithdrawOnlyTheCallsOfTheSessionThatEnds() {
        assertThat(codeOf(WRITE, false)).isNotDone();
        running.cancelAllOf("another");
        assertThat(interest).isNotDone();

        running.cancelAllOf("s");
        assertThat(interest).isCancelled();
    }
}
