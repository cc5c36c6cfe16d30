/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.simulation.histories.HistoryKind;
import io.totemic.simulation.schedule.FaultProfile;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ExploreCommandTest {
    private final StringWriter printed = new StringWriter();
    private final List<OpenSeed> opened = new ArrayList<>();
    private long nowNs;

    /** Takes so many seconds for a seed, and returns these violations. */
    private final class Scripted implements Subject {
        private final String name;
        private final long seconds;
        private final Supplier<List<String>> violations;
        private final Set<Long> seeds = new HashSet<>();

        private Scripted(final String name, final long seconds, final Supplier<List<String>> violations) {
            this.name = name;
            this.seconds = seconds;
            this.violations = violations;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public int defaultWeight() {
            return 1;
        }

        @Override
        public List<String> run(final Bench bench, final long seed) {
            seeds.add(seed);
            nowNs += TimeUnit.SECONDS.toNanos(seconds);
            return violations.get();
        }

        @Override
        public String replayCommand(final long seed) {
            return "replay " + name + " " + seed;
        }
    }

    private Exploration exploration(final Map<Subject, Integer> weights, final int seconds) {
        return new Exploration(
                weights,
                Duration.ofSeconds(seconds),
                new SplittableRandom(1),
                () -> nowNs,
                new PrintWriter(printed),
                opened::add);
    }

    private int execute(final String... arguments) {
        final PrintWriter out = new PrintWriter(printed);
        return SimulationCommands.commandLine("explore").setOut(out).setErr(out).execute(arguments);
    }

    @Test
    void shouldShareTheTimeByWeight() {
        final Scripted heavy = new Scripted("heavy", 1, List::of);
        final Scripted slow = new Scripted("slow", 10, List::of);
        final Exploration exploration = exploration(Map.of(heavy, 3, slow, 1), 400);

        ExploreCommand.work(exploration);

        assertThat(heavy.seeds).hasSize(300);
        assertThat(slow.seeds).hasSize(10);
        assertThat(exploration.hasFailures()).isFalse();
    }

    @Test
    void shouldGoOnAfterFailuresAndSayHowToReplayEach() {
        final Scripted wrong = new Scripted("wrong", 1, () -> List.of("Durability: lost"));
        final Scripted broken = new Scripted("broken", 1, () -> {
            throw new IllegalStateException("planted");
        });
        final Exploration exploration = exploration(Map.of(wrong, 1, broken, 1), 8);

        ExploreCommand.work(exploration);
        exploration.printSummary();

        assertThat(exploration.hasFailures()).isTrue();
        assertThat(printed.toString())
                .contains("Durability: lost", "planted", "4 seeds, 4 failed")
                .doesNotContain("A second run");
        assertThat(opened).hasSize(4);
        assertThat(wrong.seeds).allMatch(seed -> opened.contains(new OpenSeed("wrong", seed, "Durability")));
        for (final Scripted subject : List.of(wrong, broken)) {
            assertThat(subject.seeds)
                    .hasSize(2)
                    .allMatch(seed -> printed.toString().contains(subject.replayCommand(seed)));
        }
    }

    @Test
    void shouldReportASeedThatDoesNotEnd() {
        final Exploration exploration = exploration(Map.of(new Scripted("endless", 0, List::of), 1), 1);
        final long seed = exploration.next().orElseThrow().seed();
        assertThat(exploration.giveUpAfter(Duration.ofSeconds(5))).isTrue();

        nowNs = TimeUnit.SECONDS.toNanos(5);

        assertThat(exploration.giveUpAfter(Duration.ofSeconds(5))).isFalse();
        assertThat(printed.toString()).contains("Hang", "replay endless " + seed);
        assertThat(opened).containsExactly(new OpenSeed("endless", seed, OpenSeed.UNSTEADY));
    }

    @Test
    void shouldHaveAReplayCommandForEveryKindAndProfile() {
        assertThat(Subject.all()).hasSize(HistoryKind.values().length + FaultProfile.ALL.size());
        for (final Subject subject : Subject.all()) {
            final String[] words =
                    subject.replayCommand(7).replaceFirst(".*\\./totemic ", "").split(" ", -1);

            assertThat(SimulationCommands.commandLine(words[0])
                            .parseArgs(Arrays.copyOfRange(words, 1, words.length))
                            .unmatched())
                    .isEmpty();
        }
    }

    @Test
    void shouldNameTheKindsIfOneIsUnknown() {
        assertThat(execute("--only", "poeple")).isNotZero();
        assertThat(printed.toString()).contains("there is no kind poeple", "people", "faults:quorum");
    }

    /** Its seeds differ each time, so it must end properly whatever they find. */
    @Test
    @Tag("full")
    void shouldRunRealSeedsOnSeveralThreads() {
        final int status = execute("--time", "1s", "--jobs", "2", "--only", "leased-reads,faults:calm");

        assertThat(printed.toString()).containsPattern("leased-reads +[1-9]").containsPattern("faults:calm +[1-9]");
        assertThat(status).isEqualTo(printed.toString().contains("FAILED ") ? ExitStatus.FAILED : ExitStatus.OK);
    }

    @Test
    void shouldSaySoIfAFailureDoesNotRecur() {
        final Iterator<List<String>> results =
                List.of(List.of("Durability: lost"), List.<String>of()).iterator();
        final Exploration exploration = exploration(Map.of(new Scripted("erratic", 1, results::next), 1), 2);

        ExploreCommand.work(exploration);

        assertThat(exploration.hasFailures()).isTrue();
        assertThat(printed.toString()).contains("Durability: lost", "A second run had another result");
    }
}
