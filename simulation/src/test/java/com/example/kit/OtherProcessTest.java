/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.every;
import static com.example.kit.Kit.onNode;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ByteGroup;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs a JVM of its own: the application's configuration, and the same trace in each process. */
@Tag("slow")
@Tag("virtual")
final class OtherProcessTest {

    private static final String APPLICATION = """
            pekko.actor.provider = cluster
            db-dispatcher { type = PinnedDispatcher, executor = thread-pool-executor }
            totemic.groups.stall = 5 s
            """;

    /** Prints the timelines of the seeds from the first argument up to 3. */
    public static void main(final String[] arguments) {
        final int from = Integer.parseInt(arguments[0]);
        Seeds.ofNodes(3).from(from).count(4 - from).check(cluster -> {
            cluster.start().awaitOneRing();
            final CompletableFuture<Map<String, String>> outcomes = new CompletableFuture<>();
            cluster.spawn(1, "patterns", node -> PekkoPatternsTest.runAll(outcomes));
            onNode(
                    cluster,
                    context -> context.spawn(
                            every(
                                    ofSeconds(1),
                                    () -> System.out.println(
                                            UUID.randomUUID() + " " + Set.of("a", "b", "c", "d", "e"))),
                            "db",
                            DispatcherSelector.fromConfig("db-dispatcher")));
            cluster.await(outcomes, ofSeconds(2));
            requireEviction(cluster);
            Concert.check(cluster, Concert::sell);
            if (cluster.seed() == 3) {
                System.out.println(
                        "carried " + cluster.carriedFrames() + "\n" + String.join("\n", cluster.timeline()) + "\nover");
            }
        });
    }

    private static void requireEviction(final SimulatedCluster cluster) {
        final Probe<MemberEvent> stalled = cluster.probe(MemberEvent.class);
        final ByteGroup group = cluster.await(cluster.totemic(2).joinBytes("stalled", stalled.ref(), 1), ofSeconds(1));
        for (int i = 0; i < 3; i++) {
            cluster.await(group.multicast(new byte[100]), ofSeconds(1));
        }
        cluster.runUntil(
                "a member is evicted as application.conf says",
                () -> stalled.last() instanceof MemberEvent.ConfigurationChanged change
                        && !change.left().isEmpty(),
                ofSeconds(7));
    }

    private static String traceOfSeed3(final Path folder, final int from) throws Exception {
        final Path output = folder.resolve("from-" + from);
        final Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-Dconfig.file=" + Files.writeString(folder.resolve("application.conf"), APPLICATION),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcessTest.class.getName(),
                        Integer.toString(from))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        final String text = Files.readString(output);
        assertThat(process.exitValue()).as(text).isZero();
        // A log line of Pekko may show the identity hash of an object.
        return text.substring(text.lastIndexOf("carried "), text.lastIndexOf("\nover"))
                .replaceAll("@\\p{XDigit}+|(StreamSupervisor-)\\d+", "");
    }

    @Test
    void shouldGiveASeedOneTraceWhateverHasRunBefore(@TempDir final Path folder) throws Exception {
        assertThat(traceOfSeed3(folder, 3)).contains("holds lock concert").isEqualTo(traceOfSeed3(folder, 2));
    }
}
