/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.server.CallHandler;
import io.totemic.memory.ClientBudget;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Complete;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.server.RouteResult;
import org.apache.pekko.http.javadsl.server.RouteResults;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Counts the bodies of requests, responses, listeners and downloads against the budget for clients until they have been
 * sent, and answers 503 if there is no room. Safe from any thread.
 */
final class RequestBudget extends AllDirectives {

    static final int DOWNLOADS_MAX = 2;

    /** A response up to this length is paid for with its connection. */
    private static final int PREPAID_BYTES = 8 * 1024;

    /** A response up to this length, such as status or metrics, may use the room for small requests. */
    private static final int SMALL_BYTES = 128 * 1024;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int IN_LINE_MAX = 16;
    private static final int BODY_BYTES = 128 * 1024;

    /** With its connection, which never gives way: listeners must be refused before they take the room of probes. */
    private static final int LISTENER_BYTES = 56 * 1024;

    private static final int DOWNLOAD_BYTES = 1024 * 1024;
    private static final int SLICE_BYTES = 16 * 1024;

    /** A response that nobody has begun to send by then has lost its connection. */
    private static final Duration BEGINS_WITHIN = Duration.ofSeconds(5);

    /** Pekko gives up a request after this time. */
    private static final long TURN_S = 20;

    private final ActorSystem<?> system;
    private final ClientBudget budget;
    private final Semaphore downloads = new Semaphore(DOWNLOADS_MAX);
    private final Semaphore line = new Semaphore(IN_LINE_MAX);
    private CompletionStage<?> lastTurn = CompletableFuture.completedFuture(null);

    RequestBudget(final ActorSystem<?> system, final ClientBudget budget) {
        this.system = system;
        this.budget = budget;
    }

    /** For any route. */
    Route counted(final Route route) {
        return extractRequestEntity(body -> {
            final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP);
            if (!body.isKnownEmpty() && !account.tryTake(BODY_BYTES)) {
                return RequestBodies.refuse(refusal("the body of a request"));
            }
            return mapRouteResultFuture(
                    result -> whenDone(result, account::close), () -> mapResponse(this::counted, () -> route));
        });
    }

    private HttpResponse counted(final HttpResponse response) {
        if (!(response.entity() instanceof HttpEntity.Strict strict)
                || strict.getData().size() <= PREPAID_BYTES) {
            return response;
        }
        final ByteString bytes = strict.getData();
        final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP);
        if (!account.tryTake(bytes.size(), bytes.size() <= SMALL_BYTES)) {
            return refusal("a response of " + bytes.size() + " bytes");
        }
        return whileSent(response, account);
    }

    /** A response with a strict body, which closes the account when it has been sent. */
    HttpResponse whileSent(final HttpResponse response, final ClientBudget.Account account) {
        final HttpEntity.Strict strict = (HttpEntity.Strict) response.entity();
        final ByteString bytes = strict.getData();
        if (bytes.size() <= PREPAID_BYTES) {
            account.close();
            return response;
        }
        // In copied slices, so that the end of the stream says that the client has taken nearly everything.
        final Source<ByteString, NotUsed> slices = Source.fromIterator(() -> IntStream.iterate(
                                0, at -> at < bytes.size(), at -> at + SLICE_BYTES)
                        .mapToObj(at -> ByteString.fromArrayUnsafe(
                                bytes.slice(at, at + SLICE_BYTES).toArray()))
                        .iterator())
                .backpressureTimeout(CallHandler.READS_WITHIN);
        return response.withEntity(
                HttpEntities.create(strict.getContentType(), bytes.size(), slices.via(whenSent(account::close))));
    }

    /** For a route that may answer with a stream of events. */
    Route listener(final Route route) {
        return mapResponse(
                response -> {
                    if (response.entity() instanceof HttpEntity.Strict) {
                        return response;
                    }
                    final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP);
                    return account.tryTake(LISTENER_BYTES)
                            ? response.transformEntityDataBytes(whenSent(account::close))
                            : refusal("a listener");
                },
                () -> route);
    }

    /** For a route that streams a file. It is not asked at all without room, so it never has to take one back. */
    Route download(final Route route) {
        return extractRequest(request -> {
            final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP);
            if (!downloads.tryAcquire()) {
                return complete(refusal("more than " + DOWNLOADS_MAX + " downloads"));
            }
            final AtomicBoolean isOver = new AtomicBoolean();
            final Runnable end = () -> {
                if (!isOver.getAndSet(true)) {
                    account.close();
                    downloads.release();
                }
            };
            if (!account.tryTake(DOWNLOAD_BYTES, true)) {
                end.run();
                return complete(refusal("a download"));
            }
            return mapRouteResultFuture(
                    result -> result.whenCompleteAsync(
                                    (any, failure) -> {
                                        if (failure != null) {
                                            end.run();
                                        }
                                    },
                                    Runnable::run)
                            .thenApply(answer -> endingWith(answer, end)),
                    () -> route);
        });
    }

    private RouteResult endingWith(final RouteResult result, final Runnable end) {
        if (result instanceof Complete complete && !(complete.getResponse().entity() instanceof HttpEntity.Strict)) {
            return RouteResults.complete(complete.getResponse().transformEntityDataBytes(whenSent(end)));
        }
        end.run();
        return result;
    }

    /** For a route whose response takes many times its length while it is made: one is made at a time. */
    Route inTurn(final Route route) {
        final AtomicLong refusedAtNs = new AtomicLong(System.nanoTime() - RETRY_NS);
        final Route counted = mapResponse(
                response -> {
                    final HttpResponse sent = counted(response);
                    if (!sent.status().equals(response.status())) {
                        refusedAtNs.set(System.nanoTime());
                    }
                    return sent;
                },
                () -> route);
        return extractRequest(request -> {
            if (!line.tryAcquire()) {
                return complete(refusal("more than " + IN_LINE_MAX + " lists at once"));
            }
            final CompletableFuture<Boolean> over = new CompletableFuture<>();
            final CompletionStage<?> before = nextTurn(over.thenRun(line::release));
            return onSuccess(before, any -> {
                over.completeOnTimeout(true, TURN_S, TimeUnit.SECONDS);
                return mapRouteResultFuture(
                        result -> whenDone(result, () -> over.complete(true)),
                        // Making long responses only to refuse them would keep the node busy.
                        () -> System.nanoTime() - refusedAtNs.get() < RETRY_NS
                                ? complete(refusal("another list"))
                                : counted);
            });
        });
    }

    private synchronized CompletionStage<?> nextTurn(final CompletionStage<?> over) {
        final CompletionStage<?> before = lastTurn;
        lastTurn = over;
        return before;
    }

    /** Runs {@code end}, possibly twice, when the stream has ended or has not begun in time. */
    private Flow<ByteString, ByteString, NotUsed> whenSent(final Runnable end) {
        final var notBegun = system.scheduler().scheduleOnce(BEGINS_WITHIN, end, system.executionContext());
        return Flow.<ByteString>create().watchTermination((unused, ended) -> {
            notBegun.cancel();
            whenDone(ended, end);
            return unused;
        });
    }

    /** With an executor, because the stages of Pekko start a thread for each callback on a host with two cores. */
    private static <T> CompletionStage<T> whenDone(final CompletionStage<T> stage, final Runnable action) {
        return stage.whenCompleteAsync((value, failure) -> action.run(), Runnable::run);
    }

    private HttpResponse refusal(final String what) {
        budget.onRefused(what);
        return JsonAnswers.error(StatusCodes.SERVICE_UNAVAILABLE, ClientBudget.refusalOf(what))
                .addHeader(RawHeader.create("Retry-After", "1"));
    }
}
