/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A lease whose term changes, as when {@code totemic.silence} comes into force. */
final class LeaseWatchTest {

    private final LeaseWatch watch = new LeaseWatch();

    private boolean allowsRunWith(final long leaseNs, final long nowNs) {
        watch.onAnswer(QuorumAnswer.held(leaseNs), nowNs, nowNs + 1);
        return watch.allowsRun(nowNs + 1);
    }

    @Test
    void shouldContinueWhenTheLeaseIsCutShort() {
        assertThat(allowsRunWith(3650, 0)).isTrue();
        assertThat(allowsRunWith(800, 365)).isTrue();
    }

    @Test
    void shouldStopWhileALeaseRunsOutAndStartWithAShorterOne() {
        assertThat(allowsRunWith(3650, 0)).isTrue();
        assertThat(allowsRunWith(800, 2850)).isFalse();
        assertThat(allowsRunWith(800, 3215)).isTrue();
    }
}
