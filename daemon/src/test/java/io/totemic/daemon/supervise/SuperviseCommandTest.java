/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The command with real processes. */
@Tag("full")
class SuperviseCommandTest {

    /** Leaves a child and a grandchild in a session of its own, and writes the time until it is ended. */
    private static final String CLOCK =
            "sleep 1000 & (setsid sleep 1000 &);" + " while :; do date +%s%3N >>\"$0\"; sleep 0.01; done";

    @TempDir
    private Path directory;

    @Test
    void shouldRunExactlyWhileTheNodeIsQuorate() throws Exception {
        final Path times = directory.resolve("times");
        final Random random = new Random(1);
        final int rounds = 100;
        try (QuorumServer node = new QuorumServer();
                SupervisorProcess supervisor = new SupervisorProcess(
                        directory, "--while-quorate", "--node", node.address(), "--", "sh", "-c", CLOCK, times + "")) {
            for (int round = 1; round <= rounds; round++) {
                node.become(QuorumServer.State.QUORATE);
                supervisor.awaitLines("started sh", round);
                Thread.sleep(random.nextInt(30));
                node.become(round % 25 == 0 ? QuorumServer.State.SILENT : QuorumServer.State.NOT_QUORATE);
                supervisor.awaitLines("quorum is not certain", round);
                Thread.sleep(random.nextInt(30));
            }
            supervisor.await(
                    () -> supervisor.left().size() == 1 && supervisor.zombies().isEmpty());
            assertThat(supervisor.lines("started sh")).isEqualTo(rounds);

            supervisor.process().destroy();
            assertThat(supervisor.process().waitFor()).isZero();
            assertThat(supervisor.left()).isEmpty();

            final List<String> lines = Files.readAllLines(times);
            assertThat(lines).hasSizeGreaterThan(rounds / 2).allMatch(time -> node.hadLeaseAt(Long.parseLong(time)));
        }
    }

    @Test
    void shouldLeaveNothingAfterASignal() throws Exception {
        try (SupervisorProcess supervisor = new SupervisorProcess(
                directory, "--grace", "100ms", "--", "sh", "-c", "trap '' TERM; " + CLOCK, directory + "/times")) {
            supervisor.await(() -> Files.exists(directory.resolve("times")));

            supervisor.process().destroy();

            assertThat(supervisor.process().waitFor()).isZero();
            assertThat(supervisor.left()).isEmpty();
            assertThat(supervisor.lines("killing what is left")).isOne();
        }
    }

    @Test
    void shouldKillTheCommandWhenTheSupervisorIsKilled() throws Exception {
        try (SupervisorProcess supervisor =
                new SupervisorProcess(directory, "--", "sh", "-c", "trap '' TERM; sleep 1000 & echo ready; wait")) {
            supervisor.awaitLines("ready", 1);

            supervisor.process().destroyForcibly().waitFor();

            supervisor.await(() -> supervisor.left().isEmpty());
        }
    }

    @Test
    void shouldRestartACommandWithoutHeartbeatsAndGiveUp() throws Exception {
        final String script =
                "for i in 1 2 3 4 5 6; do sleep 0.2; echo >\"$TOTEMIC_HEARTBEAT\"; done;" + " echo silent; sleep 1000";
        try (SupervisorProcess supervisor = new SupervisorProcess(
                directory,
                "--heartbeat",
                "1s",
                "--back-off",
                "10ms",
                "--max-restarts",
                "1",
                "--",
                "sh",
                "-c",
                script)) {
            assertThat(supervisor.process().waitFor()).isEqualTo(15);
            assertThat(supervisor.lines("silent")).isEqualTo(2);
            assertThat(supervisor.lines("there was no heartbeat for 1000 ms")).isEqualTo(2);
            assertThat(supervisor.left()).isEmpty();
        }
    }

    @Test
    void shouldStopACommandWhoseProbeFails() throws Exception {
        final Path sick = directory.resolve("sick");
        try (SupervisorProcess supervisor = new SupervisorProcess(
                directory,
                "--probe",
                "test ! -e " + sick,
                "--probe-interval",
                "50ms",
                "--restart",
                "never",
                "--",
                "sh",
                "-c",
                "sleep 0.5; touch " + sick + "; sleep 1000")) {
            assertThat(supervisor.process().waitFor()).isEqualTo(15);
            assertThat(sick).exists();
            assertThat(supervisor.lines("the probe ended with status 1")).isOne();
        }
    }

    @Test
    void shouldEndWithTheStatusOfTheCommand() throws Exception {
        try (SupervisorProcess supervisor =
                new SupervisorProcess(directory, "--restart", "never", "--", "sh", "-c", "exit 7")) {
            assertThat(supervisor.process().waitFor()).isEqualTo(7);
        }
    }

    @Test
    void shouldNameWhatIsWrong() {
        assertThat(refusal("--", "no-such-program")).startsWith("the command is no-such-program, must be a program");
        assertThat(refusal("--window", "0", "--", "true")).startsWith("--window is 0, must be longer");
        assertThat(refusal("--max-restarts", "-1", "--", "true"))
                .startsWith("--max-restarts is -1, must be at least 0");
        assertThat(refusal("--node", "here", "--", "true")).startsWith("--node is here, must be HOST:PORT");
        assertThat(refusal()).startsWith("Missing required parameter: 'COMMAND'");
    }

    private static String refusal(final String... arguments) {
        final StringWriter err = new StringWriter();
        final CommandLine command = new CommandLine(new SuperviseCommand()).setErr(new PrintWriter(err));
        assertThat(command.execute(arguments)).isEqualTo(2);
        return err.toString();
    }
}
