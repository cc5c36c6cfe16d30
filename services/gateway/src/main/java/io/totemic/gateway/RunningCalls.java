/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.OpenState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The calls of clients under way, with their deadlines. Part of the actor; answers come on any thread. */
final class RunningCalls {
    private static final long TIMEOUT_MS = 5_000;

    /** How long a state may take to say what became of a call whose time is over. */
    private static final long VERDICT_NS = TimeUnit.SECONDS.toNanos(1);

    private record Running(Question question, Call.ToState call, Future<?> interest, long deadlineNs) {
        void giveUp() {
            question.refuse(
                    call.mayChange() ? Reason.UNKNOWN : Reason.NOT_READY,
                    "the " + call.state().kind().noun() + " has not answered within the timeout");
        }
    }

    private final List<Running> running = new ArrayList<>();

    static long timeoutNs(final Call.ToState call) {
        return TimeUnit.MILLISECONDS.toNanos(Math.max(
                0,
                Math.min(
                        Limits.CALL_TIMEOUT_MAX.toMillis(), Objects.requireNonNullElse(call.timeoutMs(), TIMEOUT_MS))));
    }

    /** Answers the question with the outcome, and cancels its interest when its time is over. */
    void add(
            final Question question,
            final ClientRequests.Running outcome,
            final OpenState state,
            final long arrivedNs) {
        final Call.ToState call = (Call.ToState) question.call();
        final Running added = new Running(question, call, outcome.interest(), arrivedNs + timeoutNs(call));
        running.add(added);
        outcome.answer().whenComplete((answer, failure) -> {
            if (failure == null) {
                question.answer(answer);
            } else if (failure.getCause() instanceof NotDoneException notDone) {
                // Another node may still have the state.
                final boolean hasEnded = notDone.reason() == Reason.REFUSED && state.isClosed();
                question.answer(
                        hasEnded
                                ? Refusal.STATE_NOT_SERVING.because(notDone.explanation())
                                : new Answer.NotDone(notDone.reason(), notDone.explanation()));
            } else {
                added.giveUp();
            }
        });
    }

    void onTick(final long nowNs) {
        running.removeIf(call -> call.question.isAnswered());
        for (final Running call : running) {
            if (nowNs - call.deadlineNs >= VERDICT_NS) {
                call.giveUp();
            }
            if (nowNs - call.deadlineNs >= 0) {
                call.interest.cancel(false);
            }
        }
    }

    /** The calls of this session are not sent any more, unless they are in flight. */
    void cancelAllOf(final String session) {
        running.stream()
                .filter(each -> session.equals(each.call.session()))
                .forEach(each -> each.interest.cancel(false));
    }

    /** The states for which calls are waiting. */
    Stream<StateName> states() {
        return running.stream().map(each -> each.call.state());
    }

    boolean isIdle() {
        return running.isEmpty();
    }
}
