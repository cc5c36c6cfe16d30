/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The surveys of three members, joined by a network without delay. */
final class SurveyTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeSet ALL = NodeSet.copyOf(List.of(ONE, TWO, THREE));
    private static final HealthTimers TIMERS = HealthTimers.of(3 * Survey.ROUND_NS, 4 * Survey.ROUND_NS, 0);

    private final TreeMap<NodeId, Survey> surveys = new TreeMap<>();
    private final List<Trial> sent = new ArrayList<>();
    private final List<SickNode> everNamed = new ArrayList<>();
    private BiPredicate<Trial, NodeId> isLost = (trial, target) -> false;
    private long stalledSinceNs = Deadlines.NONE;
    private long nowNs;

    @BeforeEach
    void formRing() {
        ALL.forEach(this::start);
    }

    private void start(final NodeId node) {
        surveys.put(node, new Survey(node, 8_000));
        surveys.get(node).onPeers(ALL.minus(node), nowNs);
    }

    private void run(final int rounds) {
        for (int round = 0; round < rounds; round++) {
            nowNs += Survey.ROUND_NS;
            for (final Survey survey : surveys.values()) {
                final Effects<Trial> out = new Effects<>();
                survey.onTime(nowNs, stalledSinceNs, TIMERS, out);
                out.drainTo(this::carry);
                everNamed.addAll(survey.sickNodes());
            }
        }
    }

    private void carry(final Trial trial) {
        sent.add(trial);
        for (final NodeId target : ALL.minus(trial.sender())) {
            if (!isLost.test(trial, target)) {
                surveys.get(target).onTrial(trial, nowNs);
            }
        }
    }

    private void expectOnly(final Symptom symptom, final NodeId... nodes) {
        final List<SickNode> expected =
                Stream.of(nodes).map(node -> new SickNode(node, symptom)).toList();
        surveys.values().forEach(survey -> assertThat(survey.sickNodes()).isEqualTo(expected));
        assertThat(expected).containsAll(everNamed);
    }

    private long longTrialsOf(final NodeId node) {
        return sent.stream()
                .filter(trial -> trial.isLong() && trial.sender().equals(node))
                .count();
    }

    @Test
    void shouldSendFewLongTrialsAndNameNobodyOnAHealthyRing() {
        run(3 * Survey.ROUNDS_PER_LONG_TRIAL);

        assertThat(longTrialsOf(TWO)).isEqualTo(3);
        assertThat(everNamed).isEmpty();
    }

    @Test
    void shouldNameOnlyTheCommonEndOfPathsThatBreakOneAfterTheOther() {
        isLost = (trial, target) ->
                trial.sender().equals(TWO) && trial.channel() == Beacon.Channel.TOKEN && target.equals(ONE);
        run(5);
        isLost = (trial, target) -> trial.sender().equals(TWO) && trial.channel() == Beacon.Channel.TOKEN;
        run(TriedPeer.SILENT_ROUNDS_MAX + Blame.ROUNDS + 2);

        expectOnly(Symptom.TOKENS_LOST, TWO);
    }

    /** Seed 131333147790 of the application: the fault began between the long trials of two members. */
    @Test
    void shouldNotBlameTheFirstMemberWhoseLongTrialMeetsADeafOne() {
        run(2);
        assertThat(List.of(longTrialsOf(ONE), longTrialsOf(TWO))).containsExactly(1L, 0L);
        isLost = (trial, target) -> trial.isLong() && target.equals(THREE);

        run(Survey.ROUNDS_PER_LONG_TRIAL);

        expectOnly(Symptom.DATA_LOST, THREE);
    }

    @Test
    void shouldNameBothEndsOfASinglePathOnWhichNothingArrives() {
        isLost = (trial, target) -> trial.sender().equals(TWO) && target.equals(THREE);
        run(TriedPeer.SILENT_ROUNDS_MAX + Blame.ROUNDS_FOR_ONE_PATH + 2);

        expectOnly(Symptom.DATA_LOST, TWO, THREE);
    }

    @Test
    void shouldNameAMemberThatLosesEverySecondTrial() {
        isLost = (trial, target) -> trial.sender().equals(TWO) && trial.round() % 2 == 0;
        run(32);

        expectOnly(Symptom.LOSSY, TWO);
    }

    @Test
    void shouldNotBlameTheSenderThatLosesALittleMoreThanAnotherAtABusyPort() {
        isLost = (trial, target) ->
                target.equals(THREE) && (trial.sender().equals(ONE) ? trial.round() % 5 < 2 : trial.round() % 3 == 0);
        run(60);
        isLost = (trial, target) -> target.equals(THREE) && trial.round() % 2 == 0;

        run(32);

        expectOnly(Symptom.LOSSY, THREE);
    }

    @Test
    void shouldNotBlameTheSenderThatLosesTwiceAsMuchAsAnotherAtABusyPort() {
        isLost = (trial, target) ->
                target.equals(THREE) && (trial.sender().equals(ONE) ? trial.round() % 5 < 2 : trial.round() % 5 == 0);
        run(60);

        assertThat(everNamed).isEmpty();
    }

    /** Seed 894742013073 of the sick nodes: the losses had passed the limit at only one of the receivers. */
    @Test
    void shouldNotBlameTheReceiverThatMissesMoreOfALossySenderThanAnother() {
        isLost = (trial, target) -> trial.sender().equals(TWO) && trial.round() % 5 < (target.equals(ONE) ? 2 : 1);
        run(60);

        expectOnly(Symptom.LOSSY, TWO);

        isLost = (trial, target) -> false;
        run(32);

        surveys.values().forEach(survey -> assertThat(survey.sickNodes()).isEmpty());
    }

    @Test
    void shouldNameBothEndsOfTheOnlyPathThatLosesTrials() {
        isLost = (trial, target) -> trial.sender().equals(TWO) && target.equals(ONE) && trial.round() % 2 == 0;
        run(60);

        expectOnly(Symptom.LOSSY, ONE, TWO);
    }

    @Test
    void shouldRepeatALostLongTrialAndSlowDownOnceThePathIsKnownToFail() {
        isLost = (trial, target) -> trial.sender().equals(TWO) && trial.isLong();
        run(20);
        expectOnly(Symptom.DATA_LOST, TWO);

        sent.clear();
        run(100);

        assertThat(longTrialsOf(TWO)).isEqualTo(10);
    }

    @Test
    void shouldNotTakeTheCountOfARestartedMemberForLoss() {
        run(20 * Survey.ROUNDS_PER_LONG_TRIAL);
        start(TWO);
        run(2 * Survey.ROUNDS_PER_LONG_TRIAL);

        assertThat(everNamed).isEmpty();
    }

    @Test
    void shouldCountNoSilenceWhileTheRingStandsStill() {
        stalledSinceNs = nowNs;
        isLost = (trial, target) -> trial.sender().equals(TWO);
        run(30);
        stalledSinceNs = Deadlines.NONE;
        isLost = (trial, target) -> false;
        run(30);

        assertThat(everNamed).isEmpty();
    }

    @Test
    void shouldForgetAMemberThatHasLeft() {
        isLost = (trial, target) -> trial.sender().equals(TWO);
        run(12);
        assertThat(surveys.get(ONE).sickNodes()).isNotEmpty();

        surveys.get(ONE).onPeers(NodeSet.of(THREE), nowNs);

        assertThat(surveys.get(ONE).sickNodes()).isEmpty();
    }
}
