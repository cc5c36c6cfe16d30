/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.core;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.core.SessionFsm.Departure;
import io.totemic.protocol.Effects;
import io.totemic.protocol.InvariantViolation;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A session with a timeout of 10 s that holds a lock. "+300" lets 300 ms pass, and "beat 0 500" waits for 500 ms. */
final class SessionFsmTest {
    private final SessionFsm fsm = new SessionFsm(SECONDS.toNanos(10), true, boundNs -> 0);
    private final Effects<SessionEffect> out = new Effects<>();
    private long nowNs;
    private long sentNs;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # events                         | state     | effects of the last event
        serving                          | PLACED    | serve, beat 0 500
        inquorate                        | WAITING   | excuse, wait, blame, beat 0 500
        inquorate inquorate              | WAITING   | excuse, wait, blame, beat 100 500
        inquorate +800 inquorate         | WAITING   | excuse, wait, blame, beat 0 200
        inquorate +1000 inquorate        | SEARCHING | excuse, wait, blame, search, beat 0 500
        inquorate +900 serving           | PLACED    | serve, beat 0 500
        inquorate +900 serving inquorate | WAITING   | excuse, wait, blame, beat 0 500
        leaving                          | SEARCHING | excuse, blame, search, wait
        draining                         | SEARCHING | excuse, blame, search, serve, beat 0 500
        draining draining                | SEARCHING | excuse, serve, beat 0 500
        overdue                          | SEARCHING | blame, search
        overdue overdue                  | SEARCHING |
        overdue serving                  | PLACED    | end search, serve, beat 0 500
        overdue inquorate                | SEARCHING | excuse, wait, beat 0 500
        unanswered                       | SEARCHING | wait, blame, search, beat 200 0
        displaced                        | SEARCHING | wait, blame, search
        found                            | RESUMING  | wait
        overdue found                    | RESUMING  | end search, wait
        found resumed                    | PLACED    | beat 0 0
        found overdue                    | SEARCHING | blame, search
        found overdue resumed            | PLACED    | end search, beat 0 0
        found refused                    | RESUMING  | retry
        found refused retry              | SEARCHING | blame, search
        +9999 due                        | PLACED    | due 10000
        +10000 due                       | OVER      | give up
        +9000 serving +1000 due          | PLACED    | due 10500
        +9000 found resumed +1000 due    | OVER      | give up
        +9000 inquorate +1000 due        | OVER      | give up
        overdue ended                    | OVER      | end search, give up
        overdue left                     | OVER      | end search
        ended left                       | OVER      |
        """)
    void shouldFollowItsTable(final String events, final SessionFsm.State state, final String effects) {
        play(events);

        assertThat(fsm.state()).isEqualTo(state);
        assertThat(out.asList().stream().map(SessionFsmTest::textOf).collect(Collectors.joining(", ")))
                .isEqualTo(effects == null ? "" : effects);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # events                                                | ms until a heartbeat is overdue
        serving                                                 | 1500
        slow                                                    | 2500
        overdue serving                                         | 1500
        overdue serving overdue serving                         | 2500
        overdue serving overdue serving overdue serving         | 3500
        overdue serving overdue serving +15001                  | 1500
        """)
    void shouldWaitLongerOnASlowNetworkAndAmongOverloadedNodes(final String events, final long expectedMs) {
        play(events);
        final SessionFsm.Patience patience = fsm.onSending(MILLISECONDS.toNanos(500), nowNs);

        assertThat(NANOSECONDS.toMillis(patience.ofNodeNs() + patience.ofNetworkNs()))
                .isEqualTo(expectedMs);
    }

    @ParameterizedTest
    @CsvSource({"serving, 1000", "leaving, 1000", "overdue, 0", "unanswered, 0"})
    void shouldWaitForTheLastAnswersOnlyOfANodeThatAnswers(final String events, final long expectedMs) {
        play(events);

        assertThat(NANOSECONDS.toMillis(fsm.onResuming(out))).isEqualTo(expectedMs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ended serving", "left found", "left due", "found serving", "resumed", "inquorate retry"})
    void shouldRefuseWhatCannotHappen(final String events) {
        assertThatThrownBy(() -> play(events)).isInstanceOf(InvariantViolation.class);
    }

    private void play(final String events) {
        fsm.onOpened(nowNs, out);
        for (final String event : events.split(" ")) {
            out.clear();
            switch (event) {
                case "serving" -> status(true, Departure.STAYING);
                case "inquorate" -> status(false, Departure.STAYING);
                case "draining" -> status(true, Departure.DRAINING);
                case "leaving" -> status(true, Departure.LEAVING);
                case "slow" -> fsm.onRoundTrip(SECONDS.toNanos(3));
                case "overdue" -> fsm.onOverdue(nowNs, out);
                case "unanswered" -> fsm.onUnanswered("", out);
                case "displaced" -> fsm.onDisplaced(out);
                case "found" -> fsm.onResuming(out);
                case "resumed" -> fsm.onResumed(out);
                case "refused" -> fsm.onNotResumed("", out);
                case "retry" -> fsm.onRetry("", out);
                case "due" -> fsm.onExpiryDue(nowNs, out);
                case "ended" -> fsm.onEnded("", out);
                case "left" -> fsm.onLeft(out);
                default -> nowNs += MILLISECONDS.toNanos(Long.parseLong(event));
            }
        }
    }

    private void status(final boolean isServing, final Departure departure) {
        fsm.onStatus(new SessionFsm.Status(isServing, departure, sentNs, MILLISECONDS.toNanos(500)), true, nowNs, out);
        sentNs = nowNs;
    }

    private static String textOf(final SessionEffect effect) {
        if (effect instanceof SessionEffect.Beat beat) {
            return "beat " + NANOSECONDS.toMillis(beat.delayNs()) + " " + NANOSECONDS.toMillis(beat.waitNs());
        }
        if (effect instanceof SessionEffect.Serve serve) {
            return serve.isServing() ? "serve" : "wait";
        }
        if (effect instanceof SessionEffect.CheckExpiry check) {
            return "due " + NANOSECONDS.toMillis(check.atNs());
        }
        return switch (effect.getClass().getSimpleName()) {
            case "ExcuseGaps" -> "excuse";
            case "Blame" -> "blame";
            case "BeginSearch" -> "search";
            case "EndSearch" -> "end search";
            case "RetryLater" -> "retry";
            case "GiveUp" -> "give up";
            default -> throw new IllegalArgumentException(effect.toString());
        };
    }
}
