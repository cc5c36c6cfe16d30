/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.transport.TlsSocket;
import io.totemic.memory.ClientBudget;
import io.totemic.spi.NodeServices;
import io.totemic.waits.Waits;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as the HTTP libraries of other languages frame them. */
@Tag("full")
@Timeout(60)
final class FramingTest {
    private static final String CHUNKED = "Transfer-Encoding: chunked";
    private static ClientSite site;

    private final List<Socket> sockets = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(directory);
        site.node.map("m", String.class, String.class).asMap().put("k", "v");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    @AfterEach
    void shouldGetAllRoomBack() throws IOException {
        for (final Socket socket : sockets) {
            socket.close();
        }
        Waits.within(Duration.ofSeconds(30)).until(() -> usedBytes() == 0);
    }

    private static long usedBytes() {
        return NodeServices.of(site.node.totemic())
                .journal()
                .host()
                .clients()
                .usage()
                .usedBytes();
    }

    private Socket send(final String line, final String fields, final String body) throws Exception {
        final Socket socket = TlsSocket.trusting(site.directory.resolve("ca"))
                .getSocketFactory()
                .createSocket(
                        InetAddress.getLoopbackAddress(), URI.create(site.url).getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        final String head = line + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + ClientSite.TOKEN + "\r\n";
        socket.getOutputStream().write((head + fields + "\r\n\r\n" + body.replace('\'', '"')).getBytes(UTF_8));
        return socket;
    }

    private Socket sendInChunks(final String call, final String... chunks) throws Exception {
        final StringBuilder body = new StringBuilder();
        for (final String chunk : chunks) {
            body.append(Integer.toHexString(chunk.length()))
                    .append("\r\n")
                    .append(chunk)
                    .append("\r\n");
        }
        return send("POST /client/" + call, CHUNKED, body + "0\r\n\r\n");
    }

    private static HttpReply reply(final Socket socket) throws IOException {
        return HttpReply.read(socket.getInputStream());
    }

    /** The first three are what our clients of 0.4 and 0.5 send. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            403 |      | batch?raw=true           | [{'call':'open-session'}]
            403 |      | batch?raw=true           | [{'call':'open-session','version':7,'name':'a','timeoutMs':3000}]
            403 |      | open-session?forms=typed | {'version':7,'name':'a','timeoutMs':3000}
            200 |      | batch?raw=true           | [{'call':'open-session','version':8,'name':'a','timeoutMs':3000}]
            200 |      | open-session?forms=typed | {'version':8,'name':'a','timeoutMs':3000}
            200 |      | open-session?forms=typed | {'name':'a','timeoutMs':3000}
            200 |      | open-session             | {'version':2}
            200 | curl | batch?raw=true           | [{'call':'open-session'}]
            200 | curl | open-session?forms=typed | {'version':7,'name':'a','timeoutMs':3000}
            """)
    void shouldRefuseOutdatedClientsButNoScripts(
            final int status, final String agent, final String call, final String body) throws Exception {
        final String fields = agent == null ? "" : "User-Agent: " + agent + "\r\n";

        for (final Socket socket : List.of(
                send("POST /client/" + call, fields + "Content-Length: " + body.length(), body),
                send(
                        "POST /client/" + call,
                        fields + CHUNKED,
                        "%x\r\n%s\r\n0\r\n\r\n".formatted(body.length(), body)))) {
            final HttpReply reply = reply(socket);
            assertThat(reply.status()).isEqualTo(status);
            assertThat(reply.text()).contains(status == 200 ? "session-opened" : "upgrade the client to 0.6");
        }
    }

    @Test
    void shouldHoldNoRoomForCallsThatWait() throws Exception {
        final List<Socket> waiting = new ArrayList<>();
        for (int client = 0; client < 8; client++) {
            final String session =
                    reply(sendInChunks("open-session", "{}")).text().replaceFirst(".*\"session\":(\"[^\"]*\").*", "$1");
            waiting.add(sendInChunks("heartbeat", "{'session':" + session, " ".repeat(500_000), ",'waitMs':5000}"));
        }

        // What is left is the price of sixteen connections.
        Waits.within(Duration.ofSeconds(3)).until(() -> usedBytes() < 3_000_000);
        for (final Socket socket : waiting) {
            assertThat(reply(socket).status()).isEqualTo(200);
        }
    }

    @Test
    void shouldChargeAStalledUploadOnlyWhatItHasSent() throws Exception {
        for (int upload = 0; upload < 10; upload++) {
            send("POST /client/write", "Content-Length: 3000000", "{");
        }

        assertThat(reply(sendInChunks("count", "{'map':'m'}")).status()).isEqualTo(200);
        assertThat(usedBytes()).isLessThan(3_000_000);
    }

    @Test
    void shouldCountAChunkThatIsNotWholeYet() throws Exception {
        send("POST /client/write", CHUNKED, "2fffff\r\n" + " ".repeat(2_000_000));

        Waits.within(Duration.ofSeconds(9)).until(() -> usedBytes() > 1_900_000);
    }

    @Test
    void shouldTakeALargeBodyAsOneChunk() throws Exception {
        assertThat(reply(sendInChunks("count", "{'map':'m'" + " ".repeat(2_500_000) + "}"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldGiveEachRefusalItsStatus() throws Exception {
        final String part = " ".repeat(1_100_000);

        assertThat(reply(sendInChunks("count", part, part, part)).status()).isEqualTo(413);
        assertThat(reply(sendInChunks("count", " ".repeat(4 << 20))).status()).isEqualTo(413);
        assertThat(reply(send("POST /client/count", CHUNKED, "1\r\n{{{\r\n")).status())
                .isEqualTo(400);
        assertThat(reply(send("POST /client/count", "Content-Encoding: gzip\r\nContent-Length: 2", "{}"))
                        .status())
                .isEqualTo(415);
        assertThat(reply(sendInChunks("count?forms=tipped", "{'map':'m'}")).status())
                .isEqualTo(400);
    }

    private static String call(final String token) {
        return "POST /client/get HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token
                + "\r\nContent-Length: 21\r\n\r\n{\"map\":\"m\",\"key\":\"k\"}";
    }

    private Socket connectPlainly() throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), site.plainPort);
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Test
    void shouldAnswerPipelinedRequestsOfAllKindsInTheirOrder() throws Exception {
        final String alive = "GET /alive HTTP/1.1\r\nHost: localhost\r\n\r\n";
        final String rest = call("a-token-that-is-wrong") + call(ClientSite.TOKEN) + alive + call("wrong-again");

        final Socket socket = send("POST /client/nothing", "Content-Length: 2", "{}" + rest);

        for (final int status : List.of(404, 401, 200, 200, 401)) {
            assertThat(reply(socket).status()).isEqualTo(status);
        }
    }

    @Test
    void shouldAnswerACallThatComesByteByByteFromAClientThatThenClosesItsSide() throws Exception {
        final Socket socket = connectPlainly();

        for (final byte each : call(ClientSite.TOKEN).getBytes(UTF_8)) {
            socket.getOutputStream().write(each);
            Thread.sleep(1);
        }
        socket.shutdownOutput();

        assertThat(socket.getInputStream().readAllBytes())
                .asString(UTF_8)
                .startsWith("HTTP/1.1 200 OK")
                .contains("\"value\":\"v\"");
    }

    @Test
    void shouldRefuseACallWithoutRoomInsteadOfCuttingItOff() throws Exception {
        final ClientBudget budget =
                NodeServices.of(site.node.totemic()).journal().host().clients();
        final String body = "{'map':'m'" + " ".repeat(1_000_000) + "}";
        try (ClientBudget.Account others = budget.open(ClientBudget.Use.HTTP)) {
            others.take(budget.mostBytes(ClientBudget.Use.HTTP));

            final Socket socket = send("POST /client/count", "Content-Length: " + body.length(), body);
            assertThat(reply(socket).status()).isEqualTo(429);
            assertThat(reply(sendInChunks("count", body)).status()).isEqualTo(429);
            socket.getOutputStream().write(call(ClientSite.TOKEN).getBytes(UTF_8));
            assertThat(reply(socket).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void shouldRenewKeysButRefuseASecondHandshake(final String version) throws Exception {
        final SSLSocket socket = (SSLSocket) TlsSocket.trusting(site.directory.resolve("ca"))
                .getSocketFactory()
                .createSocket(
                        InetAddress.getLoopbackAddress(), URI.create(site.url).getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.setEnabledProtocols(new String[] {version});
        final Callable<Integer> status = () -> {
            socket.startHandshake();
            socket.getOutputStream().write(call(ClientSite.TOKEN).getBytes(UTF_8));
            return reply(socket).status();
        };

        assertThat(status.call()).isEqualTo(200);

        if (version.equals("TLSv1.3")) {
            assertThat(status.call()).isEqualTo(200);
        } else {
            assertThatThrownBy(status::call)
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void shouldFindItsParametersAmongOthers() throws Exception {
        final String get = "{'map':'m','key':'k'}";

        assertThat(reply(sendInChunks("get?trace=1&raw=true", get)).text()).contains("base64");
        assertThat(reply(sendInChunks("get?raw=false&forms=typed", get)).text()).contains("\"v\"");
    }

    @Test
    void shouldResumeAStreamOfEventsAsABrowserAsks() throws Exception {
        final String accept = "Accept: application/json, text/event-stream";
        final List<String> ids = firstIds(send("GET /cluster/events?after=0", accept, ""), 2);

        assertThat(firstIds(send("GET /cluster/events?after=0", accept + "\r\nLast-Event-ID: " + ids.get(0), ""), 1))
                .containsExactly(ids.get(1));
        assertThat(reply(send("GET /cluster/events", accept + ";q=0.5", "")).fields())
                .containsEntry("content-type", "application/json");
    }

    private static List<String> firstIds(final Socket socket, final int count) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                .lines()
                .filter(line -> line.startsWith("id:"))
                .map(line -> line.substring("id:".length()).strip())
                .limit(count)
                .toList();
    }

    private Socket sendInTheClear(final int port, final String request) throws IOException {
        final Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    @Test
    void shouldAnswerTheUsualHealthChecks() throws Exception {
        assertThat(reply(sendInTheClear(site.plainPort, "GET /ready HTTP/1.0\r\n\r\n"))
                        .status())
                .isEqualTo(200);
        assertThat(reply(sendInTheClear(site.plainPort, "GET /ready HTTP/1.1\r\n\r\n"))
                        .status())
                .isEqualTo(400);
        assertThat(reply(sendInTheClear(site.plainPort, "GET /ready HTTP/1.0\n\n"))
                        .status())
                .isEqualTo(200);
        for (final String path : List.of("/ready", "/alive", "/cluster/live", "/cluster/backup")) {
            final String head = " HTTP/1.1\r\nHost: k\r\nAuthorization: Bearer a-token-for-operators\r\n";
            assertThat(sendInTheClear(site.plainPort, "HEAD " + path + head + "Connection: close\r\n\r\n")
                            .getInputStream()
                            .readAllBytes())
                    .asString(UTF_8)
                    .startsWith("HTTP/1.1 200")
                    .endsWith("\r\n\r\n");
        }
    }

    @Test
    void shouldSkipAnEmptyLineBetweenCalls() throws Exception {
        final Socket socket = sendInTheClear(site.plainPort, call(ClientSite.TOKEN) + "\r");
        assertThat(reply(socket).status()).isEqualTo(200);

        socket.getOutputStream().write(("\n" + call(ClientSite.TOKEN)).getBytes(UTF_8));

        assertThat(reply(socket).status()).isEqualTo(200);
    }

    /** A proxy before the node could take another length from any of these than the node would. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 21\r\nContent-Length: 22",
                "Content-Length: 21\r\nTransfer-Encoding: chunked",
                "Content-Length: 21\r\nTransfer-Encoding : chunked",
                "Content-Length: 21\r\nX: 1\rTransfer-Encoding: chunked",
                "Content-Length: +21",
                "Content-Length: 2 1",
                "Content-Length:",
                "Content-Length: 21\r\nHost: another"
            })
    void shouldRefuseAnAmbiguousFramingAndReadNoFurther(final String fields) throws Exception {
        final String request = call(ClientSite.TOKEN).replace("Content-Length: 21", fields);

        assertThat(sendInTheClear(site.plainPort, request + call(ClientSite.TOKEN))
                        .getInputStream()
                        .readAllBytes())
                .asString(UTF_8)
                .startsWith("HTTP/1.1 400")
                .contains("application/problem+json")
                .containsOnlyOnce("\r\n\r\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | GET /a%zz HTTP/1.1  | X: 1
            400 | GET                 | X: 1
            417 | GET /alive HTTP/1.1 | Expect: nothing
            501 | BREW /alive HTTP/1.1 | X: 1
            501 | POST /alive HTTP/1.1 | Transfer-Encoding: gzip, chunked
            505 | GET /alive HTTP/2.0 | X: 1
            200 | GET /alive HTTP/1.1 | Cookie: ;;=
            200 | GET /alive HTTP/1.1 | Content-Type: no type
            200 | GET /alive HTTP/1.1 | Upgrade: h2c
            """)
    void shouldAnswerAnOddRequest(final int status, final String line, final String field) throws Exception {
        final Socket socket = sendInTheClear(site.plainPort, line + "\r\nHost: localhost\r\n" + field + "\r\n\r\n");

        assertThat(reply(socket).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/client/count", "/client/nothing", "/cluster/cmap/a"})
    void shouldInviteABodyOnlyIfItIsWanted(final String path) throws Exception {
        final Socket socket = send("POST " + path, "Expect: 100-continue\r\nContent-Length: 11", "");

        if (!path.equals("/client/count")) {
            assertThat(reply(socket).status()).isIn(401, 404);
        } else {
            assertThat(socket.getInputStream().readNBytes(25))
                    .asString(UTF_8)
                    .isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
            socket.getOutputStream().write("{\"map\":\"m\"}".getBytes(UTF_8));
            assertThat(reply(socket).status()).isEqualTo(200);
        }
    }

    @Test
    void shouldAnswerThousandsOfPipelinedCallsInLittleMemory() throws Exception {
        final int calls = 2_000;
        final Socket socket = connectPlainly();
        final byte[] all = call("a-token-that-is-wrong").repeat(calls).getBytes(UTF_8);
        final FutureTask<Void> writing = new FutureTask<>(() -> {
            socket.getOutputStream().write(all);
            socket.shutdownOutput();
            return null;
        });
        new Thread(writing).start();

        final InputStream replies = new BufferedInputStream(socket.getInputStream());
        for (int i = 0; i < calls; i++) {
            assertThat(HttpReply.read(replies).status()).isEqualTo(401);
            assertThat(usedBytes()).isLessThan(all.length / 3);
        }
        writing.get();
        assertThat(replies.read()).isEqualTo(-1);
    }

    @Test
    void shouldRefuseAHostThatIsNone() throws Exception {
        final String request = call(ClientSite.TOKEN).replaceFirst("Host: [^\r]*", "Host: a:b:[");

        assertThat(reply(sendInTheClear(site.plainPort, request)).status()).isEqualTo(400);
    }

    @Test
    void shouldRefuseTooLongABodyBeforeItIsSent() throws Exception {
        final Socket socket = send("POST /client/write", "Expect: 100-continue\r\nContent-Length: 4000000", "");

        assertThat(socket.getInputStream().readNBytes(12)).asString(UTF_8).isEqualTo("HTTP/1.1 413");
    }

    @Test
    void shouldTellPlainHttpThatThePortSpeaksTls() throws Exception {
        assertThat(reply(sendInTheClear(URI.create(site.url).getPort(), call(ClientSite.TOKEN)))
                        .text())
                .contains("use https://");
    }
}
