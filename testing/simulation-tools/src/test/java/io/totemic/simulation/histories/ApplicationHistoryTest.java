/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Seeds that have found faults. Each test also names what its seed must draw, so a change of the history that makes the
 * seed pointless is noticed. The planted faults of the history then give another seed.
 */
@Tag("full")
@Tag("virtual")
final class ApplicationHistoryTest {

    private static void assertHolds(final int hosts, final long seed, final String... drawn) {
        Histories.drawn(HistoryKind.APPLICATION, OptionalInt.of(hosts)).run(seed, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            assertThat(outcome.counts()).containsKeys(drawn);
            return true;
        });
    }

    /** A late write overwrote a counter, a token went back, and one id named two jobs. */
    @Test
    void shouldKeepCountersTokensAndIdsWhenMostHostsAreLost() {
        assertHolds(3, 5, "procedures: recovery by expected votes", "forced recoveries");
    }

    /** The second life of a queue began after the wrap of the seq, and so had smaller ids than the first. */
    @Test
    void shouldKeepIdsGrowingOnAnOldRing() {
        assertHolds(3, 9, "runs with rings near 2^32", "states destroyed");
    }

    @Test
    void shouldNameAKeeperWhoseDispatcherIsBlocked() {
        assertHolds(3, 3, "faults: blocked dispatcher", "sick nodes named");
    }

    @Test
    void shouldNameANodeThatLosesDataWithoutHarm() {
        assertHolds(3, 8, "faults: lost data", "sick nodes named");
    }

    /** The write of a former holder waited in the mailbox of its blocked replica, which sent it when it ran again. */
    @Test
    void shouldDropAWriteThatWaitedInABlockedReplica() {
        assertHolds(4, 3, "faults: blocked replicas");
    }

    /** The round after the first keeper had closed an election counted as a use, so the last keeper kept it open. */
    @Test
    void shouldCloseAnUnusedElectionOnAllKeepers() {
        assertHolds(3, 140, "episodes: unused election");
    }
}
