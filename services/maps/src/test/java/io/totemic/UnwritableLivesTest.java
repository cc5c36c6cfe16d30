/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.spi.NodeResources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose file of lives cannot be written for a while. */
@Tag("full")
final class UnwritableLivesTest {
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(20);

    @Test
    void shouldServeNameItsDiskAndRepeatTheWrite(@TempDir final Path directory) throws Exception {
        final Path obstacle = Files.createDirectories(directory.resolve("lives_1.next/obstacle"));
        try (LoneNode node = new LoneNode(directory, "totemic.cluster.totem.token = 500")) {
            final Replicas replicas = node.totemic().replicas();
            LoneNode.get(
                    ReplicatedMap.open(node.totemic(), "orders", MapSettings.ofInMemory(String.class, String.class))
                            .put("key", "value"));
            within(Duration.ofNanos(LIMIT_NS))
                    .until(() ->
                            !NodeResources.of(replicas).registry().sickNodes().isEmpty());
            assertThat(NodeResources.of(replicas).registry().sickNodes())
                    .containsExactly(new SickNode(NodeId.of(1), Symptom.REPLICA_NOT_STORED));

            Files.delete(obstacle);
            Files.deleteIfExists(obstacle.getParent());

            within(Duration.ofNanos(LIMIT_NS))
                    .until(() ->
                            NodeResources.of(replicas).registry().sickNodes().isEmpty());
            assertThat(directory.resolve("lives_1")).content().contains("orders");
        }
    }
}
