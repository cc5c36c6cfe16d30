/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A table among the resources of these tests. Each row has two cells of input, and then what must follow. This class
 * needs no test library, because {@code totemic mutants --without-checkers} plays the tables too.
 */
final class TableFile {
    record Row(String first, String second, String expected) {}

    private TableFile() {}

    static List<Row> rowsOf(final String name) {
        try (InputStream in = TableFile.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> Arrays.stream(line.split("\\|", 3))
                            .map(TableFile::tidy)
                            .toList())
                    .map(cells -> new Row(cells.get(0), cells.get(1), cells.get(2)))
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String tidy(final String cell) {
        return cell.strip().replaceAll(" +", " ");
    }

    /** The rows for which the player gives another result, each with that result. */
    static List<String> mismatches(final String name, final BiFunction<String, String, String> player) {
        final List<String> found = new ArrayList<>();
        for (final Row row : rowsOf(name)) {
            String result;
            try {
                result = tidy(player.apply(row.first, row.second));
            } catch (final RuntimeException e) {
                result = e.toString();
            }
            if (!result.equals(row.expected)) {
                found.add(row.first + " | " + row.second + " | " + result + " (expected: " + row.expected + ")");
            }
        }
        return found;
    }

    /** Prints the mismatches of all tables, one a line. */
    public static void main(final String[] arguments) {
        mismatches(RoundsPlayer.TABLE, RoundsPlayer::play).forEach(TableFile::print);
        mismatches(AgreementPlayer.TABLE, AgreementPlayer::play).forEach(TableFile::print);
    }

    private static void print(final String mismatch) {
        System.out.println("mismatch: " + mismatch);
    }
}
