/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Replicas;
import io.totemic.log.NodeLoggers;
import io.totemic.management.metrics.ClientUse;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.engine.BackupWriter;
import io.totemic.replicated.engine.Backups;
import io.totemic.spi.NodeResources;
import io.totemic.spi.OpenStates;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;

/** The routes by which operators see, back up and recover replicated state. */
final class StateRoutes extends AllDirectives {

    private static final Logger LOG = NodeLoggers.get("totemic.REPLICA");

    /** Below the 20 s after which Pekko gives up a request. */
    private static final Duration BACKUP_TIMEOUT = Duration.ofSeconds(15);

    private final Replicas replicas;
    private final ViewQuestion question;
    private final Executor blocking;

    /** A backup takes a thread while it reads the states, so only one does that at a time. */
    private final AtomicBoolean isBackingUp = new AtomicBoolean();

    StateRoutes(final Replicas replicas, final ViewQuestion question, final Executor blocking) {
        this.replicas = replicas;
        this.question = question;
        this.blocking = blocking;
    }

    Route replicas() {
        return parameterMap(query -> list(
                "replicas",
                (lists, paging) -> lists.replicas(
                        paging,
                        Selection.of(query),
                        !"false".equals(query.get("leaders")),
                        !"false".equals(query.get("queues")),
                        Optional.ofNullable(query.get("kind")))));
    }

    Route locks() {
        return list("locks", StateLists::locks);
    }

    Route leaders() {
        return list("leaders", StateLists::leaders);
    }

    Route roles() {
        return parameterMap(query -> list("roles", (lists, paging) -> lists.roles(paging, Selection.of(query))));
    }

    Route sessions() {
        return at(
                "sessions",
                get(() -> parameterMap(query -> Viewer.extract(viewer -> paged(paging -> complete(JsonAnswers.of(
                        StatusCodes.OK,
                        Selection.of(query).page(paging, sessionsFor(viewer), ClientLists.TRAITS))))))));
    }

    /** A session belongs to no prefix, and its name may tell of another team's hosts. */
    private Stream<ClientUse> sessionsFor(final Viewer viewer) {
        return viewer.seesAll() ? clients().all().stream() : Stream.empty();
    }

    Route endSession() {
        return at(
                "end-session",
                post(() -> RouteGuard.withSender(sender ->
                        RequestBodies.read(body -> required("id", id -> revoke(id, sender))))));
    }

    private ClientLists clients() {
        return new ClientLists(NodeResources.of(replicas));
    }

    private Route revoke(final String id, final String sender) {
        final Optional<CompletableFuture<Boolean>> revoked = clients().revoke(id);
        if (revoked.isEmpty()) {
            return complete(JsonAnswers.error(
                    StatusCodes.NOT_FOUND, "this node knows no session " + id + "; see /cluster/sessions"));
        }
        LOG.warn("The end of session {} was requested over HTTP by {}", id, sender);
        return completeWithFuture(revoked.get()
                .thenApply(isConfirmed -> isConfirmed
                        ? HttpResponse.create().withStatus(StatusCodes.NO_CONTENT)
                        : JsonAnswers.error(
                                StatusCodes.GATEWAY_TIMEOUT,
                                "not all states have confirmed that: try again on another node")));
    }

    Route change(final JobChanges.Change change) {
        return at(
                change.label() + "-job",
                post(() -> RouteGuard.withSender(sender -> RequestBodies.read(body -> changeJob(change, sender)))));
    }

    private Route changeJob(final JobChanges.Change change, final String sender) {
        final OpenStates open = NodeResources.of(replicas).openStates();
        return required(
                "queue",
                queue -> required("id", id -> completeWithFuture(JobChanges.make(open, change, queue, id, sender))));
    }

    Route purge() {
        return at(
                "purge-queue",
                post(() -> RouteGuard.withSender(sender -> RequestBodies.read(body -> purgeQueue(sender)))));
    }

    private Route purgeQueue(final String sender) {
        final OpenStates open = NodeResources.of(replicas).openStates();
        return required("queue", queue -> completeWithFuture(JobChanges.purge(open, queue, sender)));
    }

    Route backup() {
        return at(
                "backup",
                get(() -> RouteGuard.withSender(sender -> parameterOptional(
                        "partial", partial -> answer(() -> takeBackup(sender, partial.equals(Optional.of("true"))))))));
    }

    Route recovery() {
        return at(
                "recovery",
                post(() -> RouteGuard.withSender(sender ->
                        RequestBodies.read(body -> required("group", group -> recover(group, sender))))));
    }

    private Route at(final String name, final Route route) {
        return path(PathMatchers.segment("cluster").slash(name), () -> route);
    }

    private Route required(final String name, final Function<String, Route> next) {
        return parameterOptional(
                name,
                value -> value.map(next)
                        .orElseGet(() -> complete(
                                JsonAnswers.error(StatusCodes.BAD_REQUEST, "the parameter " + name + " is missing"))));
    }

    private Route list(final String name, final BiFunction<StateLists, Paging, ?> page) {
        return at(
                name,
                get(() -> Viewer.extract(viewer -> paged(paging -> complete(
                        JsonAnswers.of(StatusCodes.OK, page.apply(new StateLists(replicas, viewer), paging)))))));
    }

    private Route paged(final Function<Paging, Route> page) {
        return parameterMap(parameters -> {
            try {
                return page.apply(Paging.of(parameters));
            } catch (final IllegalArgumentException wrong) {
                return complete(JsonAnswers.error(StatusCodes.BAD_REQUEST, wrong.getMessage()));
            }
        });
    }

    private Route answer(final Supplier<HttpResponse> work) {
        return completeWithFuture(CompletableFuture.supplyAsync(work, blocking));
    }

    /** A list that shows data of the application. The parameter that names the state is called like its kind. */
    Route rows(final StateKind kind, final String list) {
        final Function<String, Route> ofState = name -> paged(paging -> answer(() -> pageOf(kind, list, name, paging)));
        return at(list, get(() -> required(kind.label(), ofState)));
    }

    private HttpResponse pageOf(final StateKind kind, final String list, final String name, final Paging paging) {
        return new StateLists(replicas, Viewer.OPERATOR)
                .rows(kind, list, name, paging)
                .map(page -> JsonAnswers.of(StatusCodes.OK, page))
                .orElseGet(() -> JsonAnswers.error(
                        StatusCodes.NOT_FOUND, "no " + kind.noun() + " " + name + " is open on this node"));
    }

    private HttpResponse takeBackup(final String sender, final boolean mayBePartial) {
        if (isBackingUp.getAndSet(true)) {
            return JsonAnswers.error(StatusCodes.SERVICE_UNAVAILABLE, "another backup is being taken");
        }
        try {
            final BackupWriter backup = Backups.take(NodeResources.of(replicas), BACKUP_TIMEOUT, mayBePartial);
            if (backup.stateCount() == 0) {
                return JsonAnswers.error(StatusCodes.NOT_FOUND, "no durable state is open on this node");
            }
            LOG.info(
                    "The download of a backup of {} states begins, requested over HTTP by {}",
                    backup.stateCount(),
                    sender);
            return BackupDownload.of(backup);
        } catch (final IOException e) {
            return JsonAnswers.error(StatusCodes.SERVICE_UNAVAILABLE, e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return JsonAnswers.error(StatusCodes.SERVICE_UNAVAILABLE, "the node is stopping");
        } finally {
            isBackingUp.set(false);
        }
    }

    private Route recover(final String name, final String sender) {
        final List<String> groups = new StateLists(replicas, Viewer.OPERATOR).groupsCalled(name);
        if (groups.isEmpty()) {
            return complete(JsonAnswers.error(StatusCodes.NOT_FOUND, "this node has no replica of " + name));
        }
        if (groups.size() > 1) {
            return complete(JsonAnswers.error(
                    StatusCodes.CONFLICT,
                    "several states are called " + name + "; name one of " + String.join(", ", groups)));
        }
        final String group = groups.get(0);
        LOG.warn("{}: forced recovery was requested over HTTP by {}", group, sender);
        return completeWithFuture(question.ask(
                () -> replicas.forceRecovery(group),
                wasNeeded -> wasNeeded
                        ? HttpResponse.create().withStatus(StatusCodes.NO_CONTENT)
                        : JsonAnswers.error(
                                StatusCodes.CONFLICT,
                                group + " is not waiting for recovery: "
                                        + NodeResources.of(replicas)
                                                .registry()
                                                .reasonOf(group)
                                                .orElse("it serves"))));
    }
}
