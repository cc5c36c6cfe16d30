/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import io.totemic.daemon.Daemon;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Command lines: of JVMs like this one, and of tools of the system. */
public final class Commands {

    /** What a command ended with, and all that it printed. */
    public record Output(int status, String text) {}

    /** Stands before a command, so that Linux schedules its threads as one group, as it does a service of systemd. */
    public static final String OWN_SCHEDULING_GROUP = "setsid";

    /** The same, with the weight of three such groups where the kernel and the rights of the user allow that. */
    public static final List<String> IN_HEAVIER_SCHEDULING_GROUP =
            List.of(OWN_SCHEDULING_GROUP, "sh", "-c", "echo -5 >/proc/self/autogroup; exec \"$@\"", "sh");

    private static final long LIMIT_S = 180;

    private Commands() {}

    /** Starts a main class with the flags and the class path of this JVM; further flags may stand before the class. */
    public static List<String> java(final String... flagsClassAndArguments) {
        final List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(flagsClassAndArguments));
        return command;
    }

    /** Makes a command of {@link #java} run with the classes of the build in {@code home}; see {@link Build#homeOf}. */
    public static List<String> withClassesOf(final Path home, final List<String> command) {
        final List<String> changed = new ArrayList<>(command);
        changed.set(
                command.indexOf("-cp") + 1,
                Stream.of(
                                "daemon/target/totemic.jar",
                                "testing/simulation-commands/target/lib/*",
                                "testing/benchmarks/target/*",
                                "testing/benchmarks/target/lib/*")
                        .map(entry -> home + "/" + entry)
                        .collect(Collectors.joining(":")));
        return changed;
    }

    /** Starts a script of this module with the Python client of the build in {@code home}. */
    public static List<String> python(final Path home, final String script, final List<String> arguments) {
        final List<String> command = new ArrayList<>(List.of(
                "env",
                "PYTHONPATH=" + home.resolve("integrations/python"),
                "python3",
                "-B",
                Build.currentHome()
                        .resolve("testing/system-tests/src/main/python")
                        .resolve(script)
                        .toString()));
        command.addAll(arguments);
        return command;
    }

    /** A command of {@code totemic}, such as {@code node}. */
    public static List<String> totemic(final String... arguments) {
        final List<String> command = java(Daemon.class.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    /**
     * Runs a command to its end, three minutes at most, in {@code directory}. A status of -1 says that it could not be
     * run, or did not end.
     */
    public static Output run(final List<String> command, final Path directory) throws InterruptedException {
        try {
            final ProcessBuilder builder =
                    new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
            // That of the caller is not the state directory of a node.
            builder.environment().remove("STATE_DIRECTORY");
            final Process process = builder.start();
            process.getOutputStream().close();
            final String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!process.waitFor(LIMIT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return new Output(-1, text);
            }
            return new Output(process.exitValue(), text);
        } catch (final IOException missing) {
            return new Output(-1, String.valueOf(missing.getMessage()));
        }
    }

    /** The exit status of a command, -1 if it could not be run. */
    public static int status(final List<String> command) throws InterruptedException {
        return run(command, Path.of(".")).status();
    }

    /** One of so many servers of etcd, which ends with this process. */
    public static List<String> etcd(
            final String program,
            final int node,
            final int nodes,
            final IntFunction<String> peerUrl,
            final String url) {
        final String peers = IntStream.rangeClosed(1, nodes)
                .mapToObj(each -> "n" + each + "=" + peerUrl.apply(each))
                .collect(Collectors.joining(","));
        return List.of(
                "setpriv",
                "--pdeathsig=KILL",
                program,
                "--name=n" + node,
                "--listen-peer-urls=" + peerUrl.apply(node),
                "--initial-advertise-peer-urls=" + peerUrl.apply(node),
                "--initial-cluster=" + peers,
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url);
    }
}
