/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.guide;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.examples.counter.ReplicatedCounter;
import io.totemic.examples.counter.ReplicatedCounter.Add;
import io.totemic.examples.counter.ReplicatedCounter.Answer;
import io.totemic.examples.counter.ReplicatedCounter.Command;
import io.totemic.examples.counter.ReplicatedCounter.TryAgain;
import io.totemic.examples.counter.ReplicatedCounter.Value;
import io.totemic.examples.singleton.TickingClock;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration in docs/start/pekko.md, taken literally from that page. */
final class GuideConfigurationTest {

    private static final Path GUIDE = Path.of("..", "docs", "start", "pekko.md");
    private static final Duration FAIL_OVER = Duration.ofSeconds(30);
    private static final Duration SOON = Duration.ofSeconds(5);

    /**
     * Regression: without a quorum provider each part served, and the state of one part was lost after the partition.
     * Any of the nodes may be the one that is cut off.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldServeOnOneSideOfASplit(final int alone) {
        Seeds.ofCluster(configuration()).count(3).check(cluster -> {
            final List<String> screen = new ArrayList<>();
            cluster.spawnOnEach("clock", node -> TickingClock.create(node, screen::add));
            final PerNode<Command> counters = cluster.spawnOnEach("counter", ReplicatedCounter::create);
            cluster.start().awaitOneRing().runFor(SOON);

            final int other = alone % 3 + 1;
            cluster.partition(nodes(alone), nodes(other, other % 3 + 1)).runFor(FAIL_OVER);
            screen.clear();
            final Answer served = add(cluster, counters, other);
            final Answer refused = add(cluster, counters, alone);

            assertThat(served).isEqualTo(new Value(1));
            assertThat(refused).isEqualTo(new TryAgain());
            cluster.runFor(SOON);
            assertThat(ticking(screen)).hasSize(1).doesNotContain(alone);
        });
    }

    private static Answer add(final SimulatedCluster cluster, final PerNode<Command> counters, final int node) {
        final Probe<Answer> probe = cluster.probe(Answer.class);
        counters.tell(node, new Add(1, probe.ref()));
        return probe.await(1, SOON).get(0);
    }

    /** The nodes on which the clock ticks, from lines such as {@code node 1 ticks 7}. */
    private static TreeSet<Integer> ticking(final List<String> screen) {
        return screen.stream()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[2].equals("ticks"))
                .map(words -> Integer.valueOf(words[1]))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static ClusterConfig configuration() {
        try {
            final String hocon = Files.readAllLines(GUIDE).stream()
                    .dropWhile(line -> !line.equals("totemic.cluster {"))
                    .takeWhile(line -> !line.equals("```"))
                    .collect(Collectors.joining("\n"));
            return TotemicSettings.of(ConfigFactory.parseString("totemic.node-id = 1\n" + hocon)
                            .withFallback(ConfigFactory.defaultReference())
                            .resolve())
                    .cluster();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
