/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Calls the operations of the OpenAPI document that a node serves, and holds each response against it. */
final class DescribedRoutes {

    private static final String EVENTS = "text/event-stream";

    /** OpenAPI 3.1 has no place for the schemas of server-sent events. */
    private static final Map<String, String> EVENT_SCHEMAS =
            Map.of("/cluster/events", "Event", "/cluster/live", "LiveView");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<JsonNode, Schema> schemas = new HashMap<>();
    private final String token;
    private final JsonNode document;

    /** Those of the document at {@code url}; all requests have this token. */
    DescribedRoutes(final String url, final String token) throws Exception {
        this.token = token;
        document = new ObjectMapper()
                .readTree(send("GET", url + "/openapi.json", "*/*", "").body());
    }

    /**
     * Calls each operation for each of its media types, with the examples of the document. Returns the statuses.
     *
     * @param ending is appended to each path
     */
    Map<String, Integer> callAll(final String url, final String ending) throws Exception {
        final Map<String, Integer> statuses = new TreeMap<>();
        for (final var path : document.get("paths").properties()) {
            for (final var operation : path.getValue().properties()) {
                final String method = operation.getKey().toUpperCase(Locale.ROOT);
                final JsonNode described = operation.getValue();
                final String filled = path.getKey()
                        .replaceFirst(
                                "[{].*[}]",
                                described.at("/parameters/0/example").asText());
                final String body = described
                        .at("/requestBody/content/application~1json/example")
                        .toString();
                final List<String> types = new ArrayList<>();
                described.at("/responses/200/content").fieldNames().forEachRemaining(types::add);
                for (final String type : types.isEmpty() ? List.of("*/*") : types) {
                    final String query = type.equals("text/plain") ? "?format=text" : "";
                    final HttpResponse<InputStream> response =
                            send(method, url + filled + (filled.equals("/") ? "" : ending) + query, type, body);
                    check(path.getKey(), type, response, described.get("responses"));
                    statuses.put(method + " " + filled + " " + type, response.statusCode());
                }
            }
        }
        return statuses;
    }

    private void check(
            final String path, final String wanted, final HttpResponse<InputStream> response, final JsonNode described)
            throws IOException {
        final String status = String.valueOf(response.statusCode());
        final JsonNode content = (described.has(status)
                        ? described.get(status)
                        : document.at("/components/responses/Error"))
                .path("content");
        final String type =
                response.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
        assertThat(content.isMissingNode() ? type.isEmpty() : content.has(type))
                .as("%s is %s", response, type)
                .isTrue();
        if (status.equals("200")) {
            assertThat(type).as(path).isEqualTo(wanted);
        }
        try (BufferedReader body = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            if (type.equals(EVENTS)) {
                final String data = body.lines()
                        .filter(line -> line.startsWith("data:"))
                        .findFirst()
                        .orElseThrow();
                assertMatches(EVENT_SCHEMAS.get(path), data.substring("data:".length()));
            } else {
                final String text = body.lines().collect(Collectors.joining("\n"));
                if (type.endsWith("json")) {
                    assertMatches(content.get(type).get("schema"), text);
                }
            }
        }
    }

    /** Holds JSON against the schema with this name. */
    void assertMatches(final String schema, final String json) {
        assertMatches(document.at("/components/schemas/" + schema), json);
    }

    private void assertMatches(final JsonNode schema, final String json) {
        assertThat(schemas.computeIfAbsent(schema, this::compile).validate(json, InputFormat.JSON))
                .as(json)
                .isEmpty();
    }

    private Schema compile(final JsonNode schema) {
        // References in the schema point into the document.
        final ObjectNode whole = schema.deepCopy();
        whole.set("components", document.get("components"));
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(withoutFurtherFields(whole).toString());
    }

    HttpResponse<InputStream> send(final String method, final String url, final String accepted, final String body)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(url))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header("Accept", accepted)
                        .header("Authorization", "Bearer " + token)
                        .build(),
                HttpResponse.BodyHandlers.ofInputStream());
    }

    /** Users must accept fields that the document lacks, but no answer of this build may have one. */
    private static JsonNode withoutFurtherFields(final JsonNode schema) {
        final JsonNode copy = schema.deepCopy();
        final Deque<JsonNode> open = new ArrayDeque<>(List.of(copy));
        while (!open.isEmpty()) {
            final JsonNode next = open.pop();
            next.forEach(open::push);
            if (next instanceof ObjectNode object && object.has("properties") && !object.has("additionalProperties")) {
                object.put("additionalProperties", false);
            }
        }
        return copy;
    }
}
