/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.vqsim;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.totemic.benchmarks.vqsim.VqsimRecorder.Recording;
import io.totemic.benchmarks.vqsim.core.ScenarioGenerator;
import io.totemic.benchmarks.vqsim.core.VoteScenario;
import io.totemic.quorum.core.VoteRecording;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs random scenarios on the real votequorum, and replays them with Totemic's vote counts. */
@Command(
        name = "vqsim",
        description = "Compares a vote count with the real votequorum, as corosync-vqsim runs it, in random scenarios.")
public final class VqsimCommand extends Scenario {

    /** What is compared with the real one. */
    enum Against {
        /** Totemic's vote count, which receives what each real node received: must not differ in anything it does. */
        TALLY,
        /** A second process of the simulator: must not differ, unless its nodes received messages in another order. */
        VQSIM,
        /** Recordings with a falsified decision: must differ, else the comparison compares nothing. */
        FAULT
    }

    /** A scenario and where it differs; {@code difference} is null if it does not. */
    record Run(long seed, String scenario, String difference) {}

    private static final int REPEATS = 3;
    private static final int MOST_SHRUNK = 5;

    @Option(names = "--scenarios", defaultValue = "500", description = "How many; by default ${DEFAULT-VALUE}.")
    private int scenarios;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Of the first scenario, the next has the next; by default ${DEFAULT-VALUE}.")
    private long seed;

    @Option(names = "--nodes", defaultValue = "8", description = "At most, 2 to 16; by default ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--parallel", defaultValue = "4", description = "Scenarios at a time; by default ${DEFAULT-VALUE}.")
    private int parallel;

    @Option(
            names = "--against",
            defaultValue = "TALLY",
            description = "What is compared: ${COMPLETION-CANDIDATES}; by default ${DEFAULT-VALUE}.")
    private Against against;

    @Option(names = "--report", description = "Write the differences to this file, .md or .json.")
    private Path report;

    @Option(names = "--record", description = "Write all recordings to this file, for the tests of quorum-actors.")
    private Path record;

    @Option(names = "--replay", description = "Only the scenario of this seed, with its text.")
    private Long replay;

    @Option(names = "--scenario", description = "Only the scenario of this text file.")
    private Path file;

    private final List<String> recordings = Collections.synchronizedList(new ArrayList<>());

    @Override
    protected String title() {
        ScenarioFailure.unless(VqsimProcess.isInstalled(), VqsimProcess.MISSING);
        return "Random scenarios on the real votequorum, against " + against;
    }

    @Override
    protected void run() throws Exception {
        final List<Run> runs = new ArrayList<>();
        if (file != null || replay != null) {
            final VoteScenario one = file == null ? scenario(replay) : VoteScenario.parse(Files.readString(file));
            System.out.println(one.text());
            runs.add(run(replay == null ? 0 : replay, one));
        } else {
            final ExecutorService executor = Executors.newFixedThreadPool(parallel);
            try {
                final List<Future<Run>> running = new ArrayList<>();
                for (long each = seed; each < seed + scenarios; each++) {
                    final long of = each;
                    running.add(executor.submit(() -> run(of, scenario(of))));
                }
                for (final Future<Run> future : running) {
                    runs.add(future.get());
                }
            } finally {
                executor.shutdownNow();
            }
        }
        conclude(runs);
    }

    private void conclude(final List<Run> runs) throws IOException, InterruptedException {
        final List<Run> different =
                runs.stream().filter(run -> run.difference() != null).toList();
        for (final Run run : different.subList(0, Math.min(different.size(), MOST_SHRUNK))) {
            System.out.println("seed " + run.seed() + " " + run.difference() + "\n"
                    + shrink(run).text());
        }
        report().claim(
                        against == Against.FAULT ? !different.isEmpty() : different.isEmpty(),
                        "%d scenarios, %d with a difference",
                        runs.size(),
                        different.size());
        if (record != null) {
            Files.writeString(record, String.join("\n", recordings));
        }
        if (report != null) {
            final StringBuilder text = new StringBuilder(runs.size() + " scenarios against " + against + "\n");
            different.forEach(run -> text.append("\n    seed ")
                    .append(run.seed())
                    .append(' ')
                    .append(run.difference())
                    .append("\n    ")
                    .append(run.scenario().replace("\n", "\n    "))
                    .append('\n'));
            Files.writeString(
                    report,
                    report.toString().endsWith(".json")
                            ? new ObjectMapper()
                                    .enable(SerializationFeature.INDENT_OUTPUT)
                                    .writeValueAsString(different)
                            : text.toString());
        }
    }

    private VoteScenario scenario(final long of) {
        return new ScenarioGenerator(new SplittableRandom(of), nodes).next();
    }

    private Run run(final long of, final VoteScenario scenario) throws IOException, InterruptedException {
        Optional<String> difference = difference(scenario);
        // A vote count is a function of what it receives, the simulator is not: timers that do nothing are not seen.
        for (int repeat = 0; repeat < REPEATS && against == Against.TALLY && difference.isPresent(); repeat++) {
            difference = difference(scenario);
        }
        return new Run(of, scenario.text(), difference.orElse(null));
    }

    private Optional<String> difference(final VoteScenario scenario) throws IOException, InterruptedException {
        final Recording recording = VqsimRecorder.record(scenario);
        if (recording.isRefused() != recording.isRefusedByTotemic()) {
            return Optional.of("the configuration is refused by " + (recording.isRefused() ? "votequorum" : "Totemic"));
        }
        if (recording.isRefused()) {
            return Optional.empty();
        }
        return switch (against) {
            case TALLY -> {
                final Optional<String> difference = VoteRecording.difference(recording.text());
                if (difference.isEmpty()) {
                    recordings.add(recording.text());
                }
                yield difference.map(text -> text + "\n" + recording.text());
            }
            case VQSIM ->
                firstDecision(recording.text(), VqsimRecorder.record(scenario).text());
            case FAULT -> VoteRecording.difference(recording.text().replaceFirst(" Q(\\s)", " N$1"));
        };
    }

    /**
     * The first event that differs between two recordings of one scenario, if both are decisions or reports. Else
     * messages came in another order, which may decide all that follows.
     */
    static Optional<String> firstDecision(final String one, final String other) {
        final List<String> events = List.of(one.split("\\s+", -1));
        final List<String> others = List.of(other.split("\\s+", -1));
        for (int event = 0; event < Math.min(events.size(), others.size()); event++) {
            final String pair = events.get(event) + " and " + others.get(event);
            if (!events.get(event).equals(others.get(event))) {
                return pair.matches("[QN>]\\S* and [QN>]\\S*") ? Optional.of(pair) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Leaves out steps as long as there is a difference. */
    private VoteScenario shrink(final Run run) throws IOException, InterruptedException {
        VoteScenario smallest = VoteScenario.parse(run.scenario());
        for (int step = smallest.steps().size() - 1; step >= 0; step--) {
            final VoteScenario fewer = smallest.without(step);
            if (run(0, fewer).difference() != null) {
                smallest = fewer;
            }
        }
        return smallest;
    }
}
