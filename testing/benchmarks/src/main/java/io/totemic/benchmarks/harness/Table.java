/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.harness;

import java.util.ArrayList;
import java.util.List;

/** Rows of text whose columns are as wide as their widest cell; the first is flush left, the others right. */
public final class Table {

    private final List<List<String>> rows = new ArrayList<>();

    /** Adds a row; all rows must have as many cells. */
    public Table row(final List<String> cells) {
        rows.add(List.copyOf(cells));
        return this;
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        for (final List<String> row : rows) {
            text.append("   ");
            for (int column = 0; column < row.size(); column++) {
                final int index = column;
                final int width = rows.stream()
                        .mapToInt(each -> each.get(index).length())
                        .max()
                        .orElseThrow();
                final String blanks = " ".repeat(width - row.get(column).length());
                text.append(column == 0 ? " " + row.get(0) + blanks : "  " + blanks + row.get(column));
            }
            text.append('\n');
        }
        return text.toString();
    }
}
