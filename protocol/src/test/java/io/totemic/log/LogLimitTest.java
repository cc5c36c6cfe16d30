/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LogLimitTest {
    private final AtomicLong nowNs = new AtomicLong(Long.MAX_VALUE - 1);
    private final LogLimit limit = new LogLimit(2, nowNs::get);

    @Test
    void shouldPassEachLineOnceAMinuteAndCountTheRest() {
        assertThat(limit.admit("a")).hasValue("a");
        assertThat(limit.admit("a")).isEmpty();
        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(59));
        assertThat(limit.admit("b")).hasValue("b (earlier lines that were left out: 1)");
        assertThat(limit.admit("c")).isEmpty();
        assertThat(limit.admit("d")).isEmpty();

        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));

        assertThat(limit.admit("a")).hasValue("a (earlier lines that were left out: 2)");
        assertThat(limit.admit("b")).isEmpty();
    }
}
