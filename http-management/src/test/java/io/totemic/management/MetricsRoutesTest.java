/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.totemic.client.TotemicClient;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.Subscription;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a scraper gets from a real node. Each test makes calls of its own kinds. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MetricsRoutesTest {
    private static final String PROTOBUF =
            "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";
    private static final String OPEN = "application/openmetrics-text";

    private final HttpClient http = HttpClient.newHttpClient();
    private ClientSite site;

    @BeforeAll
    void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(directory);
    }

    @AfterAll
    void stop() {
        http.close();
        site.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                PROTOBUF + "," + OPEN + ";version=1.0.0;q=0.8,text/plain;version=0.0.4;q=0.5,*/*;q=0.1|" + OPEN,
                PROTOBUF + ";q=0.6," + OPEN + ";version=1.0.0;escaping=allow-utf-8;q=0.5,*/*;q=0.2|" + OPEN,
                "text/plain;version=0.0.4," + PROTOBUF + ";q=0.1|text/plain",
                PROTOBUF + ";q=0.2,*/*;q=0.1|text/plain",
                "text/plain;version=1.0.0;q=0.5," + OPEN + ";q=0.4|text/plain",
                OPEN + ";q=0,*/*|text/plain",
                "no media type|text/plain"
            })
    void shouldAnswerInTheBestFormatThatItHas(final String accepted, final String expected) {
        final HttpResponse<String> answer = scrape(accepted);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.headers().firstValue("Content-Type").orElseThrow()).startsWith(expected);
        assertThat(answer.body()).contains("totemic_quorate");
        assertThat(answer.body().endsWith("# EOF\n")).isEqualTo(expected.equals(OPEN));
    }

    @Test
    void shouldCountEachCallOfAMapOnceAndNoneOfAClient() throws Exception {
        final SharedMap<String, String> map = ReplicatedMap.open(
                site.node.totemic(),
                "small",
                MapSettings.of(String.class, String.class).withLimitBytes(4096));
        answerOf(map.put("a", "1"));
        map.asMap().put("b", "2");
        answerOf(map.get("a"));
        assertThat(map.asMap().get("b")).isEqualTo("2");
        map.asMap().merge("a", "1", String::concat);
        answerOf(map.transact(transaction -> map.get(transaction, "a")));
        assertThatThrownBy(() -> map.asMap().put("c", "x".repeat(5000))).isInstanceOf(NotDoneException.class);
        assertThatThrownBy(() -> answerOf(map.put("c", "x".repeat(5000)))).hasCauseInstanceOf(NotDoneException.class);
        try (TotemicClient client = site.client().connect()) {
            client.map("small", String.class, String.class).asMap().put("d", "3");
        }

        assertThat(counted("map-", "transaction"))
                .containsExactlyInAnyOrder(
                        "map-read done 2",
                        "map-write done 2",
                        "map-write full 2",
                        "map-update done 1",
                        "transaction done 1");
        assertThat(scrape("*/*").body()).contains("totemic_local_call_seconds_count{call=\"map-write\"} 4");
    }

    @Test
    void shouldTellABusyLockFromOneThatWasGivenUp() throws Exception {
        final Locks locks = site.node.locks();
        final Locks.Held held = (Locks.Held) answerOf(locks.acquire("key", LockTable.Mode.EXCLUSIVE, null));
        answerOf(locks.acquire("key", LockTable.Mode.EXCLUSIVE, Duration.ofMillis(50)));
        locks.acquire("key", LockTable.Mode.EXCLUSIVE, null)
                .toCompletableFuture()
                .cancel(false);
        held.close();

        assertThat(counted("lock-"))
                .containsExactlyInAnyOrder("lock-acquire done 1", "lock-acquire unmet 1", "lock-acquire abandoned 1");
    }

    @Test
    void shouldTimeACallWithoutItsCallbacksAlsoForMicrometer() throws Exception {
        final CompletableFuture<List<String>> seenByCallback = site.node
                .queue("mails", String.class)
                .put("hello")
                .thenApply(_ -> counted("queue-"))
                .toCompletableFuture();
        assertThat(answerOf(seenByCallback)).containsExactly("queue-put done 1");

        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new NodeMeters(site.node.totemic()).bindTo(registry);
        awaitUntil(() -> registry.find("totemic.local.call").tag("call", "queue-put").timers().stream()
                .anyMatch(timer -> timer.count() == 1));
        assertThat(registry.get("totemic.local.calls")
                        .tags("call", "queue-put", "outcome", "done")
                        .functionCounter()
                        .count())
                .isEqualTo(1);
        registry.close();
    }

    @Test
    void shouldGiveTheLagOfTheSlowestSubscriber() throws Exception {
        final Topic<String> topic = site.node.topic("news", String.class);
        final Semaphore allowed = new Semaphore(2);
        final Subscription slow = topic.subscribe(From.oldest(), "", (_, _, _) -> allowed.acquireUninterruptibly());
        final Subscription choosy = topic.subscribe(From.oldest(), "none/", (_, _, _) -> {});
        answerOf(topic.publish("key", "first"));
        for (int more = 0; more < 6; more++) {
            topic.publishAndWait("key", "more");
        }
        try {
            awaitMetric("totemic_topic_subscribers{group=\"totemic.topic/news\"} 2.0");
            awaitMetric("totemic_topic_subscriber_lag_events{group=\"totemic.topic/news\"} 5.0");
        } finally {
            allowed.release(5);
        }
        awaitMetric("totemic_topic_subscriber_lag_events{group=\"totemic.topic/news\"} 0.0");
        assertThat(counted("topic-")).containsExactly("topic-publish done 7");

        slow.close();
        choosy.close();
        assertThat(scrape("*/*").body()).doesNotContain("totemic_topic_subscribers{");
    }

    private void awaitMetric(final String line) {
        awaitUntil(() -> scrape("*/*").body().contains(line));
    }

    /** The counts that are not 0, of the calls whose names begin so. */
    private List<String> counted(final String... beginnings) {
        return Pattern.compile("totemic_local_calls_total\\{call=\"((?:" + String.join("|", beginnings)
                        + ").*)\",outcome=\"(.*)\"} ([1-9]\\d*)")
                .matcher(scrape("*/*").body())
                .results()
                .map(found -> found.group(1) + " " + found.group(2) + " " + found.group(3))
                .toList();
    }

    private HttpResponse<String> scrape(final String accepted) {
        final HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + site.plainPort + "/metrics"))
                .header("Accept", accepted)
                .timeout(Duration.ofSeconds(20))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    private static <T> T answerOf(final CompletionStage<T> call) throws Exception {
        return call.toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
}
