/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A large ring forms from a cold start, loses many nodes at once, splits into four parts, and becomes one again.
 */
@Tag("full")
@Tag("virtual")
final class LargeRingTest {

    private static final Duration CRASHED = Duration.ofSeconds(1);
    private static final Duration STARTED_AGAIN = Duration.ofSeconds(5);
    private static final Duration PARTED = Duration.ofSeconds(6);
    private static final Duration JOINED = Duration.ofSeconds(10);
    private static final Duration END = Duration.ofSeconds(11);

    /**
     * The default {@code token} of 1 s, one {@code consensus} of 1.2 s, and 0.8 s for the rotations of commit and
     * recovery with 64 nodes.
     */
    private static final Duration LOSS_BOUND = Duration.ofSeconds(3);

    /** {@code merge}, one {@code consensus} for nodes that were not heard at once, and the rotations. */
    private static final Duration MERGE_BOUND = Duration.ofMillis(200 + 1_200 + 800);

    @Test
    @Tag("slow")
    void shouldFormLoseAndMergeWith32Nodes() {
        assertFormsLosesAndMerges(32, 10);
    }

    @Test
    @Tag("slow")
    void shouldFormLoseAndMergeWith64Nodes() {
        assertFormsLosesAndMerges(64, 20);
    }

    private static void assertFormsLosesAndMerges(final int nodes, final int lost) {
        final int quarter = nodes / 4;
        final Schedule.Builder schedule = Schedule.builder();
        IntStream.rangeClosed(1, nodes).forEach(node -> schedule.slowDisk(node, Duration.ofMillis(1)));
        schedule.start(range(1, nodes)).at(CRASHED).crash(range(nodes - lost + 1, nodes));
        schedule.at(STARTED_AGAIN).start(range(nodes - lost + 1, nodes));
        schedule.at(PARTED)
                .partition(
                        set(1, quarter),
                        set(quarter + 1, 2 * quarter),
                        set(2 * quarter + 1, 3 * quarter),
                        set(3 * quarter + 1, nodes));
        final List<Run> runs =
                Runs.of(nodes, END).seeds(1).of(schedule.at(JOINED).join().build());

        for (final Run run : runs) {
            assertThat(run.untilOnRingOf(set(1, nodes), 1, Duration.ZERO)).isLessThan(MERGE_BOUND);
            assertThat(run.untilOnRingOf(set(1, nodes - lost), 1, CRASHED)).isLessThan(LOSS_BOUND);
            assertThat(run.untilOnRingOf(set(1, nodes), 1, STARTED_AGAIN)).isLessThan(MERGE_BOUND);
            assertThat(run.untilOnRingOf(set(1, quarter), 1, PARTED)).isLessThan(LOSS_BOUND);
            assertThat(run.untilOnRingOf(set(1, nodes), 1, JOINED)).isLessThan(MERGE_BOUND);
        }
    }

    private static int[] range(final int from, final int to) {
        return IntStream.rangeClosed(from, to).toArray();
    }

    private static NodeSet set(final int from, final int to) {
        return NodeSet.copyOf(
                IntStream.rangeClosed(from, to).mapToObj(NodeId::of).toList());
    }
}
