/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.systemtests.harness.Cluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A page in a Chromium without a window, over its DevTools protocol. Closing it ends the browser. */
final class Browser implements AutoCloseable {

    /** The only name that the browser can resolve; it stands for 127.0.0.1. */
    static final String FOREIGN_NAME = "foreign.test";

    private static final List<String> PROGRAMS = List.of("chromium", "chromium-browser", "google-chrome");
    private static final String LISTENING = "DevTools listening on ";
    private static final long ANSWER_S = 30;
    private static final long POLL_MS = 20;

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicInteger requests = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final Path profile = Files.createTempDirectory("totemic-browser-");
    private final Process process;
    private final WebSocket page;

    /** The browser of this host; empty if none is installed. */
    static Optional<String> program() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .flatMap(folder -> PROGRAMS.stream().map(name -> folder + "/" + name))
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst();
    }

    /** Starts a browser with an empty page. */
    Browser(final String program) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                program,
                "--headless=new",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-quic",
                "--no-proxy-server",
                "--host-resolver-rules=MAP " + FOREIGN_NAME + " 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--disable-gpu",
                "--hide-scrollbars",
                "--no-first-run",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank"));
        if (System.getProperty("user.name").equals("root")) {
            command.add(1, "--no-sandbox"); // it refuses root otherwise
        }
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final URI browser = URI.create(address());
        final HttpResponse<String> created = client.send(
                HttpRequest.newBuilder(URI.create("http://" + browser.getAuthority() + "/json/new"))
                        .PUT(HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        page = client.newWebSocketBuilder()
                .buildAsync(
                        URI.create(json.readTree(created.body())
                                .get("webSocketDebuggerUrl")
                                .asText()),
                        new Answers())
                .get(ANSWER_S, TimeUnit.SECONDS);
        call("Runtime.enable", Map.of());
        call("Log.enable", Map.of());
        call("Page.enable", Map.of());
    }

    private String address() throws IOException {
        final BufferedReader output =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        final List<String> lines = new ArrayList<>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LISTENING)) {
                return line.substring(LISTENING.length());
            }
            lines.add(line);
        }
        throw new IOException("the browser has ended: " + lines);
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(final WebSocket socket, final CharSequence data, final boolean isLast) {
            message.append(data);
            if (isLast) {
                take(message.toString());
                message.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    private void take(final String message) {
        try {
            final JsonNode received = json.readTree(message);
            if (received.has("id")) {
                answers.remove(received.get("id").asInt()).complete(received);
            } else if (received.get("method").asText().equals("Runtime.exceptionThrown")
                    || received.at("/params/entry/level").asText().equals("error")
                    || received.at("/params/type").asText().equals("error")) {
                complaints.add(received.get("params").toString());
            }
        } catch (final IOException unreadable) {
            complaints.add(unreadable.toString());
        }
    }

    private JsonNode call(final String method, final Map<String, ?> parameters) throws Exception {
        final int id = requests.incrementAndGet();
        final CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        answers.put(id, answer);
        page.sendText(json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                .get(ANSWER_S, TimeUnit.SECONDS);
        return answer.get(ANSWER_S, TimeUnit.SECONDS).get("result");
    }

    void open(final String url) throws Exception {
        call("Page.navigate", Map.of("url", url));
    }

    /** Sets the width of the window, and the scheme: light or dark. Nothing moves, so all is at once where it stays. */
    void look(final int width, final String scheme) throws Exception {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        call(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of("name", "prefers-color-scheme", "value", scheme),
                                Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
        evaluate("new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
    }

    /** Lets things move again, in the browser's own scheme. */
    void move() throws Exception {
        call("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    }

    /** Clicks with the mouse in the middle of an element. */
    void click(final String selector) throws Exception {
        final JsonNode box = evaluate("document.querySelector('" + selector + "').getBoundingClientRect().toJSON()");
        final double x = box.get("x").asDouble() + box.get("width").asDouble() / 2;
        final double y = box.get("y").asDouble() + box.get("height").asDouble() / 2;
        for (final String type : List.of("mousePressed", "mouseReleased")) {
            call("Input.dispatchMouseEvent", Map.of("type", type, "x", x, "y", y, "button", "left", "clickCount", 1));
        }
    }

    void press(final String key, final int code) throws Exception {
        for (final String type : List.of("keyDown", "keyUp")) {
            call("Input.dispatchKeyEvent", Map.of("type", type, "key", key, "windowsVirtualKeyCode", code));
        }
    }

    /** What axe-core finds that keeps people from using the page. */
    JsonNode barriers() throws Exception {
        if (!evaluate("'axe' in window").asBoolean()) {
            try (InputStream script = Browser.class.getResourceAsStream("/axe.min.js")) {
                evaluate(new String(script.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return evaluate("""
                axe.run({preload: false}).then(result => result.violations.flatMap(rule =>
                    rule.nodes.map(node => `${rule.impact} ${rule.id} at ${node.target}: ${node.failureSummary}`)))""");
    }

    /** The value of an expression in the page. */
    JsonNode evaluate(final String expression) throws Exception {
        final JsonNode answer =
                call("Runtime.evaluate", Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
        if (answer.has("exceptionDetails")) {
            throw new IllegalStateException(expression + ": " + answer.get("exceptionDetails"));
        }
        return answer.get("result").path("value");
    }

    /** Waits until the text of an element contains {@code text}. */
    void await(final String selector, final String text, final long limitS) throws Exception {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        final String question = "document.querySelector('" + selector + "')?.textContent ?? ''";
        String seen = evaluate(question).asText();
        while (!seen.contains(text)) {
            if (System.nanoTime() - endNs > 0) {
                throw new AssertionError(
                        selector + " is \"" + seen + "\" after " + limitS + " s, not \"" + text + "\"");
            }
            Thread.sleep(POLL_MS);
            seen = evaluate(question).asText();
        }
    }

    /** The whole page as a PNG. */
    byte[] picture() throws Exception {
        final JsonNode picture = call("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true));
        return Base64.getDecoder().decode(picture.get("data").asText());
    }

    /** Exceptions and errors that the page has written to its console. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    @Override
    public void close() {
        final List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().orTimeout(ANSWER_S, TimeUnit.SECONDS).join();
        Cluster.delete(profile);
    }
}
