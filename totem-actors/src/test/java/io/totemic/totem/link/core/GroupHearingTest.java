/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GroupHearingTest {
    private final GroupHearing hearing = new GroupHearing();

    private void probe(final int times, final boolean isAnswered) {
        for (int i = 0; i < times; i++) {
            hearing.onProbe(true);
            if (isAnswered) {
                hearing.onAnswer();
            }
        }
    }

    @Test
    void shouldRelyOnTheGroupFromTheFirstAnswerUntilThreeAreMissing() {
        assertThat(hearing.isHearing()).isFalse();
        probe(1, true);
        probe(3, false);
        assertThat(hearing.isHearing()).isTrue();

        probe(1, false);
        assertThat(hearing.isHearing()).isFalse();
        assertThat(hearing.isDeaf()).isFalse();
    }

    @Test
    void shouldReportADeafPeerUntilItHasAnsweredTenProbes() {
        probe(41, false);
        probe(9, true);
        assertThat(hearing.isDeaf()).isTrue();
        assertThat(hearing.isHearing()).isFalse();

        probe(1, true);
        assertThat(hearing.isDeaf()).isFalse();
        assertThat(hearing.isHearing()).isTrue();
    }

    @Test
    void shouldNotReportAPeerThatHasEnded() {
        probe(1, true);
        probe(30, false);
        for (int i = 0; i < 100; i++) {
            hearing.onProbe(false);
            assertThat(hearing.isDeaf()).isFalse();
        }
    }
}
