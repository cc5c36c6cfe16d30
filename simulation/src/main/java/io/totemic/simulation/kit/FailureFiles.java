/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.picture.SpaceTimeDiagram;
import io.totemic.simulation.picture.Story;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.user.RunLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes the timeline and the diagram of a failed run. */
record FailureFiles(String test, FailedRun run) {

    /** The diagram shows this much before the first fault. */
    private static final Duration LEAD = Duration.ofMillis(500);

    /** Of what a node holds and prints, the diagram shows so many lines before and after each other event. */
    private static final int REMARKS_NEARBY = 4;

    private static final int REMARK_LENGTH_MAX = 38;

    /** Returns the lines of the failure message that name the files. */
    String write() {
        final List<RunLog.Line> lines =
                cluster().anyUserCode().orElseThrow().log().lines();
        final String name =
                test.replaceAll("[^\\w.-]+", "_") + "-seed-" + cluster().seed();
        try {
            final Path folder = Files.createDirectories(folder()).toAbsolutePath();
            return "timeline: " + Files.write(folder.resolve(name + ".txt"), timeline(lines)) + "\ndiagram:  "
                    + Files.writeString(folder.resolve(name + ".svg"), diagram(lines));
        } catch (final IOException e) {
            return "The timeline could not be written: " + e;
        }
    }

    private static Path folder() {
        return Stream.of(Path.of("target"), Path.of("build"))
                .filter(Files::isDirectory)
                .findFirst()
                .orElse(Path.of(System.getProperty("java.io.tmpdir")))
                .resolve("totemic-failures");
    }

    private SimulatedCluster cluster() {
        return run.cluster();
    }

    private List<String> timeline(final List<RunLog.Line> lines) {
        final List<String> text =
                new ArrayList<>(List.of(test + ", seed " + cluster().seed(), ""));
        text.addAll(run.what());
        for (final InjectedFaults.Injection injection : cluster().faults().injections()) {
            text.addAll(List.of("", "In place of injectFaults:"));
            injection.statements(cluster().all()).forEach(statement -> text.add("    " + statement));
        }
        text.addAll(List.of(
                "",
                "Times are virtual. A line with | is what code on that node has logged or printed.",
                "A holder is named when it is chosen. After a start or a failure, its code learns of that only when the"
                        + " takeover delay is over.",
                "A version such as 9/557062 names a write, event or grant; the later one has the greater number.",
                "A write is listed once, when the first replica makes it.",
                ""));
        lines.forEach(line -> text.add(line.toString()));
        text.add(new RunLog.Line(0, run.at().toNanos(), "test", 0, RunLog.Kind.FAULT, "FAILS").toString());
        return text;
    }

    private String diagram(final List<RunLog.Line> lines) {
        final Story story = new Story(
                test + ", seed " + cluster().seed(),
                cluster().trace(),
                run.applied(),
                cluster().healedAtNs(),
                run.what(),
                "",
                remarks(lines.stream()
                        .filter(line -> line.kind() != RunLog.Kind.DATA)
                        .toList()));
        final long firstFaultNs = run.applied().stream()
                .filter(step -> !(step.action() instanceof Action.Start))
                .mapToLong(step -> Math.max(0, step.atNs() - LEAD.toNanos()))
                .findFirst()
                .orElse(0);
        return new SpaceTimeDiagram(story)
                .between(Duration.ofNanos(firstFaultNs), run.at())
                .svg();
    }

    private static List<Story.Remark> remarks(final List<RunLog.Line> lines) {
        final List<Story.Remark> remarks = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            final RunLog.Line line = lines.get(i);
            final boolean isNearEvent = i + REMARKS_NEARBY >= lines.size()
                    || lines.subList(Math.max(0, i - REMARKS_NEARBY), i + REMARKS_NEARBY + 1).stream()
                            .anyMatch(FailureFiles::isEvent);
            if (line.node() > 0 && !isEvent(line) && isNearEvent && !line.text().contains("totemic.")) {
                // Loggers put a dash or a colon between their prefix and the message.
                final String message = line.text().replaceFirst("^.*? (--|-|:) ", "");
                final String shown = message.length() > REMARK_LENGTH_MAX
                        ? message.substring(0, REMARK_LENGTH_MAX) + "..."
                        : message;
                remarks.add(new Story.Remark(line.atNs(), NodeId.of(line.node()), shown));
            }
        }

        return remarks;
    }

    private static boolean isEvent(final RunLog.Line line) {
        return line.kind() == RunLog.Kind.FAULT || line.kind() == RunLog.Kind.RING;
    }
}
