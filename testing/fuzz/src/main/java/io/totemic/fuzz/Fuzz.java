/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.daemon.CommandProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Main class: fuzzes decoders, one after another, and prints the results of each. */
@Command(
        name = "fuzz",
        mixinStandardHelpOptions = true,
        description = "Fuzz the decoders with Jazzer, guided by coverage. Exit status 1 if there is a finding.")
public final class Fuzz implements Callable<Integer>, CommandProvider {

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "Time for each target; ${DEFAULT-VALUE} by default.")
    private int seconds;

    @Option(names = "--target", paramLabel = "NAME", description = "Fuzz only this target; may be repeated.")
    private List<String> targets = List.of();

    @Option(names = "--list", description = "List the targets and exit.")
    private boolean isList;

    @Option(
            names = "--work",
            paramLabel = "FOLDER",
            description = "Directory for the growing corpus, logs and findings; testing/fuzz/target/work by default.")
    private Path work;

    @Override
    public Set<String> names() {
        return Set.of("fuzz");
    }

    @Override
    public int run(final String name, final String... arguments) {
        return new CommandLine(this).execute(arguments);
    }

    @Override
    public Integer call() throws Exception {
        if (isList) {
            FuzzTargets.names().forEach(System.out::println);
            return 0;
        }
        for (final String target : targets) {
            if (!FuzzTargets.exists(target)) {
                System.err.println("fuzz: target is " + target + ", must be one of " + FuzzTargets.names());
                return 2;
            }
        }
        final Path home = Path.of(System.getProperty("totemic.home", "."));
        final Path kept = home.resolve("testing/fuzz/corpus").toAbsolutePath();
        final Path folder =
                work == null ? home.resolve("testing/fuzz/target/work").toAbsolutePath() : work.toAbsolutePath();
        final List<String> chosen = new ArrayList<>(targets);
        if (chosen.isEmpty()) {
            FuzzTargets.names().forEach(chosen::add);
        }
        System.out.printf(
                "%-18s %12s %9s %9s %7s  %s%n", "target", "executions", "coverage", "features", "corpus", "finding");
        boolean isFound = false;
        for (final String target : chosen) {
            Files.createDirectories(kept.resolve(target));
            final Campaign.Outcome outcome = new Campaign(target, kept, folder).run(seconds);
            System.out.printf(
                    "%-18s %12d %9d %9d %7d  %s%n%-18s %s%n",
                    target,
                    outcome.executions(),
                    outcome.coverage(),
                    outcome.features(),
                    outcome.corpusInputs(),
                    outcome.finding().isEmpty() ? "none" : outcome.finding(),
                    "",
                    outcome.worst());
            isFound |= !outcome.finding().isEmpty();
        }
        System.out.println("Logs and inputs: " + folder);
        return isFound ? 1 : 0;
    }
}
