/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.journal.HostConditions;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code GET /cluster/links}: how this node gets on with the others, and which links fail. */
final class LinkRoutes extends AllDirectives {

    private final ViewQuestion question;
    private final HostConditions host;

    LinkRoutes(final ViewQuestion question, final HostConditions host) {
        this.host = host;
        this.question = question;
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("links"),
                () -> get(() -> completeWithFuture(
                        question.ask(view -> JsonAnswers.of(StatusCodes.OK, LinksView.of(view, host.links()))))));
    }
}
