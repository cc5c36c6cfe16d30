/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.SharedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

final class BurstOfUpdatesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Together the results have 40 MB, which the map could hold. */
    @SimulatedTest(nodes = 1, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseTheResultsBeyondTheLimitOfPendingCalls(final SimulatedCluster cluster) {
        final SharedMap<String, String> map =
                cluster.start().awaitOneRing().coordinator(1).map("documents", String.class, String.class);
        cluster.await(map.get("first"), MINUTE);
        final String document = "x".repeat(200_000);

        final List<CompletionStage<String>> calls = IntStream.range(0, 200)
                .mapToObj(key -> map.update("key " + key, _ -> document)
                        .handle((_, failure) -> failure == null ? "done" : failure.getMessage()))
                .toList();
        final List<String> outcomes =
                calls.stream().map(call -> cluster.await(call, MINUTE)).toList();

        assertThat(outcomes).contains("done").anyMatch(outcome -> outcome.contains("too many calls are pending"));
        assertThat(map.asMap()).hasSize(Collections.frequency(outcomes, "done"));
        assertThat(cluster.await(map.update("later", _ -> document), MINUTE).value())
                .isEqualTo(document);
    }
}
