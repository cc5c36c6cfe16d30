/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static io.totemic.simulation.ring.Runs.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A single node sends, each message when the previous one was delivered. See decision 0014. */
@Tag("full")
@Tag("virtual")
final class LoneSenderTest {

    private static final Duration END = at(8_000);
    private static final Duration SENT = at(5_000);

    /** A number of messages that the simulator's workload sends one at a time. */
    private static final int MESSAGES = 19;

    /** A link takes at least 0.5 ms here, and a rotation of three nodes at least this long. */
    private static final Duration SHORTEST_ROTATION = Duration.ofNanos(1_500_000);

    private static final int ROTATIONS = 4;

    /** Not in all runs, since some messages are safe, and interrupt those around them. */
    @Test
    void shouldNotWaitForTheTokenWithEachMessage() {
        final List<Run> runs = Runs.of(3, END)
                .of(Runs.startOnFastDisks(3).at(SENT).send(2, MESSAGES, 200).build());

        int faster = 0;
        for (final Run run : runs) {
            assertThat(run.messagesReceived(Run.process(2, 1), SENT, END))
                    .as("seed %d", run.seed())
                    .hasSize(MESSAGES);
            faster += mostIn(run, SHORTEST_ROTATION.multipliedBy(ROTATIONS)) > 2 * (ROTATIONS + 1) ? 1 : 0;
        }
        assertThat(faster).as("of %d runs", runs.size()).isGreaterThan(runs.size() / 3);
    }

    /** The most messages that were received in any period of this length. */
    private static int mostIn(final Run run, final Duration length) {
        int most = 0;
        for (int ms = 0; ms < 100; ms++) {
            final Duration from = SENT.plusMillis(ms);
            most = Math.max(
                    most,
                    run.messagesReceived(Run.process(2, 1), from, from.plus(length))
                            .size());
        }
        return most;
    }
}
