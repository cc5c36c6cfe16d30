/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * Bounds what a crowd costs the ring loop: while requests come faster than people and monitoring send them, equal ones
 * share a response for a moment, but never beyond an event in the journal. Safe from any thread.
 */
final class SharedAnswers extends AllDirectives {

    /** So many requests of a period each get a response of their own. */
    static final int FRESH_REQUESTS = 10;

    static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int KEPT_MAX = 32;

    private record Question(Viewer viewer, String uri, String accepted) {}

    private final LongSupplier lastEvent;
    private final LongSupplier nowNs;
    private Map<Question, HttpResponse> kept = new ConcurrentHashMap<>();
    private long beginNs;
    private long event;
    private int requests;

    SharedAnswers(final LongSupplier lastEvent, final LongSupplier nowNs) {
        this.lastEvent = lastEvent;
        this.nowNs = nowNs;
        beginNs = nowNs.getAsLong();
    }

    /** For a route that only shows something; its responses must not be streams. */
    Route of(final Route route) {
        return get(() -> extractRequest(request -> choose(route, request)));
    }

    private synchronized Route choose(final Route route, final HttpRequest request) {
        if (nowNs.getAsLong() - beginNs >= PERIOD_NS || lastEvent.getAsLong() != event) {
            beginNs = nowNs.getAsLong();
            event = lastEvent.getAsLong();
            requests = 0;
            kept = new ConcurrentHashMap<>();
        }
        // A response that is finished after its period goes into a map that nobody reads any more.
        final Map<Question, HttpResponse> ofPeriod = kept;
        final Question key = new Question(
                Viewer.of(request),
                request.getUri().toString(),
                request.getHeader("Accept").map(HttpHeader::value).orElse(""));
        final HttpResponse known = ofPeriod.get(key);
        // Without any event the node has just started, or keeps no journal that would tell of changes.
        if (++requests > FRESH_REQUESTS && known != null && event > 0) {
            return complete(known);
        }
        return mapResponse(
                response -> {
                    if (ofPeriod.size() < KEPT_MAX) {
                        ofPeriod.put(key, response);
                    }
                    return response;
                },
                () -> route);
    }
}
