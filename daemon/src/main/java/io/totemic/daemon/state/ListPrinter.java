/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.protocol.Shown;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** Prints the pages of a list, as a table or as lines of JSON. */
final class ListPrinter {

    private static final int PADDED_MAX_CHARACTERS = 48;

    @Option(names = "--json", description = "Print one JSON object in each line.")
    private boolean isJson;

    private int[] widths;

    boolean isJson() {
        return isJson;
    }

    void print(final List<JsonNode> items, final List<String> fields, final PrintWriter out) {
        if (isJson) {
            items.forEach(item -> out.println(Shown.json(item.toString())));
            return;
        }
        final List<List<String>> rows = new ArrayList<>();
        if (widths == null) {
            widths = new int[fields.size()];
            rows.add(fields.stream()
                    .map(field -> field.replaceFirst("^is|Seconds$", "").toUpperCase(Locale.ROOT))
                    .toList());
        }
        items.forEach(item ->
                rows.add(fields.stream().map(field -> textOf(item.path(field))).toList()));
        rows.forEach(row -> Arrays.setAll(
                widths,
                i -> Math.max(
                        widths[i], Math.min(PADDED_MAX_CHARACTERS, row.get(i).length()))));
        for (final List<String> row : rows) {
            out.println(IntStream.range(0, widths.length)
                    .mapToObj(i -> row.get(i)
                            + " ".repeat(Math.max(0, widths[i] - row.get(i).length())))
                    .collect(Collectors.joining("  "))
                    .stripTrailing());
        }
    }

    /** Keys come from the application's users, and must not control the terminal. */
    private static String textOf(final JsonNode value) {
        if (value.isBoolean()) {
            return value.asBoolean() ? "yes" : "no";
        }
        final String text = value.isArray()
                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                : value.asText();
        return value.isNull() || text.isEmpty() ? "-" : Shown.text(text);
    }
}
