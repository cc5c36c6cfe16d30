/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.cron;

import java.util.List;
import java.util.regex.Pattern;

/** One field of a cron expression: its name, its values, and how a list of ranges is read. */
enum CronField {
    SECOND("second", 0, 59, ""),
    MINUTE("minute", 0, 59, ""),
    HOUR("hour", 0, 23, ""),
    DAY("day of the month", 1, 31, ""),
    MONTH("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
    /** Both 0 and 7 are Sunday. */
    WEEKDAY("day of the week", 0, 7, "MON TUE WED THU FRI SAT SUN");

    static final int SUNDAY = 7;

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private final String noun;
    private final int min;
    private final int max;
    private final String names;

    CronField(final String noun, final int min, final int max, final String names) {
        this.noun = noun;
        this.min = min;
        this.max = max;
        this.names = names;
    }

    /** The values of a list such as {@code 1,10-20/5}, as bits. Sunday is bit 7. */
    long bitsOf(final String list, final boolean isCrontab) {
        long bits = 0;
        for (final String item : list.split(",", -1)) {
            bits |= bitsOfRange(item, isCrontab);
        }
        return this == WEEKDAY && (bits & 1) != 0 ? bits | (1L << SUNDAY) : bits;
    }

    private long bitsOfRange(final String item, final boolean isCrontab) {
        final String[] parts = item.split("/", 2);
        final String[] ends = parts[0].split("-", 2);
        final int step = parts.length == 1 ? 1 : numberOf(parts[1], 1, Integer.MAX_VALUE, "the step");
        final boolean isAll = parts[0].equals("*");
        // The week of a crontab begins on Sunday, and that of Spring on Monday.
        final int firstOfAll = this == WEEKDAY && !isCrontab ? 1 : min;
        final int first = isAll ? firstOfAll : firstOf(ends[0], ends.length == 2, isCrontab);
        final int last;
        if (ends.length == 2) {
            last = isCrontab && first == 0 && ends[0].equals(ends[1]) ? first : read(ends[1]);
        } else {
            last = isAll || parts.length == 2 ? max : first;
        }
        if (last < first) {
            throw new IllegalArgumentException(
                    "the range " + parts[0] + " runs backwards: write two ranges, with a comma between them");
        }
        long bits = 0;
        for (long value = first; value <= last; value += step) {
            bits |= 1L << value;
        }
        return bits;
    }

    /** A crontab reads the name of Sunday as 0. Spring reads Sunday as 0 where it begins a range. */
    private int firstOf(final String text, final boolean beginsRange, final boolean isCrontab) {
        final int value = read(text);
        return this == WEEKDAY && value == SUNDAY && (isCrontab ? text.equals("SUN") : beginsRange) ? 0 : value;
    }

    /** A number or a name. */
    int read(final String text) {
        final int named = text.isEmpty() ? -1 : List.of(names.split(" ", -1)).indexOf(text);
        return named >= 0 ? named + 1 : numberOf(text, min, max, "the " + noun);
    }

    static int numberOf(final String text, final int min, final int max, final String what) {
        final int number = NUMBER.matcher(text).matches() ? Integer.parseInt(text) : -1;
        if (number < min || number > max) {
            throw new IllegalArgumentException(what + " is \"" + text + "\", must be " + min
                    + (max == Integer.MAX_VALUE ? " or more" : " to " + max));
        }
        return number;
    }
}
