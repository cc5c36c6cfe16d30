/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.cron;

import io.totemic.queue.data.NewJob;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The local times of a cron expression. Five fields mean what they do in a crontab, and six what they do in Spring. */
public final class CronTimes {

    private static final int CRONTAB_FIELDS = 5;
    private static final int HOURS_OF_DAY = 24;

    /** A date falls on a given day of the week again within 40 years, even 29 February across the year 2100. */
    private static final int YEARS_SEARCHED = 41;

    private static final Map<String, String> NICKNAMES = Map.ofEntries(
            Map.entry("@HOURLY", "0 * * * *"),
            Map.entry("@DAILY", "0 0 * * *"),
            Map.entry("@MIDNIGHT", "0 0 * * *"),
            Map.entry("@WEEKLY", "0 0 * * 0"),
            Map.entry("@MONTHLY", "0 0 1 * *"),
            Map.entry("@YEARLY", "0 0 1 1 *"),
            Map.entry("@ANNUALLY", "0 0 1 1 *"));

    private final long seconds;
    private final long minutes;
    private final long hours;
    private final long months;
    private final Predicate<LocalDate> days;

    private CronTimes(final List<String> fields) {
        final boolean isCrontab = fields.size() == CRONTAB_FIELDS;
        final Iterator<String> next = fields.iterator();
        seconds = CronField.SECOND.bitsOf(isCrontab ? "0" : next.next(), isCrontab);
        minutes = CronField.MINUTE.bitsOf(next.next(), isCrontab);
        hours = CronField.HOUR.bitsOf(next.next(), isCrontab);
        final String day = next.next();
        months = CronField.MONTH.bitsOf(next.next(), isCrontab);
        days = isCrontab ? CronDays.ofCrontab(day, next.next()) : CronDays.ofSpring(day, next.next());
    }

    /**
     * Reads fields that single spaces separate.
     *
     * @throws IllegalArgumentException with a message for the author, also if no day has such a time
     */
    public static CronTimes parse(final String expression) {
        if (expression.length() > NewJob.TEXT_MAX) {
            throw new IllegalArgumentException("it has more than " + NewJob.TEXT_MAX + " characters");
        }
        final String upper = expression.toUpperCase(Locale.ROOT);
        final List<String> fields = List.of(NICKNAMES.getOrDefault(upper, upper).split(" ", -1));
        if (fields.size() != CRONTAB_FIELDS && fields.size() != CRONTAB_FIELDS + 1) {
            throw new IllegalArgumentException("a cron expression must have five fields, or six with seconds first");
        }
        final CronTimes times = new CronTimes(fields);
        if (times.after(LocalDate.EPOCH.atStartOfDay()).isEmpty()) {
            throw new IllegalArgumentException("it is never due, because there is no such day");
        }
        return times;
    }

    /** Whether the expression allows all hours of a day, however it spells them. */
    public boolean isEachHour() {
        return Long.bitCount(hours) == HOURS_OF_DAY;
    }

    /** The first time after this one. */
    public Optional<LocalDateTime> after(final LocalDateTime time) {
        final LocalDateTime from = time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        LocalTime earliest = from.toLocalTime();
        for (LocalDate day = from.toLocalDate();
                day.getYear() <= from.getYear() + YEARS_SEARCHED;
                day = day.plusDays(1)) {
            final Optional<LocalTime> found =
                    has(months, day.getMonthValue()) && days.test(day) ? firstFrom(earliest) : Optional.empty();
            if (found.isPresent()) {
                return found.map(day::atTime);
            }
            earliest = LocalTime.MIDNIGHT;
        }
        return Optional.empty();
    }

    private Optional<LocalTime> firstFrom(final LocalTime from) {
        final int second = leastFrom(seconds, from.getSecond());
        if (has(hours, from.getHour()) && has(minutes, from.getMinute()) && second < Long.SIZE) {
            return Optional.of(from.withSecond(second));
        }
        final int minute = leastFrom(minutes, from.getMinute() + 1);
        if (has(hours, from.getHour()) && minute < Long.SIZE) {
            return Optional.of(LocalTime.of(from.getHour(), minute, leastFrom(seconds, 0)));
        }
        final int hour = leastFrom(hours, from.getHour() + 1);
        return hour < Long.SIZE
                ? Optional.of(LocalTime.of(hour, leastFrom(minutes, 0), leastFrom(seconds, 0)))
                : Optional.empty();
    }

    private static boolean has(final long bits, final int value) {
        return (bits & (1L << value)) != 0;
    }

    /** Is 64 if there is none. */
    private static int leastFrom(final long bits, final int value) {
        return Long.numberOfTrailingZeros(bits & (-1L << value));
    }
}
