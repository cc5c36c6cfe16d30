/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringWriter;
import java.net.ConnectException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * The programs in {@code src/test/programs} were written and compiled with commit 07ad07c, from which on the API only
 * grows: what its README, guide and other pages showed. They are never edited; they must compile and work.
 */
@Tag("full")
final class EarlierProgramsTest {

    private static final Path SOURCES = Path.of("src/test/programs").toAbsolutePath();

    @TempDir
    private static Path classes;

    @TempDir
    private Path directory;

    @BeforeAll
    static void compile() throws IOException {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final StringWriter problems = new StringWriter();
        try (Stream<Path> sources = Files.list(SOURCES);
                StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            final boolean isCompiled = compiler.getTask(
                            problems,
                            files,
                            null,
                            List.of("-d", classes.toString(), "-cp", ChildJvm.CLASS_PATH, "-proc:none", "-parameters"),
                            null,
                            files.getJavaFileObjectsFromPaths(sources.toList()))
                    .call();
            assertThat(isCompiled).as(problems.toString()).isTrue();
        }
    }

    @Test
    void shouldRunTheFirstProgramOfTheGuide() throws Exception {
        final int port = ChildJvm.freePort();
        Files.writeString(directory.resolve("application.conf"), """
                totemic.cluster {
                  totem { cluster_name = hello, secauth = off, interface { mcastport = %d } }
                  system { state_dir = "state-"${totemic.node-id} }
                  nodelist { node = [
                    { nodeid = 1, ring0_addr = "127.0.0.1" }
                    { nodeid = 2, ring0_addr = "127.0.0.2" }
                  ] }
                }
                """.formatted(port));
        final String path = directory + ":" + classes;
        try (ChildJvm one = ChildJvm.start(directory, path, "Hello", "1");
                ChildJvm two = ChildJvm.start(directory, path, "Hello", "2")) {
            final String last = "Greeting[from=node 2, number=5]";
            one.await(last);
            two.await(last);
            one.await("Greeting[from=node 1, number=5]");
            two.await("Greeting[from=node 1, number=5]");

            final List<String> first = one.lines("Greeting[");
            final List<String> second = two.lines("Greeting[");
            final int shared = Math.min(first.size(), second.size());
            assertThat(shared).isGreaterThanOrEqualTo(5);
            assertThat(first.subList(first.size() - shared, first.size()))
                    .isEqualTo(second.subList(second.size() - shared, second.size()));
        }
    }

    @Test
    void shouldRunWhatReadmeAndGuideSayOfGroupsStreamsAndQuorum() throws Exception {
        final Path config = corosyncConf();
        try (ChildJvm orders = ChildJvm.start(directory, classes.toString(), "Orders", config.toString())) {
            orders.await("left");

            assertThat(orders.lines(""))
                    .contains(
                            "members 1 with 1",
                            "order Order[article=nails, pieces=500] of 1",
                            "sent true",
                            "quorate true",
                            "lease true",
                            "alone MAJORITY",
                            "stream orders");
        }
    }

    @Test
    void shouldRunATestOfAReplicatedMapWithTheKit() throws Exception {
        final SummaryGeneratingListener listener = new SummaryGeneratingListener();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, EarlierProgramsTest.class.getClassLoader())) {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(loader.loadClass("ReplicatedMapTest")))
                                    .build(),
                            listener);
        }

        assertThat(listener.getSummary().getFailures())
                .extracting(failure -> failure.getException().toString())
                .isEmpty();
        assertThat(listener.getSummary().getTestsSucceededCount()).isGreaterThanOrEqualTo(5);
    }

    @Test
    void shouldStartANodeByItsFlagsAndAnswerEachRoute() throws Exception {
        final int port = ChildJvm.freePort();
        final String[] command = {
            "node", "--config", corosyncConf().toString(), "--node-id", "1", "--http", "127.0.0.1:" + port
        };
        final Map<String, List<String>> fields = Map.of(
                "/cluster/members",
                        List.of("selfNode", "members", "unreachable", "leader", "ringId", "state", "quorum"),
                "/cluster/drops", List.of("node", "dropped", "byKind", "handshakes", "forged"),
                "/cluster/quorum", List.of("state", "leaseMs", "modes", "members", "nodes", "verdict"),
                "/cluster/quorum?split=1", List.of("verdict", "parts"),
                "/ready", List.of(),
                "/alive", List.of());
        try (ChildJvm node = ChildJvm.start(directory, "", "io.totemic.daemon.Daemon", command)) {
            node.await("ready to provide service");

            // HTTP is served a moment after the ring.
            node.await(() -> get(port, "/alive").isPresent());
            for (final Map.Entry<String, List<String>> route : fields.entrySet()) {
                final HttpResponse<String> answer = get(port, route.getKey()).orElseThrow();
                assertThat(answer.statusCode()).as(route.getKey()).isEqualTo(200);
                final JsonNode body = new ObjectMapper().readTree(answer.body());
                assertThat(body.fieldNames()).toIterable().as(route.getKey()).containsAll(route.getValue());
            }
        }
    }

    /** Empty if nobody listens there. */
    private static Optional<HttpResponse<String>> get(final int port, final String route)
            throws IOException, InterruptedException {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + route))
                .build();
        try {
            return Optional.of(HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (final ConnectException e) {
            return Optional.empty();
        }
    }

    private Path corosyncConf() throws IOException {
        return Files.writeString(directory.resolve("corosync.conf"), """
                totem {
                    version: 2
                    cluster_name: alone
                    secauth: off
                    interface {
                        linknumber: 0
                        mcastport: %d
                    }
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                }
                quorum {
                    provider: corosync_votequorum
                }
                system {
                    state_dir: %s
                }
                """.formatted(ChildJvm.freePort(), directory));
    }
}
