/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@code /cluster/members} with that of pekko-management-cluster-http in the same actor system. */
@Tag("full")
final class MembersRouteTest {
    private static final String OF_PEKKO = "/cluster/members";
    private static final String OF_TOTEMIC = "/ring/cluster/members";
    private static final String SETTINGS = """
            pekko.cluster.downing-provider-class = ""
            pekko.management.http { hostname = "127.0.0.1", port = 0 }
            pekko.management.http.routes.totemic = io.totemic.management.TotemicRoutes
            totemic.management.path-prefix = ring
            """;

    /** What an answer means, with each node as the last number of its address. */
    private record Picture(Set<Integer> members, Set<Integer> unreachable, int oldest) {}

    @TempDir
    Path directory;

    private int port;

    private HttpURLConnection request(final String path) throws IOException {
        return (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection(Proxy.NO_PROXY);
    }

    private JsonNode get(final String path) {
        try (var body = request(path).getInputStream()) {
            return new ObjectMapper().readTree(body);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int numberOf(final JsonNode address) {
        return Integer.parseInt(address.asText().replaceFirst(".*\\.(\\d+):\\d+", "$1"));
    }

    private static Map<Integer, String> byNode(final JsonNode list, final String field) {
        final Map<Integer, String> values = new TreeMap<>();
        list.forEach(
                each -> values.put(numberOf(each.get("node")), each.get(field).asText()));
        return values;
    }

    private Picture pictureOf(final String path) {
        final JsonNode answer = get(path);
        return new Picture(
                byNode(answer.get("members"), "node").keySet(),
                byNode(answer.get("unreachable"), "node").keySet(),
                numberOf(answer.get("oldest")));
    }

    private void expect(final PekkoCluster cluster, final Picture ofPekko, final Picture ofTotemic) {
        cluster.await("Pekko shows " + ofPekko, () -> pictureOf(OF_PEKKO).equals(ofPekko));
        cluster.await("Totemic shows " + ofTotemic, () -> pictureOf(OF_TOTEMIC).equals(ofTotemic));
    }

    private Set<Integer> changed(final Map<Integer, String> before, final String path, final String field) {
        final Map<Integer, String> now = byNode(get(path).get("members"), field);
        now.entrySet().removeAll(before.entrySet());
        return now.keySet();
    }

    @Test
    void shouldMeanWhatPekkoMeansThroughARestartACutAndALeave() throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(
                ConfigFactory.parseString(SETTINGS).withFallback(ConfigFactory.load("three-nodes")), directory)) {
            cluster.start();
            port = PekkoManagement.get(cluster.node(2).system())
                    .start()
                    .toCompletableFuture()
                    .join()
                    .getPort();
            final Picture whole = new Picture(Set.of(1, 2, 3), Set.of(), 1);
            expect(cluster, whole, whole);
            for (final String path : List.of(OF_PEKKO, OF_TOTEMIC)) {
                final JsonNode third = get(path).get("members").get(2);
                assertThat(get(path + "/" + third.get("node").asText().replaceFirst(".*://", "")))
                        .isEqualTo(third);
            }
            final Map<Integer, String> uids = byNode(get(OF_PEKKO).get("members"), "nodeUid");
            final Map<Integer, String> starts = byNode(get(OF_TOTEMIC).get("members"), "startUid");

            cluster.stop(1);
            cluster.restartEnded();
            final Picture restarted = new Picture(Set.of(1, 2, 3), Set.of(), 2);
            expect(cluster, restarted, restarted);

            // The differences from here on are those that docs/reference/http.md lists.
            final List<PekkoSystem> third = List.of(cluster.node(3));
            final Picture withoutThird = new Picture(Set.of(1, 2), Set.of(3), 2);
            cluster.cut(third, cluster.without(third));
            expect(cluster, new Picture(Set.of(1, 2, 3), Set.of(3), 2), withoutThird);
            cluster.heal();
            expect(cluster, restarted, restarted);
            assertThat(changed(starts, OF_TOTEMIC, "startUid"))
                    .isEqualTo(changed(uids, OF_PEKKO, "nodeUid"))
                    .containsExactly(1);

            cluster.stop(3);
            expect(cluster, new Picture(Set.of(1, 2), Set.of(), 2), withoutThird);
        }
    }
}
