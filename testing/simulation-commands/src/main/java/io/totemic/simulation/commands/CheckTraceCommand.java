/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.simulation.picture.SpaceTimeDiagram;
import io.totemic.simulation.picture.Story;
import io.totemic.simulation.picture.Timeline;
import io.totemic.simulation.trace.RecordedRun;
import io.totemic.simulation.trace.TraceCheck;
import io.totemic.simulation.trace.TraceReader;
import io.totemic.simulation.trace.TraceSyntaxException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the checkers of the simulator on the traces of real nodes. */
@Command(
        name = "check-trace",
        mixinStandardHelpOptions = true,
        description = {
            "Check the traces of nodes as the simulator checks its runs: those that they have recorded with --trace, or"
                    + " those that totemic blackbox --trace prints.",
            "Pass the traces of all nodes of a cluster, from the time when their state directories were last empty."
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {" 0:no violation", " 1:a property is violated, or a file cannot be read"})
final class CheckTraceCommand implements Callable<Integer> {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Traces of the nodes.")
    private List<Path> files;

    @Option(names = "--svg", paramLabel = "FILE", description = "Write a space-time diagram (SVG) to this file.")
    private Path svgFile;

    @Option(names = "--timeline", paramLabel = "FILE", description = "Write a timeline as text to this file.")
    private Path timelineFile;

    @Override
    public Integer call() {
        final PrintWriter out = specification.commandLine().getOut();
        final RecordedRun run;
        try {
            run = TraceReader.read(files);
        } catch (final IOException | TraceSyntaxException unreadable) {
            specification.commandLine().getErr().println("totemic check-trace: " + unreadable.getMessage());
            return ExitStatus.FAILED;
        }
        out.printf(
                "cluster %s: %d incarnations of %d nodes, %d events on rings, %d received by members of %d groups%n",
                run.cluster(),
                run.ring().lives().size(),
                run.ring().lives().keySet().stream()
                        .map(process -> process.node())
                        .distinct()
                        .count(),
                run.ringEvents(),
                run.groupEvents(),
                run.groups().size());
        run.notes().forEach(note -> out.println("incomplete: " + note));
        TraceCheck.properties(run).forEach(property -> out.println("checked: " + property));
        TraceCheck.skipped(run)
                .forEach((property, reason) -> out.println("skipped: " + property + ", which " + reason));
        final List<String> violations = TraceCheck.violations(run);
        violations.forEach(out::println);
        out.println(violations.isEmpty() ? "no violations" : violations.size() + " violations");
        out.flush();
        try {
            picture(run, violations);
        } catch (final IOException unwritable) {
            specification
                    .commandLine()
                    .getErr()
                    .println("totemic check-trace: cannot write " + unwritable.getMessage());
            return ExitStatus.FAILED;
        }
        return violations.isEmpty() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private void picture(final RecordedRun run, final List<String> violations) throws IOException {
        final Story story = Story.of("traces of cluster " + run.cluster(), run.picture(), violations);
        if (svgFile != null) {
            Files.writeString(svgFile, new SpaceTimeDiagram(story).svg());
        }
        if (timelineFile != null) {
            Files.writeString(timelineFile, new Timeline(story).text());
        }
    }
}
