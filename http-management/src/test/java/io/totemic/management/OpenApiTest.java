/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.typesafe.config.ConfigFactory;
import io.totemic.Replicas;
import io.totemic.management.access.AccessSettings;
import io.totemic.spi.NodeResources;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Calls each route that the OpenAPI document describes, and holds the response against its schema. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OpenApiTest {

    private static final String JSON = "application/json";

    private final HttpClient client = HttpClient.newHttpClient();
    private ActorSystem<Void> system;
    private ManagementServer server;
    private InetSocketAddress bound;
    private JsonNode document;

    @BeforeAll
    void start() throws Exception {
        system = ActorSystem.create(
                Behaviors.empty(),
                "openapi-test",
                ConfigFactory.parseString("pekko.loglevel = WARNING").withFallback(ConfigFactory.load()));
        final KeyMap keys = (isStatistics, prefix) -> CompletableFuture.completedFuture(
                new TreeMap<>(Map.of(prefix + (isStatistics ? "stats.a" : "totem.version"), "2")));
        server = new ManagementServer(
                system,
                PlayedNode.parts(
                        () -> CompletableFuture.completedFuture(PlayedNode.view()),
                        new PlayedQuorum(),
                        new PlayedKeys(),
                        new Replicas(new NodeResources())),
                new ServedCluster(new NodeAddresses("house", 5405), List.of(), keys),
                new ManagementSettings("127.0.0.1", 0, Duration.ofSeconds(2), AccessSettings.READ_ONLY));
        bound = server.start().toCompletableFuture().get(20, TimeUnit.SECONDS);
        document = new ObjectMapper().readTree(get("/openapi.json").body());
    }

    @AfterAll
    void stop() throws Exception {
        server.stop().toCompletableFuture().get(10, TimeUnit.SECONDS);
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @Test
    void shouldDescribeEachRoute() throws Exception {
        final String known = new ObjectMapper()
                .readTree(get("/nothing").body())
                .get("detail")
                .asText();
        final List<String> described = new ArrayList<>();
        document.get("paths").fieldNames().forEachRemaining(described::add);

        assertThat(known.substring(known.indexOf("available are ") + "available are ".length())
                        .split(", "))
                .containsExactlyInAnyOrderElementsOf(described);
    }

    @Test
    void shouldResolveEveryReference() {
        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .allMatch(reference -> document.at(reference.substring(1)).isObject());
    }

    /** Only the forms of keys and values are closed, because a new one is sent only to those who ask for it. */
    @Test
    void shouldAllowNewFieldsInAnswers() {
        final List<String> closed = document.at("/components/schemas").properties().stream()
                .filter(schema ->
                        schema.getValue().findValues("additionalProperties").contains(BooleanNode.FALSE))
                .map(Map.Entry::getKey)
                .filter(name -> !name.endsWith("Form"))
                .toList();

        assertThat(closed).as("parts of requests").containsOnly("ClientChange", "ClientOnce", "CmapValue");
    }

    /** Generators take any other integer for one of 32 bits. */
    @Test
    void shouldGiveEachIntegerItsWidth() {
        assertThat(withDescendants(document))
                .filteredOn(schema -> schema.path("type").asText().equals("integer"))
                .isNotEmpty()
                .allMatch(schema -> schema.has("format"));
    }

    private static Stream<JsonNode> withDescendants(final JsonNode node) {
        return Stream.concat(
                Stream.of(node), StreamSupport.stream(node.spliterator(), false).flatMap(OpenApiTest::withDescendants));
    }

    @Test
    void shouldAnswerAsDescribed() throws Exception {
        final List<String> streams = List.of("/cluster/live");
        for (final var path : document.get("paths").properties()) {
            if (!streams.contains(path.getKey()) && path.getValue().has("get")) {
                final HttpResponse<String> response = get(path.getKey().replace("{node}", "1"));
                if (!path.getValue().at("/get/x-needs").asText().matches("nothing|loopback .*")) {
                    assertThat(response.statusCode()).as(path.getKey()).isEqualTo(403);
                    continue;
                }
                assertThat(response.statusCode()).as(path.getKey()).isEqualTo(200);
                assertMatches(path.getKey(), response, path.getValue().at("/get/responses/200/content"));
            }
        }
        assertMatches(
                "the status",
                get("/cluster/quorum?split=1%7C2,3,4"),
                document.at("/paths/~1cluster~1quorum/get/responses/200/content"));
    }

    @Test
    void shouldFindAMemberByItsAddress() throws Exception {
        for (final String name :
                List.of("2/", "totemic://house@127.0.0.2:5405", "totemic%3A%2F%2Fhouse%40127.0.0.2%3A5405")) {
            assertThat(get("/cluster/members/" + name).body()).as(name).contains("db2");
        }
    }

    @Test
    void shouldReadTheConfigurationMap() throws Exception {
        assertThat(get("/cluster/cmap?prefix=x.").body()).isEqualTo("{\"keys\":{\"x.totem.version\":\"2\"}}");
        assertThat(get("/cluster/cmap?map=stats").body()).isEqualTo("{\"keys\":{\"stats.a\":\"2\"}}");
        assertThat(get("/cluster/cmap?map=x").statusCode()).isEqualTo(400);
    }

    @Test
    void shouldDescribeErrors() throws Exception {
        final JsonNode described = document.at("/components/responses/Error/content");
        for (final String path : List.of("/cluster/quorum?split=x", "/cluster/nothing", "/cluster/status?format=x")) {
            final HttpResponse<String> response = get(path);
            assertThat(response.statusCode()).as(path).isBetween(400, 404);
            assertMatches(path, response, described);
        }
    }

    @Test
    void shouldNoticeAWrongAnswer() {
        final JsonNode schema = document.at("/paths/~1ready/get/responses/200/content/application~1json/schema");

        assertThat(mistakes(schema, "{\"status\": \"ready\", \"state\": \"OPERATIONAL\"}"))
                .isEmpty();
        assertThat(mistakes(schema, "{\"status\": \"ready\", \"state\": \"ASLEEP\"}"))
                .hasSize(1);
        assertThat(mistakes(schema, "{\"status\": \"ready\", \"state\": \"OPERATIONAL\", \"more\": 1}"))
                .hasSize(1);
    }

    private void assertMatches(final String path, final HttpResponse<String> response, final JsonNode content) {
        final String type =
                response.headers().firstValue("content-type").orElse("").replaceFirst(";.*", "");
        assertThat(content.has(type)).as(path + " is " + type).isTrue();
        if (type.endsWith("json")) {
            assertThat(mistakes(content.get(type).get("schema"), response.body()))
                    .as(path)
                    .isEmpty();
        }
    }

    private List<String> mistakes(final JsonNode schema, final String json) {
        // References in the schema point into the document.
        final ObjectNode whole = schema.deepCopy();
        whole.set("components", document.get("components"));
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Schemas.withoutFurtherFields(whole).toString())
                .validate(json, InputFormat.JSON)
                .stream()
                .map(Object::toString)
                .toList();
    }

    private HttpResponse<String> get(final String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + bound.getPort() + path))
                        .header("Accept", path.equals("/metrics") ? "text/plain" : JSON + ", */*")
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
