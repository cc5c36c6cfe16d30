/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.Daemon;
import io.totemic.daemon.LoneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends SIGUSR2, as {@code sos report} does, to a node that the real launcher has started. */
final class SupportReportTest {
    @TempDir
    private Path home;

    @Test
    @Tag("full")
    void shouldLogItsStateAndKeepRunning() throws Exception {
        final Path config = home.resolve("corosync.conf");
        Files.writeString(config, LoneNode.text(home.resolve("state"), LoneNode.freeUdpPort()));
        final Process node = launch("node", "--config", config.toString(), "--http", "127.0.0.1:0");
        try {
            awaitLine(node, "HTTP on");

            assertThat(new ProcessBuilder("kill", "-USR2", Long.toString(node.pid()))
                            .start()
                            .waitFor())
                    .isZero();

            awaitLine(node, "Frames: ");
            assertThat(output()).containsPattern("State on SIGUSR2: [A-Z]+, ring .*, members");
            node.destroy();
            assertThat(node.waitFor()).isZero();
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldChangeNoSignalForCommandsThatRunPrograms() throws Exception {
        final Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/bash\necho \"[$_JAVA_SR_SIGNUM$(trap -p USR2)]\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"17\"\n");
        install();

        for (final String command : new String[] {"lock", "supervise"}) {
            start(home.resolve("jdk").toString(), command).waitFor();
            assertThat(output()).isEqualTo("[]\n");
        }
        start(home.resolve("jdk").toString(), "node").waitFor();
        assertThat(output()).startsWith("[50");
    }

    private Process launch(final String... arguments) throws IOException {
        install();
        return start(System.getProperty("java.home"), arguments);
    }

    /** The jar of the daemon is not built yet, so one that only names the class path of the tests stands in for it. */
    private void install() throws IOException {
        Files.copy(Path.of("../totemic"), home.resolve("totemic"), StandardCopyOption.COPY_ATTRIBUTES);
        final Manifest manifest = new Manifest();
        final Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.put(Attributes.Name.MAIN_CLASS, Daemon.class.getName());
        main.putValue("Add-Opens", "java.base/jdk.internal.misc java.base/sun.nio.ch");
        main.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(ChildJvm.CLASS_PATH.split(":"))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(home.resolve("totemic.jar")), manifest).close();
    }

    private Process start(final String jdk, final String... arguments) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(home.resolve("totemic").toString()), Stream.of(arguments))
                                .toList())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile());
        builder.environment().put("JAVA_HOME", jdk);
        return builder.start();
    }

    private void awaitLine(final Process node, final String text) throws IOException {
        within(Duration.ofSeconds(90)).until(() -> !node.isAlive() || output().contains(text));
        assertThat(output()).contains(text);
    }

    private String output() throws IOException {
        return Files.readString(home.resolve("output"));
    }
}
