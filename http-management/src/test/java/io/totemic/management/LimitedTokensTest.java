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
import io.totemic.client.TotemicClient;
import io.totemic.gateway.Gateway;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.waits.Waits;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tokens with limits against one real node, through the HTTP client of the JDK and through ours. */
@Tag("full")
@Timeout(120)
final class LimitedTokensTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String STRANGER = "a-token-for-strangers";
    private static final String READER = "a-token-for-readers";
    private static final String SHOP = "a-token-for-the-shop";
    private static final List<String> NAMING_FIELDS = List.of("map", "queue", "topic", "election", "state");

    /** The calls that a token may make to a state that it can only read. */
    private static final Set<String> READS = Set.of(
            "get",
            "count",
            "scan",
            "read",
            "watch",
            "read-events",
            "last-place",
            "watch-topic",
            "count-jobs",
            "get-leader",
            "check-name",
            "get-limits");

    private static ClientSite site;
    private static HttpClient http;
    private static int editions;

    /** The example of each call in the OpenAPI document, by the name of the call. */
    private static final Map<String, ObjectNode> EXAMPLES = new LinkedHashMap<>();

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(directory);
        http = site.authority.client(null);
        site.node.map("visits", String.class, Long.class).asMap().put("home", 7L);
        site.node.queue("mails", String.class);
        site.node.topic("alerts", String.class);
        final String document = http.send(
                        HttpRequest.newBuilder(URI.create(site.url + "/openapi.json"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
        for (final String name : Gateway.CALLS.names) {
            final String example = "/paths/~1client~1" + name + "/post/requestBody/content/application~1json/example";
            EXAMPLES.put(name, (ObjectNode) JSON.readTree(document).at(example));
        }
    }

    @BeforeEach
    void admit() throws Exception {
        install(SHOP + " name=shop write=shop/ write=old/");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    /** Replaces the lines of the shop, and waits until the node has read them. */
    private static void install(final String... ofShop) throws Exception {
        final String marker = "the-marker-of-edition-" + ++editions;
        final String lines = String.join(
                "\n",
                ClientSite.TOKEN,
                STRANGER + " name=stranger write=elsewhere/",
                READER + " name=reader read=*",
                String.join("\n", ofShop),
                marker);
        Files.move(site.secret("next", lines), site.directory.resolve("clients"), StandardCopyOption.ATOMIC_MOVE);
        Waits.awaitUntil(() -> post(marker, "count", "{}").statusCode() != 401);
    }

    private static HttpResponse<String> post(final String token, final String call, final Object body) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create(site.url + "/client/" + call))
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    private static String sessionOf(final String token) throws Exception {
        return JSON.readTree(post(token, "open-session", "{}").body())
                .get("session")
                .asText();
    }

    private static ObjectNode example(final String call, final String session) {
        final ObjectNode fields = EXAMPLES.get(call).deepCopy();
        return fields.has("session") ? fields.put("session", session) : fields;
    }

    private static boolean namesSomething(final String call) {
        return call.equals("acquire") || NAMING_FIELDS.stream().anyMatch(EXAMPLES.get(call)::has);
    }

    /** The answer to the call in a batch, behind one that is allowed. */
    private static JsonNode inBatch(final String token, final String call, final ObjectNode fields) throws Exception {
        final String batch = "[{\"call\":\"open-session\"}," + fields.deepCopy().put("call", call) + "]";
        final JsonNode answers = JSON.readTree(post(token, "batch", batch).body());
        assertThat(answers.get(0).get("answer").asText()).isEqualTo("session-opened");
        return answers.get(1);
    }

    private static void assertNotAllowed(final String token, final String call, final String session) throws Exception {
        final HttpResponse<String> alone = post(token, call, example(call, session));
        assertThat(alone.statusCode()).as(call).isEqualTo(403);
        assertThat(List.of(JSON.readTree(alone.body()), inBatch(token, call, example(call, session))))
                .as(call)
                .allMatch(answer -> answer.path("code").asText().equals("NOT_ALLOWED"));
    }

    @Test
    void shouldRefuseEveryCallThatNamesSomethingForeign() throws Exception {
        final List<String> calls = EXAMPLES.keySet().stream()
                .filter(LimitedTokensTest::namesSomething)
                .toList();
        for (final String call : calls) {
            assertNotAllowed(STRANGER, call, sessionOf(STRANGER));
            assertNotAllowed(STRANGER, call, sessionOf(ClientSite.TOKEN));
            if (READS.contains(call)) {
                assertThat(post(READER, call, example(call, sessionOf(READER))).statusCode())
                        .as(call)
                        .isEqualTo(200);
            } else {
                assertNotAllowed(READER, call, sessionOf(READER));
            }
        }

        assertThat(calls).containsAll(READS).contains("write", "destroy", "acquire", "consume", "destroy-queue");
        assertThat(site.node.map("visits", String.class, Long.class).asMap()).isEqualTo(Map.of("home", 7L));
    }

    @Test
    void shouldTakeNoCallInTheSessionOfAnotherName() throws Exception {
        install(SHOP + " name=shop write=*");
        final String session = sessionOf(ClientSite.TOKEN);
        for (final String call : List.of("acquire", "watch", "consume")) {
            assertThat(post(ClientSite.TOKEN, call, example(call, session)).statusCode())
                    .isEqualTo(200);
        }
        final List<String> calls = EXAMPLES.keySet().stream()
                .filter(call -> EXAMPLES.get(call).has("session") || call.equals("write") || call.equals("put-job"))
                .filter(call -> !call.equals("resume-session"))
                .toList();

        for (final String call : calls) {
            final ObjectNode fields = example(call, session).put("session", session);
            assertThat(post(SHOP, call, fields).statusCode()).as(call).isEqualTo(410);
            assertThat(inBatch(SHOP, call, fields).get("answer").asText())
                    .as(call)
                    .isEqualTo("session-ended");
        }

        assertThat(EXAMPLES.keySet())
                .allMatch(call -> calls.contains(call)
                        || namesSomething(call)
                        || Set.of("open-session", "check-states", "resume-session")
                                .contains(call));
        assertThat(post(ClientSite.TOKEN, "heartbeat", example("heartbeat", session))
                        .body())
                .contains("\"id\":1");
        assertThat(post(ClientSite.TOKEN, "close-session", example("close-session", session))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void shouldLetNoOtherNameResumeOrCloseASession() throws Exception {
        install(SHOP + " name=shop write=*");
        try (TotemicClient probe = site.client().connect()) {
            final String session = JSON.readTree(post(ClientSite.TOKEN, "open-session", "{\"timeoutMs\":60000}")
                            .body())
                    .get("session")
                    .asText();
            final ObjectNode named = JSON.createObjectNode().put("session", session);
            post(ClientSite.TOKEN, "attach", named.deepCopy().put("state", "locks"));
            assertThat(post(
                                    ClientSite.TOKEN,
                                    "acquire",
                                    named.deepCopy().put("id", 1).put("key", "resumable"))
                            .body())
                    .contains("GRANTED");
            final ObjectNode resume = named.deepCopy().put("epoch", 2);
            resume.putArray("states").add("locks");
            resume.putArray("locks")
                    .addObject()
                    .put("id", 1)
                    .put("key", "resumable")
                    .put("held", true);
            final ObjectNode close = named.deepCopy();
            close.putArray("states").add("locks");

            assertThat(post(STRANGER, "resume-session", resume).statusCode()).isEqualTo(410);
            assertThat(inBatch(STRANGER, "resume-session", resume).get("answer").asText())
                    .isEqualTo("session-ended");
            final ObjectNode beat = JSON.createObjectNode()
                    .put("waitMs", 500)
                    .set(
                            "session",
                            JSON.readTree(post(SHOP, "resume-session", resume).body())
                                    .get("session"));
            Waits.awaitUntil(() -> post(SHOP, "heartbeat", beat).body().contains("\"lost\":[\"locks\"]"));
            post(SHOP, "close-session", close);

            assertThat(probe.lock("resumable").tryLock(1, TimeUnit.SECONDS)).isFalse();
            assertThat(post(ClientSite.TOKEN, "heartbeat", named).body()).contains("GRANTED");
        }
    }

    @Test
    void shouldNotLetACursorOpenAForeignMap() throws Exception {
        site.node.map("shop/own", String.class, String.class).asMap().put("own", "1");
        final Map<String, String> foreign =
                site.node.map("foreign", String.class, String.class).asMap();
        List.of("a", "b").forEach(key -> foreign.put(key, "secret".repeat(50_000)));
        final JsonNode page = JSON.readTree(
                post(ClientSite.TOKEN, "scan", "{\"map\":\"foreign\"}").body());
        final String rest = "\",\"after\":\"a\",\"cursor\":" + page.get("cursor") + "}";

        assertThat(page.has("cursor")).isTrue();
        assertThat(post(SHOP, "scan", "{\"map\":\"foreign" + rest).statusCode()).isEqualTo(403);
        assertThat(post(SHOP, "scan", "{\"map\":\"shop/own" + rest).body())
                .contains("own")
                .doesNotContain("secret");
    }

    @Test
    void shouldKeepALockThroughANewTokenAndOtherLinesAndEndItWithItsRight() throws Exception {
        final String next = "the-next-token-for-the-shop";
        final Path file = site.secret("shop", "# a copy of the node's line\n" + SHOP + " name=shop write=shop/");
        try (TotemicClient client = site.client().tokenFile(file).connect()) {
            final Locks.Held held = (Locks.Held) client.acquire("shop/stock", Mode.EXCLUSIVE, null)
                    .toCompletableFuture()
                    .get();
            assertThatThrownBy(client.lock("billing/stock")::lock)
                    .hasMessageContainingAll("shop", "billing/stock", "write=");

            install(
                    SHOP + " name=shop write=shop/",
                    next + " name=shop write=shop/",
                    "a-mistyped-line-of-others nmae=a");
            Files.move(site.secret("shop.next", next), file, StandardCopyOption.ATOMIC_MOVE);
            // The node reads its file once a second, as the client does.
            install(SHOP + " name=shop write=shop/", next + " name=shop write=shop/");
            install(SHOP + " name=shop write=shop/", next + " name=shop write=shop/");
            install(next + " name=shop write=shop/");
            install(next + " name=shop write=shop/");
            assertThat(held.whenLost()).isNotDone();
            Waits.awaitUntil(held::isHeld);

            install(next + " name=shop read=shop/");
            held.whenLost().toCompletableFuture().get();
            held.close();
            assertThat(site.node.lock("shop/stock").tryLock(5, TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    @Test
    void shouldNotStartWithAMistakenLine() throws Exception {
        final Path file = site.secret("mistaken", SHOP + "\n" + READER + " read=*");

        assertThatThrownBy(site.settings.withClientTokenFile(file).access()::check)
                .hasMessageContainingAll("line 2", "name=");
    }
}
