/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Limits;
import io.totemic.client.wire.Refusal;
import io.totemic.client.wire.Transport;
import io.totemic.client.wire.WireJson;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.Credentials;
import io.totemic.memory.ClientBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;

/**
 * The calls of clients, below {@code /client/}. A request that is refused with a status of 4xx has had no effect. These
 * requests are the most frequent by far, so they do not pass through Pekko's routing. Safe from any thread.
 */
final class ClientRoutes implements AutoCloseable {
    static final String PREFIX = "/client/";

    private static final String BATCH = "batch";
    private static final Duration BODY_WITHIN = Duration.ofSeconds(10);

    /** Heartbeats and other short calls are paid for with their connection. */
    private static final int PREPAID_BYTES = 8 * 1024;

    /** A body and an answer take up to so many times their length while they are converted. */
    private static final int COPIES = 4;

    /** As JSON, a control character takes six bytes. */
    private static final int READABLE_COPIES = 12;

    private final ActorSystem<?> system;
    private final Optional<Gateway> gateway;
    private final Credentials credentials;
    private final ClientBudget budget;
    private final RequestBudget responses;

    /** Without a gateway, all requests are refused. */
    ClientRoutes(
            final ActorSystem<?> system,
            final Optional<Gateway> gateway,
            final AccessSettings access,
            final ClientBudget budget) {
        this.system = system;
        this.gateway = gateway;
        this.budget = budget;
        credentials = new Credentials(access);
        responses = new RequestBudget(system, budget);
    }

    /** As the OpenAPI document has them. */
    static List<String> paths() {
        return Stream.concat(Gateway.CALLS.names.stream(), Stream.of(BATCH))
                .map(PREFIX::concat)
                .toList();
    }

    static boolean serves(final HttpRequest request) {
        return pathOf(request).startsWith(PREFIX);
    }

    /** A script that appends the path to a URL with a final slash sends two slashes. */
    private static String pathOf(final HttpRequest request) {
        final String path = request.getUri().path();
        return path.startsWith("//") ? path.substring(1) : path;
    }

    CompletionStage<HttpResponse> answer(final HttpRequest request) throws Exception {
        final String name = NodeRoutes.withoutSlash(pathOf(request).substring(PREFIX.length()));
        final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
        final Optional<Rights> rights = credentials.rightsOf(request);
        final Optional<HttpResponse> refusal =
                denialOf(request, rights.isPresent()).or(() -> refusalOf(request, name, account));
        if (refusal.isPresent()) {
            return RequestBodies.refuse(refusal.get()).handler(system).apply(request);
        }
        final boolean isRaw =
                request.getUri().rawQueryString().filter("raw=true"::equals).isPresent();
        final CompletionStage<HttpEntity.Strict> body = request.entity() instanceof HttpEntity.Strict strict
                ? CompletableFuture.completedFuture(strict)
                : request.entity().toStrict(BODY_WITHIN.toMillis(), Limits.BODY_BYTES_MAX, system);
        return body.handleAsync(
                        (whole, failure) -> failure == null
                                ? make(
                                        name,
                                        whole.getData().toArray(),
                                        isRaw,
                                        rights.orElseThrow(),
                                        () -> addressOf(request))
                                : CompletableFuture.completedFuture(JsonAnswers.error(
                                                StatusCodes.REQUEST_TIMEOUT,
                                                "the body must arrive within " + BODY_WITHIN.toSeconds() + " s")
                                        .addHeader(Connection.create("close"))),
                        Runnable::run)
                .thenCompose(response -> response)
                .whenComplete((response, failure) -> account.close());
    }

    private static String addressOf(final HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .map(InetAddress::getHostAddress)
                .orElse("");
    }

    private Optional<HttpResponse> denialOf(final HttpRequest request, final boolean hasToken) {
        if (gateway.isEmpty()) {
            return error(StatusCodes.FORBIDDEN, "this node admits no clients: start it with --client-token-file");
        }
        if (!Credentials.isPrivate(request)) {
            return error(StatusCodes.FORBIDDEN, "clients on other hosts must use HTTPS");
        }
        return hasToken
                ? Optional.empty()
                : error(
                                StatusCodes.UNAUTHORIZED,
                                "the bearer token must be one of those in the node's --client-token-file")
                        .map(response -> response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer")));
    }

    private Optional<HttpResponse> refusalOf(
            final HttpRequest request, final String name, final ClientBudget.Account account) {
        if (!name.equals(BATCH) && !Gateway.CALLS.names.contains(name)) {
            return error(StatusCodes.NOT_FOUND, "there is no such call; available are " + String.join(", ", paths()));
        }
        if (!request.method().equals(HttpMethods.POST)) {
            return error(StatusCodes.METHOD_NOT_ALLOWED, "only POST is allowed here")
                    .map(response -> response.addHeader(RawHeader.create("Allow", "POST")));
        }
        if (request.getHeader(Transport.NODE_HEADER)
                .filter(wanted -> !wanted.value().equals(gateway.orElseThrow().node()))
                .isPresent()) {
            return error(
                    StatusCodes.MISDIRECTED_REQUEST,
                    "this is node " + gateway.orElseThrow().node() + ": try another connection");
        }
        final long mostBytes = Math.min(Limits.BODY_BYTES_MAX, budget.mostBytes(ClientBudget.Use.HTTP) / COPIES);
        final long bytes = request.entity().getContentLengthOption().orElse(mostBytes);
        if (bytes > mostBytes) {
            return error(StatusCodes.CONTENT_TOO_LARGE, "the body must have at most " + mostBytes + " bytes");
        }
        if (!account.tryTake(COPIES * bytes)) {
            budget.onRefused("the call of a client");
            return error(StatusCodes.TOO_MANY_REQUESTS, "the budget for clients has no room for this call");
        }
        return Optional.empty();
    }

    private static Optional<HttpResponse> error(final StatusCode status, final String sentence) {
        return Optional.of(JsonAnswers.error(status, sentence));
    }

    private CompletionStage<HttpResponse> make(
            final String name,
            final byte[] body,
            final boolean isRaw,
            final Rights rights,
            final Supplier<String> address) {
        final boolean isBatch = name.equals(BATCH);
        final List<Call> calls;
        try {
            calls = isBatch ? Gateway.CALLS.decodeCalls(body) : List.of(Gateway.CALLS.decodeCall(name, body));
        } catch (final IOException invalid) {
            return CompletableFuture.completedFuture(JsonAnswers.error(StatusCodes.BAD_REQUEST, invalid.getMessage()));
        }
        return gateway.orElseThrow()
                .call(calls, rights, address)
                .thenApplyAsync(answers -> respond(answers, isBatch, isRaw), system.executionContext());
    }

    private HttpResponse respond(final List<Answer> all, final boolean isBatch, final boolean isRaw) {
        final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
        final int copies = isRaw ? COPIES : READABLE_COPIES;
        final List<Answer> answers = all.stream()
                .map(answer -> account.tryTake(copies * answer.contentBytes(), answer instanceof Answer.Status)
                        ? answer
                        : withoutContent(answer))
                .toList();
        final byte[] json =
                isBatch ? WireJson.encodeAnswers(answers, isRaw) : WireJson.encodeAnswer(answers.get(0), isRaw);
        account.take(json.length - account.heldBytes());
        return responses.whileSent(
                HttpResponse.create()
                        .withStatus(isBatch ? StatusCodes.OK : statusOf(answers.get(0)))
                        .withEntity(ContentTypes.APPLICATION_JSON, ByteString.fromArrayUnsafe(json)),
                account);
    }

    /** Of the answers that carry entries, only that of a write that was made stands for a change. */
    private Answer withoutContent(final Answer answer) {
        budget.onRefused("the answer to a client");
        return answer instanceof Answer.Written written
                ? new Answer.Written(written.version(), false, null)
                : Refusal.NODE_BUSY.because(
                        "the budget for clients has no room for the answer (totemic.clients.budget)");
    }

    private static StatusCode statusOf(final Answer answer) {
        if (answer instanceof Answer.NotDone notDone) {
            return switch (notDone.reason()) {
                case UNKNOWN -> StatusCodes.GATEWAY_TIMEOUT;
                case NOT_QUORATE, NOT_READY, FORGOTTEN -> StatusCodes.SERVICE_UNAVAILABLE;
                case FULL -> StatusCodes.INSUFFICIENT_STORAGE;
                case REFUSED ->
                    Refusal.NOT_ALLOWED.name().equals(notDone.code())
                            ? StatusCodes.FORBIDDEN
                            : StatusCodes.UNPROCESSABLE_CONTENT;
            };
        }
        if (answer instanceof Answer.SessionEnded) {
            return StatusCodes.GONE;
        }
        return answer instanceof Answer.Unmet || answer instanceof Answer.StaleToken
                ? StatusCodes.CONFLICT
                : StatusCodes.OK;
    }

    @Override
    public void close() {
        gateway.ifPresent(Gateway::close);
    }
}
