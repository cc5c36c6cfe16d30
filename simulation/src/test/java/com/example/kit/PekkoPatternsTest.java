/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.simulation.kit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary actors and streams do the same on a real node and in the kit. */
final class PekkoPatternsTest {

    private static final List<PekkoPattern> ALL = Stream.concat(
                    ActorPatterns.all().stream(), StreamPatterns.all().stream())
            .toList();

    /** Starts all patterns, and completes with their outcomes by their names. */
    static Behavior<Void> runAll(final CompletableFuture<Map<String, String>> outcomes) {
        return Behaviors.setup(context -> {
            final Map<String, String> seen = new ConcurrentSkipListMap<>();
            for (final PekkoPattern pattern : ALL) {
                final var _ = pattern.start()
                        .apply(context)
                        .toCompletableFuture()
                        .orTimeout(30, TimeUnit.SECONDS)
                        .whenComplete((outcome, failure) -> {
                            seen.put(pattern.name(), String.valueOf(failure == null ? outcome : failure));
                            if (seen.size() == ALL.size()) {
                                outcomes.complete(seen);
                            }
                        });
            }
            return Behaviors.empty();
        });
    }

    private static Map<String, String> promised() {
        return ALL.stream().collect(Collectors.toMap(PekkoPattern::name, PekkoPattern::outcome));
    }

    @Test
    void shouldHaveThePromisedOutcomesOnARealNode() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            final CompletableFuture<Map<String, String>> outcomes = new CompletableFuture<>();
            node.totemic().spawn(runAll(outcomes), "patterns");

            assertThat(outcomes.get(1, TimeUnit.MINUTES)).containsExactlyInAnyOrderEntriesOf(promised());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveThePromisedOutcomesInTheKit(final boolean hasSystemPerNode) {
        final Seeds seeds = Seeds.ofNodes(1).count(5);
        (hasSystemPerNode ? seeds.systemPerNode() : seeds).check(cluster -> {
            final CompletableFuture<Map<String, String>> outcomes = new CompletableFuture<>();
            cluster.start().spawn(1, "patterns", node -> runAll(outcomes));

            assertThat(cluster.await(outcomes, ofSeconds(31))).containsExactlyInAnyOrderEntriesOf(promised());
        });
    }
}
