/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.typesafe.config.Config;
import io.totemic.calls.OwnProps;
import io.totemic.management.live.EventStreams;
import io.totemic.management.live.Pulse;
import io.totemic.management.live.RateHistory;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * The routes of one node, by their paths. Requests for other paths are rejected, so that a server can try those of
 * other libraries. Closing it ends the streams of its listeners.
 */
final class NodeRoutes extends AllDirectives implements AutoCloseable {

    private static final String MEMBER = "/cluster/members/{node}";
    private static final String KEY = "/cluster/cmap/{key}";

    private final Map<String, Route> byPath = new LinkedHashMap<>();

    /** The lines of the token file bound the number of viewers. */
    private final Map<Viewer, LivePictures> pictures = new ConcurrentHashMap<>();

    private final ActorSystem<?> system;
    private final NodeParts node;
    private final ViewQuestion question;
    private final RouteGuard guard;
    private final OriginGuard origins;
    private final RateHistory rates;
    private final EventStreams streams;
    private final MetricsRoutes metrics;
    private final RequestBudget budget;
    private final NodeStatus status;
    private final Cancellable watching;

    /** Without {@code /ready} and {@code /alive}. Starts to measure rates. */
    NodeRoutes(
            final ActorSystem<?> system,
            final NodeParts node,
            final ServedCluster cluster,
            final Duration viewTimeout,
            final RouteGuard guard) {
        this.system = system;
        this.guard = guard;
        this.node = node;
        question = new ViewQuestion(node.views(), viewTimeout, system.executionContext());
        origins =
                new OriginGuard(cluster.names(), system.settings().config().getStringList("totemic.management.hosts"));
        rates = new RateHistory(node.journal());
        streams = new EventStreams(new Pulse(system, this::lastEvent).beats());
        metrics = new MetricsRoutes(question, node, cluster.name());
        budget = new RequestBudget(system, node.journal().host().clients());
        status = new NodeStatus(question, node, cluster.name());
        addAll(cluster);
        rates.start(system);
        watching = status.watch(system);
    }

    private void addAll(final ServedCluster cluster) {
        final RingRoutes members = new RingRoutes(question, node.quorum(), cluster.addresses());
        final Route page = new PageRoutes().routes();
        // Not for what programs act on, such as the lease of the quorum.
        final SharedAnswers shared = new SharedAnswers(this::lastEvent, System::nanoTime);
        add("/cluster/status", shared.of(new StatusRoutes(question, status).routes()));
        add("/cluster/events", budget.listener(new EventRoutes(node.journal(), streams).routes()));
        add("/cluster/members", shared.of(members.routes()));
        add(MEMBER, members.ofOne());
        add("/cluster/quorum", new QuorumRoutes(question, node.quorum()).routes());
        add("/cluster/ring", shared.of(onGet("ring", () -> ask(this::ring, Function.identity()))));
        add(
                "/cluster/history",
                shared.of(
                        onGet("history", () -> ok(HistoryView.of(node.journal().page())))));
        add(
                "/cluster/groups",
                shared.of(onGet(
                        "groups",
                        () -> Viewer.extract(
                                viewer -> ask(node.groups(), groups -> GroupsView.of(viewer.visibleOf(groups)))))));
        add(
                "/cluster/links",
                shared.of(onGet(
                        "links",
                        () -> ask(
                                node.views(),
                                view -> LinksView.of(view, node.journal().host().links())))));
        add("/cluster/rates", shared.of(onGet("rates", () -> ok(new RatesView(rates.samples())))));
        add("/cluster/live", budget.listener(onGet("live", () -> Viewer.extract(this::live))));
        add("/cluster/cmap", budget.inTurn(new CmapRoutes(question, cluster.keys()).routes()));
        add(KEY, new CmapWriteRoutes(question, cluster.keys()).routes());
        add("/cluster/keys", onGet("keys", () -> ask(node.keys()::status, KeysView::of)));
        add("/cluster/drops", onGet("drops", () -> ask(node.views(), DropsView::of)));
        add("/cluster/capabilities", onGet("capabilities", () -> ask(node.views(), CapabilitiesView::of)));
        final StateRoutes state =
                new StateRoutes(node.replicas(), question, system.dispatchers().lookup(OwnProps.BLOCKING));
        add("/cluster/replicas", state.replicas());
        add("/cluster/locks", budget.inTurn(state.locks()));
        add("/cluster/leaders", state.leaders());
        add("/cluster/sessions", budget.inTurn(state.sessions()));
        add("/cluster/end-session", state.endSession());
        add("/cluster/roles", budget.inTurn(state.roles()));
        for (final StateType type : StateTypes.ALL) {
            type.lists().forEach(list -> add("/cluster/" + list, budget.inTurn(state.rows(type.kind(), list))));
        }
        add("/cluster/retry-job", state.change(JobChanges.Change.RETRY));
        add("/cluster/cancel-job", state.change(JobChanges.Change.CANCEL));
        add("/cluster/purge-queue", state.purge());
        add("/cluster/backup", budget.download(state.backup()));
        add("/cluster/recovery", state.recovery());
        add("/metrics", shared.of(metrics.routes()));
        add("/openapi.json", page);
        add("/", page);
    }

    /** For a server on which Pekko Management does not answer probes; called before the first request. */
    void addHealth() {
        final Route health = new HealthRoutes(
                        system, question, node.replicas(), node.journal().host(), node.groups())
                .routes();
        add("/ready", health);
        add("/alive", health);
        addProbeOfPekko("readiness-path", "/ready", health);
        addProbeOfPekko("liveness-path", "/alive", health);
    }

    /** Pekko Management would answer on its configured path, but without asking the node. */
    private void addProbeOfPekko(final String setting, final String own, final Route health) {
        final Config management = system.settings().config().getConfig("pekko.management");
        final String path = withoutSlash(
                ("/" + management.getString("http.base-path") + "/" + management.getString("health-checks." + setting))
                        .replaceAll("/+", "/"));
        if (!byPath.containsKey(path)) {
            add(path, Need.of(own), mapUnmatchedPath(configured -> own, () -> health));
        }
    }

    private void add(final String path, final Route route) {
        add(path, Need.of(path), route);
    }

    private void add(final String path, final Need need, final Route route) {
        final Route lenient = ignoreTrailingSlash(() -> route);
        final Route withoutBody = RequestBodies.skip(lenient);
        byPath.put(
                path,
                budget.counted(guard.own(
                        need, extractMethod(method -> method.equals(HttpMethods.GET) ? withoutBody : lenient))));
    }

    /** The header tells the page which lists it may ask for. */
    private Route live(final Viewer viewer) {
        final LivePictures shared =
                pictures.computeIfAbsent(viewer, first -> new LivePictures(question, node, status, rates, viewer));
        final String sight =
                viewer.hasCredentials() ? viewer.seesAll() ? "keys" : "prefixes" : viewer.seesAll() ? "names" : "ring";
        return complete(StreamAnswers.of(streams, streams.ofLatest(shared::latest))
                .addHeader(RawHeader.create("Totemic-Sight", sight)));
    }

    /** A route below {@code /cluster} that has no parameters. */
    private Route onGet(final String name, final Supplier<Route> answer) {
        return path(PathMatchers.segment("cluster").slash(name), () -> get(answer));
    }

    private <T> Route ask(final Supplier<CompletionStage<T>> asked, final Function<T, ?> view) {
        return completeWithFuture(question.ask(asked, answer -> JsonAnswers.of(StatusCodes.OK, view.apply(answer))));
    }

    private Route ok(final Object view) {
        return complete(JsonAnswers.of(StatusCodes.OK, view));
    }

    private CompletionStage<RingView> ring() {
        return question.offLoop(question.view())
                .thenCombine(
                        question.offLoop(node.timers().get()),
                        (view, timers) ->
                                RingView.of(view, node.journal().meter().token(), rates.latest(), timers));
    }

    private long lastEvent() {
        return node.journal().page().last();
    }

    /** As the OpenAPI document has them. */
    Set<String> paths() {
        return byPath.keySet();
    }

    /** The route that may serve a path. */
    Optional<Route> find(final String path) {
        final String bare = withoutSlash(path);
        if (bare.startsWith("/cluster/members/")) {
            return Optional.of(byPath.get(MEMBER));
        }
        if (bare.startsWith("/cluster/cmap/")) {
            return Optional.of(byPath.get(KEY));
        }
        return Optional.ofNullable(byPath.get(bare.isEmpty() || bare.startsWith("/page/") ? "/" : bare));
    }

    static String withoutSlash(final String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /** Keeps pages of other origins away from {@code route}. */
    Route forOwnOrigin(final Route route) {
        return respondWithHeaders(
                OriginGuard.HEADERS,
                () -> extractRequest(request -> origins.refusal(request)
                        .map(reason -> RequestBodies.refuse(JsonAnswers.error(StatusCodes.FORBIDDEN, reason)))
                        .orElse(route)));
    }

    @Override
    public void close() {
        streams.stop();
        rates.stop();
        watching.cancel();
        metrics.close();
    }
}
