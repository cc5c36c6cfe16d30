/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.simulation.mutant.Mutant;
import io.totemic.simulation.mutant.MutantException;
import io.totemic.simulation.mutant.MutantOutcome;
import io.totemic.simulation.mutant.MutantRunner;
import io.totemic.simulation.mutant.MutantTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Inserts mistakes into copies of the protocol, and shows which checker of the simulator finds each of them. */
@Command(
        name = "mutants",
        mixinStandardHelpOptions = true,
        description = {
            "Put known mistakes into copies of the protocol, one at a time, and run the simulator until a checker"
                    + " finds each.",
            "Requires the source tree and a JDK. Exit status 1 if a mistake is not found, unless it is declared to"
                    + " survive."
        })
final class MutantsCommand implements Callable<Integer> {

    @Option(
            names = "--nodes",
            defaultValue = "5",
            description = "Number of nodes, 1 to 64; ${DEFAULT-VALUE} by default.")
    private int nodes;

    @Option(
            names = "--seeds",
            defaultValue = "2000",
            description = "Maximum number of seeds for each mutant; ${DEFAULT-VALUE} by default.")
    private int seeds;

    @Option(names = "--from", defaultValue = "1", description = "First seed; ${DEFAULT-VALUE} by default.")
    private long from;

    @Option(
            names = "--jobs",
            defaultValue = "1",
            description = "Number of mutants to run in parallel, each in its own JVM.")
    private int jobs;

    @Option(names = "--only", split = ",", description = "Run only the mutants with these names.")
    private List<String> only = List.of();

    @Option(
            names = "--source",
            defaultValue = ".",
            description = "Root of the source tree; the current directory by default.")
    private Path source;

    @Option(
            names = "--without-checkers",
            description =
                    "Try only the mutants of replication, with its tables and the invariants of the product in place"
                            + " of the checkers. Exit status 1 if fewer than half are found.")
    private boolean isWithoutCheckers;

    @Option(names = "--markdown", description = "Print a table at the end.")
    private boolean isMarkdown;

    @Option(names = "--write", description = "Write the table to this document, between its markers.")
    private Path document;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            return tryAll();
        } catch (final MutantException e) {
            System.err.println("totemic: " + e.getMessage());
            return ExitStatus.FAILED;
        }
    }

    private int tryAll() throws IOException, InterruptedException, MutantException {
        final MutantRunner runner = new MutantRunner(source, nodes, from, seeds);
        final List<MutantOutcome> outcomes = new ArrayList<>();
        int untried = 0;
        final ExecutorService executor = Executors.newFixedThreadPool(jobs);
        try {
            final List<Future<MutantOutcome>> tried = new ArrayList<>();
            for (final Mutant mutant : Mutant.allOf(source)) {
                if (isSelected(mutant)) {
                    // Printed at once, so that a mutant that takes long does not hide the later ones.
                    tried.add(executor.submit(
                            () -> print(isWithoutCheckers ? runner.runWithoutCheckers(mutant) : runner.run(mutant))));
                }
            }
            for (final Future<MutantOutcome> each : tried) {
                try {
                    outcomes.add(each.get());
                } catch (final ExecutionException e) {
                    if (!(e.getCause() instanceof MutantException)) {
                        throw new IOException(e.getCause());
                    }
                    untried++;
                    System.err.println("totemic: " + e.getCause().getMessage());
                }
            }
        } finally {
            // Stops the JVMs that are still running.
            executor.shutdownNow();
            runner.close();
        }
        final long survivors =
                outcomes.stream().filter(MutantOutcome::hasSurvived).count();
        if (isWithoutCheckers) {
            System.out.println(outcomes.size() + " mutants, " + (outcomes.size() - survivors)
                    + " found without checkers; " + untried + " could not be tried");
            return 2 * survivors <= outcomes.size() && untried == 0 && !outcomes.isEmpty()
                    ? ExitStatus.OK
                    : ExitStatus.FAILED;
        }
        final long surprises =
                outcomes.stream().filter(outcome -> !outcome.isAsDeclared()).count();
        System.out.println(outcomes.size() + " mutants, " + survivors + " survived; " + surprises
                + " against what is declared; " + untried + " could not be tried");
        final MutantTable table = new MutantTable(outcomes);
        if (isMarkdown) {
            System.out.println(table.markdown());
        }
        if (document != null) {
            table.writeInto(document);
        }
        return surprises == 0 && untried == 0 && !outcomes.isEmpty() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private boolean isSelected(final Mutant mutant) {
        return (only.isEmpty() || only.contains(mutant.name()))
                && (!isWithoutCheckers || MutantRunner.isOfReplication(mutant));
    }

    private static synchronized MutantOutcome print(final MutantOutcome outcome) {
        System.out.printf(
                "%-40s %s, %d seeds, %.1f s%n",
                outcome.mutant().name(), outcome.verdict(), outcome.seeds(), outcome.tookNs() / 1e9);
        if (!outcome.hasSurvived()) {
            System.out.println("  " + outcome.evidence());
        }
        return outcome;
    }
}
