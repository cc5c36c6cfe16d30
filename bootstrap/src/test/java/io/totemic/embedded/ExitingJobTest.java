/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.queue.DeadJob;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A job that calls {@code System.exit} uses up an attempt, although its node leaves in an orderly way. */
@Tag("full")
@Timeout(120)
final class ExitingJobTest {
    private static final int STATUS = 3;

    /** Runs a job that ends the process, in the state directory of its argument. */
    static final class Program {
        private Program() {}

        public static void main(final String[] arguments) throws InterruptedException {
            final WorkQueue<String> jobs = start(Path.of(arguments[0])).queue("jobs", String.class);
            jobs.put("poison").toCompletableFuture().join();
            final var _ = jobs.consume(1, Redelivery.RENEWING.withMaxAttempts(1), job -> System.exit(STATUS));
            TimeUnit.MINUTES.sleep(1);
            System.exit(0);
        }
    }

    private static EmbeddedNode start(final Path directory) {
        return EmbeddedNode.builder("exit")
                .peers("127.0.22.9")
                .unencrypted()
                .stateDirectory(directory)
                .start();
    }

    @Test
    void shouldBeDeadAfterItsLastAttempt(@TempDir final Path directory) throws Exception {
        final Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        directory.resolve("state").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        assertThat(program.waitFor()).isEqualTo(STATUS);

        try (EmbeddedNode node = start(directory.resolve("state"))) {
            assertThat(node.queue("jobs", String.class)
                            .dead()
                            .toCompletableFuture()
                            .join())
                    .extracting(DeadJob::cause)
                    .containsExactly(DeadJob.Cause.LOST);
        }
    }
}
