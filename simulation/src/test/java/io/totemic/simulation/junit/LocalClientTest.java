/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
final class LocalClientTest {
    @RegisterExtension
    final LocalCluster cluster = LocalCluster.ofNodes(3);

    @Test
    void shouldShareAMapWithTheNodesAndMoveOn() {
        cluster.nodes().forEach(node -> node.map("visits", String.class, Long.class));
        final TotemicClient client = cluster.client(1, 2);

        assertThat(visit(client)).isEqualTo(1);
        assertThat(visit(cluster.node(3))).isEqualTo(2);
        cluster.stop(1);

        assertThat(visit(client)).isEqualTo(3);
        assertThat(client.server()).contains("node 2");
    }

    private static long visit(final Coordinator totemic) {
        return totemic.map("visits", String.class, Long.class).asMap().merge("home", 1L, Long::sum);
    }
}
