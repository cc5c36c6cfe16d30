/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of {@link Exclusions}, on node 1 of three. The findings are about node 3. */
class ExclusionsTest {

    private static final long SECOND_NS = 1_000_000_000L;
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId THIRD = NodeId.of(3);
    private static final NodeSet ALL = NodeSet.of(SELF, NodeId.of(2), THIRD);
    private static final NodeSet ONLY_THIRD = NodeSet.of(THIRD);

    private final Exclusions exclusions = new Exclusions(SELF);
    private long nowNs;

    @BeforeEach
    void formARing() {
        setSilence(false);
        install(ALL, 0);
    }

    private void setSilence(final boolean hasSilence) {
        exclusions.onTimers(HealthTimers.of(3 * SECOND_NS, 4 * SECOND_NS, hasSilence ? 9 * SECOND_NS / 10 : 0));
    }

    private void install(final NodeSet members, final long stalledNs) {
        exclusions.onRing(
                new RingOutline(members, members, NodeSet.EMPTY, ALL.minus(SELF), 3, PrimaryRule.QUORATE, false),
                stalledNs,
                nowNs);
    }

    private static SortedMap<NodeId, Symptom> finding(final Symptom symptom) {
        return new TreeMap<>(Map.of(THIRD, symptom));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # symptom       | silence | least harm
            LATE            | false   | STOPPED
            LOSSY           | false   | STOPPED
            LATE            | true    | DISTURBED
            LOSSY           | true    | DISTURBED
            SILENT          | true    | STALLED
            DATA_LOST       | false   | DISTURBED
            TOKENS_LOST     | false   | DISTURBED
            CONTROL_LOST    | false   | DISTURBED
            RING_NOT_STORED | false   | DISTURBED
            ENDS_RINGS      | false   | NONE
            """)
    void shouldExcludeAMemberOnlyIfItDoesEnoughHarm(
            final Symptom symptom, final boolean hasSilence, final Exclusions.Harm least) {
        setSilence(hasSilence);

        assertThat(Arrays.stream(Exclusions.Harm.values())
                        .filter(harm -> !exclusions
                                .toExclude(finding(symptom), harm, nowNs)
                                .isEmpty())
                        .findFirst())
                .contains(least);

        exclusions.onSettings(ALL, false);
        assertThat(exclusions.toExclude(finding(symptom), Exclusions.Harm.STOPPED, nowNs))
                .isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                              | symptom   | silence | ring stood for s | out   | out if needed
            a lossy node restarts               | LOSSY     | false   | 0                | false | false
            a lossy node has stopped the ring   | LOSSY     | false   | 7                | true  | false
            a lossy node restarts, with silence | LOSSY     | true    | 0                | true  | false
            a node without data restarts        | DATA_LOST | false   | 0                | true  | true
            a node is merely down               | SILENT    | true    | 7                | false | false
            """)
    void shouldKeepAnAbsentNodeOut(
            final String name,
            final Symptom symptom,
            final boolean hasSilence,
            final long stalledS,
            final boolean isOut,
            final boolean isOutIfNeeded) {
        setSilence(hasSilence);
        install(ALL.minus(THIRD), stalledS * SECOND_NS);

        exclusions.onUnfit(finding(symptom), NodeSet.EMPTY, nowNs);
        assertThat(exclusions.isOut(THIRD, nowNs)).isEqualTo(isOut);

        exclusions.readmit(nowNs);
        exclusions.onUnfit(finding(symptom), NodeSet.EMPTY, nowNs);
        assertThat(exclusions.isOut(THIRD, nowNs)).isEqualTo(isOutIfNeeded);
    }

    @Test
    void shouldKeepAnExcludedNodeOutWhenItsLostDataTurnsOutToBeLate() {
        exclusions.onExcluded(new SickNode(THIRD, Symptom.DATA_LOST), false, nowNs, new Effects<>());
        install(ALL.minus(THIRD), 0);

        exclusions.onUnfit(finding(Symptom.LATE), NodeSet.EMPTY, nowNs);

        assertThat(exclusions.isOut(THIRD, nowNs)).isTrue();
    }

    @Test
    void shouldBanForTwiceAsLongEachTimeUpToALimit() {
        final List<Long> bansS = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            final long banNs = banForStalls();
            bansS.add(banNs / SECOND_NS);
            exclusions.onPulses(new PulseFindings(ONLY_THIRD, NodeSet.EMPTY, NodeSet.EMPTY));
            assertThat(isOutAfter(banNs - 1)).isTrue();
            assertThat(isOutAfter(1)).isFalse();
        }

        assertThat(bansS).containsExactly(10L, 20L, 40L, 80L, 160L, 160L);
    }

    @Test
    void shouldProlongABanWhileTheStallsGoOn() {
        assertThat(isOutAfter(banForStalls())).isTrue();

        exclusions.onPulses(new PulseFindings(ONLY_THIRD, NodeSet.EMPTY, NodeSet.EMPTY));
        assertThat(isOutAfter(10 * SECOND_NS - 1)).isTrue();
        assertThat(isOutAfter(1)).isFalse();
    }

    @Test
    void shouldEndTheBanOfANodeThatRestarts() {
        banForStalls();

        exclusions.onPulses(PulseFindings.NONE);

        assertThat(isOutAfter(1)).isFalse();
    }

    @Test
    void shouldBearAStallingNodeForAWhileIfItIsNeeded() {
        banForStalls();

        exclusions.readmit(nowNs);

        assertThat(isOutAfter(10 * SECOND_NS - 1)).isFalse();
        assertThat(exclusions.excludesStalling(nowNs)).isFalse();
        assertThat(isOutAfter(1)).isTrue();
    }

    private long banForStalls() {
        setSilence(true);
        install(ALL.minus(THIRD), 0);
        exclusions.onPulses(new PulseFindings(ONLY_THIRD, NodeSet.EMPTY, ONLY_THIRD));
        return exclusions.onTime(nowNs, new Effects<>()) - nowNs;
    }

    private boolean isOutAfter(final long ns) {
        nowNs += ns;
        exclusions.onTime(nowNs, new Effects<>());
        return exclusions.isOut(THIRD, nowNs);
    }
}
