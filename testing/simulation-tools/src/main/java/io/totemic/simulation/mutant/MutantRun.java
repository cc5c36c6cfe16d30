/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import io.totemic.simulation.Simulation;
import io.totemic.simulation.SimulationOptions;
import io.totemic.simulation.SimulationResult;
import io.totemic.simulation.histories.Histories;
import io.totemic.simulation.histories.HistoryKind;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Main class of the JVM that runs one mutant until a seed fails. Prints one line with the number of seeds, the labels
 * of the violations and the first violation, separated by tabs.
 */
final class MutantRun {

    static final String RESULT = "mutant-result";

    /** As the last argument: only the invariants of the product count, and no checker of the simulator. */
    static final String WITHOUT_CHECKERS = "without-checkers";

    private static final String INVARIANT = "Invariant: ";

    private static final String DRAWN = ", drawn";

    /** No seed takes this long, except in an endless loop. */
    private static final long SEED_LIMIT_NS = 120_000_000_000L;

    /** The violations of the last of so many seeds. */
    record Result(long seeds, List<String> violations) {
        String line() {
            final Set<String> labels = new LinkedHashSet<>();
            violations.forEach(violation -> labels.add(labelOf(violation)));
            final String evidence =
                    violations.isEmpty() ? "" : violations.get(0).replaceAll("\\s+", " ");
            return RESULT + "\t" + seeds + "\t" + String.join(",", labels) + "\t" + evidence;
        }
    }

    private final LongFunction<Scenario> scenarioOf;
    private final boolean hasCheckers;
    private final SeedClock clock = new SeedClock();
    private final Thread runner = Thread.currentThread();
    private long seedsRun;

    private MutantRun(final LongFunction<Scenario> scenarioOf, final String[] arguments) {
        hasCheckers = !arguments[6].equals(WITHOUT_CHECKERS);
        this.scenarioOf = scenarioOf;
    }

    /**
     * Arguments: number of nodes, first seed, number of seeds, fault profile, path of the scenario to run instead, kind
     * of the histories to run instead, {@link #WITHOUT_CHECKERS}. The last three may be empty.
     */
    public static void main(final String[] arguments) throws IOException {
        System.out.println(of(arguments).line());
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    /** Runs seeds by the arguments of {@link #main}. Ends the JVM if one of them hangs. */
    static Result of(final String[] arguments) throws IOException {
        if (!arguments[5].isEmpty()) {
            final HistoryKind kind = HistoryKind.named(arguments[5].replace(DRAWN, ""));
            final int nodes = Integer.parseInt(arguments[0]);
            final Histories histories = arguments[5].endsWith(DRAWN)
                    ? Histories.drawn(kind, OptionalInt.of(nodes))
                    : new Histories(kind, nodes);
            final long from = Long.parseLong(arguments[1]);
            return new MutantRun(seed -> null, arguments).runHistories(histories, from, Integer.parseInt(arguments[2]));
        }
        final SimulationOptions options = new SimulationOptions(
                Integer.parseInt(arguments[0]),
                SimulationOptions.DEFAULT.durationNs(),
                FaultProfile.named(arguments[3]));
        final LongFunction<Scenario> scenarioOf = arguments[4].isEmpty() ? options::scenario : read(arguments[4]);
        return new MutantRun(scenarioOf, arguments).run(Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
    }

    private static LongFunction<Scenario> read(final String path) throws IOException {
        final Scenario scenario = ScenarioText.read(path, Files.readString(Path.of(path)));
        return scenario::withSeed;
    }

    private Result runHistories(final Histories histories, final long from, final int seeds) {
        final Thread watch = startWatch();
        final List<String> violations = new ArrayList<>();
        // A seed that hangs or throws has no outcome, so it counts from its beginning.
        seedsRun = 1;
        try {
            histories.run(from, seeds, outcome -> {
                clock.reset(processorNs());
                violations.addAll(counted(outcome.violations()));
                final boolean goesOn = violations.isEmpty() && seedsRun < seeds;
                seedsRun += goesOn ? 1 : 0;
                return goesOn;
            });
        } catch (final OutOfMemoryError e) {
            violations.add("Memory: " + e.getMessage());
        } catch (final RuntimeException | StackOverflowError e) {
            violations.add("Failure: " + e);
        }
        watch.interrupt();
        return new Result(seedsRun, violations);
    }

    private Result run(final long from, final int seeds) {
        final Thread watch = startWatch();
        List<String> violations = List.of();
        try (Simulation simulation = new Simulation()) {
            for (long seed = from; seed < from + seeds && violations.isEmpty(); seed++) {
                clock.reset(processorNs());
                seedsRun++;
                final SimulationResult result = simulation.run(scenarioOf.apply(seed));
                violations = counted(result.violations());
            }
        } catch (final OutOfMemoryError e) {
            violations = List.of("Memory: " + e.getMessage());
        } catch (final RuntimeException | StackOverflowError e) {
            final List<String> failure = new ArrayList<>(violations);
            failure.add("Failure: " + e);
            violations = failure;
        }
        watch.interrupt();
        return new Result(seedsRun, violations);
    }

    private List<String> counted(final List<String> violations) {
        return hasCheckers
                ? violations
                : violations.stream()
                        .filter(violation -> violation.contains(INVARIANT))
                        .map(violation -> violation.substring(violation.indexOf(INVARIANT)))
                        .toList();
    }

    /** Of the whole JVM, because a mutant may also keep the garbage collector busy. */
    private static long processorNs() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private void watch() {
        try {
            while (clock.look(runner.getState(), processorNs()) < SEED_LIMIT_NS) {
                TimeUnit.NANOSECONDS.sleep(SeedClock.LOOKS_APART_NS);
            }
            System.out.println(new Result(
                            seedsRun, List.of("Hang: a seed did not end in " + SEED_LIMIT_NS / 1_000_000_000L + " s"))
                    .line());
            System.out.flush();
            Runtime.getRuntime().halt(1);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A history reports the violations of the ring's checkers as its own failure. */
    private static String labelOf(final String violation) {
        final String own = violation.replaceFirst("^Failure: (?=[A-Z]\\d)", "");
        return own.substring(0, own.indexOf(':'));
    }

    private Thread startWatch() {
        final Thread watch = new Thread(this::watch, "watch");
        watch.setDaemon(true);
        clock.reset(processorNs());
        watch.start();
        return watch;
    }
}
