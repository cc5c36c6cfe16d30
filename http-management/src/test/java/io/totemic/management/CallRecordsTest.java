/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.waits.Waits;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What a real node tells its operator about the calls of clients. */
@Tag("full")
@Timeout(60)
final class CallRecordsTest {
    private static final String TEAM = "a-token-for-billing";
    private static final ListAppender<ILoggingEvent> LOG = new ListAppender<>();

    private static ClientSite site;
    private static HttpClient http;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(directory);
        site.secret("clients", ClientSite.TOKEN + "\n" + TEAM + " name=billing write=own/\na-token-that-nobody-uses\n");
        http = site.authority.client(null);
        LOG.start();
        logger().setLevel(Level.INFO);
        logger().addAppender(LOG);
    }

    @AfterAll
    static void stop() {
        logger().detachAppender(LOG);
        logger().setLevel(null);
        site.close();
    }

    private static Logger logger() {
        return (Logger) LoggerFactory.getLogger("totemic.CLIENT");
    }

    private static List<String> linesWith(final String text) {
        synchronized (LOG) {
            return LOG.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(line -> line.contains(text))
                    .toList();
        }
    }

    private static int post(final String token, final String call, final String body) {
        return send(HttpRequest.newBuilder(URI.create(site.url + "/client/" + call))
                        .header("Authorization", "Bearer " + token)
                        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))))
                .statusCode();
    }

    private static String metrics() {
        return send(HttpRequest.newBuilder(URI.create(site.url + "/metrics"))).body();
    }

    private static HttpResponse<String> send(final HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    @Test
    void shouldCountAndTimeCallsAndTheirSyncsWithoutTakingLabelsFromClients() {
        site.node.map("counted", String.class, Long.class).asMap().put("a", 1L);
        final String write = "{'map':'counted','changes':[{'key':'b','value':1,'ifExists':false}]}";

        assertThat(post(ClientSite.TOKEN, "write", write)).isEqualTo(200);
        assertThat(post(ClientSite.TOKEN, "batch", "[{'call':'write'," + write.substring(1) + "]"))
                .isEqualTo(200);
        assertThat(post(ClientSite.TOKEN, "invented-name", "{}")).isEqualTo(404);

        assertThat(metrics())
                .contains(
                        "totemic_client_calls_total{call=\"write\",outcome=\"done\"} 1.0",
                        "totemic_client_calls_total{call=\"write\",outcome=\"unmet\"} 1.0",
                        "totemic_client_call_seconds_count{call=\"write\"} 2",
                        "totemic_client_requests_refused_total{status=\"404\"} 1.0",
                        "totemic_client_token_last_use_timestamp_seconds{name=\"\",position=\"3\"} 0.0")
                .containsPattern("token_last_use_timestamp_seconds\\{name=\"\",position=\"1\"} [1-9]")
                .containsPattern("totemic_state_sync_seconds_count [1-9]")
                .containsPattern("totemic_tls_handshake_seconds_count [1-9]")
                .doesNotContain("invented-name", "a-token");
    }

    @Test
    void shouldLogARepeatedRefusalOnceAndWithoutItsSecrets() {
        for (int i = 0; i < 20; i++) {
            assertThat(post("a-secret-of-last-year", "count", "{'map':'m'}")).isEqualTo(401);
            assertThat(post(TEAM, "destroy", "{'map':'foreign\\nforged line'}")).isEqualTo(403);
            assertThat(post(TEAM, "acquire", "{'session':'a-secret','id':1,'key':'a-secret'}"))
                    .isEqualTo(403);
            assertThat(post(TEAM, "write", "{'a-secret':1}")).isEqualTo(400);
        }

        assertThat(linesWith("its token is not in")).singleElement().asString().contains("127.0.0.1");
        assertThat(linesWith("Refused destroy"))
                .singleElement()
                .asString()
                .contains("127.0.0.1", "billing", "foreign?forged");
        assertThat(linesWith("Refused acquire")).hasSize(1);
        assertThat(linesWith("secret")).isEmpty();
        assertThat(linesWith(TEAM)).isEmpty();
        assertThat(metrics()).contains("totemic_client_requests_refused_total{status=\"401\"} 20.0");
    }

    @Test
    void shouldNameWhoHasDestroyedAMapOrChangedItsLimit() {
        site.node.map("own/rates", String.class, Long.class).asMap().put("a", 1L);

        assertThat(post(TEAM, "set-limits", "{'state':'map/own/rates','bytes':100000}"))
                .isEqualTo(200);
        assertThat(post(TEAM, "destroy", "{'map':'own/rates'}")).isEqualTo(200);

        assertThat(linesWith("The client at 127.0.0.1 with the token billing has"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("set the limits of map own/rates to bytes=100000"),
                        line -> assertThat(line).contains("destroyed map own/rates"));
    }

    @Test
    void shouldLogAClientThatDistrustsTheCertificateButNoCheckOfThePort() throws Exception {
        final int port = URI.create(site.url).getPort();
        new Socket(InetAddress.getLoopbackAddress(), port).close();
        final HttpClient stranger = Identity.authority("another").client(null);

        assertThatIOException()
                .isThrownBy(() -> stranger.send(
                        HttpRequest.newBuilder(URI.create(site.url)).build(), HttpResponse.BodyHandlers.discarding()));

        Waits.awaitUntil(() -> !linesWith("handshake").isEmpty());
        assertThat(linesWith("handshake")).singleElement().asString().contains("127.0.0.1", "has failed");
    }
}
