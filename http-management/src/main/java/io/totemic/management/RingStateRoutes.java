/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.live.RateHistory;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /cluster/ring}: the ring as the protocol sees it. */
final class RingStateRoutes extends AllDirectives {

    private final ViewQuestion question;
    private final NodeParts node;
    private final RateHistory rates;

    RingStateRoutes(final ViewQuestion question, final NodeParts node, final RateHistory rates) {
        this.question = question;
        this.node = node;
        this.rates = rates;
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("ring"),
                () -> get(() ->
                        completeWithFuture(question.ask(this::ring, ring -> JsonAnswers.of(StatusCodes.OK, ring)))));
    }

    private CompletionStage<RingView> ring() {
        return question.offLoop(question.view())
                .thenCombine(
                        question.offLoop(node.timers().get()),
                        (view, timers) ->
                                RingView.of(view, node.journal().meter().token(), rates.latest(), timers));
    }
}
