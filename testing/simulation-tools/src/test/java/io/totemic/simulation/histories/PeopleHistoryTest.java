/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("virtual")
final class PeopleHistoryTest {
    @Test
    void shouldKeepItsGuaranteesUnderAnOperator() {
        final Set<String> done = new TreeSet<>();
        new Histories(HistoryKind.PEOPLE, 3).run(1, 30, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            done.addAll(outcome.counts().keySet());
            return true;
        });

        assertThat(done)
                .contains("foreign directories", "wiped directories", "flipped bits", "nodes added", "renamings");
    }

    /** A node that is a majority by its own votes restarts with the roster of a cluster of one. */
    @Test
    void shouldWaitForForgottenPromisesWhateverTheRosterSays() {
        new Histories(HistoryKind.PEOPLE, 3).run(315, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** A new cluster begins beside the roster of another one, and later meets a file of that one. */
    @Test
    void shouldNotMistakeTheFileOfAnotherClusterForItsOwn() {
        new Histories(HistoryKind.PEOPLE, 5).run(7_936_032, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** A node without quorum refused the file that named the node through which it would have got quorum. */
    @Test
    void shouldGrowAlthoughANodeHasLostQuorumBeforeItsReload() {
        new Histories(HistoryKind.PEOPLE, 5).run(8_812_104, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** A replica that had been blocked found its file foreign, and its status still said that it did not respond. */
    @Test
    void shouldNameTheRemedyAfterAReplicaWasBlocked() {
        Histories.drawn(HistoryKind.PEOPLE, OptionalInt.empty()).run(569_787_527_773L, 1, outcome -> {
            assertThat(outcome.variation().hasBlockedReplicas()).isTrue();
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** Two of five nodes had most votes. The operator gave one the data of a trial run while the other had none. */
    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldKeepToTheConditionForReusedHosts() {
        assertPasses(64121440218L);
    }

    /** A node was given an old copy of {@code cluster_N}, and after its next start an old copy of {@code roster_N}. */
    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNoticeAnOldRosterAfterAnOldMarker() {
        assertPasses(173814128054L);
    }

    /** Such a host crashed with the data of its new cluster beside its old roster, and neither cluster prevailed. */
    @Test
    void shouldGrowByAReusedHostThatCrashesBeforeItHasReplacedItsRoster() {
        assertPasses(793523029009L);
    }

    private static void assertPasses(final long seed) {
        final List<String> violations = new ArrayList<>();
        Histories.drawn(HistoryKind.PEOPLE, OptionalInt.empty()).run(seed, 1, outcome -> {
            violations.addAll(outcome.violations());
            return true;
        });

        assertThat(violations).isEmpty();
    }
}
