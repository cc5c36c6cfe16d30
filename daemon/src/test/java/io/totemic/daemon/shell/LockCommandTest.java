/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.spi.NodeServices;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LockCommandTest {
    private static Shell shell;

    @BeforeAll
    static void startKeeper(@TempDir final Path directory) throws Exception {
        shell = new Shell(directory);
    }

    @AfterAll
    static void stopKeeper() {
        shell.close();
    }

    /** Ignores SIGTERM, as do an orphan in another session and a child without an environment. */
    private static Process startStubborn(final Shell in, final String key) throws IOException {
        return in.start(
                "lock --grace 100ms " + key + " -- sh -c",
                "trap '' TERM; env -i sleep 200 & echo $$ $! $(setsid sleep 200 >/dev/null & echo $!); read line");
    }

    private static List<String> processesOf(final Process stubborn) throws IOException {
        final List<String> ids = List.of(stubborn.inputReader(UTF_8).readLine().split(" "));
        assertThat(ids).hasSize(3).allMatch(LockCommandTest::isRunning);
        return ids;
    }

    private static boolean isRunning(final String id) {
        try {
            return !Files.readString(Path.of("/proc", id, "stat")).contains(") Z ");
        } catch (final IOException gone) {
            return false;
        }
    }

    private static void signal(final String name, final Process process) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -s " + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private static Locks.Held acquire(final String key, final Mode mode, final int waitS) {
        return (Locks.Held) shell.client
                .acquire(key, mode, Duration.ofSeconds(waitS))
                .toCompletableFuture()
                .join();
    }

    @Test
    void shouldPassOnTokenStreamsAndStatusAndRelease() throws Exception {
        final Locks.Held before = acquire("a", Mode.EXCLUSIVE, 30);
        before.close();
        final Shell.Result result = Shell.finish(
                shell.start("lock a -- sh -c", "sleep 3; printf $TOTEMIC_FENCING_TOKEN; cat >&2; exit 7"), "input");
        assertThat(result.errors()).isEqualTo("input");
        assertThat(result.status()).isEqualTo(7);
        assertThat(result.output())
                .isStrictlyBetween(
                        before.token().toSortableString(),
                        acquire("a", Mode.EXCLUSIVE, 2).token().toSortableString());
    }

    @Test
    void shouldRunBesideAReaderOnlyIfShared() throws Exception {
        acquire("b", Mode.SHARED, 30);
        assertThat(shell.run("lock -w 100ms b -- echo ran")).isEqualTo(new Shell.Result(75, "", ""));
        assertThat(shell.run("lock -n -s b -- echo ran")).isEqualTo(new Shell.Result(0, "ran\n", ""));
        assertThat(shell.run("lock b echo -s").errors()).contains("write -- before the command");
    }

    @Test
    void shouldNotReportAConflictForAFreeLockThatHasNoRoom(@TempDir final Path directory) throws Exception {
        try (Shell own = new Shell(directory)) {
            NodeServices.of(own.keeper.totemic()).budget().limitTo(64 * 1024);
            Locks.Attempt filler;
            int key = 0;
            do {
                filler = own.client
                        .acquire("filler " + key++, Mode.EXCLUSIVE, Duration.ofSeconds(30))
                        .toCompletableFuture()
                        .join();
            } while (filler instanceof Locks.Held);

            final Shell.Result result = own.run("lock -n -E 0 nightly-report -- echo ran");

            assertThat(result.status()).isEqualTo(69);
            assertThat(result.output()).isEmpty();
            assertThat(result.errors()).contains("nightly-report cannot be granted", "budget");
        }
    }

    @Test
    void shouldPassOnASignal() throws Exception {
        final Process process = shell.start("lock c -- sh -c", "trap 'exit 9' TERM; echo up; sleep 200 & wait");
        assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("up");
        signal("TERM", process);
        assertThat(process.waitFor()).isEqualTo(9);
    }

    @Test
    void shouldEndWhatTheCommandLeavesBehind() throws Exception {
        final Process process = startStubborn(shell, "d");
        final List<String> ids = processesOf(process);
        assertThat(Shell.finish(process, "\n").status()).isZero();
        assertThat(ids).noneMatch(LockCommandTest::isRunning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void shouldLeaveNothingBesideASuccessor(final String signal) throws Exception {
        final Process process = startStubborn(shell, signal);
        final List<String> ids = processesOf(process);
        signal(signal, process);
        // The longest lease of a keeper, and a second.
        Waits.within(Duration.ofSeconds(6)).until(() -> ids.stream().noneMatch(LockCommandTest::isRunning));
        if (signal.equals("STOP")) {
            signal("CONT", process);
            assertThat(process.waitFor()).isEqualTo(76);
        }
    }

    @Test
    @Tag("slow")
    void shouldBeShownByItsNameAndEndedByAnOperator(@TempDir final Path directory) throws Exception {
        final Process process = shell.start("lock --name migrator shown -- sh -c", "echo up; exec sleep 200");
        assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("up");
        final String node = " --node " + shell.keeper.httpUrl();
        final Path token = Files.writeString(directory.resolve("token"), Shell.OPERATOR);

        assertThat(shell.run("data locks" + node).errors()).contains("keys of locks needs a token", "--token-file");
        assertThat(shell.run("data locks" + node + " --token-file " + token).output())
                .containsPattern("shown +exclusive +migrator ");
        final Matcher row = Pattern.compile("(\\w{16}) +migrator +\\S+ +attached +127.0.0.1 +\\w+ +\\ds +1 +0 ")
                .matcher(shell.run("data sessions" + node).output());
        assertThat(row.find()).isTrue();
        try (InputStream metrics =
                URI.create(shell.keeper.httpUrl() + "/metrics").toURL().openStream()) {
            assertThat(new String(metrics.readAllBytes(), UTF_8))
                    .contains("totemic_client_locks_held{client=\"migrator\"} 1");
        }
        assertThat(shell.run("data end-session " + row.group(1) + node).errors())
                .contains("401");
        assertThat(shell.run("data end-session " + row.group(1) + node + " --token-file " + token)
                        .status())
                .isZero();

        final Shell.Result result = Shell.finish(process, "");
        assertThat(result.status()).isEqualTo(76);
        assertThat(result.errors()).contains("an operator has ended the session");
        acquire("shown", Mode.EXCLUSIVE, 2);
    }

    @Test
    void shouldStopTheCommandWhenItsOnlyNodeEnds(@TempDir final Path directory) throws Exception {
        try (Shell own = new Shell(directory)) {
            final Process process = startStubborn(own, "e");
            final List<String> ids = processesOf(process);
            own.keeper.stop();
            assertThat(process.waitFor()).isEqualTo(76);
            assertThat(ids).noneMatch(LockCommandTest::isRunning);
            assertThat(own.run("lock --server-timeout 1s e -- true").status()).isEqualTo(69);
        }
    }
}
