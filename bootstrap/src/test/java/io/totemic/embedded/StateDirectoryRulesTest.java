/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.node.Loopback;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No data follows the working directory, and none that is there already is left behind. */
final class StateDirectoryRulesTest {
    @TempDir
    private Path directory;

    /** Takes the next number. The argument, if there is one, is the state directory. */
    static final class Invoices {
        private Invoices() {}

        public static void main(final String[] arguments) throws Exception {
            final NodeBuilder builder = shop().peers("127.0.0.1");
            List.of(arguments).forEach(named -> builder.stateDirectory(Path.of(named)));
            try (EmbeddedNode node = builder.start()) {
                final var numbers = node.map("numbers", String.class, Long.class);
                System.out.println("invoice " + numbers.asMap().merge("invoice", 1L, Long::sum));
            }
        }
    }

    private static NodeBuilder shop() throws Exception {
        return EmbeddedNode.builder("shop")
                .unencrypted()
                .port(Loopback.freePorts(1).get(0));
    }

    @Test
    void shouldRefuseANodeWithoutOne() throws Exception {
        for (final NodeBuilder builder : List.of(shop().peers("127.0.0.1"), shop().dns("localhost", 3))) {
            assertThatThrownBy(builder::start)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("stateDirectory", "totemic.state-directory", "system.state_dir");
        }
    }

    @Test
    void shouldKeepOtherUsersOut() throws Exception {
        final Path state = directory.resolve("new/state");
        shop().peers("127.0.0.1").stateDirectory(state).start().close();
        assertThat(modeOf(state)).isEqualTo("rwx------");

        // As an earlier release has left them.
        final Path replicas = Files.createDirectories(state.resolve("replicas_1"));
        for (final Path each : List.of(state, replicas)) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        shop().peers("127.0.0.1").stateDirectory(state).start().close();
        assertThat(modeOf(replicas)).isEqualTo("rwx------");
        assertThat(modeOf(state)).as("may be shared with others").isEqualTo("rwxr-xr-x");
    }

    private static String modeOf(final Path path) throws Exception {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    @Tag("full")
    void shouldGoOnWithDataBelowTheWorkingDirectoryUntilItIsMoved() throws Exception {
        final Path former = Files.createDirectories(directory.resolve("totemic-state/1"));
        final Path named = directory.resolve("named");
        assertThat(invoices()).contains("no state directory is set");
        assertThat(invoices(former.toString())).contains("invoice 1");

        assertThat(invoices()).contains("invoice 2");
        assertThat(invoices(named.toString())).contains("has data of the cluster 'shop' in " + former);

        try (var files = Files.list(former)) {
            for (final Path file : files.toList()) {
                Files.move(file, named.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        assertThat(invoices(named.toString())).contains("invoice 3");
    }

    private String invoices(final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Invoices.class.getName()));
        command.addAll(List.of(arguments));
        final Path output = directory.resolve("output");
        final Process program = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(program.waitFor(90, TimeUnit.SECONDS)).isTrue();
            return Files.readString(output, StandardCharsets.UTF_8);
        } finally {
            program.destroyForcibly();
        }
    }
}
