/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A host with virtual time on which commands end, fail, hang and ignore SIGTERM at random, and whose node answers at
 * random. Checks at each step what must always hold.
 */
final class SimulatedHost {

    private static final long MILLISECOND_NS = 1_000_000;
    private static final long LEASE_NS = 1_000 * MILLISECOND_NS;

    private final SupervisionSettings settings;
    private final Supervision core;
    private final Random random;
    private final Effects<SupervisionEffect> effects = new Effects<>();

    final List<Long> startsNs = new ArrayList<>();
    final List<Long> endsNs = new ArrayList<>();
    SupervisionEffect end;

    private long nowNs;
    private boolean isAlive;
    private long diesAtNs = Supervision.NEVER_NS;
    private long probeEndsAtNs = Supervision.NEVER_NS;
    private long askedNs;
    private long answersAtNs = Supervision.NEVER_NS;
    private QuorumAnswer answer;

    /** The end of the last lease that the node has granted. */
    private long leaseEndsNs;

    SimulatedHost(final SupervisionSettings settings, final long seed) {
        this.settings = settings;
        core = new Supervision(settings);
        random = new Random(seed);
    }

    void run(final int steps) {
        advance();
        for (int i = 0; i < steps && end == null; i++) {
            final long nextNs = Math.min(Math.min(core.nextNs(nowNs), diesAtNs), Math.min(probeEndsAtNs, answersAtNs));
            if (nextNs == Supervision.NEVER_NS) {
                // A healthy command that runs until somebody ends it.
                core.onSignal(nowNs, effects);
            }
            nowNs = nextNs == Supervision.NEVER_NS ? nowNs : Math.max(nowNs, nextNs);
            if (isAlive && settings.isQuorumRequired()) {
                assertThat(nowNs).as("alive within the lease").isLessThanOrEqualTo(leaseEndsNs);
            }
            deliverNews();
            advance();
        }
    }

    private void deliverNews() {
        if (nowNs >= diesAtNs) {
            diesAtNs = Supervision.NEVER_NS;
            isAlive = false;
            endsNs.add(nowNs);
            core.onEnded(random.nextInt(3), "ended", nowNs, effects);
            core.onGone(nowNs, effects);
        }
        if (nowNs >= probeEndsAtNs) {
            probeEndsAtNs = Supervision.NEVER_NS;
            core.onProbeEnded(random.nextInt(5) == 0 ? 1 : 0, nowNs);
        }
        if (nowNs >= answersAtNs) {
            answersAtNs = Supervision.NEVER_NS;
            core.onQuorum(answer, askedNs, nowNs);
        }
        if (isAlive && random.nextInt(4) == 0) {
            core.onHeartbeat(nowNs);
        }
    }

    private void advance() {
        core.onTime(nowNs, effects);
        final List<SupervisionEffect> requested = effects.asList();
        effects.clear();
        requested.forEach(this::apply);
    }

    private void apply(final SupervisionEffect effect) {
        if (effect instanceof SupervisionEffect.Start) {
            assertThat(isAlive).as("alive at the start of the next run").isFalse();
            isAlive = true;
            startsNs.add(nowNs);
            diesAtNs = random.nextBoolean() ? nowNs + upToNs(3_000) : Supervision.NEVER_NS;
        } else if (effect instanceof SupervisionEffect.Warn && isAlive && random.nextBoolean()) {
            diesAtNs = Math.min(diesAtNs, nowNs + upToNs(50));
        } else if (effect instanceof SupervisionEffect.Kill) {
            diesAtNs = nowNs;
        } else if (effect instanceof SupervisionEffect.Probe) {
            probeEndsAtNs = nowNs + upToNs(300);
        } else if (effect instanceof SupervisionEffect.AskNode) {
            ask();
        } else if (effect instanceof SupervisionEffect.End || effect instanceof SupervisionEffect.GiveUp) {
            assertThat(isAlive).as("alive at the end").isFalse();
            end = effect;
        }
    }

    private void ask() {
        askedNs = nowNs;
        answersAtNs = nowNs + (random.nextInt(20) == 0 ? upToNs(1_500) : upToNs(10));
        final int kind = random.nextInt(20);
        if (kind < 17) {
            final long leaseNs = LEASE_NS - upToNs(300);
            answer = QuorumAnswer.held(leaseNs);
            // The node grants a lease at the earliest when it is asked.
            leaseEndsNs = Math.max(leaseEndsNs, askedNs + leaseNs);
        } else {
            answer = kind == 17 ? QuorumAnswer.lost("lost") : QuorumAnswer.unknown("unknown");
        }
    }

    private long upToNs(final int milliseconds) {
        return random.nextInt(milliseconds + 1) * MILLISECOND_NS;
    }
}
