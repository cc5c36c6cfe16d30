/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.LinkConfig;
import io.totemic.config.LinkMode;
import io.totemic.config.LinksConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Sets of links are written as bits: link 0 is the last. */
final class LinkChoiceTest {
    private static final long MS = 1_000_000;
    private static final int ALL = 0b111;

    private LinkChoice choice = new LinkChoice(links(LinkMode.PASSIVE, 1));
    private final int[] pings = new int[3];
    private long nowNs;

    private static LinksConfig links(final LinkMode mode, final int priorityOfLast) {
        return new LinksConfig(
                mode,
                List.of(
                        LinkConfig.of(0, 1),
                        LinkConfig.of(1, 2),
                        new LinkConfig(2, 3, priorityOfLast, 750, 1500, 8, 2, 2000)));
    }

    /** Returns for how many ms no link that works was chosen. */
    private int run(final int durationMs, final int working) {
        int gapMs = 0;
        for (int ms = 0; ms < durationMs; ms += 5) {
            nowNs += 5 * MS;
            for (int link = 0; link < 3; link++) {
                final long ping = choice.ping(link, nowNs);
                pings[link] += ping == LinkHealth.NO_PING ? 0 : 1;
                if (ping != LinkHealth.NO_PING && (working & (1 << link)) != 0) {
                    choice.onAnswer(link, ping, nowNs);
                }
            }
            gapMs += (choice.chosen() & working) == 0 ? 5 : 0;
        }
        return gapMs;
    }

    @Test
    void shouldPreferTheHighestPriorityAndThenTheLowestNumber() {
        assertThat(choice.chosen()).isEqualTo(ALL);
        run(5, ALL);
        assertThat(choice.chosen()).isEqualTo(0b001);
        choice.change(links(LinkMode.PASSIVE, 2));
        assertThat(choice.chosen()).isEqualTo(0b100);
    }

    @Test
    void shouldTakeTheNextLinkLongBeforeTheTimeoutAndReturnAfterThePongCount() {
        run(5, ALL);
        run(200, 0b110);
        assertThat(choice.chosen()).isEqualTo(0b010);
        assertThat(choice.health(0).isDown()).isFalse();
        run(1300, 0b110);
        run(700, ALL);
        assertThat(choice.health(0).isDown()).isTrue();
        run(200, ALL);
        assertThat(choice.chosen()).isEqualTo(0b001);
    }

    @Test
    void shouldTakeTheNextLinkAtOnceWhenASendFails() {
        run(5, ALL);
        choice.onSendFailed(0, nowNs);
        assertThat(choice.chosen()).isEqualTo(0b010);
    }

    @Test
    void shouldStopRelyingOnALinkThatFlaps() {
        final List<Integer> gapsMs = new ArrayList<>();
        for (int flap = 0; flap < 20; flap++) {
            run(1500, ALL);
            gapsMs.add(run(500, 0b110));
        }
        assertThat(gapsMs.subList(3, 20)).containsOnly(0);
        run(3000, ALL);
        assertThat(choice.chosen()).isEqualTo(0b001);
    }

    @Test
    void shouldNotHoldAPauseOfEitherNodeAgainstALink() {
        run(5, ALL);
        nowNs += 60_000 * MS;
        run(5, 0);
        assertThat(choice.chosen()).isEqualTo(0b001);
        run(1000, 0);
        run(100, ALL);
        assertThat(choice.chosen()).isEqualTo(0b001);
    }

    @Test
    void shouldCountNoAnswerThatIsInventedLateOrRepeated() {
        final long ping = choice.ping(0, 0);
        assertThat(choice.onAnswer(0, ping + 1, MS)).isNegative();
        assertThat(choice.onAnswer(0, ping, 1501 * MS)).isNegative();
        assertThat(choice.onAnswer(0, ping, MS)).isEqualTo(MS);
        assertThat(choice.onAnswer(0, ping, MS)).isNegative();
    }

    @Test
    void shouldNotPingASingleLink() {
        choice.change(LinksConfig.of(1, 2));
        assertThat(choice.ping(1, 0)).isEqualTo(LinkHealth.NO_PING);
        assertThat(choice.chosen()).isEqualTo(0b010);
    }

    @Test
    void shouldFindALinkThatWorksWithin200MsAfterAnyHistory() {
        for (int seed = 0; seed < 2000; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            choice = new LinkChoice(links(seed % 2 == 0 ? LinkMode.PASSIVE : LinkMode.ACTIVE, random.nextInt(3)));
            for (int step = 0; step < 10; step++) {
                run(random.nextInt(2500), random.nextInt(ALL + 1));
            }
            assertThat(run(3000, 1 + random.nextInt(ALL))).as("seed %d", seed).isLessThanOrEqualTo(200);
        }
    }

    @Test
    void shouldPingAStandbyLinkOnlyAtItsConfiguredInterval() {
        run(7500, ALL);

        assertThat(pings[0]).isEqualTo(75);
        assertThat(pings[2]).isEqualTo(10);
    }

    private boolean isUnsteady(final int link) {
        return choice.health(link).isUnsteady(nowNs);
    }

    /** Lets all links lose this share of their pings at random. */
    private void runLossy(final int durationMs, final double share) {
        final Random random = new Random(7);
        for (int ms = 0; ms < durationMs; ms += 5) {
            run(5, random.nextDouble() < share ? 0b100 : ALL);
        }
    }

    @Test
    void shouldFindALinkUnsteadyThatIsCutBrieflyAgainAndAgain() {
        run(2000, ALL);
        for (int cut = 1; cut <= 5; cut++) {
            run(500, 0b110);
            run(30_000, ALL);
            assertThat(isUnsteady(0)).as("after cut %d", cut).isEqualTo(cut >= LinkLapses.DOUBTS);
        }
        assertThat(isUnsteady(1)).isFalse();

        run(300_000, ALL);
        assertThat(isUnsteady(0)).as("five minutes later").isFalse();
    }

    @Test
    void shouldFindLinksUnsteadyThatLoseAFewPercent() {
        runLossy(600_000, 0.001);
        assertThat(isUnsteady(0) || isUnsteady(1)).isFalse();

        runLossy(300_000, 0.05);
        assertThat(isUnsteady(0)).as("in use").isTrue();
        assertThat(isUnsteady(1)).as("on standby").isTrue();
        assertThat(isUnsteady(2)).isFalse();
    }

    @Test
    void shouldNotBlameLinksForAPeerThatIsAwayNorForBeingDown() {
        run(2000, ALL);
        for (int time = 0; time < 10; time++) {
            run(800, 0);
            run(20_000, ALL);
            run(3000, 0b110);
            run(20_000, ALL);
        }
        assertThat(isUnsteady(0) || isUnsteady(1) || isUnsteady(2)).isFalse();
    }
}
