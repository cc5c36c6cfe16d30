/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.topics;

import static io.totemic.replicated.StateLimits.KEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.StateName;
import io.totemic.replicated.StateLimits;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;

/** A bound that nobody names stays as it is stored. Node 3 is a keeper. */
@Tag("full")
@Tag("virtual")
final class TopicBoundsTest {
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final long SIZE = 40L << 20;
    private static final StateName NAME = StateName.parse("topic/it");
    private static final TopicSettings<String> PLAIN = TopicSettings.of(String.class);

    private SimulatedCluster cluster;
    private TotemicClient client;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(3).start().awaitOneRing();
        client = cluster.client(3).totemic();
    }

    private Topic<String> open(final int node, final TopicSettings<String> settings) {
        return ReplicatedTopic.open(cluster.totemic(node), "it", settings);
    }

    private StateLimits after(final CompletionStage<?> call) {
        cluster.await(call, A_WHILE);
        return cluster.runFor(Duration.ofSeconds(1)).await(client.limitsOf(NAME), A_WHILE);
    }

    @SimulatedTest(seeds = 1)
    void shouldChangeOnlyTheBoundsThatAreNamed(final SimulatedCluster given) {
        start(given);
        final Topic<String> one = open(1, PLAIN.withMaxBytes(SIZE));
        final Topic<String> two = open(2, PLAIN);
        assertThat(after(one.setRetention(PLAIN.withMaxAge(HOUR)))).isEqualTo(new StateLimits(SIZE, 0, 3_600));
        two.close();
        assertThat(after(open(2, PLAIN.withMaxEvents(9)).lastPlace())).isEqualTo(new StateLimits(SIZE, 9, 3_600));
        assertThat(after(client.topic("it", String.class).setRetention(PLAIN.withMaxEvents(7))))
                .isEqualTo(new StateLimits(SIZE, 7, 3_600));
        assertThat(after(one.setRetention(PLAIN))).isEqualTo(new StateLimits(SIZE, 7, 3_600));
        assertThat(after(one.setRetention(PLAIN.withDefaultBounds().withMaxEvents(5))))
                .isEqualTo(new StateLimits(0, 5, 0));
    }

    @SimulatedTest(seeds = 3)
    void shouldKeepAllOfChangesThatAreMadeAtOnce(final SimulatedCluster given) {
        start(given);
        final Topic<String> one = open(1, PLAIN.withMaxBytes(SIZE));
        final Topic<String> two = open(2, PLAIN.withMaxAge(HOUR));
        assertThat(after(two.lastPlace())).isEqualTo(new StateLimits(SIZE, 0, 3_600));

        one.setRetention(PLAIN.withMaxBytes(2 * SIZE));
        two.setRetention(PLAIN.withMaxEvents(2));
        assertThat(after(client.setLimits(NAME, new StateLimits(KEPT, KEPT, 60))))
                .isEqualTo(new StateLimits(2 * SIZE, 2, 60));
    }

    @SimulatedTest(seeds = 1)
    void shouldRefuseALosslessChangeOnlyIfItRemovesEvents(final SimulatedCluster given) {
        start(given);
        final Topic<String> topic = open(1, PLAIN);
        open(2, PLAIN);
        topic.publish("", "first");
        after(topic.publish("", "second"));

        final CompletionStage<String> tooLow = client.setLimits(NAME, new StateLimits(KEPT, 1, KEPT, true))
                .handle((done, failure) -> Objects.toString(failure));
        assertThat(cluster.await(tooLow, A_WHILE)).contains("REFUSED", "would remove 1 of 2 events");
        assertThat(after(client.setLimits(NAME, new StateLimits(KEPT, 2, 60, true))))
                .isEqualTo(new StateLimits(0, 2, 60));
    }
}
