/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Seeds that have found faults. A change in the timing of the product can give a seed other episodes, so it is the
 * planted faults of this history that prove that it still finds them.
 */
@Tag("full")
@Tag("virtual")
final class ApplicationHistoryTest {

    private static void assertHolds(final int hosts, final long seed) {
        Histories.drawn(HistoryKind.APPLICATION, OptionalInt.of(hosts)).run(seed, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            assertThat(outcome.counts())
                    .containsKeys("confirmed increments", "confirmed writes", "confirmed jobs", "confirmed events");
            return true;
        });
    }

    /** A late write overwrote a counter, a token went back, and one id named two jobs. */
    @Test
    void shouldKeepCountersTokensAndIdsWhenMostHostsAreLost() {
        assertHolds(3, 5);
    }

    /** New roles were refused because maps had filled the budget. */
    @Test
    void shouldOpenRolesInAFullCluster() {
        Histories.drawn(HistoryKind.APPLICATION, OptionalInt.empty()).run(771087352960L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** A keeper's replica sent nothing after its block, so the others went on calling it sick. */
    @Test
    void shouldClearAnIdleReplicaThatWasBlockedWhileItWasNeeded() {
        Histories.drawn(HistoryKind.APPLICATION, OptionalInt.empty()).run(517800055652L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** The retries of bad jobs took the one job that a consumer gets after each rest. */
    @Test
    void shouldGiveShortJobsTheFreeSlotOfAConsumerThatRests() {
        assertHolds(4, 820270103078L);
    }

    @Test
    void shouldNameAKeeperWhoseDispatcherIsBlockedAndANodeThatLosesDataWithoutHarm() {
        assertHolds(3, 3);
    }

    /** The write of a former holder waited in the mailbox of its blocked replica, which sent it when it ran again. */
    @Test
    void shouldDropAWriteThatWaitedInABlockedReplica() {
        assertHolds(4, 3);
    }

    /** The round after the first keeper had closed an election counted as a use, so the last keeper kept it open. */
    @Test
    void shouldCloseAnUnusedElectionOnAllKeepers() {
        assertHolds(3, 140);
    }

    /** The trials that named the node had been delayed before its repair. */
    @Test
    void shouldGiveARepairedNodeTheTimeOfTheManualToBeCleared() {
        assertHolds(4, 652606859035L);
    }

    /** A client that had recovered from a slow network blamed itself for the lease that the stop of its node cost. */
    @Test
    void shouldKeepTheSessionOfARecoveredClientThroughADeploy() {
        assertHolds(4, 76732922736L);
    }

    /** The test kit took the node for one that was still handing over, and never started it again. */
    @Test
    void shouldStartANodeAgainThatFailedWhileItWasLeaving() {
        assertHolds(4, 943531210368L);
    }

    /** After many changes of the ring, a client waited four seconds before it left a keeper that was blocked. */
    @Test
    void shouldLeaveABlockedKeeperSoonAfterManyChangesOfTheRing() {
        assertHolds(4, 336825798951L);
    }

    /** A slow holder kept its lease for eleven seconds, which were counted against the time to give the lock up. */
    @Test
    void shouldLetASlowHolderWorkWhileItKeepsItsLease() {
        assertHolds(4, 365180885385L);
    }

    /** A node left while its map was catching up, and sent the write of its leader after the successor had read. */
    @Test
    void shouldSendNoWriteThatWasHeldBackWhenALeavingNodeHandsItsOfficeOver() {
        assertHolds(4, 756493719092L);
    }

    /** Two jobs waited for the timeout of sessions that their clients had given up while the cluster was down. */
    @Test
    void shouldLetJobsWaitForTheSessionsThatALongOutageHasLeftBehind() {
        assertHolds(3, 29);
    }

    /** The topic that clients had created gave way in a small budget, because nobody had given it a size. */
    @Test
    @Tag("slow")
    void shouldKeepAllEventsOfATopicToWhichAClientHasGivenASize() {
        assertHolds(4, 339073246653L);
    }

    /** In seed 4, three followers began a map whose opener had gone, then gave it up, and it counted as lost. */
    @Test
    void shouldGoThroughReleasesAndRollbacks() {
        final Set<String> seen = new HashSet<>();
        Histories.drawn(HistoryKind.ROLLOUTS, OptionalInt.of(3)).run(1, 5, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            seen.addAll(outcome.counts().keySet());
            return true;
        });
        assertThat(seen)
                .contains(
                        "rollbacks",
                        "backups",
                        "states destroyed",
                        "rollouts with old instances",
                        "confirmed increments of fields",
                        "runs with a prefix");
    }

    /** Its node had not said that it could give no lease, so a client gave up its session, and a job ran twice. */
    @Test
    void shouldKeepTheSessionOfAClientWithShortLeasesThroughADeploy() {
        Histories.drawn(HistoryKind.APPLICATION, OptionalInt.empty()).run(213093846070L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** A blocked replica had missed more writes than an old ring of this history can carry, so it never caught up. */
    @Test
    void shouldLetABlockedReplicaCatchUpOnOldRings() {
        Histories.drawn(HistoryKind.APPLICATION, OptionalInt.empty()).run(895146288258L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** The other nodes took the new replica of the restarted node for the one that was erasing the destroyed map. */
    @Test
    void shouldKeepAMapThatARestartedNodeCreatesJustAfterItsDestruction() {
        Histories.drawn(HistoryKind.ROLLOUTS, OptionalInt.empty()).run(733669099610L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }
}
