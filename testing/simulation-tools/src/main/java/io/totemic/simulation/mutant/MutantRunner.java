/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Tries mutants. Each is compiled and run in another JVM, so that a mutant that exhausts the memory or never ends does
 * no harm. That is a {@link WarmJvm} if it can replace the classes, and the result is as declared. Otherwise they are
 * put in front of the class path of a new one. A mutant counts as found only by a seed that passes without it.
 */
public final class MutantRunner implements AutoCloseable {

    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String QUIET = "<configuration><root level=\"OFF\"/></configuration>";

    /** A mutant that is declared to survive runs all its seeds, which would take longer than all others together. */
    private static final int SURVIVOR_SEEDS_MAX = 400;

    /** A warm JVM may lack memory or time because of earlier mutants. */
    private static final Set<String> EXHAUSTED = Set.of("Memory", "Hang");

    private final Path root;
    private final int nodes;
    private final long from;
    private final int seeds;
    private final Queue<WarmJvm> idle = new ConcurrentLinkedQueue<>();

    /** For the project at {@code root}. Each mutant gets {@code seeds} seeds from {@code from} on. */
    public MutantRunner(final Path root, final int nodes, final long from, final int seeds) {
        this.root = root;
        this.nodes = nodes;
        this.from = from;
        this.seeds = seeds;
    }

    /** Whether the mistake of this mutant is in replication. */
    public static boolean isOfReplication(final Mutant mutant) {
        return mutant.source().startsWith(ReplicationTables.MODULE + "/");
    }

    /** Tries {@code mutant} with only the tables of replication, and the invariants that the product checks itself. */
    public MutantOutcome runWithoutCheckers(final Mutant mutant)
            throws IOException, InterruptedException, MutantException {
        final long beganNs = System.nanoTime();
        final Path tables = ReplicationTables.classesIn(root);
        final Path directory = Files.createTempDirectory("totemic-mutant-");
        try {
            new MutantCompiler(root, CLASS_PATH).compile(mutant, directory);
            final String classPath =
                    String.join(File.pathSeparator, directory.toString(), tables.toString(), CLASS_PATH);
            final Optional<String> row = ReplicationTables.firstMismatch(java(directory, classPath));
            if (row.isPresent()) {
                return new MutantOutcome(
                        mutant, List.of("Table"), 0, "Table: " + row.get(), System.nanoTime() - beganNs);
            }
            final List<String> arguments = argumentsOf(mutant, from, seeds, MutantRun.WITHOUT_CHECKERS);
            final Optional<String> warm = warmResultOf(directory, arguments);
            final MutantOutcome outcome =
                    outcomeOf(mutant, warm.isPresent() ? warm.get() : resultOf(mutant, directory, arguments), beganNs);
            // A run that hangs or runs out of memory is noticed by the simulator, and not by the product.
            return outcome.killers().contains("Invariant")
                    ? outcome
                    : new MutantOutcome(mutant, List.of(), outcome.seeds(), "", outcome.tookNs());
        } finally {
            delete(directory);
        }
    }

    /** Tries {@code mutant}. */
    public MutantOutcome run(final Mutant mutant) throws IOException, InterruptedException, MutantException {
        final long beganNs = System.nanoTime();
        final Path directory = Files.createTempDirectory("totemic-mutant-");
        try {
            new MutantCompiler(root, CLASS_PATH).compile(mutant, directory);
            final List<String> arguments = argumentsOf(mutant, from, seeds, "");
            final Optional<MutantOutcome> warm = warmResultOf(directory, arguments)
                    .map(line -> outcomeOf(mutant, line, beganNs))
                    .filter(outcome -> outcome.isAsDeclared() && Collections.disjoint(outcome.killers(), EXHAUSTED));
            if (warm.isPresent()) {
                return warm.get();
            }
            final MutantOutcome outcome = outcomeOf(mutant, resultOf(mutant, directory, arguments), beganNs);
            if (!outcome.hasSurvived()) {
                checkWithout(mutant, from + outcome.seeds() - 1, directory);
            }
            return outcome;
        } finally {
            delete(directory);
        }
    }

    /** A warm JVM does this by itself. */
    private void checkWithout(final Mutant mutant, final long seed, final Path directory)
            throws IOException, InterruptedException, MutantException {
        final Path noClasses = Files.createTempDirectory(directory, "sound");
        final MutantOutcome sound = outcomeOf(mutant, resultOf(mutant, noClasses, argumentsOf(mutant, seed, 1, "")), 0);
        if (!sound.hasSurvived()) {
            throw new MutantException(
                    "seed " + seed + " also fails without mutant " + mutant.name() + ": " + sound.evidence());
        }
    }

    private static MutantOutcome outcomeOf(final Mutant mutant, final String line, final long beganNs) {
        final String[] result = line.split("\t", -1);
        return new MutantOutcome(
                mutant,
                result[2].isEmpty() ? List.of() : List.of(result[2].split(",")),
                Long.parseLong(result[1]),
                result[3],
                System.nanoTime() - beganNs);
    }

    private Optional<String> warmResultOf(final Path directory, final List<String> arguments)
            throws IOException, InterruptedException {
        final WarmJvm known = idle.poll();
        final WarmJvm jvm =
                known != null && known.isAlive() ? known : new WarmJvm(java(directory, CLASS_PATH), directory);
        try {
            return jvm.resultOf(directory, arguments);
        } finally {
            idle.add(jvm);
        }
    }

    private static List<String> java(final Path directory, final String classPath) throws IOException {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms400m",
                "-Xmx400m",
                "-Dlogback.configurationFile=" + Files.writeString(directory.resolve("quiet.xml"), QUIET),
                "--add-opens",
                "java.base/jdk.internal.misc=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath);
    }

    private List<String> argumentsOf(final Mutant mutant, final long first, final int count, final String mode) {
        return List.of(
                mutant.nodes().isEmpty() ? Integer.toString(nodes) : mutant.nodes(),
                Long.toString(first),
                Integer.toString(mutant.isDeclaredToSurvive() ? Math.min(count, SURVIVOR_SEEDS_MAX) : count),
                mutant.profile(),
                mutant.scenario().isEmpty()
                        ? ""
                        : root.resolve(mutant.scenario()).toString(),
                mutant.history(),
                mode);
    }

    /** Ends the JVMs that wait for the next mutant. */
    @Override
    public void close() {
        idle.forEach(WarmJvm::close);
    }

    private String resultOf(final Mutant mutant, final Path directory, final List<String> arguments)
            throws IOException, InterruptedException, MutantException {
        final Path output = directory.resolve("output.txt");
        final List<String> command = new ArrayList<>(java(directory, directory + File.pathSeparator + CLASS_PATH));
        command.add(MutantRun.class.getName());
        command.addAll(arguments);
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            process.waitFor();
        } finally {
            process.destroyForcibly();
        }
        final String written = Files.readString(output);
        return written.lines()
                .filter(line -> line.startsWith(MutantRun.RESULT))
                .findFirst()
                .orElseThrow(() ->
                        new MutantException("the JVM of mutant " + mutant.name() + " returned no result: " + written));
    }

    private static void delete(final Path directory) throws IOException {
        final List<Path> deepestFirst;
        try (Stream<Path> walked = Files.walk(directory)) {
            deepestFirst = walked.sorted(Comparator.reverseOrder()).toList();
        }
        for (final Path path : deepestFirst) {
            Files.delete(path);
        }
    }
}
