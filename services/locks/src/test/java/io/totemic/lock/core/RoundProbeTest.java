/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import static io.totemic.lock.core.RoundProbe.Step.PROBE;
import static io.totemic.lock.core.RoundProbe.Step.SUSPEND;
import static io.totemic.lock.core.RoundProbe.Step.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RoundProbeTest {
    private final RoundProbe probe = new RoundProbe();

    @Test
    void shouldSuspendHoldersOneLimitAfterTheLastAnswer() {
        assertThat(ticks(3)).containsExactly(PROBE, WAIT, WAIT);

        probe.onAnswer();

        assertThat(ticks(RoundProbe.TICKS_PER_LIMIT)).containsExactly(PROBE, WAIT, WAIT, SUSPEND);
    }

    private List<RoundProbe.Step> ticks(final int count) {
        return Stream.generate(probe::onTick).limit(count).toList();
    }
}
