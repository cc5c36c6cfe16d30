/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class PathSearchTest {

    private static final long ROUND_TRIP_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** A path that carries datagrams up to a length, and loses some of the probes. */
    private static final class Path {
        private final PathSearch search;
        private final Random random = new Random(1);
        private long nowNs;
        private int carriedBytes;
        private int lostPercent;
        private int probes;
        private int sentBytes = 1000;

        Path(final int limitBytes, final int carriedBytes) {
            this.search = new PathSearch(limitBytes, 0);
            this.carriedBytes = carriedBytes;
        }

        void pass(final long durationNs) {
            final long endNs = nowNs + durationNs;
            while (nowNs < endNs) {
                search.onSent(sentBytes);
                final int[] asked = search.ask(nowNs);
                nowNs += ROUND_TRIP_NS;
                for (final int bytes : asked) {
                    probes++;
                    if (bytes <= carriedBytes && random.nextInt(100) >= lostPercent) {
                        search.onAnswer(bytes, nowNs);
                    }
                }
            }
        }
    }

    @Test
    void shouldUseTheWholeLengthWithTheFirstAnswer() {
        final Path path = new Path(1472, 1472);
        assertThat(path.search.usableBytes()).isEqualTo(PathSearch.SAFE_BYTES);

        path.pass(2 * ROUND_TRIP_NS);

        assertThat(path.search.usableBytes()).isEqualTo(1472);
        assertThat(path.search.isSettled()).isTrue();
    }

    @Property(tries = 400, seed = "5405")
    void shouldFindWhatAPathCarriesToTheStep(
            @ForAll @IntRange(min = 7, max = 2047) final int limitSteps,
            @ForAll @IntRange(min = 224, max = 65_504) final int carriedBytes,
            @ForAll @IntRange(max = 5) final int lostPercent) {
        final int limitBytes = limitSteps * PathSearch.STEP_BYTES;
        final Path path = new Path(limitBytes, carriedBytes);
        path.lostPercent = lostPercent;

        path.pass(TimeUnit.SECONDS.toNanos(12));

        final int exact = Math.min(limitBytes, carriedBytes / PathSearch.STEP_BYTES * PathSearch.STEP_BYTES);
        assertThat(path.search.usableBytes()).isBetween(lostPercent == 0 ? exact : exact / 2, exact);
        assertThat(path.search.isSettled()).isTrue();
    }

    @Test
    void shouldNoticeWithinTwoSecondsThatAPathCarriesLess() {
        final Path path = new Path(8960, 8960);
        path.pass(TimeUnit.SECONDS.toNanos(5));

        path.carriedBytes = 1372;
        path.pass(TimeUnit.SECONDS.toNanos(2));

        assertThat(path.search.usableBytes()).isLessThanOrEqualTo(1372).isGreaterThanOrEqualTo(PathSearch.SAFE_BYTES);
        path.pass(TimeUnit.SECONDS.toNanos(8));
        assertThat(path.search.usableBytes()).isEqualTo(1344);
    }

    @Test
    void shouldNoticeWithinAMinuteThatAPathCarriesMore() {
        final Path path = new Path(1472, 1300);
        path.pass(TimeUnit.SECONDS.toNanos(5));
        assertThat(path.search.usableBytes()).isEqualTo(1280);

        path.carriedBytes = 1500;
        path.pass(TimeUnit.SECONDS.toNanos(60));

        assertThat(path.search.usableBytes()).isEqualTo(1472);
    }

    @Test
    void shouldBeCertainAtOnceOfANarrowPathThatLosesNothingElse() {
        final Path path = new Path(1472, 1472);
        path.pass(TimeUnit.SECONDS.toNanos(5));
        path.carriedBytes = 1300;
        path.pass(TimeUnit.SECONDS.toNanos(5));

        assertThat(path.search.usableBytes()).isEqualTo(1280);
        assertThat(path.search.isCertain()).isTrue();
    }

    @Test
    void shouldNotTakeRandomLossForANarrowPath() {
        final Path path = new Path(1472, 1472);
        path.pass(TimeUnit.SECONDS.toNanos(5));
        path.lostPercent = 50;
        int secondsNarrow = 0;
        for (int second = 0; second < 1800; second++) {
            path.pass(TimeUnit.SECONDS.toNanos(1));
            if (path.search.isSettled() && path.search.usableBytes() < 1472) {
                secondsNarrow++;
                assertThat(path.search.isCertain()).isFalse();
            }
        }

        assertThat(secondsNarrow).isPositive();
    }

    /** A peer that does not know these probes. */
    @Test
    void shouldSendWhatIsSafeToAPeerThatNeverAnswers() {
        final Path path = new Path(8960, 0);

        path.pass(TimeUnit.MINUTES.toNanos(1));

        assertThat(path.search.usableBytes()).isEqualTo(PathSearch.SAFE_BYTES);
        assertThat(path.probes).isLessThan(300);
    }

    @Test
    void shouldAskLittleOfAPathThatIsKnown() {
        final Path path = new Path(1472, 1472);
        path.pass(TimeUnit.SECONDS.toNanos(10));
        path.probes = 0;

        path.pass(TimeUnit.MINUTES.toNanos(1));

        assertThat(path.probes).isLessThanOrEqualTo(61);
    }

    @Test
    void shouldAskAtOnceWhenAPeerIsBack() {
        final Path path = new Path(1472, 1472);
        path.pass(TimeUnit.SECONDS.toNanos(10));
        path.search.onReturn(path.nowNs);

        assertThat(path.search.ask(path.nowNs)).containsExactly(1472);
    }

    @Test
    void shouldNotBelieveAnAnswerToWhatWasNeverAsked() {
        final PathSearch search = new PathSearch(1472, 0);

        search.onAnswer(9000, 1);

        assertThat(search.usableBytes()).isEqualTo(PathSearch.SAFE_BYTES);
    }

    @Test
    void shouldCheckAnIdlePathOnceAMinuteAndAtOnceWhenItIsUsed() {
        final Path path = new Path(8960, 8960);
        path.sentBytes = 160;
        path.pass(TimeUnit.SECONDS.toNanos(10));
        path.probes = 0;

        path.pass(TimeUnit.MINUTES.toNanos(10));
        assertThat(path.probes).isEqualTo(10);

        path.search.onSent(8960);
        assertThat(path.search.ask(path.nowNs)).containsExactly(8960);
    }
}
