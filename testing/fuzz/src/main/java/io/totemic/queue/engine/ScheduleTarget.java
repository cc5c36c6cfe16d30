/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The text of a schedule, which a client may send. What is accepted must have a later occurrence each time. */
public final class ScheduleTarget implements FuzzTarget {

    private static final long NOW_MS = 1_900_000_000_000L;

    @Override
    public boolean decode(final byte[] input) {
        final Occurrences schedule;
        try {
            schedule = Occurrences.parse(new String(input, StandardCharsets.UTF_8));
        } catch (final IllegalArgumentException refused) {
            return false;
        }
        final long first = schedule.next(NOW_MS, NOW_MS);
        final long second = schedule.next(first, first);
        Expect.that(NOW_MS < first && first < second && second != Occurrences.NEVER, "a schedule goes on for good");
        return true;
    }

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        "every PT1M",
                        "cron UTC @daily",
                        "cron Europe/Berlin */15 2-4 1,15 JAN-MAR SUN-THU",
                        "cron UTC 0 0 2 15W,L-3,LW * ?",
                        "cron UTC 0 0/5 * ? * 5L,MON#2")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** An expression that is never due is tried on each day of 41 years. */
    @Override
    public AllocationBound bound() {
        return new AllocationBound(128 * 1024 * 1024, 500);
    }
}
