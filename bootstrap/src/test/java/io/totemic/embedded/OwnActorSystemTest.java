/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.client.Coordinator;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node in the actor system of an application is the same as one of the builder. */
final class OwnActorSystemTest {

    @TempDir
    Path directory;

    private final List<Totemic> nodes = new ArrayList<>();

    @AfterEach
    void terminate() {
        nodes.forEach(node -> node.system().terminate());
        nodes.forEach(
                node -> node.system().getWhenTerminated().toCompletableFuture().join());
    }

    private void startThreeNodes() throws IOException {
        final List<String> nodelist = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                nodelist.add("{ nodeid = %d, ring0_addr = \"127.0.0.1:%d\" }".formatted(id, free.getLocalPort()));
            }
        }
        for (int id = 1; id <= 3; id++) {
            final String settings = """
                    totemic { node-id = %d, last-will = off, replicas.hand-over = 1s }
                    totemic.cluster {
                      totem { cluster_name = shop, secauth = off }
                      system.state_dir = "%s"
                      nodelist.node = [%s]
                    }
                    """.formatted(id, directory.resolve("node-" + id), String.join(",", nodelist));
            nodes.add(Totemic.get(ActorSystem.create(
                    Behaviors.empty(), "shop", ConfigFactory.load(ConfigFactory.parseString(settings)))));
            nodes.get(id - 1).start().toCompletableFuture().join();
        }
    }

    @Test
    void shouldServeAMapThatOnlyTheFirstNodeOfAReleaseOpens() throws IOException {
        startThreeNodes();

        ReplicatedMap.open(nodes.get(0), "limits", MapSettings.of(String.class, Long.class))
                .asMap()
                .put("a", 5L);

        assertThat(Coordinator.of(nodes.get(1))).isSameAs(Coordinator.of(nodes.get(1)));
        assertThat(Coordinator.of(nodes.get(1))
                        .map("limits", String.class, Long.class)
                        .asMap())
                .containsEntry("a", 5L);
    }
}
