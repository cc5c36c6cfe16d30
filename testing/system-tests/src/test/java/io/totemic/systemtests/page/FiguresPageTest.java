/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.WorkQueue;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The page shows what its node knows, and says when that is old. It leaves pictures in {@code target/page}. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FiguresPageTest {
    private static final long LIMIT_S = 60;
    private static final String OPERATORS = "a-token-for-operators";
    private static final String CLIENTS = "a-token-for-the-shop";
    private static final String STATES = "[aria-label^=Replicated]";

    private final HttpClient http = HttpClient.newHttpClient();
    private EmbeddedNode node;
    private Browser browser;
    private String url;

    @BeforeAll
    void start(@TempDir final Path folder) throws Exception {
        node = EmbeddedNode.startAlone(ConfigFactory.parseString("totemic.clients.expected = on"));
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        ManagementServer.serve(
                node.totemic(),
                ManagementSettings.at("127.0.0.1", port)
                        .withTokenFile(secret(folder.resolve("operators"), OPERATORS))
                        .withClientTokenFile(secret(folder.resolve("clients"), CLIENTS + " name=shop write=shop/"))
                        .writable());
        url = "http://127.0.0.1:" + port + "/";
        browser = new Browser(Browser.program().orElseThrow());
        browser.look(1280, "light");
        browser.open(url);
        openWith(OPERATORS);
    }

    private static Path secret(final Path file, final String text) throws Exception {
        return Files.setPosixFilePermissions(
                Files.writeString(file, text), PosixFilePermissions.fromString("rw-------"));
    }

    private void openWith(final String token) throws Exception {
        browser.evaluate("sessionStorage.setItem('totemic-token', '" + token + "')");
        browser.open(url);
        browser.await("#connection", "live", LIMIT_S);
    }

    @AfterAll
    void stop() {
        browser.close();
        http.close();
        node.close();
    }

    @Test
    void shouldPlotEachOutcomeOfTheMetricsAndASingleTimeAsADot() throws Exception {
        ReplicatedMap.open(
                node.totemic(),
                "shop/small",
                MapSettings.of(String.class, String.class).withLimitBytes(4096));
        assertThat(put("shop/small", "x".repeat(5000))).contains("FULL");
        assertThat(put("shpo/small", "x")).contains("REFUSED");

        final String failed = plot("Refused or failed calls of clients");
        // The text of a plot that is still hidden includes that of its hidden lines.
        browser.awaitTrue("!" + failed + ".hidden && / full[^]* not-allowed/.test(" + failed + ".innerText)", LIMIT_S);
        assertThat(browser.evaluate(failed + ".querySelector('.values').innerText")
                        .asText())
                .doesNotContain("unavailable", "unknown");
        assertThat(browser.evaluate("fetch('metrics').then(answer => answer.text())")
                        .asText())
                .contains("{call=\"write\",outcome=\"full\"} 1.0", "{call=\"write\",outcome=\"not-allowed\"} 1.0");

        // The other tests fill the node's own plots, so these get samples that are 9 s apart.
        assertThat(browser.evaluate("""
                Promise.all([import('./page/plots.js'), fetch('cluster/rates').then(answer => answer.json())])
                  .then(([{Plots}, {samples: [first]}]) => {
                    const place = document.body.appendChild(document.createElement('div'));
                    const service = {...first.service, callP50Us: 2000, callP99Us: 3000};
                    new Plots(place).reset([0, 9000, 18000].map(ms => ({...first, atMs: first.atMs + ms, service})));
                    const figure = [...place.children].find(each => each.innerText.startsWith('Time of a call of a c'));
                    const dots = figure.querySelector('.dots.line1');
                    const {strokeLinecap, strokeWidth} = getComputedStyle(dots);
                    place.remove();
                    return `${dots.getAttribute('d').split('h0').length - 1} ${strokeLinecap} ${strokeWidth}`;
                  })""").asText()).isEqualTo("3 round 6px");
    }

    private static String plot(final String title) {
        return "[...document.querySelectorAll('figure')].find(each => each.textContent.startsWith('" + title + "'))";
    }

    private String put(final String map, final String value) throws Exception {
        final String call = "{\"map\": \"" + map + "\", \"changes\": [{\"key\": \"k\", \"value\": \"" + value + "\"}]}";
        return http.send(
                        HttpRequest.newBuilder(URI.create(url + "client/write"))
                                .header("Authorization", "Bearer " + CLIENTS)
                                .timeout(Duration.ofSeconds(LIMIT_S))
                                .POST(HttpRequest.BodyPublishers.ofString(call))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void shouldShowTheSameRateAfterAReloadAndAskForATokenWhereAListNeedsOne() throws Exception {
        for (int job = 0; job < 10; job++) {
            node.queue("shop/mails", String.class).put("hello");
        }
        browser.await("#queues [data-label=Put]", "10 +10/min", LIMIT_S);

        openWith(CLIENTS);
        browser.await("#queues [data-label=Put]", "10 +10/min", LIMIT_S);
        assertThat(browser.shown("[aria-label=Clients] form"))
                .startsWith("Clients are shown only with a token that may read all names.");

        openWith(OPERATORS);
    }

    @Test
    void shouldSayThatATableIsOldAndServeMoreTabsThanABrowserHasConnections() throws Exception {
        final Locks.Held held = (Locks.Held) node.locks()
                .acquire("released", LockTable.Mode.EXCLUSIVE, null)
                .toCompletableFuture()
                .get(LIMIT_S, TimeUnit.SECONDS);
        browser.await("#locks", "released", LIMIT_S);
        browser.evaluate("""
                window.realFetch = fetch;
                window.fetch = (path, options) => path.startsWith('cluster/locks')
                  ? Promise.resolve(Response.json({detail: 'the node is busy'}, {status: 503}))
                  : realFetch(path, options)""");
        browser.await("[aria-label=Locks] .age", "the node is busy", LIMIT_S);
        held.close();

        assertThat(browser.shown("[aria-label=Locks]"))
                .containsPattern("Old, as of \\d\\d:")
                .contains("released");
        assertThat(browser.shown(".connection")).isEqualTo("live, but parts are old");
        assertThat(browser.barriers()).isEmpty();

        browser.evaluate("window.fetch = realFetch");
        for (int tab = 2; tab <= 7; tab++) {
            browser.openTab(url);
            browser.await("#rings", "Quorum gained", LIMIT_S);
        }
        browser.backToFirstTab();
        browser.awaitTrue("document.querySelector('.connection').innerText === 'live'", LIMIT_S);
        browser.awaitTrue("!document.getElementById('state').innerText.includes('released')", LIMIT_S);
    }

    @Test
    void shouldWrapLongNamesAndKeepTheirSpaces() throws Exception {
        final WorkQueue<String> broken = node.queue("q".repeat(100), String.class);
        broken.put("hello");
        broken.consume(1, _ -> {
            throw new DoNotRetryException("no such address");
        });
        final var beside = node.election("billing");
        try (TotemicClient client =
                TotemicClient.builder(url).token(CLIENTS).name("c".repeat(84)).connect()) {
            client.lock("shop/a b").lock();
            client.lock("shop/a  b").lock();
            final CompletableFuture<?> waiting = node.locks()
                    .acquire("shop/a b", LockTable.Mode.EXCLUSIVE, null)
                    .toCompletableFuture();
            browser.await("#warnings", "dead job", LIMIT_S);
            browser.await("#sessions", "c".repeat(84), LIMIT_S);
            browser.await("#locks", "a  b", LIMIT_S);
            browser.await("#locks thead", "Waiting", LIMIT_S);

            assertThat(browser.shown("#locks")).contains("shop/a b", "shop/a  b");
            inspect("long-names");
            waiting.cancel(false);
        }
        beside.close();
        broken.destroy().toCompletableFuture().get(LIMIT_S, TimeUnit.SECONDS);
    }

    @Test
    void shouldFindAMapAmongMany() throws Exception {
        for (int number = 100; number < 145; number++) {
            final ReplicatedMap<String, String> map = ReplicatedMap.open(
                    node.totemic(),
                    "tenant-" + number,
                    MapSettings.ofInMemory(String.class, String.class).withLimitBytes(number == 144 ? 4096 : 1 << 20));
            if (number >= 143) {
                map.asMap().put("key", "x".repeat(number == 144 ? 3300 : 50_000));
            }
        }
        browser.await(STATES + " .total", "1 in need of attention", LIMIT_S);
        browser.await("#replicas tbody th", "tenant-144", LIMIT_S);
        inspect("many");
        assertThat(browser.barriers()).isEmpty();

        browser.type(STATES + " input", "TENANT-1");
        browser.await(STATES + " .total", "45 states found", LIMIT_S);
        browser.type(STATES + " select", "Largest");
        browser.await("#replicas tbody tr:nth-child(2) th", "tenant-143", LIMIT_S);
        browser.type(STATES + " input", "137");
        browser.await(STATES + " .total", "1 state found", LIMIT_S);
        assertThat(browser.shown("#replicas tbody")).startsWith("tenant-137");
        browser.type(STATES + " input", "");
    }

    private void inspect(final String state) throws Exception {
        for (final int width : List.of(390, 1280)) {
            browser.look(width, "light");
            Files.write(
                    Files.createDirectories(Path.of("target", "page")).resolve(state + "-" + width + ".png"),
                    browser.picture());
            assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt())
                    .isEqualTo(width);
            assertThat(browser.evaluate("[...document.querySelectorAll('#state .scroll')]"
                                    + ".every(table => table.scrollWidth <= table.clientWidth)")
                            .asBoolean())
                    .as("all columns are in sight at %d px", width)
                    .isTrue();
        }
    }
}
