/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The calls that close a lasting session, and wait for its states. A replica may be blocked before this node knows,
 * and a client that is told "done" asks no other node. Part of the actor; answers come on any thread.
 */
final class Closings {

    private record Closing(Question question, long deadlineNs) {}

    private final List<Closing> waiting = new ArrayList<>();

    /** Answers the question with the outcome, or refuses it if the outcome does not come in time. */
    void add(final Question question, final CompletionStage<Answer> outcome, final long arrivedNs) {
        final var _ = outcome.thenAccept(question::answer);
        if (!question.isAnswered()) {
            waiting.add(new Closing(question, arrivedNs + Limits.WAIT_MAX.toNanos()));
        }
    }

    void onTick(final long nowNs) {
        for (final Closing closing : waiting) {
            if (nowNs - closing.deadlineNs >= 0) {
                closing.question.refuse(
                        Refusal.STATE_NOT_SERVING,
                        "the states have not confirmed the end of the session: close the session through another node");
            }
        }
        waiting.removeIf(closing -> closing.question.isAnswered());
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }
}
