/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.totemic.daemon.process.DurationConverter;
import io.totemic.daemon.process.ExitStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs seeds that nobody has run before. */
@Command(
        name = "explore",
        mixinStandardHelpOptions = true,
        description = {
            "Run fresh random seeds of all kinds of histories and all fault profiles, on all cores, for a given time.",
            "Each failure comes with the command that replays it. Exit status 1 if a seed has failed.",
            "In a source tree, each failed seed is added to the list of open seeds.",
            "The report ends with the rare branches of the cores that no seed has reached."
        })
final class ExploreCommand implements Callable<Integer> {
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final int LOOKS_PER_PROGRESS = 300;

    /** No seed takes this long, except in an endless loop. */
    private static final Duration SEED_MAX = Duration.ofMinutes(10);

    private static final long LARGE_HEAP_BYTES = 3_500_000_000L;

    @Spec
    private CommandSpec specification;

    @Option(
            names = "--time",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "For how long seeds are begun, for example 30s or 60m; ${DEFAULT-VALUE} by default.")
    private Duration time;

    @Option(names = "--jobs", description = "Number of threads; one for each core by default.")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "KIND",
            description = "Run only these: kinds of histories such as people, and profiles such as faults:quorum."
                    + " The names histories and faults stand for all of them.")
    private List<String> only = List.of();

    @Option(
            names = "--weight",
            split = ",",
            paramLabel = "KIND=N",
            description = "Shares of the time. By default application and people have 24, each other history 2,"
                    + " faults:overlaps 6, and each other profile 1. With 0 a kind is left out.")
    private Map<String, Integer> weights = Map.of();

    @Override
    public Integer call() throws InterruptedException {
        if (jobs < 1) {
            throw new ParameterException(specification.commandLine(), "--jobs is " + jobs + ", must be at least 1");
        }
        final PrintWriter out = specification.commandLine().getOut();
        final Map<Subject, Integer> shares = shares(out);
        final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.OFF);
        out.printf("Exploring %d kinds on %d threads for %d s%n", shares.size(), jobs, time.toSeconds());
        out.flush();
        final Exploration exploration = new Exploration(
                shares,
                time,
                new SplittableRandom(new SecureRandom().nextLong()),
                System::nanoTime,
                out,
                failed -> remember(failed, out));
        for (int job = 0; job < jobs; job++) {
            final Thread thread = new Thread(() -> work(exploration), "exploration-" + job);
            // A seed that hangs must not keep the command from ending.
            thread.setDaemon(true);
            thread.start();
        }
        for (int look = 1; !isDone(exploration); look++) {
            Thread.sleep(LOOK.toMillis());
            if (look % LOOKS_PER_PROGRESS == 0) {
                exploration.printProgress();
            }
        }
        exploration.printSummary();
        out.println();
        BranchReport.ofThisJvm().print(out);
        return exploration.hasFailures() ? ExitStatus.FAILED : ExitStatus.OK;
    }

    private static void remember(final OpenSeed failed, final PrintWriter out) {
        final Path list = Path.of(System.getProperty("totemic.home", ".")).resolve(OpenSeed.LIST);
        if (Files.exists(list)) {
            try {
                failed.appendTo(list);
                out.println("  added to " + list);
            } catch (final IOException refused) {
                out.println("  add '" + failed + "' to the open seeds yourself: " + refused);
            }
        }
    }

    private static boolean isDone(final Exploration exploration) {
        // In this order, so that no seed can be begun between the two.
        final boolean isOver = exploration.isOver();
        return !exploration.giveUpAfter(SEED_MAX) && isOver;
    }

    private Map<Subject, Integer> shares(final PrintWriter out) {
        final Map<Subject, Integer> shares = new LinkedHashMap<>();
        (only.isEmpty() ? Subject.all().stream() : only.stream().flatMap(name -> named(name).stream()))
                .forEach(subject -> shares.put(subject, subject.defaultWeight()));
        weights.forEach((name, weight) -> {
            if (weight < 0) {
                throw new ParameterException(
                        specification.commandLine(),
                        "the weight of " + name + " is " + weight + ", must be at least 0");
            }
            named(name).forEach(subject -> shares.replace(subject, weight));
        });
        shares.values().removeIf(weight -> weight == 0);
        if (Runtime.getRuntime().maxMemory() < LARGE_HEAP_BYTES
                && shares.keySet().removeIf(Subject::isLarge)) {
            out.println("Large states are left out: they need TOTEMIC_JAVA_OPTS=-Xmx4g");
        }
        if (shares.isEmpty()) {
            throw new ParameterException(specification.commandLine(), "no kind is left to explore");
        }
        return shares;
    }

    private List<Subject> named(final String name) {
        final List<Subject> found = Subject.all().stream()
                .filter(subject -> subject.name().equals(name)
                        || name.equals(subject instanceof Subject.OfHistory ? "histories" : "faults"))
                .toList();
        if (found.isEmpty()) {
            throw new ParameterException(
                    specification.commandLine(),
                    "there is no kind " + name + "; there are histories, faults, "
                            + Subject.all().stream().map(Subject::name).collect(Collectors.joining(", ")));
        }
        return found;
    }

    static void work(final Exploration exploration) {
        try (Subject.Bench bench = new Subject.Bench()) {
            for (Optional<Exploration.Trial> next = exploration.next(); next.isPresent(); next = exploration.next()) {
                final Exploration.Trial trial = next.get();
                final List<String> violations = bench.violationsOf(trial.subject(), trial.seed());
                if (violations.isEmpty() || trial.subject().replay(trial.seed()).equals(violations)) {
                    exploration.onEnded(trial, violations, true);
                } else {
                    exploration.onEnded(
                            trial,
                            List.of(violations.get(0) + "\nA second run had another result, so the replay may pass."),
                            false);
                }
            }
        }
    }
}
