/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.histories.Replacement.Loss;
import io.totemic.simulation.histories.Replacement.Options;
import io.totemic.simulation.histories.Replacement.Tool;
import io.totemic.simulation.kit.SeedRun;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replacements of hosts need the operator's word. {@link ReplacementHistory} checks that each is safe. */
@Tag("full")
@Tag("virtual")
final class ReplacementTest {

    /** Each digit is a node: those that survive, those that are lost, and the new ones. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            FFSPLIT,      2,   1,  3,  DEAD,             PCS,      false, 1
            FFSPLIT,      1,   2,  3,  CUT_OFF,          PCS,      true,  1
            FFSPLIT,      2,   1,  3,  DEAD_WITH_DEVICE, PVECM,    true,  1
            FFSPLIT,      3,   2,  1,  CUT_OFF,          PLAYBOOK, true,  1
            FFSPLIT,      23,  1,  4,  DEAD,             PCS,      true,  0
            FFSPLIT,      234, 1,  5,  CUT_OFF,          PCS,      false, 0
            FFSPLIT,      34,  12, 56, CUT_OFF,          PCS,      false, 1
            LMS,          2,   1,  3,  DEAD,             PCS,      true,  1
            LMS,          23,  1,  4,  CUT_OFF,          PCS,      false, 0
            LMS,          3,   12, 45, DEAD,             PVECM,    false, 1
            LMS,          4,   12, 35, DEAD,             PLAYBOOK, false, 1
            LMS,          345, 12, 67, DEAD_WITH_DEVICE, PLAYBOOK, false, 0
            TWO_NODE,     2,   1,  3,  DEAD,             PLAYBOOK, false, 0
            TWO_NODE,     2,   1,  3,  CUT_OFF,          PLAYBOOK, false, 0
            TWO_NODE,     2,   1,  3,  CUT_OFF,          PLAYBOOK, true,  1
            TWO_NODE,     2,   1,  3,  DEAD,             PCS,      true,  0
            WAIT_FOR_ALL, 23,  1,  4,  CUT_OFF,          PLAYBOOK, true,  0
            WAIT_FOR_ALL, 1,   2,  3,  CUT_OFF,          PLAYBOOK, false, 0
            WAIT_FOR_ALL, 2,   1,  3,  DEAD,             PLAYBOOK, false, 1
            TIE_BREAKER,  1,   2,  3,  CUT_OFF,          PLAYBOOK, true,  0
            TIE_BREAKER,  2,   1,  3,  CUT_OFF,          PLAYBOOK, false, 1
            TIE_BREAKER,  12,  34, 56, DEAD,             PLAYBOOK, false, 1
            PLAIN,        2,   1,  3,  DEAD,             PVECM,    true,  1
            """)
    void shouldNeedACommandOnlyWhereTheLostNodesCouldGoOn(
            final Options options,
            final String survivors,
            final String lost,
            final String added,
            final Loss loss,
            final Tool tool,
            final boolean hasState,
            final long commands) {
        final Replacement plan =
                new Replacement(options, nodes(survivors), nodes(lost), nodes(added), loss, tool, hasState);
        try (DrivenSimulation simulation = new DrivenSimulation()) {
            final SeedRun run = new SeedRun(
                    simulation, 1, new ClusterSettings((survivors + lost + added).length(), new TreeMap<>(), false));
            final ReplacementHistory history = new ReplacementHistory(run.cluster(), plan);

            assertThat(history.run()).isEmpty();
            assertThat(history.counts().getOrDefault(ReplacementHistory.COMMANDS, 0L))
                    .isEqualTo(commands);
            run.finish();
        }
    }

    @Test
    void shouldKeepItsGuaranteesInDrawnReplacements() {
        final Set<String> done = new TreeSet<>();
        Histories.drawn(HistoryKind.REPLACEMENTS, OptionalInt.empty()).run(1, 5, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            done.addAll(outcome.counts().keySet());
            return true;
        });

        assertThat(done).contains(ReplacementHistory.COMMANDS, "returns of removed nodes");
    }

    /** A dead device kept the votes that it had for nodes that were given up, so a second command was needed. */
    @Test
    void shouldCountTheDeviceByTheFilesOnceTheAbsentNodesAreGivenUp() {
        Histories.drawn(HistoryKind.REPLACEMENTS, OptionalInt.empty()).run(52, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** The ring ended before it had delivered that a reload gave the device fewer votes, so the next kept them. */
    @Test
    void shouldLowerTheVotesOfTheDeviceAlthoughTheRingEndsAtTheReload() {
        Histories.drawn(HistoryKind.REPLACEMENTS, OptionalInt.empty()).run(178489157917L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** Two of three hosts are replaced, and the empty nodes meet each other before they meet the survivor. */
    @Test
    void shouldLetAMajorityOfNewNodesBeginAClusterIfTheOldOneHasNoData() {
        Histories.drawn(HistoryKind.REPLACEMENTS, OptionalInt.empty()).run(208309744996L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    /** With the votes of the device, the survivor gave its roster to one new node before the other had come. */
    @Test
    void shouldForeseeThatNewNodesMayMeetTheSurvivorOneAfterAnother() {
        Histories.drawn(HistoryKind.REPLACEMENTS, OptionalInt.empty()).run(349828467662L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            assertThat(outcome.counts()).containsEntry(ReplacementHistory.COMMANDS, 1L);
            return true;
        });
    }

    private static List<Integer> nodes(final String digits) {
        return digits.chars().mapToObj(digit -> digit - '0').toList();
    }
}
