/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.RingOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** All routes of three nodes as an operator starts them. Only one node of a host can have a configuration map. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Tag("full")
final class RoutesTest {

    private static final String TOKEN = "0123456789abcdef";
    private static final String PROBLEM = "application/problem+json";
    private static final String KEY = "/cluster/cmap/site.row";

    private final RingOptions options = RingOptions.of("--port", "5635", "--http-port", "7756");
    private Ring ring;
    private Path tokenFile;
    private DescribedRoutes routes;

    @BeforeAll
    void start() throws Exception {
        ring = new Ring(options, 3);
        tokenFile = Files.writeString(Files.createTempFile(ring.directory(), "token", ""), TOKEN);
        for (final int node : ring.nodes()) {
            ring.configure(
                    node,
                    options.configuration(Hosts.LOOPBACK, 3, List.of("token: 3000"))
                            .with("totemic", "corosync_clients: " + (node == 1 ? "yes" : "no"))
                            .toString());
            startNode(node);
        }
        awaitAll();
        routes = new DescribedRoutes(url(1), TOKEN);
    }

    @AfterAll
    void stop() {
        ring.close();
    }

    @Test
    @Tag("slow")
    void shouldAnswerAsDescribedThroughAKillAndAReturn() throws Exception {
        assertAllSucceed("");

        // A node that is stopped first lets the others search for a while, with answers that nobody sees otherwise.
        ring.process(3).signal("STOP");
        awaitUntil(() -> !(ring.get(1, "/cluster/ring").get("state").asText().equals("OPERATIONAL")
                && ring.get(1, "/cluster/ring").get("members").size() == 3));
        assertAnswersOrIsUnavailable(1);
        ring.kill(3);
        assertAnswersOrIsUnavailable(2);
        ring.awaitRing();
        assertAllSucceed("");
        assertProblem(404, "GET", "/cluster/members/3", "");
        routes.assertMatches(
                "QuorumStatusView", ring.get(1, "/cluster/quorum?split=1,2%7C3").toString());

        startNode(3);
        awaitAll();
        assertAllSucceed("/");
    }

    private void assertAllSucceed(final String ending) throws Exception {
        for (final int node : ring.running()) {
            final boolean hasMap = hasMap(node);
            assertThat(routes.callAll(url(node), ending))
                    .hasSizeGreaterThan(20)
                    .allSatisfy((call, status) ->
                            assertThat(status).as("%s at node %d", call, node).isEqualTo(expectedStatus(call, hasMap)));
        }
    }

    /** A daemon has no replicated state, and the calls name none. */
    private static int expectedStatus(final String call, final boolean hasMap) {
        if (call.matches(".*/cluster/(entries|recovery|end-session|topic-events|purge-queue|[a-z-]*job).*")) {
            return 400;
        }
        if (call.contains("/client/")) {
            return 403;
        }
        if (call.contains("backup")) {
            return 404;
        }
        return call.contains("cmap") && !hasMap ? 503 : call.startsWith("GET") ? 200 : 204;
    }

    private void assertAnswersOrIsUnavailable(final int node) throws Exception {
        routes.callAll(url(node), "")
                .forEach((call, status) -> assertThat(status).as(call).isIn(expectedStatus(call, true), 503));
    }

    @Test
    void shouldWriteOnlyWhatFitsTheConfigurationMap() throws Exception {
        assumeTrue(
                !hasLogged(1, "is used by another process"), "another process of this host serves Corosync's clients");
        assertThat(routes.send("PUT", url(1) + KEY, "*/*", value("u64", "18446744073709551615"))
                        .statusCode())
                .isEqualTo(204);
        for (final String wrong : List.of(
                value("u8", "256"),
                value("u8", "7 up"),
                value("u64", "-1"),
                value("flt", "1e99"),
                value("int", "1"),
                value("hex", "x"),
                value("str", "a".repeat(20_000)))) {
            assertProblem(400, "PUT", KEY, wrong);
        }
        assertProblem(400, "PUT", "/cluster/cmap/%3Cb%3E", value("u8", "1"));
        assertProblem(403, "PUT", "/cluster/cmap/totem.cluster_name", value("str", "other"));
        assertProblem(404, "DELETE", "/cluster/cmap/no.such.key", "");

        assertThat(ring.get(1, "/cluster/cmap").at("/keys/site.row").asText()).isEqualTo("18446744073709551615");
        assertThat(hasLogged(1, "site.row was set over HTTP by a holder of the token at 127.0.0.1"))
                .isTrue();
    }

    @Test
    void shouldAnswerBadRequestsWithProblemsAndNotNotice() throws Exception {
        final RingLog.Installed before = ring.awaitRing();
        final int linesBefore = ring.process(1).log().size();
        final String put = "PUT " + KEY + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + TOKEN + "\r\n";
        final List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            slow.add(send(put + "Content-Length: 100\r\n\r\n{"));
        }

        for (final String json : List.of(
                "",
                "{",
                "null",
                "[1, 2]",
                "[".repeat(30_000),
                "{\"type\": 1, \"value\": {}}",
                value("u8", "1") + "}")) {
            assertProblem(400, "PUT", KEY, json);
        }
        assertProblem(404, "GET", "/cluster/members/99", "");
        assertProblem(404, "GET", "/%3Cscript%3E", "");
        assertProblem(404, "GET", "/page/..%2Fopenapi.json", "");
        assertProblem(400, "GET", "/cluster/quorum?split=1%7C99", "");
        assertProblem(400, "GET", "/cluster/events?after=-1", "");
        assertProblem(414, "GET", "/" + "a".repeat(5_000), "");
        final String large = "a".repeat(10 * 1024 * 1024);
        assertProblem(413, "PUT", KEY, large);
        assertProblem(413, "GET", "/cluster/ring", large);
        assertProblem(405, "POST", "/cluster/ring", large);
        assertProblem(404, "POST", "/nothing", large);
        assertProblem(413, send(put + "Content-Length: 99999999999\r\n\r\n"));
        assertProblem(400, send(put + "Transfer-Encoding: chunked\r\n\r\nno number\r\n"));
        assertProblem(
                400, send("GET /cluster/cmap?prefix=%zz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"));
        assertProblem(400, send("GET / HTTP/1.1\r\n\r\n"));
        for (final Socket socket : slow) {
            assertProblem(408, socket);
        }

        assertThat(ring.awaitRing()).isEqualTo(before);
        // A busy host may pause the node, which it logs.
        assertThat(ring.process(1).log().stream().skip(linesBefore))
                .allMatch(line -> line.contains("[TOTEM ]") || line.contains("not scheduled"));
    }

    private static String value(final String type, final String value) {
        return "{\"type\": \"" + type + "\", \"value\": \"" + value + "\"}";
    }

    private void assertProblem(final int status, final String method, final String path, final String body)
            throws Exception {
        final HttpResponse<InputStream> response = routes.send(method, url(1) + path, PROBLEM, body);
        final String text = new String(response.body().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(response.statusCode()).as("%s: %s", response, text).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).hasValue(PROBLEM);
        routes.assertMatches("ErrorView", text);
    }

    private void assertProblem(final int status, final Socket socket) throws IOException {
        try (socket) {
            final String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(response).startsWith("HTTP/1.1 " + status).contains(PROBLEM);
            routes.assertMatches("ErrorView", response.substring(response.indexOf("\r\n\r\n")));
        }
    }

    private Socket send(final String text) throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), options.httpPort(1));
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private void startNode(final int node) {
        ring.startMember(
                node,
                List.of(),
                Commands.totemic("node"),
                List.of("--http-writable", "--http-token-file", tokenFile.toString()));
    }

    private void awaitAll() throws InterruptedException {
        for (final int node : ring.nodes()) {
            ring.awaitLog(
                    List.of(node),
                    "that it serves",
                    log -> Optional.of(log)
                            .filter(any -> hasLogged(node, "HTTP on") && hasLogged(node, "Clients of Corosync")));
        }
        ring.awaitRing();
    }

    private boolean hasMap(final int node) {
        return hasLogged(node, "libraries are served");
    }

    private boolean hasLogged(final int node, final String text) {
        return ring.process(node).log().stream().anyMatch(line -> line.contains(text));
    }

    private String url(final int node) {
        return "http://127.0.0.1:" + options.httpPort(node);
    }
}
