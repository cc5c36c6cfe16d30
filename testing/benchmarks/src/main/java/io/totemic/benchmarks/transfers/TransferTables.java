/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Two tables in Markdown: the plain transfers of all systems, and those of Totemic with a job and an event. */
final class TransferTables {
    private final List<String> plain = new ArrayList<>();
    private final List<String> withMessages = new ArrayList<>();

    /** Adds a line for each system. A peer's line has its turns against all entrants of Totemic. */
    void add(final Row row, final Map<String, Samples<Turn>> compared) {
        final Map<String, List<Turn>> peers = new LinkedHashMap<>();
        compared.forEach((name, samples) -> {
            add(
                    row,
                    name,
                    samples.ours(),
                    samples.pairs().isEmpty() ? "" : samples.bestPeer(Turn.RATE).cell(Turn.RATE));
            samples.pairs()
                    .forEach(pairs -> peers.computeIfAbsent(pairs.peer(), _ -> new ArrayList<>())
                            .addAll(pairs.theirs()));
        });
        peers.forEach((name, turns) -> add(row, name, turns, ""));
    }

    private void add(final Row row, final String system, final List<Turn> turns, final String ratio) {
        final String common = String.format(
                Locale.ROOT,
                "| %s | %s | %.0f | %.1f | %s |",
                row.title,
                system,
                Median.of(turns, Turn::perSecond).middle(),
                Turn.millis(turns, Turn::latencies, 99),
                row.callers == 1 ? "" : Math.round(100 * Turn.shareOfSlowest(turns)) + " %");
        if (row.hasMessages) {
            withMessages.add(String.format(
                    Locale.ROOT,
                    "%s %.0f | %.1f | %.1f |",
                    common,
                    Median.of(turns, Turn::settledPerSecond).middle(),
                    Turn.millis(turns, Turn::eventDelays, 50),
                    Turn.millis(turns, Turn::eventDelays, 99)));
        } else {
            plain.add(common + " " + ratio + " |");
        }
    }

    private static String table(final List<String> lines, final String... furtherColumns) {
        final List<String> head =
                new ArrayList<>(List.of("transfers", "system", "a second", "p99 in ms", "slowest caller to the mean"));
        head.addAll(List.of(furtherColumns));
        return lines.isEmpty()
                ? ""
                : "\n| " + String.join(" | ", head) + " |\n" + "|---".repeat(head.size()) + "|\n"
                        + String.join("\n", lines) + "\n";
    }

    @Override
    public String toString() {
        return table(plain, "ratio to the better peer")
                + table(
                        withMessages,
                        "a second, until all jobs are handled",
                        "delay of the event in ms, p50",
                        "its p99");
    }
}
