/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.async.Reply;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.journal.ServiceMeter;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.Credentials;
import io.totemic.management.server.CallHandler;
import io.totemic.management.server.ConnectionRoom;
import io.totemic.management.server.Occupancy;
import io.totemic.memory.ClientBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;

/**
 * The calls of clients, below {@code /client/}. A request that is refused with a status of 4xx has had no effect. These
 * requests are the most frequent by far, so they do not pass through Pekko's routing. Safe from any thread.
 */
final class ClientRoutes implements CallHandler, AutoCloseable {
    static final String PREFIX = "/client/";

    private static final String BATCH = "batch";
    private static final List<String> HEADERS = List.of(
            "authorization",
            "content-encoding",
            OutdatedClients.HEADER,
            Transport.NODE_HEADER.toLowerCase(Locale.ROOT));

    /** Heartbeats and other short calls are paid for with their connection. */
    private static final int PREPAID_BYTES = 8 * 1024;

    /** The JSON of a longer call or answer would hold up the thread that serves all sockets. */
    private static final int SHORT_BYTES = 16 * 1024;

    private final class Request implements Arrival {
        private final HttpRequest request;
        private final ConnectionRoom room;
        private final String name;
        private final Optional<Rights> rights;
        private final Optional<Forms> forms;
        private final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
        private final CallBody body = new CallBody(budget, account);
        private final Optional<HttpResponse> refusal;

        private Request(final HttpRequest request, final long announcedBytes, final ConnectionRoom room) {
            this.request = request;
            this.room = room;
            name = NodeRoutes.withoutSlash(pathOf(request).substring(PREFIX.length()));
            rights = credentials
                    .rightsOf(request)
                    .or(() -> isWritable && credentials.hasTokenOfOperators(request)
                            ? Optional.of(Rights.OF_OPERATORS)
                            : Optional.empty());
            forms = formsOf(request);
            refusal = denialOf(request, rights.isPresent())
                    .or(() -> refusalOf(request, name))
                    .or(() -> forms.isPresent()
                            ? body.refusalOf(announcedBytes)
                            : error(StatusCodes.BAD_REQUEST, "forms must be plain or typed"));
        }

        @Override
        public boolean isRefused() {
            return refusal.isPresent();
        }

        @Override
        public void add(final ByteString bytes) {
            if (refusal.isEmpty()) {
                body.add(bytes);
            }
        }

        @Override
        public CompletionStage<Reply> answer(final Throwable failure, final Executor forShort) {
            if (refusal.isPresent()) {
                return refuse(refusal.get());
            }
            final CallBody.Outcome outcome = body.outcome(failure);
            if (outcome instanceof CallBody.Whole whole) {
                return CompletableFuture.completedFuture(whole.bytes())
                        .thenComposeAsync(
                                bytes -> make(bytes, forShort), executorFor(whole.bytes().length, Runnable::run))
                        .whenComplete((reply, fault) -> account.close());
            }
            account.close();
            return refuse(((CallBody.Refused) outcome).response());
        }

        private CallRecords.Caller caller() {
            return new CallRecords.Caller(addressOf(request), rights);
        }

        private CompletionStage<Reply> refuse(final HttpResponse response) {
            records.onRefused(caller(), response.status());
            return answerWith(response);
        }

        private CompletionStage<Reply> answerWith(final HttpResponse response) {
            return CompletableFuture.completedFuture(new Reply(response, budget.open(ClientBudget.Use.HTTP)));
        }

        private CompletionStage<Reply> make(final byte[] json, final Executor forShort) {
            final long beganNs = System.nanoTime();
            final boolean isBatch = name.equals(BATCH);
            final List<Call> calls;
            try {
                calls = isBatch ? Gateway.CALLS.decodeCalls(json) : List.of(Gateway.CALLS.decodeCall(name, json));
            } catch (final IOException invalid) {
                return refuse(JsonAnswers.error(StatusCodes.BAD_REQUEST, invalid.getMessage()));
            }
            if (OutdatedClients.haveSent(request, calls, isBatch, forms.orElseThrow())) {
                final HttpResponse refusal = OutdatedClients.refusal();
                records.onRefused(caller(), refusal.status(), OutdatedClients.REASON);
                return answerWith(refusal);
            }
            if (!room.tryToServe(purposeOf(calls))) {
                return refuse(JsonAnswers.error(
                        StatusCodes.TOO_MANY_REQUESTS,
                        "the node has too many calls under way for its budget (totemic.clients.budget)"));
            }
            if (calls.stream().allMatch(ClientRoutes::waitsForNews)) {
                account.close();
            }
            return gateway.orElseThrow()
                    .call(calls, rights.orElseThrow(), () -> addressOf(request))
                    .thenCompose(answers -> CompletableFuture.supplyAsync(
                            () -> {
                                records.onAnswered(caller(), calls, answers, System.nanoTime() - beganNs);
                                return respond(answers, isBatch, forms.orElseThrow());
                            },
                            executorFor(
                                    answers.stream()
                                            .mapToLong(Answer::contentBytes)
                                            .sum(),
                                    forShort)));
        }
    }

    private final ActorSystem<?> system;
    private final Optional<Gateway> gateway;
    private final Credentials credentials;
    private final boolean isWritable;
    private final ClientBudget budget;
    private final CallRecords records;

    /** Without a gateway, all requests are refused. */
    ClientRoutes(
            final ActorSystem<?> system,
            final Optional<Gateway> gateway,
            final AccessSettings access,
            final ClientBudget budget,
            final ServiceMeter meter) {
        this.system = system;
        this.gateway = gateway;
        this.budget = budget;
        credentials = new Credentials(access);
        isWritable = RouteGuard.isWritable(system, access);
        records = new CallRecords(meter);
        meter.readTokensFrom(credentials::usesOfClientTokens);
    }

    /** As the OpenAPI document has them. */
    static List<String> paths() {
        return Stream.concat(Gateway.CALLS.names.stream(), Stream.of(BATCH))
                .map(PREFIX::concat)
                .toList();
    }

    @Override
    public boolean serves(final HttpRequest request) {
        return pathOf(request).startsWith(PREFIX);
    }

    /** A script that appends the path to a URL with a final slash sends two slashes. */
    private static String pathOf(final HttpRequest request) {
        final String path = request.getUri().path();
        return path.startsWith("//") ? path.substring(1) : path;
    }

    @Override
    public List<String> headers() {
        return HEADERS;
    }

    @Override
    public Arrival onHead(final HttpRequest request, final long announcedBytes, final ConnectionRoom room) {
        final Request arrival = new Request(request, announcedBytes, room);
        arrival.rights.ifPresent(any -> room.onToken());
        return arrival;
    }

    private Executor executorFor(final long bytes, final Executor forShort) {
        return bytes <= SHORT_BYTES ? forShort : system.executionContext();
    }

    /** Empty if the query names forms that this node does not know. */
    private static Optional<Forms> formsOf(final HttpRequest request) {
        final List<String> parameters =
                List.of(request.getUri().rawQueryString().orElse("").split("&"));
        if (parameters.contains("raw=true")) {
            return Optional.of(Forms.RAW);
        }
        if (parameters.contains("forms=typed")) {
            return Optional.of(Forms.TYPED);
        }
        return parameters.stream().anyMatch(each -> each.startsWith("forms=") && !each.equals("forms=plain"))
                ? Optional.empty()
                : Optional.of(Forms.PLAIN);
    }

    private static String addressOf(final HttpRequest request) {
        return Credentials.addressOf(request).map(InetAddress::getHostAddress).orElse("");
    }

    private Optional<HttpResponse> denialOf(final HttpRequest request, final boolean hasToken) {
        if (gateway.isEmpty()) {
            return error(
                    StatusCodes.FORBIDDEN,
                    "this node admits no clients: start it with --client-token-file, or in an application with"
                            + " totemic.http.client-token-file (Spring) or withClientTokenFile");
        }
        if (!Credentials.isPrivate(request)) {
            return error(StatusCodes.FORBIDDEN, "clients on other hosts must use HTTPS");
        }
        return hasToken
                ? Optional.empty()
                : error(
                                StatusCodes.UNAUTHORIZED,
                                "the bearer token must be one of those in the node's --client-token-file,"
                                        + " or that of operators if the node is writable")
                        .map(response -> response.addHeader(RawHeader.create("WWW-Authenticate", "Bearer")));
    }

    private Optional<HttpResponse> refusalOf(final HttpRequest request, final String name) {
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
        if (request.getHeader("Content-Encoding")
                .filter(encoding -> !encoding.value().equalsIgnoreCase("identity"))
                .isPresent()) {
            return error(StatusCodes.UNSUPPORTED_MEDIA_TYPE, "the body must not be compressed");
        }
        return Optional.empty();
    }

    private static Optional<HttpResponse> error(final StatusCode status, final String sentence) {
        return Optional.of(JsonAnswers.error(status, sentence));
    }

    private static Occupancy.Purpose purposeOf(final List<Call> calls) {
        if (calls.size() == 1 && keepsSession(calls.get(0))) {
            return Occupancy.Purpose.SESSION;
        }
        return calls.stream().anyMatch(ClientRoutes::waitsForNews) ? Occupancy.Purpose.WAITING : Occupancy.Purpose.WORK;
    }

    private static boolean keepsSession(final Call call) {
        return call instanceof SessionCall.Heartbeat
                || call instanceof SessionCall.ResumeSession
                || call instanceof SessionCall.CloseSession;
    }

    /** These calls keep no more than a few short fields of their body. */
    static boolean waitsForNews(final Call call) {
        return call instanceof SessionCall.Heartbeat
                || call instanceof LockCall.Acquire
                || call instanceof ConsumerCall.TakeJobs;
    }

    /** The memory that an answer takes while it is written. One byte of a value can become 14 bytes of JSON. */
    private static long roomFor(final Answer answer, final Forms forms) {
        final long content = answer.contentBytes();
        return forms == Forms.RAW || content == 0
                ? CallBody.COPIES * content
                : 2 * (content + WireJson.lengthOf(answer, forms));
    }

    private Reply respond(final List<Answer> all, final boolean isBatch, final Forms forms) {
        final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP, PREPAID_BYTES);
        final List<Answer> answers = all.stream()
                .map(answer -> account.tryTake(roomFor(answer, forms), answer instanceof Answer.Status)
                        ? answer
                        : withoutContent(answer))
                .toList();
        final byte[] json =
                isBatch ? WireJson.encodeAnswers(answers, forms) : WireJson.encodeAnswer(answers.get(0), forms);
        account.take(json.length - account.heldBytes());
        return new Reply(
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
                : Refusal.NODE_BUSY.because(ClientBudget.refusalOf("the answer"));
    }

    private static StatusCode statusOf(final Answer answer) {
        return switch (CallRecords.outcomeOf(answer)) {
            case DONE -> StatusCodes.OK;
            case UNMET -> StatusCodes.CONFLICT;
            case SESSION_ENDED -> StatusCodes.GONE;
            case NOT_ALLOWED -> StatusCodes.FORBIDDEN;
            case REFUSED -> StatusCodes.UNPROCESSABLE_CONTENT;
            case FULL -> StatusCodes.INSUFFICIENT_STORAGE;
            case UNAVAILABLE -> StatusCodes.SERVICE_UNAVAILABLE;
            case UNKNOWN, ABANDONED -> StatusCodes.GATEWAY_TIMEOUT;
        };
    }

    @Override
    public void close() {
        gateway.ifPresent(Gateway::close);
    }
}
