/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import org.hamcrest.MatcherAssert;
import org.junit.jupiter.api.Test;

/** Which failures count as the same when faults are shrunk. */
final class FailureKindTest {

    /** The check fails at one assertion for 12 and 13, and at another for 2. */
    private static void assertTellsApart(final IntConsumer check) {
        final List<FailureKind> kinds = new ArrayList<>();
        for (final int value : List.of(12, 13, 2)) {
            kinds.add(FailureKind.of(catchThrowable(() -> check.accept(value))));
        }
        assertThat(kinds).noneMatch(kind -> kind.marks().isEmpty());
        assertThat(kinds.get(0)).isEqualTo(kinds.get(1)).isNotEqualTo(kinds.get(2));
    }

    private static void requireBelow(final int limit, final int value) {
        MatcherAssert.assertThat(value, lessThan(limit));
    }

    private static FailureKind ofFinding(final String text) {
        return FailureKind.of(catchThrowable(() -> throwFailures(text)));
    }

    private static void throwFailures(final String text) {
        throw new SimulationFailure(text, null);
    }

    @Test
    void shouldLookBelowHamcrestAndHelpers() {
        assertTellsApart(value -> {
            requireBelow(10, value);
            requireBelow(1, value);
        });
    }

    @Test
    void shouldTellVerificationsApart() {
        assertTellsApart(value -> {
            final Runnable service = mock(Runnable.class);
            Collections.nCopies(value, service).forEach(Runnable::run);
            verify(service, atMost(10)).run();
            verify(service, atMost(0)).run();
        });
    }

    @Test
    void shouldTellTheLinksOfAChainApart() {
        assertTellsApart(value -> assertThat(value).isLessThan(10).isGreaterThan(5));
    }

    @Test
    void shouldLookIntoGroupsOfAssertions() {
        assertTellsApart(value -> assertSoftly(softly -> {
            softly.assertThat(value).isLessThan(10);
            softly.assertThat(-value).isLessThan(-5);
        }));
        assertTellsApart(value ->
                assertAll(() -> assertEquals(0, value < 10 ? 0 : value), () -> assertEquals(9, Math.min(value, 9))));
    }

    @Test
    void shouldLookAtCauses() {
        assertTellsApart(value -> {
            throw new IllegalStateException("failed", value > 10 ? new ArithmeticException() : new Error());
        });
    }

    @Test
    void shouldTellWaitsApartByTheirCalls() {
        assertTellsApart(value -> {
            if (value > 10) {
                throw new SimulationFailure("not within " + value + " s", null);
            }
            throw new SimulationFailure("not within " + value + " s", null);
        });
    }

    @Test
    void shouldTellFindingsApartByTheirNames() {
        assertThat(ofFinding("\"rule: 1\" does not hold after a step of a task on node 1"))
                .isEqualTo(ofFinding("\"rule: 1\" does not hold after a step of thread main on node 2"))
                .isNotEqualTo(ofFinding("\"rule: 2\" does not hold after a step of a task on node 1"));
        assertThat(ofFinding("thread main on node 1 waits:\n    at Shop.sell(Shop.java:1)"))
                .isEqualTo(ofFinding("thread main on node 2 waits:\n    at Shop.sell(Shop.java:1)"))
                .isNotEqualTo(ofFinding("thread main on node 1 waits:\n    at Shop.buy(Shop.java:9)"));
    }
}
