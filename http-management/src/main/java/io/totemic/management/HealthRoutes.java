/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import io.totemic.Replicas;
import io.totemic.journal.HostConditions;
import io.totemic.management.status.RolloutReadiness;
import io.totemic.protocol.StateName;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.NodeResources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
 * application has registered with Pekko Management. {@code GET /ready?for=rollout} also needs {@link RolloutReadiness}.
 */
final class HealthRoutes extends AllDirectives {

    private static final String SYNCHRONISING = "the members of the ring have not finished their synchronisation";

    private static final String WITHHELD = "; ask on the host of the node, or with the token of operators";

    private record Ring(ClusterView view, SortedMap<String, List<GroupMember>> directory) {}

    private final ViewQuestion question;
    private final Replicas replicas;
    private final HostConditions host;
    private final HealthChecks checks;
    private final Supplier<CompletionStage<SortedMap<String, List<GroupMember>>>> groups;
    private final RolloutReadiness rollout = new RolloutReadiness();

    HealthRoutes(
            final ActorSystem<?> system,
            final ViewQuestion question,
            final Replicas replicas,
            final HostConditions host,
            final Supplier<CompletionStage<SortedMap<String, List<GroupMember>>>> groups) {
        this.groups = groups;
        this.host = host;
        this.question = Objects.requireNonNull(question, "question");
        this.replicas = Objects.requireNonNull(replicas, "replicas");
        checks = new HealthChecks(
                (ExtendedActorSystem) system.classicSystem(),
                HealthCheckSettings.create(system.settings().config().getConfig("pekko.management.health-checks")));
    }

    Route routes() {
        return concat(
                path(
                        "ready",
                        () -> get(() -> Viewer.extract(
                                viewer -> parameterOptional("for", purpose -> readyFor(purpose, viewer))))),
                path(
                        "alive",
                        () -> get(() -> Viewer.extract(
                                viewer -> answer(failureOf(checks.aliveResult(), viewer), HealthRoutes::alive)))));
    }

    private Route readyFor(final Optional<String> purpose, final Viewer viewer) {
        if (purpose.isEmpty()) {
            return answer(
                    failureOf(checks.readyResult(), viewer),
                    (view, failedCheck) -> ready(view, viewer, failedCheck, () -> ""));
        }
        if (!purpose.get().equals("rollout")) {
            return complete(
                    JsonAnswers.error(StatusCodes.BAD_REQUEST, "for is " + purpose.get() + ", must be rollout"));
        }
        return completeWithFuture(failureOf(checks.readyResult(), viewer)
                .thenCompose(failedCheck -> question.ask(
                        this::ring,
                        ring -> ready(ring.view, viewer, failedCheck, () -> rolloutProblem(ring, viewer)))));
    }

    /** The directory is read after the view, so it has the states of all members of that ring. */
    private CompletionStage<Ring> ring() {
        return question.view().thenCompose(view -> groups.get().thenApply(directory -> new Ring(view, directory)));
    }

    private String rolloutProblem(final Ring ring, final Viewer viewer) {
        final NodeResources resources = NodeResources.of(replicas);
        if (resources.users().isLeaving()) {
            return "the node is stopping";
        }
        // The keeper may have opened a state since the replicas were last looked at, and that does not serve yet.
        final List<Replicas.Status> serving =
                replicas.status().stream().filter(Replicas.Status::isServing).toList();
        return rollout.obstacle(
                ring.view,
                resources.registry().keeping().isKeeper()
                        ? RolloutReadiness.unopened(ring.directory, serving).stream()
                                .map(new Aliases(viewer, ring.view)::ofGroup)
                                .collect(Collectors.toSet())
                        : Set.of(),
                resources.registry().sickNodes());
    }

    private Route answer(
            final CompletionStage<String> failure, final BiFunction<ClusterView, String, HttpResponse> answer) {
        return completeWithFuture(
                failure.thenCompose(failedCheck -> question.ask(view -> answer.apply(view, failedCheck))));
    }

    /** The report of a check is a text of the application, such as the message of an exception. */
    private static CompletionStage<String> failureOf(final CompletionStage<CheckResult> checked, final Viewer viewer) {
        return checked.handleAsync(
                        (result, thrown) ->
                                thrown == null ? result.failure().orElse("") : String.valueOf(thrown.getMessage()),
                        Runnable::run)
                .thenApply(report -> report.isEmpty() || viewer.seesHost() ? report : "a check has failed" + WITHHELD);
    }

    /** {@code lastProblem} is asked only if there is no other. */
    private HttpResponse ready(
            final ClusterView view, final Viewer viewer, final String failedCheck, final Supplier<String> lastProblem) {
        final StateName state = view.membership().state();
        final TreeMap<String, String> notServing = new TreeMap<>();
        final Aliases aliases = new Aliases(viewer, view);
        replicas.status().stream()
                .filter(replica -> !replica.isServing())
                .forEach(replica -> notServing.put(
                        aliases.ofGroup(replica.group()),
                        viewer.sees(replica.group()) ? replica.reason() : "it does not serve" + WITHHELD));
        final String problem = host.problem();
        final boolean serves =
                view.isSynchronised() && problem.isEmpty() && notServing.isEmpty() && failedCheck.isEmpty();
        final boolean isSynchronising = state == StateName.OPERATIONAL && !view.isSynchronised();
        final String ringProblem = serves ? lastProblem.get() : isSynchronising ? SYNCHRONISING : "";
        return serves && ringProblem.isEmpty()
                ? JsonAnswers.of(StatusCodes.OK, new HealthView("ready", state.name(), Map.of(), "", "", ""))
                : JsonAnswers.of(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        new HealthView("not ready", state.name(), notServing, failedCheck, problem, ringProblem));
    }

    private static HttpResponse alive(final ClusterView view, final String failedCheck) {
        final String state = view.membership().state().name();
        return failedCheck.isEmpty()
                ? JsonAnswers.of(StatusCodes.OK, new HealthView("alive", state, Map.of(), "", "", ""))
                : JsonAnswers.of(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        new HealthView("not alive", state, Map.of(), failedCheck, "", ""));
    }
}
