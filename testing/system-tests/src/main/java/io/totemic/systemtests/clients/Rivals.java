/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Clients in Java and in Python that share a lock, an election and a queue, and the checks of what they report. */
record Rivals(NodeProcess java, List<NodeProcess> python) {
    /** The Python client of this name runs beside a keeper, and is cut off with it. So it may lose what it holds. */
    static final String CUT = "cut";

    static List<String> pythonCommand(final String name, final List<String> servers) {
        return Commands.python(
                Build.currentHome(),
                "rival.py",
                Stream.concat(Stream.of(name), servers.stream()).toList());
    }

    private List<NodeProcess> all() {
        return Stream.concat(Stream.of(java), python.stream()).toList();
    }

    private List<NodeProcess.Line> reported(final String word) {
        return all().stream()
                .flatMap(process -> process.reported(word).stream())
                .toList();
    }

    void awaitStart() throws InterruptedException {
        for (final NodeProcess process : all()) {
            process.await("SETTLED", 0);
        }
    }

    void stop() throws InterruptedException {
        all().forEach(process -> process.send("STOP"));
        for (final NodeProcess process : all()) {
            process.await("STOPPED", 0);
        }
        java.ask("DRAIN", "DRAINED");
    }

    void check(final Report report) {
        final Map<String, Long> turns = countBy(reported("HELD"), line -> line.text(4) + " " + line.text(0));
        final List<Holding> overlaps = Holding.violations(Holding.of(reported("HELD")));
        report.claim(
                overlaps.isEmpty() && turns.size() == 2 * all().size(),
                "Java and Python have taken turns without an overlap: %s %s",
                turns,
                overlaps);
        final List<NodeProcess.Line> raised = reported("RAISED");
        report.claim(
                raised.stream().map(line -> line.number(0)).distinct().count() == raised.size(),
                "none of their %d increments under the lock is lost",
                raised.size());
        final List<NodeProcess.Line> worked = reported("WORKED");
        final Map<String, Long> workers = countBy(worked, line -> line.text(1));
        final int offered = reported("OFFERED").size();
        report.claim(
                worked.size() == offered
                        && countBy(worked, line -> line.text(0)).size() == offered
                        && workers.size() > 1,
                "each of their %d jobs has run once: %s",
                offered,
                workers);
        report.say(
                "the Python client beside keeper 1 has had %d errors",
                reported("SUFFERED").size());
    }

    private static Map<String, Long> countBy(
            final List<NodeProcess.Line> lines, final Function<NodeProcess.Line, String> key) {
        return lines.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.counting()));
    }
}
