/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** When a supervised command may run. */
class SupervisionTest {

    private static final long SECOND_NS = 1_000_000_000;

    private static SupervisionSettings settings(
            final RestartPolicy policy,
            final int maxRestarts,
            final boolean isHealthWatched,
            final boolean isQuorumRequired) {
        return new SupervisionSettings(
                "command",
                policy,
                maxRestarts,
                60 * SECOND_NS,
                SECOND_NS,
                2 * SECOND_NS,
                isHealthWatched ? SECOND_NS : 0,
                isHealthWatched ? SECOND_NS / 2 : 0,
                SECOND_NS / 5,
                isQuorumRequired);
    }

    @Property(tries = 2000, seed = "1")
    void shouldRestartNoMoreOftenAndNoSoonerThanAllowed(
            @ForAll final RestartPolicy policy,
            @ForAll @IntRange(max = 8) final int maxRestarts,
            @ForAll final boolean isHealthWatched,
            @ForAll final long seed) {
        final SupervisionSettings settings = settings(policy, maxRestarts, isHealthWatched, false);
        final SimulatedHost host = new SimulatedHost(settings, seed);

        host.run(1000);

        if (policy == RestartPolicy.NEVER) {
            assertThat(host.startsNs).hasSize(1);
        }
        for (int i = 1; i < host.startsNs.size(); i++) {
            assertThat(host.startsNs.get(i) - host.endsNs.get(i - 1)).isGreaterThanOrEqualTo(settings.backOffNs());
        }
        for (int i = 1; i + maxRestarts < host.startsNs.size(); i++) {
            assertThat(host.startsNs.get(i + maxRestarts) - host.startsNs.get(i))
                    .isGreaterThanOrEqualTo(settings.windowNs());
        }
    }

    /** The host checks the lease at each step. */
    @Property(tries = 2000, seed = "1")
    void shouldNeverRunLongerThanTheLease(@ForAll final boolean isHealthWatched, @ForAll final long seed) {
        final SimulatedHost host = new SimulatedHost(settings(RestartPolicy.ALWAYS, 1000, isHealthWatched, true), seed);

        host.run(1000);

        assertThat(host.startsNs).hasSizeGreaterThan(1);
    }

    @Example
    void shouldDoubleTheWaitAndThenGiveUp() {
        final Supervision core = new Supervision(settings(RestartPolicy.ON_FAILURE, 3, false, false));
        final Effects<SupervisionEffect> out = new Effects<>();
        long nowNs = 0;
        for (final long waitNs : new long[] {SECOND_NS, 2 * SECOND_NS, 4 * SECOND_NS}) {
            core.onTime(nowNs, out);
            assertThat(out.asList()).contains(new SupervisionEffect.Start());
            core.onEnded(1, "ended with status 1", nowNs, out);
            core.onGone(nowNs, out);
            assertThat(core.nextNs(nowNs)).isEqualTo(nowNs + waitNs);
            out.clear();
            nowNs += waitNs;
        }
        core.onTime(nowNs, out);
        core.onEnded(1, "ended with status 1", nowNs, out);
        core.onGone(nowNs, out);

        assertThat(out.asList()).endsWith(new SupervisionEffect.GiveUp());
    }

    @Example
    void shouldKeepRunningWhileARingFormsWithinTheLease() {
        final Supervision core = new Supervision(settings(RestartPolicy.NEVER, 0, false, true));
        final Effects<SupervisionEffect> out = new Effects<>();
        core.onTime(0, out);
        core.onQuorum(QuorumAnswer.held(SECOND_NS), 0, 0);
        core.onTime(0, out);
        assertThat(out.asList()).containsExactly(new SupervisionEffect.AskNode(), new SupervisionEffect.Start());
        out.clear();

        core.onTime(SECOND_NS / 2, out);
        core.onQuorum(QuorumAnswer.unknown("the node is forming a ring"), SECOND_NS / 2, SECOND_NS / 2);
        core.onTime(SECOND_NS * 69 / 100, out);
        assertThat(out.asList()).doesNotContain(new SupervisionEffect.Warn());

        core.onTime(SECOND_NS * 70 / 100, out);
        assertThat(out.asList()).contains(new SupervisionEffect.Warn());
        assertThat(core.nextNs(SECOND_NS * 70 / 100)).isLessThanOrEqualTo(SECOND_NS * 90 / 100);
        out.clear();
        core.onTime(SECOND_NS * 90 / 100, out);
        assertThat(out.asList()).contains(new SupervisionEffect.Kill());
    }
}
