/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.every;
import static com.example.kit.Kit.failureOf;
import static com.example.kit.Kit.onNode;
import static com.example.kit.Kit.passes;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.totemic.lock.Election;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a failure tells, and what a test can demand of its seeds. */
final class ExplanationTest {

    @SuppressWarnings("InlineFormatString") // the text is too long to stand in its call
    private static final String PASTED = """
            import static io.totemic.simulation.kit.SimulatedCluster.nodes;
            import io.totemic.protocol.NodeId;
            import io.totemic.simulation.kit.*;
            import io.totemic.simulation.schedule.*;
            import java.time.Duration;
            import java.util.List;
            public class Pasted implements java.util.function.Consumer<SimulatedCluster> {
                public void accept(SimulatedCluster cluster) { %s }
            }
            """;

    private static void payCarelessly(final SimulatedCluster cluster, final Consumer<SimulatedCluster> faults) {
        final Payouts.Bank bank = new Payouts.Bank();
        Payouts.begin(cluster, bank, job -> bank.transfer(job.value()));
        faults.accept(cluster);
    }

    private static void injectFaults(final SimulatedCluster cluster) {
        cluster.injectFaults(FaultProfile.DEFAULT, ofSeconds(10));
    }

    private static String find(final String message, final String group) {
        return Pattern.compile(group)
                .matcher(message)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @SuppressWarnings("unchecked") // PASTED says so
    private static Consumer<SimulatedCluster> compile(final Path folder, final Stream<String> lines) throws Exception {
        final String statements =
                lines.filter(line -> line.startsWith("    cluster.")).collect(Collectors.joining("\n"));
        final Path source = Files.writeString(folder.resolve("Pasted.java"), PASTED.formatted(statements));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        final URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()});
        try (loader) {
            return (Consumer<SimulatedCluster>)
                    loader.loadClass("Pasted").getConstructor().newInstance();
        }
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNameTheFewestFaultsAsCallsThatFailToo(@TempDir final Path folder) throws Exception {
        final String message = catchThrowable(
                        () -> Seeds.ofNodes(3).check(cluster -> payCarelessly(cluster, ExplanationTest::injectFaults)))
                .getMessage();

        assertThat(message)
                .contains("\"nobody is paid twice\" does not hold after a step of a task on node", "with 1 of its");
        final String timeline = Files.readString(Path.of(find(message, "timeline: (.*)")));
        assertThat(timeline)
                .containsPattern("\\d s  node \\d +\\| paid customer")
                .containsPattern("node \\d +is on ring .* with quorum");
        assertThat(Path.of(find(message, "diagram: +(.*)")))
                .content()
                .startsWith("<svg")
                .contains("paid customer");

        final Consumer<SimulatedCluster> pasted = compile(folder, message.lines());
        final String again = catchThrowable(() -> Seeds.ofNodes(3)
                        .from(Long.parseLong(find(message, "With seed (\\d+)")))
                        .count(1)
                        .check(cluster -> payCarelessly(cluster, pasted)))
                .getMessage();
        assertThat(Files.readString(Path.of(find(again, "timeline: (.*)"))))
                .endsWith(timeline.substring(timeline.indexOf("Times are virtual")));
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldWriteEveryFaultOfAProfileAsACall(@TempDir final Path folder) throws Exception {
        final List<String> timelines = new ArrayList<>();
        final Consumer<Consumer<SimulatedCluster>> run = faults -> timelines.add(find(
                catchThrowable(() -> Seeds.ofNodes(3).from(5).count(1).check(cluster -> {
                            cluster.start().startThreadOnEach("main", totemic -> totemic.election("billing"));
                            faults.accept(cluster);
                            throw new IllegalStateException("over");
                        }))
                        .getMessage(),
                "timeline: (.*)"));
        System.setProperty("totemic.shrink", "0");
        try {
            run.accept(cluster -> cluster.injectFaults(FaultProfile.CONGESTION, ofSeconds(10))
                    .injectFaults(FaultProfile.CRASHES, ofSeconds(3))
                    .injectFaults(FaultProfile.DEFAULT, ofSeconds(10)));
        } finally {
            System.clearProperty("totemic.shrink");
        }
        final String drawn = Files.readString(Path.of(timelines.get(0)));
        run.accept(compile(folder, drawn.lines()));

        assertThat(drawn).contains("crash(", "congest(", "act(new Action.");
        assertThat(Files.readString(Path.of(timelines.get(1))))
                .endsWith(drawn.substring(drawn.indexOf("Times are virtual")));
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldKeepANodeAwayUntilAnotherOneLeads() {
        final String message = catchThrowable(() -> Seeds.ofNodes(3)
                        .from(2)
                        .count(1)
                        .check(cluster -> {
                            final int[] lastToAct = {0};
                            cluster.start().startThreadOnEach("main", totemic -> {
                                final Election election = totemic.election("billing");
                                while (true) {
                                    final int before = lastToAct[0];
                                    if (election.isLeader()) {
                                        assertThat(lastToAct[0])
                                                .as("the leader")
                                                .isEqualTo(before);
                                        lastToAct[0] = cluster.currentNode();
                                    }
                                    Thread.sleep(50);
                                }
                            });
                            cluster.injectFaults(FaultProfile.PAUSES, ofSeconds(30));
                        }))
                .getMessage();

        assertThat(message).contains("with 1 of its", ".stallAfterCall(", "The files show that run. It fails after");
    }

    @SimulatedTest(seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldPassTheStoryWithItsFix(final SimulatedCluster cluster) {
        final Payouts.Bank bank = new Payouts.Bank();
        Payouts.begin(cluster, bank, job -> bank.transferOnce(job.id(), job.value()));
        injectFaults(cluster);
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldLogNothingForSeedsThatPass() {
        final PrintStream console = System.out;
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            passes(cluster -> {
                onNode(cluster, context -> System.err.println("quorate: false"));
                cluster.runFor(ofSeconds(1));
                System.out.print("of the test;");
                assertThat(cluster.timeline())
                        .last()
                        .asString()
                        .containsPattern("0.00\\d+ s  node 1 +\\| .*quorate: false");
            });
        } finally {
            System.setOut(console);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)).isEqualTo("of the test;of the test;");
    }

    @Test
    void shouldLeaveTheRoutineLinesOfTotemicOutOfTheTimeline() {
        passes(cluster -> {
            onNode(cluster, context -> {
                System.err.println("[main] INFO totemic.TOTEM - a routine line");
                System.err.println("[main] WARN totemic.TOTEM - a warning");
                System.err.println("[main] INFO com.example.Shop - a line of the user");
            });

            assertThat(cluster.runFor(ofSeconds(1)).timeline().toString())
                    .contains("a warning", "a line of the user")
                    .doesNotContain("a routine line");
        });
    }

    @Test
    void shouldNameTheHolderWhenATestHasWaitedInVain() {
        assertThat(failureOf(cluster -> {
                    cluster.startThread(
                            1, "first", totemic -> totemic.lock("report").lock());
                    cluster.runUntil(() -> false, ofSeconds(10));
                }))
                .contains("node 1 holds lock report");
    }

    @Test
    void shouldNameTheFirstStepThatDiffers() {
        final AtomicInteger runs = new AtomicInteger();

        assertThat(failureOf(cluster -> {
                    cluster.spawn(1, "poller", node -> every(ofMillis(100L * runs.incrementAndGet()), () -> {}));
                    cluster.runFor(ofSeconds(1));
                }))
                .contains("run twice with different results")
                .containsPattern("in the first run:  at 0.10\\d+ s, actor /system/poller-\\d+ on node 1");
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNameTheFirstLineThatDiffers() {
        final AtomicInteger orders = new AtomicInteger();

        assertThat(failureOf(cluster -> cluster.await(
                        cluster.startThread(1, "shop", totemic -> {
                            final String key = "order-" + orders.incrementAndGet();
                            System.out.println("takes " + key);
                            totemic.map("orders", String.class, String.class)
                                    .asMap()
                                    .put(key, "tea");
                        }),
                        ofSeconds(30))))
                .containsPattern("in the first run:  [\\d.]+ s  node 1 +\\| takes order-1\n")
                .containsPattern("in the second run: [\\d.]+ s  node 1 +\\| takes order-2\n")
                .containsPattern("in the first run:  [\\d.]+ s  node 1 +[^|\n]*orders.*order-1")
                .containsPattern("in the second run: [\\d.]+ s  node 1 +[^|\n]*orders.*order-2");
    }

    @Test
    void shouldSeeAViolationThatLastsForOneStep() {
        assertThat(failureOf(cluster -> {
                    final AtomicInteger inside = new AtomicInteger();
                    cluster.always("at most one is inside", () -> inside.get() < 2)
                            .spawn(
                                    1,
                                    "door",
                                    node -> Behaviors.<Integer>setup(context -> {
                                        List.of(1, 1, -1, -1).forEach(context.getSelf()::tell);
                                        return Behaviors.receiveMessage(change -> {
                                            inside.addAndGet(change);
                                            return Behaviors.same();
                                        });
                                    }));
                    cluster.runFor(ofSeconds(1));
                }))
                .contains("\"at most one is inside\" does not hold after a step of actor /system/door-");
    }

    @Test
    void shouldRequireThatSomeSeedReachesASituation() {
        final Consumer<SimulatedCluster> test = cluster -> cluster.start()
                .sometimes(
                        "seed 3 has quorum",
                        () -> cluster.seed() == 3 && cluster.view(1).isQuorate())
                .runFor(ofSeconds(1))
                .crash(1);
        Seeds.ofNodes(1).count(4).check(test);

        assertThatThrownBy(() -> Seeds.ofNodes(1).count(2).check(test))
                .hasMessageStartingWith("no seed has reached \"seed 3 has quorum\"");
    }
}
