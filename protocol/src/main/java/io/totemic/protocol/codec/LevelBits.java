/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.Level;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * How JOINs and commit tokens carry a {@link Level}: as a set of 64 bits, to which each release adds one. Operators
 * know the numbers of the bits as capabilities.
 */
public final class LevelBits {

    /** Bits 0 to 42, except for 25, which no release has. */
    private static final long OF_0_6 = (1L << 43) - 1 - (1L << 25);

    private static final long OF_0_7 = OF_0_6 | 1L << 43;

    private LevelBits() {}

    /** The bits that a node of this level announces. */
    public static long of(final Level level) {
        return switch (level) {
            case V0_6 -> OF_0_6;
            case V0_7 -> OF_0_7;
        };
    }

    /** The numbers of those bits, in ascending order. */
    public static List<Integer> numbersOf(final Level level) {
        return BitSet.valueOf(new long[] {of(level)}).stream().boxed().toList();
    }

    /** The highest level whose bits are all set, so a later release counts as this one. Empty for an older node. */
    static Optional<Level> levelOf(final long bits) {
        Level highest = null;
        for (final Level level : Level.values()) {
            if ((of(level) & ~bits) == 0) {
                highest = level;
            }
        }
        return Optional.ofNullable(highest);
    }

    /** The release that an older node acts like. Those before 0.5 do not name themselves. */
    static String olderReleaseOf(final long bits) {
        final int highest = Long.SIZE - 1 - Long.numberOfLeadingZeros(bits);
        if (highest < 0) {
            return "0.1";
        }
        if (highest <= 6) {
            return "0.2";
        }
        if (highest <= 16) {
            return "0.3";
        }
        return highest <= 36 ? "0.4" : "0.5";
    }
}
