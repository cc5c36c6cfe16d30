/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.totemic.client.TotemicClient;
import io.totemic.journal.NodeEvent;
import io.totemic.management.access.AccessSettings;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.Schedule;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts a mark into each kind of text that an application chooses, and walks all routes of the OpenAPI document as each
 * kind of caller. The requests are handed to the routes, so that they can come from any address.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RouteNeedsTest {

    private static final Pattern MARK = Pattern.compile("MARK([a-z]+)");
    private static final String TEAM = "a-token-for-one-team";
    private static final String QUERY = "?map=MARKmap&queue=MARKqueue&topic=MARKtopic";
    private static final String ELSEWHERE = "192.0.2.1";
    private static final String HERE = "127.0.0.1";
    private static final List<String> NAMES =
            List.of("map", "queue", "topic", "election", "group", "roles", "workload", "client", "ownmap");
    private static final List<String> OF_HOST = List.of("cmap", "program", "check", "tag");
    private static final List<String> KEYS = List.of("lockkey", "ownkey");

    /** A check of the application that fails. */
    public static final class Check implements Supplier<CompletionStage<Boolean>> {
        @Override
        public CompletionStage<Boolean> get() {
            return CompletableFuture.failedFuture(new IllegalStateException("MARKcheck"));
        }
    }

    private record Reply(int status, String body) {}

    private final List<AllRoutes> servers = new ArrayList<>();
    private ClientSite site;
    private TotemicClient client;
    private ActorSystem<?> system;
    private JsonNode paths;
    private Route withTokens;
    private Route withoutTokens;
    private Counter ofApplication;

    @BeforeAll
    void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(
                directory, "pekko.management.health-checks.readiness-checks.own = \"" + Check.class.getName() + '"');
        site.secret("clients", ClientSite.TOKEN + "\n" + TEAM + " name=team write=own/\n");
        system = site.node.totemic().system();
        paths = new ObjectMapper()
                .readTree(getClass().getResourceAsStream("openapi.json"))
                .get("paths");
        withTokens = serve(site.settings.access());
        withoutTokens = serve(AccessSettings.READ_ONLY);
        ofApplication = Metrics.counter("orders", "customer", "MARKtag");
        site.node.map("MARKmap", String.class, String.class).asMap().put("MARKkey", "MARKvalue");
        site.node.map("own/MARKownmap", String.class, String.class).asMap().put("MARKkey", "MARKvalue");
        site.node.topic("MARKtopic", String.class).publish("MARKeventkey", "MARKevent");
        site.node.roles("MARKroles", List.of("MARKworkload"), Redundancy.of(1, 0), new Roles.Listener() {});
        site.node.election("MARKelection");
        site.node.totemic().joinBytes("MARKgroup", events -> {}, Runnable::run, 0);
        final var queue = site.node.queue("MARKqueue", String.class);
        queue.put("MARKjobid", "MARKjob");
        queue.repeat("MARKrepeatedid", "MARKjob", Schedule.cron("0 6 1 1 *", ZoneOffset.UTC));
        queue.consume(1, job -> {
            throw new DoNotRetryException("MARKerror");
        });
        NodeParts.of(site.node.totemic()).journal().add(new NodeEvent.ClientChanged(true, "0x1", 7, "MARKprogram"));
        client = site.client().name("MARKclient").connect();
        for (final String key : List.of("a MARKlockkey", "own/MARKownkey", "z MARKlockkey")) {
            client.lock(key).lock();
        }
        awaitUntil(() -> get(withTokens, HERE, null, "/cluster/status").body.contains("1 dead job")
                && get(withTokens, HERE, null, "/cluster/roles").body.contains("MARKworkload"));
    }

    private Route serve(final AccessSettings access) {
        final KeyMap keys =
                (isStatistics, prefix) -> CompletableFuture.completedFuture(new TreeMap<>(Map.of("a.b", "MARKcmap")));
        final AllRoutes routes = new AllRoutes(
                system,
                NodeParts.of(site.node.totemic()),
                new ServedCluster(new NodeAddresses("house", 5405), List.of(), keys),
                new ManagementSettings(HERE, 0, Duration.ofSeconds(20), access));
        servers.add(routes);
        return routes.routes();
    }

    @AfterAll
    void stop() {
        Metrics.globalRegistry.remove(ofApplication);
        servers.forEach(AllRoutes::close);
        client.close();
        site.close();
    }

    /** Shows that the marks are there to be found. */
    @Test
    void shouldShowOperatorsEverything() {
        assertThat(marks(withTokens, HERE, ClientSite.OPERATORS))
                .containsAll(NAMES)
                .containsAll(OF_HOST)
                .containsAll(KEYS)
                .contains("key", "value", "job", "jobid", "repeatedid", "error", "event", "eventkey");
    }

    @Test
    void shouldShowAnotherHostNoTextOfTheApplication() {
        assertThat(marks(withTokens, ELSEWHERE, null)).isEmpty();
        assertThat(marks(withoutTokens, ELSEWHERE, null)).isEmpty();
        assertThat(marks(withTokens, ELSEWHERE, ClientSite.OPERATORS))
                .as("in the clear")
                .isEmpty();
    }

    @Test
    void shouldShowThisHostNamesButNoData() {
        final List<String> expected = new ArrayList<>(NAMES);
        expected.addAll(OF_HOST);

        assertThat(marks(withTokens, HERE, null)).hasSameElementsAs(expected);
        assertThat(marks(withoutTokens, HERE, null)).hasSameElementsAs(expected);
    }

    @Test
    void shouldShowAClientItsOwnPrefixes() {
        final List<String> expected = new ArrayList<>(NAMES);
        expected.addAll(KEYS);

        assertThat(marks(withTokens, HERE, TEAM))
                .as("with the holder of its lock")
                .containsOnly("ownmap", "ownkey", "client");
        assertThat(get(withTokens, HERE, TEAM, "/cluster/sessions").body).doesNotContain("MARK");
        assertThat(marks(withTokens, HERE, ClientSite.TOKEN)).hasSameElementsAs(expected);
        assertThat(get(withTokens, HERE, TEAM, "/cluster/locks?limit=1").body)
                .as("a cursor would have the next key")
                .contains("MARKownkey", "\"next\":null");
    }

    @Test
    void shouldAskOfEachCallerWhatTheDocumentSays() {
        paths.properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    if (path.getKey().startsWith(ClientRoutes.PREFIX)) {
                        return;
                    }
                    final String needs = method.getValue().path("x-needs").asText();
                    final HttpRequest request = HttpRequest.create(uriOf(path.getKey()))
                            .withMethod(HttpMethods.lookup(method.getKey().toUpperCase(Locale.ROOT))
                                    .orElseThrow());
                    final List<Boolean> admitted = List.of(
                            isAdmitted(withTokens, from(ELSEWHERE, null, request)),
                            isAdmitted(withoutTokens, from(ELSEWHERE, null, request)),
                            isAdmitted(withTokens, from(HERE, null, request)),
                            isAdmitted(withTokens, from(HERE, TEAM, request)));

                    assertThat(admitted)
                            .as(path.getKey() + " needs " + needs)
                            .containsExactly(
                                    needs.equals("nothing"),
                                    needs.matches("nothing|.*if the server has tokens"),
                                    needs.matches("nothing|loopback .*"),
                                    needs.matches("nothing|.*any token.*"));
                }));
    }

    @Test
    void shouldTakeAProxyOnThisHostForAnotherHost() {
        final HttpRequest request = from(HERE, null, HttpRequest.create("/cluster/replicas"));

        assertThat(isAdmitted(withTokens, request.addHeader(RawHeader.create("X-Forwarded-For", ELSEWHERE))))
                .isFalse();
    }

    @Test
    void shouldShareNoResponseAmongDifferentViewers() {
        for (int i = 0; i < 3 * SharedAnswers.FRESH_REQUESTS; i++) {
            assertThat(get(withTokens, HERE, null, "/cluster/groups").body).contains("MARKmap");
            assertThat(get(withTokens, HERE, TEAM, "/cluster/groups").body).doesNotContain("MARKmap");
        }
    }

    @Test
    void shouldKeepAlertsWorkingByAliases() {
        final String dead = "totemic_queue_jobs\\{group=\"totemic.queue/#\\p{XDigit}{16}\",state=\"dead\"} 1";
        final Matcher first = Pattern.compile(dead).matcher(get(withTokens, ELSEWHERE, null, "/metrics").body);

        assertThat(first.find()).isTrue();
        assertThat(get(withoutTokens, ELSEWHERE, null, "/metrics").body).contains(first.group(), "jvm_threads_live");
        assertThat(get(withTokens, ELSEWHERE, null, "/cluster/status").body)
                .contains("a state that you may not see needs attention");
    }

    @Test
    void shouldGiveTheRegistryOfTheApplicationNoNamesOfClients() {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new NodeMeters(site.node.totemic()).bindTo(registry);

        awaitUntil(() -> registry.find("totemic.client.locks.held").meter() != null);
        assertThat(registry.getMetersAsString()).doesNotContain("MARK");
        registry.close();
    }

    @Test
    void shouldNeedThePasswordOfPekkoManagementForNamesAndKeys() {
        final var open = ManagementRouteProviderSettings.create(Uri.create("http://localhost"));
        final Route unguarded = onPekko(open);
        final Route guarded = onPekko(open.withAuth(any -> CompletableFuture.completedFuture(Optional.of("admin"))));

        assertThat(marks(unguarded, null, null)).isEmpty();
        assertThat(get(unguarded, null, null, "/cluster/replicas").body).contains("remote-address-attribute");
        assertThat(marks(unguarded, HERE, null)).containsAll(NAMES).doesNotContainAnyElementsOf(KEYS);
        assertThat(marks(guarded, null, null))
                .containsAll(NAMES)
                .containsAll(KEYS)
                .doesNotContain("value");
    }

    private Route onPekko(final ManagementRouteProviderSettings settings) {
        final Route routes = new TotemicRoutes((ExtendedActorSystem) system.classicSystem()).routes(settings);
        awaitUntil(() -> get(routes, null, null, "/cluster/members").status == 200);
        return routes;
    }

    private Set<String> marks(final Route routes, final String address, final String token) {
        final List<String> uris = new ArrayList<>(List.of("/cluster/status?format=text", "/ready?for=rollout"));
        paths.properties().stream()
                .filter(path -> path.getValue().has("get"))
                .forEach(path -> uris.add(uriOf(path.getKey())));
        final Set<String> found = new TreeSet<>();
        uris.forEach(uri -> MARK.matcher(get(routes, address, token, uri).body)
                .results()
                .forEach(mark -> found.add(mark.group(1))));
        return found;
    }

    private static String uriOf(final String path) {
        return path.replaceAll("\\{.*}", "1") + (path.equals("/cluster/cmap") ? "" : QUERY);
    }

    private boolean isAdmitted(final Route routes, final HttpRequest request) {
        return !Set.of(401, 403).contains(send(routes, request).status);
    }

    private Reply get(final Route routes, final String address, final String token, final String uri) {
        return send(routes, from(address, token, HttpRequest.create(uri)));
    }

    /** The address and the token may be null. */
    private static HttpRequest from(final String address, final String token, final HttpRequest request) {
        final HttpRequest sent =
                token == null ? request : request.addHeader(RawHeader.create("Authorization", "Bearer " + token));
        return address == null
                ? sent
                : sent.addAttribute(
                        AttributeKeys.remoteAddress, RemoteAddress.create(new InetSocketAddress(address, 1)));
    }

    /** Reads a stream up to its first event. */
    private Reply send(final Route routes, final HttpRequest request) {
        try {
            final HttpResponse response =
                    routes.handler(system).apply(request).toCompletableFuture().get(30, TimeUnit.SECONDS);
            final boolean isStream =
                    response.entity().getContentType().toString().contains("event-stream");
            final ByteString body = response.entity()
                    .getDataBytes()
                    .takeWhile(part -> !isStream || !part.utf8String().contains("data:"), true)
                    .runFold(ByteString.emptyByteString(), ByteString::concat, system)
                    .toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
            return new Reply(response.status().intValue(), body.utf8String());
        } catch (final Exception failure) {
            throw new AssertionError(request.getUri().toString(), failure);
        }
    }
}
