/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.totemic.client.TotemicClient;
import io.totemic.client.transport.TlsSocket;
import io.totemic.gateway.Gateway;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import junit.framework.TestResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real client, and plain requests, against one real node. */
@Tag("full")
@Timeout(300)
final class ClientOverHttpsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static ClientSite site;
    private static TotemicClient client;
    private HttpClient http;

    record Order(String item, Set<Integer> sizes, Instant at) {}

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(directory);
        client = site.client().connect();
    }

    /** A shared connection would be idle during the longest test, and the node could close it just as it is reused. */
    @BeforeEach
    void connect() throws Exception {
        http = site.authority.client(null);
    }

    @AfterAll
    static void stop() {
        client.close();
        site.close();
    }

    private static <K, V> ConcurrentMap<K, V> open(final String name, final Class<K> keys, final Class<V> values) {
        site.node.map(name, keys, values);
        return client.map(name, keys, values).asMap();
    }

    @Test
    @Tag("slow")
    void shouldPassTheSuiteOfGuava() {
        final Map<String, String> map = open("guava", String.class, String.class);
        final TestResult result = new TestResult();
        ConcurrentMapTestSuiteBuilder.using(new TestStringMapGenerator() {
                    @Override
                    protected Map<String, String> create(final Map.Entry<String, String>[] entries) {
                        map.clear();
                        Arrays.stream(entries).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
                        return map;
                    }
                })
                .named("view")
                .withFeatures(
                        MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE, CollectionSize.ANY)
                .createTestSuite()
                .run(result);

        assertThat(Collections.list(result.errors())).isEmpty();
        assertThat(Collections.list(result.failures())).isEmpty();
        assertThat(result.runCount()).isGreaterThan(900);
    }

    @Test
    void shouldShareRecordsWithNodesAndWithJson() throws Exception {
        final Order order = new Order("shoe", new LinkedHashSet<>(List.of(44, 38)), Instant.EPOCH);
        open("byOrder", Order.class, Order.class).put(order, order);
        final Map<String, Order> orders = open("orders", String.class, Order.class);
        post(
                "write",
                "{'map':'orders','changes':[{'key':'a','value':"
                        + "{'json':{'item':'shoe','sizes':[38,44],'at':'1970-01-01T00:00:00Z'}}}]}");

        assertThat(site.node
                        .map("byOrder", Order.class, Order.class)
                        .asMap()
                        .get(new Order("shoe", new TreeSet<>(order.sizes), order.at)))
                .isEqualTo(order);
        assertThat(orders.get("a")).isEqualTo(order);
        assertThat(post("get", "{'map':'orders','key':'a'}").body()).contains("{\"json\":{\"item\":\"shoe\"");
    }

    @Test
    void shouldCarryLargeValuesAndRefuseLargerOnes() {
        final Map<Integer, byte[]> map = open("large", Integer.class, byte[].class);
        IntStream.range(0, 4).forEach(key -> map.put(key, new byte[2_000_000]));

        assertThat(map.values().stream().map(value -> value.length)).hasSize(4).containsOnly(2_000_000);
        for (final int length : List.of(2_200_000, 4_000_000)) {
            assertThatThrownBy(() -> map.put(9, new byte[length])).hasMessageStartingWith("REFUSED");
        }
    }

    @Test
    void shouldLoseNoIncrementOfManyThreads() {
        final List<Map<String, Long>> maps = List.of(
                open("counts", String.class, Long.class),
                site.node.map("counts", String.class, Long.class).asMap());

        IntStream.range(0, 8)
                .mapToObj(thread -> CompletableFuture.runAsync(
                        () -> IntStream.range(0, 25)
                                .forEach(each -> maps.get(thread % 2).merge("a", 1L, Long::sum)),
                        task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(maps.get(0).get("a")).isEqualTo(200);
    }

    @Test
    void shouldSayWhyItIsDenied() {
        assertThatThrownBy(site.client().token("a-token-that-is-unknown")::connect)
                .hasMessageContainingAll(site.url, "401", "--client-token-file");
        assertThatThrownBy(TotemicClient.builder(site.url).token(ClientSite.TOKEN)::connect)
                .hasMessageContaining("CA file");
        assertThatThrownBy(site.settings
                        .withClientTokenFile(site.directory.resolve("operators"))
                        .access()::check)
                .hasMessageContaining("a token of their own");
        assertThatThrownBy(TotemicClient.builder(site.url.replace("127.0.0.1", "localhost"))
                        .token(ClientSite.TOKEN)
                        .caFile(site.directory.resolve("ca"))::connect)
                .hasMessageContaining("must have its name");
        site.client().token("another-token-for-clients").connect().close();
    }

    @Test
    void shouldTakeUrlsAsPeopleCopyThem() throws Exception {
        TotemicClient.builder(site.url + "/, " + site.url + "/")
                .token(ClientSite.TOKEN)
                .caFile(site.directory.resolve("ca"))
                .connect()
                .close();

        assertThat(send("POST", "//client/open-session", "").statusCode()).isEqualTo(200);
        assertThatThrownBy(TotemicClient.builder(site.url.replace("https", "http"))
                        .token(ClientSite.TOKEN)
                        .timeout(Duration.ofSeconds(3))::connect)
                .hasMessageContaining("use https://");
    }

    @Test
    void shouldCheckIssuerAndNameOfAHostWithAnUnderscore() throws Exception {
        final SSLSocketFactory trusting =
                TlsSocket.trusting(site.directory.resolve("ca")).getSocketFactory();

        shakeHands(trusting, "Shop_Keeper_1");
        assertThatThrownBy(() -> shakeHands(trusting, "shop_keeper_2")).hasMessageContaining("DNS:shop_keeper_2");
        assertThatThrownBy(() -> shakeHands(SSLContext.getDefault().getSocketFactory(), "shop_keeper_1"))
                .isInstanceOf(SSLHandshakeException.class);
    }

    private static void shakeHands(final SSLSocketFactory tls, final String host) throws IOException {
        final int port = URI.create(site.url).getPort();
        try (Socket tcp = new Socket(InetAddress.getLoopbackAddress(), port)) {
            TlsSocket.over(tcp, tls, host, port);
        }
    }

    @Test
    void shouldOpenNoRouteOfOperators() throws Exception {
        for (final String route : List.of("GET backup", "GET entries?map=a", "POST recovery?group=a", "PUT cmap/a.b")) {
            final String[] words = route.split(" ");
            assertThat(send(words[0], "/cluster/" + words[1], "").statusCode())
                    .as(route)
                    .isEqualTo(401);
        }
    }

    @Test
    void shouldDestroyNothingWithAPlainToken() throws Exception {
        site.node.map("doomed", Long.class, Long.class).asMap().put(1L, 1L);
        for (final String call : Gateway.CALLS.names) {
            if (call.startsWith("destroy")) {
                final String kind = call.equals("destroy") ? "map" : call.substring("destroy-".length());
                assertThat(post(call, "{'" + kind + "':'doomed'}").body())
                        .contains("NOT_ALLOWED", "name=admin write=*");
            }
        }
        assertThat(post("count", "{'map':'doomed'}").statusCode()).isEqualTo(200);

        try (TotemicClient operator = site.operator().connect()) {
            operator.map("doomed", Long.class, Long.class)
                    .destroy()
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
        }
        assertThat(post("count", "{'map':'doomed','timeoutMs':200}").statusCode())
                .isNotEqualTo(200);
    }

    @Test
    void shouldRefuseAMistypedCondition() throws Exception {
        final HttpResponse<String> response =
                post("write", "{'map':'a','changes':[{'key':1,'value':1,'ifExist':true}]}");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("/changes/0/ifExist", "ifExists");
    }

    @Test
    void shouldRefuseARequestThatIsMeantForAnotherNode() throws Exception {
        for (final String node : List.of("1", "2")) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create(site.url + "/client/check-states"))
                    .header("Authorization", "Bearer " + ClientSite.TOKEN)
                    .header("Totemic-Node", node)
                    .POST(HttpRequest.BodyPublishers.ofString("{}"))
                    .build();

            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(node.equals("1") ? 200 : 421);
        }
    }

    @Test
    void shouldShakeHandsBesideConnectionsThatSendHalfAGreeting() throws Exception {
        final int port = URI.create(site.url).getPort();
        final List<Socket> stalled = new ArrayList<>();
        try {
            while (stalled.size() < 50) {
                stalled.add(0, new Socket(InetAddress.getLoopbackAddress(), port));
                stalled.get(0).getOutputStream().write(new byte[] {22, 3, 3});
            }

            site.client().timeout(Duration.ofSeconds(8)).connect().close();
        } finally {
            for (final Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Test
    void shouldAnswerEachExampleAsDescribed() throws Exception {
        site.node.map("visits", String.class, Long.class);
        site.node.queue("mails", String.class);
        site.node.topic("alerts", String.class);
        final JsonNode document = JSON.readTree(send("GET", "/openapi.json", "").body());
        final List<String> called = new ArrayList<>();
        String session = "";
        String resumable = JSON.readTree(
                        post("open-session", "{'timeoutMs':60000}").body())
                .path("session")
                .asText();
        for (final var path : document.get("paths").properties()) {
            if (path.getKey().startsWith(ClientRoutes.PREFIX)) {
                final JsonNode request = path.getValue().at("/post/requestBody/content/application~1json");
                final String body = request.get("example")
                        .toString()
                        .replace("SESSION", session)
                        .replace("RESUMABLE", resumable);
                if (path.getKey().endsWith("/publish-value")) {
                    final String candidacy = "{'session':'" + session + "','id':2,'election':'reporter'}";
                    assertThat(post("acquire", candidacy).body()).containsAnyOf("GRANTED", "WAITING");
                    assertThat(post("acquire", candidacy).body()).contains("GRANTED");
                }
                final String answer = send(
                                path.getKey().contains("destroy") ? ClientSite.OPERATORS : ClientSite.TOKEN,
                                "POST",
                                path.getKey(),
                                body)
                        .body();

                assertMatches(document, request, body);
                assertMatches(document, path.getValue().at("/post/responses/200/content/application~1json"), answer);
                if (path.getKey().endsWith("/resume-session")) {
                    resumable = JSON.readTree(answer).path("session").asText();
                } else {
                    session = JSON.readTree(answer).path("session").asText(session);
                }
                called.add(path.getKey());
            }
        }
        assertThat(called).containsExactlyInAnyOrderElementsOf(ClientRoutes.paths());
    }

    private static void assertMatches(final JsonNode document, final JsonNode content, final String json) {
        final ObjectNode schema = content.get("schema").deepCopy();
        schema.set("components", document.get("components"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(Schemas.withoutFurtherFields(schema).toString())
                        .validate(json, InputFormat.JSON))
                .as(json)
                .isEmpty();
    }

    private HttpResponse<String> post(final String call, final String body) throws Exception {
        return send("POST", ClientRoutes.PREFIX + call, body.replace('\'', '"'));
    }

    private HttpResponse<String> send(final String method, final String path, final String body) throws Exception {
        return send(ClientSite.TOKEN, method, path, body);
    }

    private HttpResponse<String> send(final String token, final String method, final String path, final String body)
            throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create(site.url + path))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Authorization", "Bearer " + token)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
