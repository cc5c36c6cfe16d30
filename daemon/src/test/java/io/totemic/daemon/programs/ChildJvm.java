/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** A program in a JVM of its own, which ends with this; its output goes to a file. */
final class ChildJvm implements AutoCloseable {

    /** That of the tests; Surefire puts only a manifest on its own. */
    static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(90);

    private final Process process;
    private final Path output;

    private ChildJvm(final Process process, final Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts {@code main} with {@code classPath} before that of the tests. */
    static ChildJvm start(final Path directory, final String classPath, final String main, final String... arguments)
            throws IOException {
        return start(directory, List.of(), classPath, main, arguments);
    }

    /** The same with further flags for the JVM. */
    static ChildJvm start(
            final Path directory,
            final List<String> flags,
            final String classPath,
            final String main,
            final String... arguments)
            throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                classPath + ":" + CLASS_PATH,
                main));
        command.addAll(command.indexOf("-cp"), flags);
        command.addAll(List.of(arguments));
        final Path output = Files.createTempFile(directory, main, ".out");
        return new ChildJvm(
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
    }

    /** A port that was free a moment ago, for TCP and UDP. */
    static int freePort() throws IOException {
        try (ServerSocket tcp = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DatagramSocket udp = new DatagramSocket(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), tcp.getLocalPort()))) {
            return udp.getLocalPort();
        }
    }

    /** Waits until the program has printed {@code text}. */
    void await(final String text) throws Exception {
        await(() -> !lines(text).isEmpty());
    }

    /** Waits until {@code condition} holds, which the program is to bring about. */
    void await(final Callable<Boolean> condition) throws Exception {
        final long endNs = System.nanoTime() + PATIENCE_NS;
        while (true) {
            final boolean isAlive = process.isAlive();
            if (condition.call()) {
                return;
            }
            if (!isAlive || System.nanoTime() - endNs > 0) {
                throw new AssertionError((isAlive ? "waited too long for" : "ended:") + " a program that printed\n"
                        + Files.readString(output));
            }
            Thread.sleep(50);
        }
    }

    /** The lines that have {@code text} in them. */
    List<String> lines(final String text) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.contains(text))
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
