/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.config.ResourcesConfig.Limit;
import io.totemic.config.ResourcesConfig.Recovery;
import io.totemic.protocol.Effects;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResourceWatchTest {
    private static final String PROGRAM = "resources.process.4711";

    private final ResourceWatch watch = new ResourceWatch();
    private final TreeMap<String, String> keys = new TreeMap<>();
    private final List<ResourceWatch.Failed> failures = new ArrayList<>();
    private List<Limit> limits = List.of();
    private double memoryUsed = 50;
    private int measurements;
    private long nowMs = -1_000_000;

    /** Takes the looks of this time, and returns whether the last one has fed the device. */
    private boolean run(final long durationMs) {
        boolean isFed = false;
        for (final long endMs = nowMs + durationMs; nowMs < endMs; nowMs += ResourceWatch.LOOK_EVERY_MS) {
            final Effects<ResourceWatch.Effect> out = new Effects<>();
            watch.onLook(nowMs, limits, gauge -> OptionalDouble.of(memoryUsed), keys, out);
            isFed = out.asList().contains(new ResourceWatch.Feed());
            out.drainTo(effect -> {
                if (effect instanceof ResourceWatch.Failed failure) {
                    failures.add(failure);
                } else if (effect instanceof ResourceWatch.Measured) {
                    measurements++;
                }
            });
        }
        return isFed;
    }

    private void register(final String state, final String recovery, final String periodMs) {
        keys.put(PROGRAM + ".state", state);
        keys.put(PROGRAM + ".recovery", recovery);
        keys.put(PROGRAM + ".poll_period", periodMs);
    }

    private void beatFor(final int seconds) {
        for (int i = 0; i < seconds; i++) {
            keys.put(PROGRAM + ".last_updated", Long.toString(nowMs));
            assertThat(run(1_000)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"NONE, true", "WATCHDOG, false", "REBOOT, false", "SHUTDOWN, false"})
    void shouldReportAnExceededLimitOnceAndNeverFeedAgain(final Recovery recovery, final boolean isFed) {
        limits = List.of(new Limit(Gauge.MEMORY_USED, 80, 3_000, recovery));
        memoryUsed = 80;
        assertThat(run(9_000)).isTrue();
        assertThat(measurements).isEqualTo(3);

        memoryUsed = 81;
        assertThat(run(9_000)).isEqualTo(isFed);
        memoryUsed = 10;
        assertThat(run(9_000)).isEqualTo(isFed);
        assertThat(failures)
                .containsExactly(new ResourceWatch.Failed(
                        "resources.system.memory_used", "it is at 81.0, and its max is 80.0", recovery));
    }

    @ParameterizedTest
    @CsvSource({
        "running, quit, 1000, false, 1",
        "running, quit, words, false, 1",
        "running, restart, 1000, true, 1",
        "running, quit, 0, true, 0",
        "running, quit, 600000, true, 0",
        "failed, quit, 0, false, 1",
        "failed, restart, 1000, true, 1",
        "stopped, quit, 1000, true, 0",
        "waiting for quorum, quit, 1000, true, 0"
    })
    void shouldJudgeAProgramWithoutHeartbeats(
            final String state, final String recovery, final String period, final boolean isFed, final int failed) {
        run(500);
        register(state, recovery, period);
        assertThat(run(60_000)).isEqualTo(isFed);
        assertThat(failures).hasSize(failed);
    }

    @Test
    void shouldAllowOneAndAHalfPeriodsForAHeartbeat() {
        register("running", "quit", "2000");
        assertThat(run(5_500)).isTrue();
        beatFor(10);
        assertThat(run(2_500)).isTrue();
        assertThat(run(500)).isFalse();
    }

    @Test
    void shouldNotBlameAProgramForAPauseOfTheDaemon() {
        register("running", "quit", "2000");
        beatFor(10);
        nowMs += 5_000;
        assertThat(run(500)).isTrue();
        beatFor(3);
    }

    @Test
    void shouldIgnoreAFailureThatIsOlderThanTheService() {
        register("failed", "quit", "1000");
        assertThat(run(60_000)).isTrue();
    }

    @Test
    void shouldForgetAProgramThatHasDeletedItsKeys() {
        register("running", "quit", "1000");
        beatFor(10);
        keys.clear();
        assertThat(run(60_000)).isTrue();
    }
}
