/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lists and metrics of roles, queues and topics on an application's node, held against the OpenAPI document. */
@Tag("full")
final class StateRoutesTest {

    private static final String TOKEN = "a-token-for-operators";

    private final HttpClient client = HttpClient.newHttpClient();
    private final ObjectMapper json = new ObjectMapper();
    private int port;

    @Test
    void shouldListInPagesAsDescribed(@TempDir final Path directory) throws Exception {
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            try (ServerSocket free = new ServerSocket(0)) {
                port = free.getLocalPort();
            }
            final Path token = Files.writeString(Files.createTempFile(directory, "token", ""), TOKEN);
            ManagementServer.serve(
                    node.totemic(),
                    ManagementSettings.at("127.0.0.1", port)
                            .withTokenFile(token)
                            .writable());
            final List<String> names =
                    IntStream.range(100, 220).mapToObj(each -> "n" + each).toList();
            final Roles large = node.roles("a", names, Redundancy.of(1, 1).maxActive(110), new Roles.Listener() {});
            node.roles("b", List.of("eu"), Redundancy.of(1, 0), new Roles.Listener() {});
            names.forEach(name -> node.queue("mails", String.class).put(name, "hello"));
            names.forEach(name -> node.topic("alerts", String.class).publish(name, "full"));
            awaitMetric("totemic_role_workloads{group=\"totemic.locks/totemic.roles/a\",state=\"vacant\"} 10.0");
            awaitMetric("totemic_queue_jobs{group=\"totemic.queue/mails\",state=\"ready\"} 120.0");
            awaitMetric("totemic_state_entries{group=\"totemic.topic/alerts\"} 120.0");

            assertThat(list("roles", "", "workload"))
                    .hasSize(121)
                    .containsSequence(names)
                    .endsWith("eu");
            assertThat(list("jobs", "&queue=mails", "id")).isEqualTo(names);
            assertThat(list("dead-jobs", "&queue=mails", "id")).isEmpty();
            assertThat(list("topic-events", "&topic=alerts", "key")).isEqualTo(names);
            assertThat(list("replicas", "&leaders=false", "kind")).contains("roles", "queue", "topic");
            assertThat(send("POST", "/cluster/retry-job?queue=mails&id=n100").statusCode())
                    .isEqualTo(409);
            assertThat(send("POST", "/cluster/cancel-job?queue=mails&id=n100").statusCode())
                    .isEqualTo(204);
            assertThat(send("POST", "/cluster/cancel-job?queue=mails").statusCode())
                    .isEqualTo(400);
            assertThat(send("GET", "/cluster/jobs?queue=alerts").statusCode()).isEqualTo(404);
            large.drain();
            awaitMetric("totemic.roles/a\",state=\"vacant\"} 120.0");
        }
    }

    private void awaitMetric(final String line) {
        awaitUntil(() -> send("GET", "/metrics").body().contains(line));
    }

    private List<String> list(final String route, final String query, final String field) throws IOException {
        final JsonNode document = json.readTree(send("GET", "/openapi.json").body());
        final ObjectNode schema = document.at(
                        "/paths/~1cluster~1" + route + "/get/responses/200/content/application~1json/schema")
                .deepCopy();
        schema.set("components", document.get("components"));
        final List<String> all = new ArrayList<>();
        String cursor = "";
        while (cursor != null) {
            final JsonNode page = json.readTree(send("GET", "/cluster/" + route + "?cursor=" + cursor + query)
                    .body());
            assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                            .getSchema(Schemas.withoutFurtherFields(schema).toString())
                            .validate(page.toString(), InputFormat.JSON))
                    .isEmpty();
            all.addAll(page.findValuesAsText(field));
            cursor = page.get("next").textValue();
        }
        return all;
    }

    private HttpResponse<String> send(final String method, final String path) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + TOKEN)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
