/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.notify.core.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real commands, which write what they are told to a file. */
@Tag("full")
final class CommandQueueTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int WAITING_MAX = 10;

    private final List<String> log = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private CommandQueue start(final String command, final Duration limit) {
        return CommandQueue.start(command, limit, WAITING_MAX, log::add);
    }

    private static Report report(final int number) {
        return new Report("event " + number, Map.of("TOTEMIC_TEXT", "event " + number));
    }

    private List<String> told() throws Exception {
        return Files.readAllLines(directory.resolve("told"));
    }

    @Test
    void shouldRunTheCommandForEachReportInOrder() throws Exception {
        final CommandQueue queue = start("echo \"$TOTEMIC_TEXT\" >>" + directory + "/told", LONG);
        for (int i = 1; i <= 5; i++) {
            queue.add(report(i), 0);
        }
        queue.finish();

        assertThat(told()).containsExactly("event 1", "event 2", "event 3", "event 4", "event 5");
        assertThat(log).isEmpty();
    }

    @Test
    void shouldKillACommandThatHangsWithItsChildren() throws Exception {
        final CommandQueue queue = start(
                "echo \"$TOTEMIC_TEXT\" >>" + directory + "/told; sleep 300 & echo $! >" + directory + "/child; wait",
                Duration.ofSeconds(2));
        queue.add(report(1), 0);
        queue.add(report(2), 0);
        queue.finish();

        assertThat(told()).containsExactly("event 1", "event 2");
        assertThat(log)
                .containsExactly(
                        "the command for 'event 1' was killed after 2000 ms",
                        "the command for 'event 2' was killed after 2000 ms");
        final Path child =
                Path.of("/proc", Files.readString(directory.resolve("child")).strip(), "cmdline");
        for (int i = 0; i < 100 && isRunning(child); i++) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        assertThat(isRunning(child)).isFalse();
    }

    /** A process that has ended has no command line, even if nobody has asked for its status. */
    private static boolean isRunning(final Path commandLine) {
        try {
            return Files.readAllBytes(commandLine).length > 0;
        } catch (final IOException gone) {
            return false;
        }
    }

    @Test
    void shouldTellHowManyReportsDidNotFit() throws Exception {
        final Path go = directory.resolve("go");
        final CommandQueue queue = start(
                "until [ -e " + go + " ]; do sleep 0.1; done; echo \"$TOTEMIC_TEXT\" >>" + directory + "/told", LONG);
        for (int i = 1; i <= 20; i++) {
            queue.add(report(i), 0);
        }
        Files.createFile(go);
        queue.finish();

        // The first may have been taken from the queue before the others came.
        final int ran = told().size() - 1;
        assertThat(ran).isBetween(WAITING_MAX, WAITING_MAX + 1);
        assertThat(told()).last().isEqualTo((20 - ran) + " events were missed: the command is too slow");
    }

    @Test
    void shouldReportACommandThatFails() throws Exception {
        final CommandQueue queue = start("exit 7", LONG);
        queue.add(report(1), 0);
        queue.finish();

        assertThat(log).containsExactly("the command for 'event 1' ended with status 7");
    }
}
