/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

/** Reads decimal numbers as C does: after blanks, and with a plus sign. */
final class Numbers {

    private Numbers() {}

    /** The number in the whole {@code text}; -1 if it is not one from {@code min} (0 or more) to {@code max}. */
    static long within(final String text, final long min, final long max) {
        try {
            final long number = Long.parseLong(text.stripLeading());
            return number < min || number > max ? -1 : number;
        } catch (final NumberFormatException noNumber) {
            return -1;
        }
    }

    /** The integer at the start of {@code text}, with its sign; empty if there is none. */
    static String integerIn(final String text) {
        final String number = text.stripLeading();
        final int start = afterSign(number, 0);
        final int end = afterDigits(number, start);
        return end == start ? "" : number.substring(0, end);
    }

    /** The number at the start of {@code text}, which may have a fraction and an exponent; empty if there is none. */
    static String realIn(final String text) {
        final String number = text.stripLeading();
        final int start = afterSign(number, 0);
        final String sign = number.substring(0, start);
        if (number.regionMatches(true, start, "inf", 0, 3)) {
            return sign + "Infinity";
        }
        if (number.regionMatches(true, start, "nan", 0, 3)) {
            return sign + "NaN";
        }
        final int point = afterDigits(number, start);
        final boolean hasPoint = number.startsWith(".", point);
        final int end = hasPoint ? afterDigits(number, point + 1) : point;
        if (end - start == (hasPoint ? 1 : 0)) {
            return "";
        }
        final boolean hasExponent = number.regionMatches(true, end, "e", 0, 1);
        final int exponent = hasExponent ? afterSign(number, end + 1) : end;
        final int last = afterDigits(number, exponent);
        return number.substring(0, hasExponent && last > exponent ? last : end);
    }

    private static int afterSign(final String text, final int from) {
        return text.startsWith("-", from) || text.startsWith("+", from) ? from + 1 : from;
    }

    private static int afterDigits(final String text, final int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }
}
