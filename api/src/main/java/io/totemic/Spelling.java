/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares the names of settings as people write them. */
@InternalApi
public final class Spelling {

    private Spelling() {}

    /** The candidate that was probably meant: a name with a slip of the pen, or in another section. */
    public static Optional<String> nearest(final String name, final Collection<String> candidates) {
        final String whole = lettersOf(withoutIndexes(name));
        final String last = lettersOf(lastPartOf(withoutIndexes(name)));
        final Comparator<String> byWhole = Comparator.comparingInt(known -> distance(whole, lettersOf(known)));
        final Comparator<String> byLast =
                Comparator.comparingInt(known -> distance(last, lettersOf(lastPartOf(known))));
        final int slips = last.length() < 5 ? 1 : 2;
        return candidates.stream()
                .filter(known -> distance(whole, lettersOf(known)) <= slips)
                .min(byWhole)
                .or(() -> candidates.stream()
                        .filter(known ->
                                distance(last, lettersOf(lastPartOf(known))) <= Math.min(slips, last.length() / 4))
                        .min(byLast.thenComparing(byWhole)));
    }

    /** What is left of a name in each of the spellings that Spring accepts. */
    public static String lettersOf(final String name) {
        return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }

    public static String withoutIndexes(final String name) {
        return name.replaceAll("\\[\\d+]|\\.\"?\\d+\"?(?=\\.|$)", "");
    }

    private static String lastPartOf(final String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Levenshtein's distance. */
    private static int distance(final String one, final String other) {
        int[] row = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 0; i < one.length(); i++) {
            final int[] next = new int[row.length];
            next[0] = i + 1;
            for (int j = 0; j < other.length(); j++) {
                final int replaced = row[j] + (one.charAt(i) == other.charAt(j) ? 0 : 1);
                next[j + 1] = Math.min(replaced, Math.min(row[j + 1], next[j]) + 1);
            }
            row = next;
        }
        return row[other.length()];
    }
}
