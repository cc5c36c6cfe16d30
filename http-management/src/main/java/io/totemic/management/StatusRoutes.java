/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.status.StatusClient;
import io.totemic.management.status.StatusPage;
import io.totemic.management.status.StatusView;
import java.time.ZoneId;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /cluster/status}: what an operator looks at first. With {@code ?format=text} it is a page for a terminal,
 * with {@code ?format=colour} one with colours.
 */
final class StatusRoutes extends AllDirectives {

    private final ViewQuestion question;
    private final NodeStatus status;

    StatusRoutes(final ViewQuestion question, final NodeStatus status) {
        this.question = question;
        this.status = status;
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("status"),
                () -> get(() -> parameterOptional(
                        "format",
                        format -> Viewer.extract(viewer -> completeWithFuture(question.ask(
                                () -> status.ask(viewer),
                                shown -> answer(shown, format.orElse(StatusClient.JSON))))))));
    }

    private static HttpResponse answer(final StatusView status, final String format) {
        final HttpResponse response = switch (format) {
            case StatusClient.JSON -> JsonAnswers.of(StatusCodes.OK, status);
            case StatusClient.TEXT -> text(StatusPage.of(status, ZoneId.systemDefault(), false));
            case StatusClient.COLOUR -> text(StatusPage.of(status, ZoneId.systemDefault(), true));
            default ->
                JsonAnswers.error(StatusCodes.BAD_REQUEST, "format is " + format + ", must be json, text or colour");
        };
        return response.addHeader(RawHeader.create(StatusClient.LEVEL, status.level()));
    }

    private static HttpResponse text(final String page) {
        return HttpResponse.create().withStatus(StatusCodes.OK).withEntity(ContentTypes.TEXT_PLAIN_UTF8, page);
    }
}
