/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.programs.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a command sees of its process, when the real launcher has started it. */
@Tag("full")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class TransparencyTest {
    /** Runs its arguments as a caller does that has changed whatever a process can inherit. */
    private static final String CALLER = """
            deploy() { :; }; export -f deploy
            ulimit -Sn 777; umask 027; trap '' PIPE USR1; exec 3</etc/hostname 12>/dev/null
            exec env --block-signal=ALRM -u SHLVL -u PWD version=1.4.2 target=production archive=/a.tgz flags= \\
                spring.profiles.active=prod my-var=1 PS1=x $'bytes=\\xff\\n' JAVA_HOME=/no/java \\
                JAVA_TOOL_OPTIONS=-XX:+UseG1GC JDK_JAVA_OPTIONS=--unknown \\
                nice -n 3 "$@" $'gr\\xfc\\xc3\\x9f' <(echo list)
            """;

    /** Not a shell, which would change some of this itself. */
    private static final String PROBE = """
            import os, sys
            own = lambda name: open('/proc/self/' + name, 'rb').read()
            ours = (b'TOTEMIC_FENCING_TOKEN=', b'UNDER_TOTEMIC_LOCK_')
            for each in sorted(own('environ').split(bytes(1))): each.startswith(ours) or print(each)
            for each in own('status').splitlines(): each.startswith((b'SigB', b'SigI', b'Umask')) and print(each)
            print(own('limits'), os.getcwd(), os.nice(0), os.fsencode(sys.argv[1]), open(sys.argv[2]).read())
            for each in range(300):
                link = '/proc/self/fd/%d' % each
                if os.path.exists(link) and not os.readlink(link).endswith(('/gate', '/flock')): print('open', each)
            """;

    private static Shell shell;
    private static Path home;
    private static String python;

    @BeforeAll
    static void startKeeper(@TempDir final Path directory) throws Exception {
        home = directory;
        shell = new Shell(directory);
        Files.createSymbolicLink(
                home.resolve("link"), Launcher.install(Files.createDirectory(home.resolve("package"))));
        // A program on the PATH may be a script that starts Python.
        python = Shell.finish(shell.start(List.of("python3", "-c", "import sys; print(sys.executable)")), "")
                .output()
                .strip();
    }

    @AfterAll
    static void stopKeeper() {
        shell.close();
    }

    private static Process start(final String words, final String... more) throws IOException {
        return shell.start(Stream.of(List.of("env", "--default-signal"), List.of(words.split(" ")), List.of(more))
                .flatMap(List::stream)
                .toList());
    }

    private static Shell.Result probe(final String wrapper) throws Exception {
        final List<String> line = new ArrayList<>(List.of("bash", "-c", CALLER, "caller"));
        line.addAll(List.of(wrapper.split(" ")));
        line.addAll(List.of(python, "-c", PROBE));
        return Shell.finish(shell.start(line), "");
    }

    private static void signal(final String name, final Process process) throws Exception {
        assertThat(start("sh -c", "kill -s " + name + " " + process.pid()).waitFor())
                .isZero();
    }

    @Test
    void shouldShowACommandWhatFlockShowsIt() throws Exception {
        final Shell.Result expected = probe("flock flock");
        assertThat(expected.output()).contains("version=1.4.2", "777", "open 12", "list");

        assertThat(probe("./link lock a --")).isEqualTo(expected);
        assertThat(probe("./link supervise --").output()).isEqualTo(expected.output());
    }

    @ParameterizedTest
    @CsvSource({"lock b, HUP INT QUIT USR1 USR2 ALRM TERM WINCH", "supervise, QUIT USR1 USR2 ALRM WINCH"})
    void shouldPassOnSignals(final String words, final String names) throws Exception {
        final Process process = start("./link " + words + " -- " + python + " -uc", """
                import signal, sys
                wanted = {signal.Signals['SIG' + name] for name in sys.argv[1].split()}
                signal.pthread_sigmask(signal.SIG_BLOCK, wanted)
                print('runs')
                for _ in wanted: print(signal.sigwait(wanted).name)
                """, names);
        final BufferedReader output = process.inputReader(UTF_8);
        assertThat(output.readLine()).isEqualTo("runs");

        for (final String name : names.split(" ", -1)) {
            signal(name, process);
            assertThat(output.readLine()).isEqualTo("SIG" + name);
        }

        assertThat(process.waitFor()).isZero();
        assertThat(output.readLine()).isNull();
    }

    @Test
    void shouldEndAsFlockDoesIfThereIsNoProgram() throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve("script"), "exit 7\n"), PosixFilePermissions.fromString("rwx------"));

        assertThat(start("./link lock c -- ./script").waitFor()).isEqualTo(7);
        assertThat(Shell.finish(start("./link lock c -- ./absent"), ""))
                .matches(result -> result.status() == 127 && result.errors().contains("absent"));
    }

    @Test
    void shouldKeepAShortJobFromRunningOnEachHost() throws Exception {
        final Process first = start("./link lock --at-least 2m d -- echo ran");
        assertThat(first.inputReader(UTF_8).readLine()).isEqualTo("ran");

        assertThat(shell.run("lock --at-least 2m d -- echo ran")).isEqualTo(new Shell.Result(75, "", ""));

        signal("TERM", first);
        assertThat(first.waitFor()).isZero();
        assertThat(shell.run("lock --at-least 1s d -- echo ran")).isEqualTo(new Shell.Result(0, "ran\n", ""));
    }

    @Test
    void shouldStartBesideTheCollectorOfAnImage() throws Exception {
        assertThat(start("JDK_JAVA_OPTIONS=-XX:+UseG1GC ./link data put m k v").waitFor())
                .isZero();
    }
}
