/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.typesafe.config.ConfigFactory;
import io.totemic.Replicas;
import io.totemic.management.access.AccessSettings;
import io.totemic.spi.NodeResources;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Real servers on free ports for a {@link PlayedNode}, in an actor system that ends when this is closed. */
final class PlayedServer implements AutoCloseable {

    final ActorSystem<Void> system;
    final Map<String, String> written = new ConcurrentHashMap<>();
    final NodeParts node = PlayedNode.parts(
            () -> CompletableFuture.completedFuture(PlayedNode.view()),
            new PlayedQuorum(),
            new PlayedKeys(),
            new Replicas(new NodeResources()));

    int port;
    int httpsPort;

    PlayedServer(final String config) {
        system = ActorSystem.create(
                Behaviors.empty(),
                "played",
                ConfigFactory.parseString(
                                "pekko.loglevel = WARNING\npekko.management.http.hostname = 127.0.0.1\n" + config)
                        .withFallback(ConfigFactory.load()));
    }

    /** Starts another server, whose ports are then in the fields. */
    void start(final AccessSettings access) {
        final KeyMap keys = new KeyMap() {
            @Override
            public CompletionStage<SortedMap<String, String>> read(final boolean isStatistics, final String prefix) {
                return CompletableFuture.completedFuture(new TreeMap<>(written));
            }

            @Override
            public CompletionStage<KeyMap.Outcome> set(final String key, final String type, final String value) {
                written.put(key, value);
                return CompletableFuture.completedFuture(KeyMap.Outcome.DONE);
            }
        };
        final ManagementServer server = new ManagementServer(
                system,
                node,
                new ServedCluster(new NodeAddresses("house", 5405), List.of(), keys),
                new ManagementSettings("127.0.0.1", 0, Duration.ofSeconds(20), access));
        port = server.start().toCompletableFuture().join().getPort();
        httpsPort = server.httpsAddress().map(InetSocketAddress::getPort).orElse(0);
    }

    HttpResponse<String> send(final String method, final String path, final String... headers) throws Exception {
        return send(HttpClient.newHttpClient(), method, "http://127.0.0.1:" + port + path, headers);
    }

    /** A PUT has a value for the configuration map as its body. */
    static HttpResponse<String> send(
            final HttpClient client, final String method, final String url, final String... headers) throws Exception {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofSeconds(30))
                .method(
                        method,
                        HttpRequest.BodyPublishers.ofString(
                                method.equals("PUT") ? "{\"type\": \"u8\", \"value\": 7}" : ""));
        return client.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
