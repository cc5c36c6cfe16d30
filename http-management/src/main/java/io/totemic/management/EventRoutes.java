/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.journal.NodeJournal;
import io.totemic.management.live.EventStreams;
import io.totemic.management.live.JournalEvents;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /cluster/events}: what has happened on the node, with {@code ?after=N} only what has happened after that
 * event. Events are numbered, so a program that asks from time to time misses none, or learns how many. With
 * {@code Accept: text/event-stream}, the response is a stream of server-sent events that can be resumed.
 */
final class EventRoutes extends AllDirectives {

    private static final String NUMBER = "[0-9]{1,18}";

    private final NodeJournal journal;
    private final EventStreams streams;

    EventRoutes(final NodeJournal journal, final EventStreams streams) {
        this.journal = journal;
        this.streams = streams;
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("events"),
                () -> get(() -> parameterOptional(
                        "after",
                        after -> extractRequest(request -> complete(
                                Accepted.by(request).prefers("text/event-stream", "application/json")
                                        ? stream(
                                                lastIdOf(request)
                                                        .or(() -> after)
                                                        .orElse(""),
                                                Viewer.of(request))
                                        : answer(after.orElse("0"), Viewer.of(request)))))));
    }

    /** A browser that connects again repeats its URL, so this header says more than {@code after} does. */
    private static Optional<String> lastIdOf(final HttpRequest request) {
        return request.getHeader("Last-Event-ID").map(HttpHeader::value).filter(id -> !id.isEmpty());
    }

    private HttpResponse answer(final String after, final Viewer viewer) {
        return after.matches(NUMBER)
                ? JsonAnswers.of(StatusCodes.OK, EventsView.of(journal.page(), Long.parseLong(after), viewer))
                : refused(after);
    }

    private HttpResponse stream(final String lastId, final Viewer viewer) {
        return JournalEvents.isId(lastId)
                ? StreamAnswers.of(
                        streams,
                        streams.of(() -> new JournalEvents(
                                journal, entry -> JsonAnswers.text(EventsView.fields(entry, viewer)), lastId)))
                : refused(lastId);
    }

    private static HttpResponse refused(final String after) {
        return JsonAnswers.error(StatusCodes.BAD_REQUEST, "after is " + after + ", must be the number of an event");
    }
}
