/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.log.NodeLoggers;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.queue.QueueStore;
import io.totemic.queue.engine.ProxyQueue;
import io.totemic.spi.OpenStates;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.slf4j.Logger;

/** Retries, cancels and purges jobs for operators. It needs no class of the application, so keepers can do it too. */
final class JobChanges {

    private static final Logger LOG = NodeLoggers.get("totemic.REPLICA");

    /** Below the 20 s after which Pekko gives up a request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** So many are removed well within that time, and leave room for the calls of the application. */
    private static final int PURGED_AT_ONCE = 2_000;

    enum Change {
        RETRY,
        CANCEL;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private JobChanges() {}

    /** Answers 504 if the change may have been made. After any other error it has not. */
    static CompletionStage<HttpResponse> make(
            final OpenStates open, final Change change, final String name, final String id, final String sender) {
        final String absence = "queue " + name + " has no " + (change == Change.RETRY ? "dead job " : "job ") + id;
        return with(open, name, queue -> {
            LOG.info("queue {}: {} of job {} was requested over HTTP by {}", name, change.label(), id, sender);
            return (change == Change.RETRY ? queue.retry(id) : queue.cancel(id))
                    .thenApply(isMade -> isMade
                            ? HttpResponse.create().withStatus(StatusCodes.NO_CONTENT)
                            : JsonAnswers.error(StatusCodes.CONFLICT, absence));
        });
    }

    /** Removes some of the jobs that wait, and says how many are left for further requests. */
    static CompletionStage<HttpResponse> purge(final OpenStates open, final String name, final String sender) {
        return with(open, name, queue -> {
            LOG.warn("queue {}: a purge was requested over HTTP by {}", name, sender);
            return queue.purge(PURGED_AT_ONCE).thenApply(purged -> JsonAnswers.of(StatusCodes.OK, purged));
        });
    }

    private static CompletionStage<HttpResponse> with(
            final OpenStates open, final String name, final Function<ProxyQueue, CompletionStage<HttpResponse>> work) {
        final Optional<ProxyQueue> queue = Stream.of(QueueStore.KIND.groupOf(name), name)
                .flatMap(group -> open.find(group, ProxyQueue.class).stream())
                .findFirst();
        if (queue.isEmpty()) {
            return refuse(StatusCodes.NOT_FOUND, "no queue " + name + " is open on this node");
        }
        final Optional<String> obstacle = queue.get().obstacle();
        if (obstacle.isPresent()) {
            return refuse(StatusCodes.SERVICE_UNAVAILABLE, "queue " + name + " does not serve: " + obstacle.get());
        }
        return work.apply(queue.get())
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(JobChanges::answerTo);
    }

    private static HttpResponse answerTo(final Throwable failure) {
        return failure.getCause() instanceof NotDoneException notDone && notDone.reason() != Reason.UNKNOWN
                ? JsonAnswers.error(StatusCodes.SERVICE_UNAVAILABLE, notDone.getMessage())
                : JsonAnswers.error(
                        StatusCodes.GATEWAY_TIMEOUT,
                        "the change may or may not have been made: list the jobs to find out");
    }

    private static CompletionStage<HttpResponse> refuse(final StatusCode status, final String detail) {
        return CompletableFuture.completedFuture(JsonAnswers.error(status, detail));
    }
}
