/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import io.totemic.protocol.RareBranch;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Says which of the named rare branches the seeds have not reached. */
final class BranchReport {
    /** A named branch, and what has become of it. */
    record Row(String name, boolean isReached, Optional<String> whyNotSimulated) {}

    private final List<Row> rows;

    BranchReport(final List<Row> rows) {
        this.rows = List.copyOf(rows);
    }

    /** The report on all seeds that this JVM has run. */
    static BranchReport ofThisJvm() {
        return new BranchReport(Arrays.stream(RareBranch.values())
                .map(branch -> new Row(branch.name(), branch.isReached(), branch.whyNotSimulated()))
                .toList());
    }

    void print(final PrintWriter out) {
        out.printf(
                "%d of %d rare branches were reached.%n",
                rows.stream().filter(Row::isReached).count(), rows.size());
        print(out, "No seed has reached:", row -> !row.isReached && row.whyNotSimulated.isEmpty());
        print(out, "The simulator cannot reach:", row -> !row.isReached && row.whyNotSimulated.isPresent());
        print(out, "Reached, so the reason is wrong:", row -> row.isReached && row.whyNotSimulated.isPresent());
        out.flush();
    }

    private void print(final PrintWriter out, final String heading, final Predicate<Row> isListed) {
        if (rows.stream().anyMatch(isListed)) {
            out.println(heading);
            rows.stream()
                    .filter(isListed)
                    .forEach(row -> out.println("  " + row.name
                            + row.whyNotSimulated.map(reason -> ": " + reason).orElse("")));
        }
    }
}
