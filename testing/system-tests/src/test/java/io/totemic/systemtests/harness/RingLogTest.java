/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.harness.RingLog.Change;
import io.totemic.systemtests.harness.RingLog.Installed;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class RingLogTest {

    private static final long MIDNIGHT_MS = 1_795_910_400_000L;
    private static final List<Integer> BOTH = List.of(1, 2);
    private static final String LOST = "A processor failed, forming new configuration: token timed out (1000ms).";
    private static final String PRIMARY = "This node is within the primary component and will provide service.";
    private static final String NOT_PRIMARY =
            "This node is within the non-primary component and will NOT provide any services.";

    /** A line of a log, so many ms after midnight. */
    private static String at(final int ms, final String text) {
        return String.format("Nov 29 00:00:00.%03d [7] host totemic notice  [QUORUM] %s", ms, text);
    }

    private static String formed(final String ringId) {
        return "A new membership (" + ringId + ") was formed. Members left: 3";
    }

    private static RingLog log(final String... lines) {
        return new RingLog(List.of(lines), ZoneOffset.UTC, Year.of(2026));
    }

    @Test
    void shouldFindTheChangeAndTheConfigurationThatItEndsWith() {
        final RingLog log = log(
                at(10, formed("1.4")),
                at(11, PRIMARY),
                at(11, "Members[3]: 1 2 3"),
                at(20, LOST),
                at(90, "The process of node 3 has ended."),
                at(95, LOST),
                at(100, formed("1.8")),
                at(103, "Members[2]: 1 2"));

        assertThat(log.changeTo(BOTH, MIDNIGHT_MS + 50))
                .contains(new Change(OptionalLong.of(MIDNIGHT_MS + 90), MIDNIGHT_MS + 100, MIDNIGHT_MS + 103, 1, true));
        assertThat(log.installed()).contains(new Installed("1.8", BOTH, true));
        assertThat(log.formations()).isEqualTo(2);
    }

    @Test
    void shouldCountConfigurationsOnTheWayAndNoticeThatQuorumIsLost() {
        final RingLog log = log(
                at(11, PRIMARY),
                at(100, formed("1.4")),
                at(101, "Members[1]: 1"),
                at(120, formed("1.8")),
                at(121, NOT_PRIMARY),
                at(121, "Members[2]: 1 2"));

        assertThat(log.changeTo(BOTH, MIDNIGHT_MS))
                .contains(new Change(OptionalLong.empty(), MIDNIGHT_MS + 120, MIDNIGHT_MS + 121, 2, false));
        assertThat(log.installed()).contains(new Installed("1.8", BOTH, false));
    }

    /** The decision on an earlier ring may be logged again, as when votes change. */
    @Test
    void shouldWaitForAConfigurationSinceThen() {
        final RingLog log = log(at(10, formed("1.4")), at(60, "Members[2]: 1 2"));

        assertThat(log.changeTo(BOTH, MIDNIGHT_MS + 50)).isEmpty();
        assertThat(log.firstFormedMs(MIDNIGHT_MS + 50)).isEmpty();
        assertThat(log.firstFormedMs(MIDNIGHT_MS)).contains(MIDNIGHT_MS + 10);
    }

    @Test
    void shouldBeOnNoRingFromALossToTheNextDecision() {
        final String[] lines = {at(10, formed("1.4")), at(11, "Members[2]: 1 2"), at(20, LOST), at(30, formed("1.8"))};

        assertThat(log(lines).installed()).isEmpty();
        assertThat(log(lines[0], lines[1]).installed()).isPresent();
    }

    @Test
    void shouldSkipLinesAboutOtherThings() {
        final RingLog log = log(
                "",
                "    at io.totemic.Example",
                at(1, "Sync members[2]: 1 2"),
                "without a time, but long enough: " + formed("1.8"));

        assertThat(log.formations()).isZero();
        assertThat(log.installed()).isEmpty();
    }
}
