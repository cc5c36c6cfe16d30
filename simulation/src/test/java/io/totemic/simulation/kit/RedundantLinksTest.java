/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.NodeView;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code -Dtotemic.linkSeeds=N} runs more seeds. */
final class RedundantLinksTest {
    private static Seeds seeds(final String mode) {
        final String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(node ->
                        "node {\nnodeid: %1$d\nring0_addr: 127.0.0.%1$d\nring1_addr: 127.0.1.%1$d\n}\n".formatted(node))
                .collect(Collectors.joining());
        return Seeds.ofCluster(ClusterConfig.fromText("totem {\nversion: 2\nsecauth: off\ntoken: 1000\nlink_mode: "
                        + mode + "\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n" + nodes + "}\n"))
                .count(Integer.getInteger("totemic.linkSeeds", 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"passive", "active"})
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheRingUntilBothLinksAreCut(final String mode) {
        seeds(mode).check(cluster -> {
            final NodeSet all =
                    cluster.start().awaitOneRing().runFor(Duration.ofSeconds(2)).all();
            final NodeView before = cluster.view(1);
            for (int cut = 0; cut < 8; cut++) {
                final int link = cluster.random().nextInt(2);
                final NodeSet from = cluster.random().nextBoolean() ? all : SimulatedCluster.nodes(1 + cut % 3);
                cluster.cutLink(link, from, all)
                        .runFor(Duration.ofMillis(cluster.random().nextInt(3000)));
                cluster.mendLink(link, from, all)
                        .runFor(Duration.ofMillis(cluster.random().nextInt(1500)));
            }
            assertThat(cluster.awaitOneRing().view(1).ringId()).isEqualTo(before.ringId());

            final NodeSet last = SimulatedCluster.nodes(3);
            cluster.cutLink(0, all, all).cutLink(1, last, all).cutLink(1, all, last);
            cluster.awaitRing(Duration.ofSeconds(10), 1, 2).settle();
        });
    }
}
