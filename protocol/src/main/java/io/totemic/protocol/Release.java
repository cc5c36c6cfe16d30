/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version and the commit of a build, in the form in which a JOIN carries them. They are only shown to operators:
 * what a ring can do depends on its {@link Level}.
 *
 * @param bits from the highest on: major u8, minor u16, patch u8, and the first eight digits of the commit or 0
 */
@InternalApi
public record Release(long bits) {

    /** Of a node that does not say what it runs. */
    public static final Release UNKNOWN = new Release(0);

    private static final Pattern VERSION = Pattern.compile("(\\d{1,2})\\.(\\d{1,4})(?:\\.(\\d{1,2}))?(?:-.*)?");
    private static final Pattern COMMIT = Pattern.compile("([0-9a-f]{8})[0-9a-f]*");

    /** From a version such as {@code 0.5.0} and the id of a commit. A text of another form counts as unknown. */
    public static Release of(final String version, final String commit) {
        final Matcher numbers = VERSION.matcher(version);
        if (!numbers.matches()) {
            return UNKNOWN;
        }
        final Matcher digits = COMMIT.matcher(commit);
        return new Release(numberOf(numbers, 1) << 56
                | numberOf(numbers, 2) << 40
                | numberOf(numbers, 3) << 32
                | (digits.matches() ? Long.parseLong(digits.group(1), 16) : 0));
    }

    private static long numberOf(final Matcher version, final int group) {
        return version.group(group) == null ? 0 : Long.parseLong(version.group(group));
    }

    /** Whether this version is lower than the release that brought {@code level}. */
    public boolean isBefore(final Level level) {
        return Long.compareUnsigned(bits, of(level.toString(), "").bits) < 0;
    }

    /** Such as {@code 0.5.0 (1cdd8fcd)}. */
    @Override
    public String toString() {
        final String version = (bits >>> 56) + "." + (bits >>> 40 & 0xFFFF) + "." + (bits >>> 32 & 0xFF);
        return (int) bits == 0 ? version : "%s (%08x)".formatted(version, (int) bits);
    }
}
