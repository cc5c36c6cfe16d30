/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import io.totemic.replicated.engine.core.Vigil.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the node of a replica makes it stand aside. */
final class VigilTest {
    private static final GroupMember SELF = new GroupMember(NodeId.of(3), 1);
    private static final GroupMember OTHER = new GroupMember(NodeId.of(1), 1);
    private static final RingId RING = new RingId(NodeId.of(1), 8);

    private final Vigil vigil = new Vigil(SELF);
    private final Effects<Effect> out = new Effects<>();
    private long steps;

    @BeforeEach
    void join() {
        configure();
    }

    private void configure() {
        final NodeSet nodes = NodeSet.of(SELF.node()).plus(OTHER.node());
        final QuorumVerdict verdict = new QuorumVerdict(QuorumVerdict.State.QUORATE, 3, 2, 2);
        vigil.onEvent(
                new MemberEvent.ConfigurationChanged(
                        "group",
                        new GroupConfiguration(
                                GroupConfiguration.Kind.REGULAR, RING, nodes, nodes, verdict, Level.CURRENT),
                        List.of(OTHER, SELF),
                        new TreeMap<>(),
                        new TreeMap<>()),
                out);
    }

    private boolean deliver(final GroupMember sender, final ReplicaMessage message) {
        return vigil.onEvent(
                new MemberEvent.Delivered("group", sender, new Position(RING, 1, 0), message.encode()), out);
    }

    /** Lets ticks pass without an answer to the probe. */
    private void tick(final int ticks, final int stepsOfTick, final boolean isWindowFull) {
        for (int tick = 0; tick < ticks; tick++) {
            steps += stepsOfTick;
            vigil.onTick(false, steps, isWindowFull, out);
        }
    }

    /** The effects since the last call, without those that only keep the watch going. */
    private List<Effect> verdicts() {
        final List<Effect> effects = new ArrayList<>();
        out.drainTo(effects::add);
        effects.removeAll(List.of(Effect.PROBE, Effect.TICK, Effect.NUDGE, Effect.LOOK));
        return effects;
    }

    private void standAside() {
        deliver(OTHER, new ReplicaMessage.Overdue(List.of(SELF), true));
        tick(Deadlines.TICKS_PER_LIMIT - 1, 1, false);
        assertThat(verdicts()).isEmpty();
        tick(1, 1, false);
        assertThat(verdicts()).containsExactly(Effect.STAND_ASIDE);
    }

    @Test
    void shouldReportAReplicaThatOnlyClientsWaitForWithoutStandingAside() {
        vigil.onClientsWaiting(out);
        tick(Deadlines.TICKS_PER_LIMIT - 1, 0, false);
        assertThat(vigil.isSick()).isFalse();

        tick(1, 0, false);
        assertThat(vigil.isSick()).isTrue();
        assertThat(verdicts()).isEmpty();

        vigil.onTick(true, steps, false, out);
        assertThat(vigil.isSick()).isFalse();
    }

    @Test
    void shouldNotBlameAReplicaThatAnswers() {
        deliver(OTHER, new ReplicaMessage.Overdue(List.of(SELF), true));
        tick(Deadlines.TICKS_PER_LIMIT - 1, 0, false);
        vigil.onTick(true, steps, false, out);

        assertThat(verdicts()).isEmpty();
        assertThat(vigil.isSick()).isFalse();
    }

    @Test
    void shouldStandAsideALimitAfterANudgeThatHasCausedNoStep() {
        vigil.onLook(steps, false, out);
        vigil.onLook(steps, false, out);
        tick(Deadlines.TICKS_PER_LIMIT - Vigil.TICKS_PER_LOOK - 1, 0, false);
        assertThat(verdicts()).isEmpty();

        tick(1, 0, false);

        assertThat(verdicts()).containsExactly(Effect.STAND_ASIDE);
    }

    @Test
    void shouldOnlyNudgeAReplicaThatMakesSteps() {
        vigil.onLook(1, false, out);
        vigil.onLook(2, false, out);

        assertThat(out.asList()).containsExactly(Effect.LOOK, Effect.NUDGE, Effect.LOOK, Effect.NUDGE);
    }

    @Test
    void shouldRestWhileTheStateIsEmptyAndLookAgainAfterTheNextEvent() {
        vigil.onLook(steps++, true, out);
        vigil.onLook(steps, true, out);
        assertThat(out.asList()).containsExactly(Effect.LOOK, Effect.NUDGE);

        configure();
        vigil.onLook(steps, true, out);
        vigil.onLook(steps, false, out);
        tick(Deadlines.TICKS_PER_LIMIT - Vigil.TICKS_PER_LOOK, 0, false);

        assertThat(verdicts()).containsExactly(Effect.STAND_ASIDE);
    }

    @Test
    void shouldNotProbeAReplicaFromWhichNobodyCouldTakeOver() {
        deliver(OTHER, new ReplicaMessage.Aside(1));

        vigil.onLook(steps, false, out);
        vigil.onLook(steps, false, out);

        assertThat(out.asList()).doesNotContain(Effect.PROBE);
    }

    @Test
    void shouldOnlyNameAReplicaThatIsNeeded() {
        deliver(OTHER, new ReplicaMessage.Overdue(List.of(SELF), false));
        tick(20, 0, false);

        assertThat(verdicts()).containsExactly(Effect.SAY_STALLED);
    }

    @Test
    void shouldClearTheNameOfAReplicaThatAnswersAgain() {
        deliver(OTHER, new ReplicaMessage.Overdue(List.of(SELF), false));
        tick(20, 0, false);

        vigil.onTick(true, 1, false, out);

        assertThat(out.asList()).containsSubsequence(Effect.SAY_STALLED, Effect.SAY_BACK);
    }

    @Test
    void shouldLetABusyReplicaThrottleTheRingButNotABlockedOne() {
        vigil.onWindowFull(out);
        tick(20, 1, true);
        assertThat(verdicts()).isEmpty();

        tick(Deadlines.TICKS_PER_LIMIT, 0, true);
        assertThat(verdicts()).containsExactly(Effect.STAND_ASIDE);
    }

    @Test
    void shouldWithholdMessagesExactlyWhileTheOthersCountWithoutIt() {
        final ReplicaMessage command = new ReplicaMessage.Requests(List.of(Entry.read(1)));
        standAside();
        assertThat(deliver(OTHER, command)).isTrue();

        assertThat(deliver(SELF, new ReplicaMessage.Aside(1))).isTrue();
        assertThat(deliver(OTHER, command)).isFalse();
        assertThat(deliver(SELF, command)).isTrue();
        assertThat(deliver(OTHER, new ReplicaMessage.Aside(1))).isTrue();

        deliver(SELF, new ReplicaMessage.Back());
        assertThat(deliver(OTHER, command)).isTrue();
    }

    @Test
    void shouldStandAsideAgainAtOnceInTheNextConfiguration() {
        standAside();
        deliver(SELF, new ReplicaMessage.Aside(1));

        configure();

        assertThat(verdicts()).containsExactly(Effect.STAND_ASIDE);
    }
}
