/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.InternalApi;
import io.totemic.queue.cron.CronTimes;
import java.time.Duration;
import java.time.ZoneId;

/** When a repeated job is due, by the wall clocks of more than half of the nodes. */
public final class Schedule {

    private final String text;

    private Schedule(final String text) {
        this.text = text;
    }

    /**
     * At a fixed rate, for the first time one period after the job is added.
     *
     * @throws IllegalArgumentException if the period is shorter than a second
     */
    public static Schedule every(final Duration period) {
        checkPeriod(period);
        return new Schedule("every " + period);
    }

    @InternalApi
    public static void checkPeriod(final Duration period) {
        if (period.toSeconds() < 1 || period.toSeconds() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("the period is " + period + ", must be 1 s to 68 years");
        }
    }

    /**
     * By a cron expression with five fields as in a crontab, or with six as in Spring, where seconds come first. For
     * example, {@code 0 6 * * MON-FRI} is 06:00 on working days.
     *
     * <p>A time that summer time skips is due at the change, and a time that comes twice is due once. Only an
     * expression with {@code *} as its hour runs through both changes at its usual rate.
     *
     * @throws IllegalArgumentException if the expression is wrong, or is never due
     */
    public static Schedule cron(final String expression, final ZoneId zone) {
        final String fields = expression.strip().replaceAll("\\s+", " ");
        try {
            CronTimes.parse(fields);
        } catch (final IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "the cron expression \"" + fields + "\" is wrong: " + wrong.getMessage(), wrong);
        }
        return new Schedule("cron " + zone.getId() + " " + fields);
    }

    /** As it is stored and listed, such as {@code every PT1M} or {@code cron Europe/Berlin 0 6 * * *}. */
    @Override
    public String toString() {
        return text;
    }
}
