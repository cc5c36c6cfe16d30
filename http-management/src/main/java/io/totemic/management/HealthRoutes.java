/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.journal.HostConditions;
import io.totemic.membership.core.StateName;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.HealthCheckSettings;
import org.apache.pekko.management.javadsl.CheckResult;
import org.apache.pekko.management.javadsl.HealthChecks;

/**
 * {@code GET /ready}: 200 while the node lacks nothing on its host, is on a synchronised ring and all its replicas
 * serve, else 503. {@code GET /alive}: 200 as long as the ring loop responds. Both also need the checks that the
 * application has registered with Pekko Management.
 */
final class HealthRoutes extends AllDirectives {

    private static final String SYNCHRONISING = "the members of the ring have not finished their synchronisation";

    private final ViewQuestion question;
    private final Replicas replicas;
    private final HostConditions host;
    private final HealthChecks checks;

    HealthRoutes(
            final ActorSystem<?> system,
            final ViewQuestion question,
            final Replicas replicas,
            final HostConditions host) {
        this.host = host;
        this.question = Objects.requireNonNull(question, "question");
        this.replicas = Objects.requireNonNull(replicas, "replicas");
        checks = new HealthChecks(
                (ExtendedActorSystem) system.classicSystem(),
                HealthCheckSettings.create(system.settings().config().getConfig("pekko.management.health-checks")));
    }

    Route routes() {
        return concat(
                path("ready", () -> get(() -> answer(checks.readyResult(), this::ready))),
                path("alive", () -> get(() -> answer(checks.aliveResult(), HealthRoutes::alive))));
    }

    private Route answer(
            final CompletionStage<CheckResult> checked, final BiFunction<ClusterView, String, HttpResponse> answer) {
        return completeWithFuture(checked.handleAsync(
                        (result, thrown) ->
                                thrown == null ? result.failure().orElse("") : String.valueOf(thrown.getMessage()),
                        Runnable::run)
                .thenCompose(failedCheck -> question.ask(view -> answer.apply(view, failedCheck))));
    }

    private HttpResponse ready(final ClusterView view, final String failedCheck) {
        final StateName state = view.membership().state();
        final TreeMap<String, String> notServing = new TreeMap<>();
        replicas.status().stream()
                .filter(replica -> !replica.isServing())
                .forEach(replica -> notServing.put(replica.group(), replica.reason()));
        final String problem = host.problem();
        final boolean isSynchronising = state == StateName.OPERATIONAL && !view.isSynchronised();
        return view.isSynchronised() && problem.isEmpty() && notServing.isEmpty() && failedCheck.isEmpty()
                ? JsonAnswers.of(StatusCodes.OK, new HealthView("ready", state.name()))
                : JsonAnswers.of(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        new HealthView(
                                "not ready",
                                state.name(),
                                notServing,
                                failedCheck,
                                problem,
                                isSynchronising ? SYNCHRONISING : ""));
    }

    private static HttpResponse alive(final ClusterView view, final String failedCheck) {
        final String state = view.membership().state().name();
        return failedCheck.isEmpty()
                ? JsonAnswers.of(StatusCodes.OK, new HealthView("alive", state))
                : JsonAnswers.of(
                        StatusCodes.SERVICE_UNAVAILABLE, new HealthView("not alive", state, Map.of(), failedCheck));
    }
}
