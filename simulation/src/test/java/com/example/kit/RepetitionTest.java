/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.verify;

import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.mockito.Mock;
import org.mockito.junit.jupiter.MockitoExtension;

/** The repetitions of a failed test begin as JUnit begins a test. Where they cannot, the original run is shown. */
final class RepetitionTest {

    private static final String SHRUNK = "fails in the same way with";
    private static final String ORIGINAL = "The files show the original run";
    private static final int NODES = 2;
    private static final List<String> CALLS = new ArrayList<>();

    /** The bug of each sample is that it cannot bear a restart. */
    private static void restart(final SimulatedCluster cluster, final Runnable onStart) {
        cluster.start().openOnEach(node -> {
            onStart.run();
            return node;
        });
        cluster.injectFaults(FaultProfile.CRASHES, ofSeconds(3));
    }

    private static void countStarts(final SimulatedCluster cluster, final AtomicInteger starts) {
        restart(cluster, starts::incrementAndGet);
        assertThat(starts).hasValue(NODES);
    }

    /** Only one test at a time can have it. */
    static final class Port implements BeforeEachCallback, AfterEachCallback {
        private static final AtomicBoolean IS_BOUND = new AtomicBoolean();

        @Override
        public void beforeEach(final ExtensionContext context) {
            assertThat(IS_BOUND.getAndSet(true)).isFalse();
        }

        @Override
        public void afterEach(final ExtensionContext context) {
            IS_BOUND.set(false);
        }
    }

    @ExtendWith(MockitoExtension.class)
    static final class WithEverything {
        @TempDir
        static Path shared;

        @RegisterExtension
        final Port port = new Port();

        @Mock
        Runnable service;

        @TempDir
        Path folder;

        WithEverything(final TestInfo injected) {
            assertThat(injected).isNotNull();
        }

        @BeforeAll
        static void open() throws IOException {
            CALLS.add("open");
            Files.createFile(shared.resolve("schema"));
        }

        @AfterAll
        static void close() {
            CALLS.add("close");
            assertThat(shared.resolve("schema")).exists();
        }

        @BeforeEach
        void fill() throws IOException {
            Files.copy(shared.resolve("schema"), folder.resolve("data"));
        }

        @Nested
        final class Inner {
            @SimulatedTest(nodes = NODES)
            void fails(final SimulatedCluster cluster, @Mock final Runnable other, @TempDir final Path own)
                    throws IOException {
                Files.createFile(own.resolve("once"));
                List.of(other).forEach(Runnable::run);
                verify(other).run();
                restart(cluster, service);
                verify(service, atMost(NODES)).run();
            }
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static final class OneInstance {
        private AtomicInteger starts;

        @BeforeAll
        void open() {
            CALLS.add("open");
            starts = new AtomicInteger();
        }

        @AfterAll
        void close() {
            CALLS.add("close");
        }

        @AfterEach
        void reset() {
            starts.set(0);
        }

        @SimulatedTest(nodes = NODES)
        void fails(final SimulatedCluster cluster) {
            countStarts(cluster, starts);
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static final class OneInstanceThatLeaks {
        private final AtomicInteger starts = new AtomicInteger();

        @SimulatedTest(nodes = NODES)
        void fails(final SimulatedCluster cluster) {
            countStarts(cluster, starts);
        }
    }

    static final class WithSharedServer {
        @RegisterExtension
        static final AfterAllCallback SERVER = context -> CALLS.add("stop");

        @SimulatedTest(nodes = NODES)
        void fails(final SimulatedCluster cluster) {
            countStarts(cluster, new AtomicInteger());
        }
    }

    static final class SetUpOnlyOnce {
        @BeforeEach
        void createTable() {
            if (CALLS.contains("table")) {
                throw new IllegalStateException("the table exists");
            }
            CALLS.add("table");
        }

        @SimulatedTest(nodes = NODES)
        void fails(final SimulatedCluster cluster) {
            countStarts(cluster, new AtomicInteger());
        }
    }

    @BeforeEach
    void allowFewRepetitions() {
        CALLS.clear();
        System.setProperty("totemic.shrink", "3");
    }

    @AfterEach
    void allowAllRepetitions() {
        System.clearProperty("totemic.shrink");
    }

    /** The message of the only failure that JUnit reports, for the only test that it reports. */
    private static String failureOf(final Class<?> sample, final Map<String, String> parameters) {
        final EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(sample))
                .configurationParameters(parameters)
                .execute();
        results.containerEvents().assertStatistics(stats -> stats.failed(0));
        results.testEvents().assertStatistics(stats -> stats.started(1).failed(1));
        return results.testEvents()
                .failed()
                .list()
                .getFirst()
                .getRequiredPayload(TestExecutionResult.class)
                .getThrowable()
                .orElseThrow()
                .getMessage();
    }

    private static String failureOf(final Class<?> sample) {
        return failureOf(sample, Map.of());
    }

    private static String failureOf(final Consumer<SimulatedCluster> test) {
        return catchThrowable(() -> Seeds.ofNodes(NODES).count(1).check(test)).getMessage();
    }

    private static String timelineOf(final String message) throws IOException {
        return Files.readString(Path.of(message.replaceAll("(?s).*timeline: ([^\n]*).*", "$1")));
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldGiveEachRepetitionFreshMocksFoldersAndExtensions() {
        assertThat(failureOf(WithEverything.class, Map.of("junit.jupiter.execution.parallel.enabled", "true")))
                .contains("MoreThanAllowedActualInvocations", SHRUNK, "Inner.fails-seed-1.txt");
        assertThat(CALLS).containsExactly("open", "close");
    }

    @Test
    void shouldRepeatOnTheInstanceThatAllTestsShare() {
        assertThat(failureOf(OneInstance.class)).contains(SHRUNK);
        assertThat(CALLS).containsExactly("open", "close");
    }

    @Test
    void shouldNoticeThatTheSameFaultsFailDifferently() {
        assertThat(failureOf(OneInstanceThatLeaks.class)).contains("failed differently", "PER_CLASS", ORIGINAL);
    }

    @Test
    void shouldNotCloseWhatLaterTestsNeed() {
        assertThat(failureOf(WithSharedServer.class)).contains("would close the field SERVER", ORIGINAL);
        assertThat(CALLS).containsExactly("stop");
    }

    @Test
    void shouldSayWhyATestCannotBeSetUpAgain() {
        assertThat(failureOf(SetUpOnlyOnce.class)).contains("could not be set up again", "the table exists", ORIGINAL);
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldShowTheOriginalRunIfItsDamageFailsAllOthers() throws IOException {
        final AtomicBoolean isDamaged = new AtomicBoolean();
        final String message = failureOf(cluster -> {
            final AtomicInteger starts = new AtomicInteger();
            restart(cluster, () -> {
                if (starts.incrementAndGet() > NODES) {
                    System.out.println("does the damage");
                    isDamaged.set(true);
                }
            });
            assertThat(isDamaged).isFalse();
        });

        assertThat(message).contains("a repetition without them failed too", ORIGINAL);
        assertThat(timelineOf(message)).contains("does the damage");
    }

    @Test
    void shouldNotBlameFaultsForASeedThatHasPassedBefore() {
        final AtomicInteger runs = new AtomicInteger();

        assertThat(failureOf(cluster -> {
                    restart(cluster, () -> {});
                    assertThat(runs.incrementAndGet()).isOne();
                }))
                .contains("This seed has passed its first run");
        assertThat(runs).hasValue(2);
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNotTakeAnotherAssertionForTheSame() throws IOException {
        final String message = failureOf(cluster -> {
            final AtomicInteger starts = new AtomicInteger();
            restart(cluster, starts::incrementAndGet);
            org.hamcrest.MatcherAssert.assertThat("the bug", starts.get() <= NODES);
            org.hamcrest.MatcherAssert.assertThat("another", starts.get() > NODES);
        });

        assertThat(message).contains(SHRUNK);
        assertThat(timelineOf(message)).contains("the bug").doesNotContain("another");
    }
}
