/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.async.ThreadStays;
import io.totemic.lock.Election;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a run leaves in the thread of the test would fill the heap during many seeds. */
final class EndedRunsTest {

    @Test
    void shouldKeepNoTermOfAnEndedRun() {
        // Tests with real nodes share this thread.
        ThreadStays.leaveAll();

        Seeds.ofNodes(1).count(2).check(cluster -> {
            final Election election =
                    cluster.start().awaitOneRing().coordinator(1).election("boss");
            cluster.runUntil(election::isLeader, Duration.ofSeconds(30));

            assertThat(election.token()).isPresent();
            assertThat(ThreadStays.current()).hasSize(1);
        });

        assertThat(ThreadStays.current()).isEmpty();
    }
}
