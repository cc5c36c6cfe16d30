/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OpeningsTest {

    private static final long MS = 1_000_000;

    private final Openings openings = new Openings(0);

    @Test
    void shouldPauseForLongerAfterASlowHandshake() {
        assertThat(openings.tryToBegin(0)).isTrue();
        assertThat(openings.tryToBegin(30 * MS)).isFalse();

        openings.onEnded(0, 40 * MS);

        assertThat(openings.tryToBegin(199 * MS)).isFalse();
        assertThat(openings.tryToBegin(200 * MS)).isTrue();
    }

    @Test
    void shouldNotWaitForAHandshakeThatHangs() {
        assertThat(openings.tryToBegin(0)).isTrue();

        assertThat(openings.tryToBegin(3_999 * MS)).isFalse();
        assertThat(openings.tryToBegin(4_000 * MS)).isTrue();
    }

    @Test
    void shouldStopPausingWhileABalancerKeepsMissingTheNode() {
        openings.onEnded(0, 1_000 * MS);
        openings.onMissed(1_000 * MS);
        assertThat(openings.tryToBegin(1_000 * MS)).isFalse();

        openings.onEnded(2_500 * MS, 3_500 * MS);
        openings.onMissed(3_500 * MS);
        assertThat(openings.tryToBegin(3_500 * MS)).isTrue();

        openings.onReached();
        openings.onEnded(4_000 * MS, 5_000 * MS);
        openings.onMissed(5_000 * MS);
        assertThat(openings.tryToBegin(5_000 * MS)).isFalse();
    }

    @Test
    void shouldLetANewClientMakeItsFirstCallAtOnce() {
        openings.onEnded(0, 300 * MS);
        openings.onSessionOpened(400 * MS);

        assertThat(openings.tryToBegin(400 * MS)).isTrue();
        assertThat(openings.tryToBegin(401 * MS)).isFalse();
    }
}
