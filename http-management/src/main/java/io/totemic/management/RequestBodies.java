/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.server.CallHandler;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;

/**
 * Takes the bodies of requests within limits of size and time. One that is refused is still read and dropped, because
 * many clients do not look at the response before they have sent everything.
 */
final class RequestBodies {

    /** The longest value of the configuration map in hexadecimal digits, and room for the JSON around it. */
    private static final int KEPT_MAX_BYTES = 40 * 1024;

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private RequestBodies() {}

    /** Continues with the body, or answers with the reason why there is none. */
    static Route read(final Function<byte[], Route> next) {
        return take(KEPT_MAX_BYTES, next, UnaryOperator.identity());
    }

    /** Continues without the body, under the same limits. */
    static Route skip(final Route next) {
        return take(0, none -> next, UnaryOperator.identity());
    }

    /** Answers with {@code refusal}, whatever the body is. */
    static Route refuse(final HttpResponse refusal) {
        // A client that asks before it sends its body is listening already.
        return Directives.extractRequest(request -> request.getHeader("Expect").isPresent()
                ? Directives.complete(refusal.addHeader(Connection.create("close")))
                : take(0, none -> Directives.complete(refusal), problem -> refusal));
    }

    private static Route take(
            final int keptBytes, final Function<byte[], Route> next, final UnaryOperator<HttpResponse> onProblem) {
        return Directives.extractRequestContext(context -> {
            if (context.getRequest().entity().isKnownEmpty()) {
                return next.apply(new byte[0]);
            }
            final ByteArrayOutputStream kept = new ByteArrayOutputStream();
            final CompletionStage<Long> length = context.getRequest()
                    .entity()
                    .withSizeLimit(CallHandler.DROPPED_BYTES_MAX)
                    .getDataBytes()
                    .completionTimeout(PATIENCE)
                    .runFold(
                            0L,
                            (bytes, more) -> {
                                kept.writeBytes(
                                        more.take(keptBytes - kept.size()).toArray());
                                return bytes + more.size();
                            },
                            context.getMaterializer());
            return Directives.onSuccess(
                    length.handleAsync(RequestBodies::problemOf, Runnable::run),
                    problem -> problem.isEmpty()
                            ? next.apply(kept.toByteArray())
                            : Directives.complete(
                                    onProblem.apply(problem.get()).addHeader(Connection.create("close"))));
        });
    }

    private static Optional<HttpResponse> problemOf(final Long lengthBytes, final Throwable failure) {
        if (failure == null && lengthBytes <= KEPT_MAX_BYTES) {
            return Optional.empty();
        }
        if (failure == null || failure instanceof EntityStreamSizeException) {
            return Optional.of(JsonAnswers.error(
                    StatusCodes.CONTENT_TOO_LARGE, "the body must have at most " + KEPT_MAX_BYTES + " bytes"));
        }
        return Optional.of(
                failure instanceof TimeoutException
                        ? JsonAnswers.error(
                                StatusCodes.REQUEST_TIMEOUT,
                                "the body must arrive within " + PATIENCE.toSeconds() + " s")
                        : JsonAnswers.error(StatusCodes.BAD_REQUEST, "the body is incomplete or damaged"));
    }
}
