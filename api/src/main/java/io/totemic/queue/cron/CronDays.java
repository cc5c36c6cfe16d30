/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.cron;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the two fields of a cron expression that choose days. */
final class CronDays {

    /** Every month has this day. Spring's answer for a day that a month lacks depends on when it is asked. */
    private static final int SHORTEST_MONTH = 28;

    private static final int WEEK = 7;
    private static final int WEEKS_MAX = 5;

    private CronDays() {}

    /** A day must fit both fields if one of them begins with a star, and otherwise either. Source: crontab(5). */
    static Predicate<LocalDate> ofCrontab(final String ofMonth, final String ofWeek) {
        final Predicate<LocalDate> days = days(CronField.DAY.bitsOf(ofMonth, true));
        final Predicate<LocalDate> weekdays = weekdays(CronField.WEEKDAY.bitsOf(ofWeek, true));
        return ofMonth.startsWith("*") || ofWeek.startsWith("*") ? days.and(weekdays) : days.or(weekdays);
    }

    /** A day must fit both fields. */
    static Predicate<LocalDate> ofSpring(final String ofMonth, final String ofWeek) {
        return anyOf(ofMonth, CronDays::dayOfMonth).and(anyOf(ofWeek, CronDays::dayOfWeek));
    }

    private static Predicate<LocalDate> anyOf(final String list, final Function<String, Predicate<LocalDate>> item) {
        return Stream.of((list.equals("?") ? "*" : list).split(",", -1))
                .map(item)
                .reduce(Predicate::or)
                .orElseThrow();
    }

    private static Predicate<LocalDate> dayOfMonth(final String item) {
        if (item.equals("LW")) {
            return date -> isWorkingDay(date) && nextWorkingDay(date).getMonth() != date.getMonth();
        }
        if (item.equals("L") || item.startsWith("L-")) {
            final int before =
                    item.equals("L") ? 0 : CronField.numberOf(item.substring(2), 1, SHORTEST_MONTH - 1, "n in L-n");
            return date -> date.getDayOfMonth() == date.lengthOfMonth() - before;
        }
        if (item.endsWith("W")) {
            final int day = CronField.DAY.read(item.substring(0, item.length() - 1));
            return date -> day <= date.lengthOfMonth() && date.equals(workingDayNear(date.withDayOfMonth(day)));
        }
        return days(CronField.DAY.bitsOf(item, false));
    }

    private static Predicate<LocalDate> dayOfWeek(final String item) {
        final String[] parts = item.split("#", 2);
        if (parts.length == 2) {
            final int week = CronField.numberOf(parts[1], 1, WEEKS_MAX, "the number after #");
            return weekday(parts[0]).and(date -> (date.getDayOfMonth() - 1) / WEEK + 1 == week);
        }
        if (item.length() > 1 && item.endsWith("L")) {
            return weekday(item.substring(0, item.length() - 1))
                    .and(date -> date.getDayOfMonth() + WEEK > date.lengthOfMonth());
        }
        return weekdays(CronField.WEEKDAY.bitsOf(item, false));
    }

    /** After a Sunday that ends its month, this is a day of the next month, so the month has no run. */
    private static LocalDate workingDayNear(final LocalDate day) {
        if (isWorkingDay(day)) {
            return day;
        }
        return day.getDayOfWeek() == DayOfWeek.SATURDAY && day.getDayOfMonth() > 1
                ? day.minusDays(1)
                : nextWorkingDay(day);
    }

    private static LocalDate nextWorkingDay(final LocalDate day) {
        return isWorkingDay(day.plusDays(1)) ? day.plusDays(1) : day.with(TemporalAdjusters.next(DayOfWeek.MONDAY));
    }

    private static boolean isWorkingDay(final LocalDate day) {
        return day.getDayOfWeek().getValue() <= DayOfWeek.FRIDAY.getValue();
    }

    private static Predicate<LocalDate> weekday(final String text) {
        final int day = CronField.WEEKDAY.read(text);
        return weekdays(1L << (day == 0 ? CronField.SUNDAY : day));
    }

    private static Predicate<LocalDate> weekdays(final long bits) {
        return date -> (bits & (1L << date.getDayOfWeek().getValue())) != 0;
    }

    private static Predicate<LocalDate> days(final long bits) {
        return date -> (bits & (1L << date.getDayOfMonth())) != 0;
    }
}
