/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class GuardTest {
    private static final List<byte[]> UNMARKED = Caller.encode(List.of("env", "-i", "sleep", "200"));

    @Test
    void shouldKillACommandWhoseGroupItWasNeverTold() throws Exception {
        final Guard guard = Guard.start("test");
        final Child child = Child.start(UNMARKED, Caller.read().withoutInput(), Optional.of(guard.openGate()));

        guard.end();

        assertThat(child.status().get()).isEqualTo(128 + 9);
    }

    @Test
    void shouldLetNoCommandBeginOnceItHasActed() throws Exception {
        final Guard guard = Guard.start("test");
        final Optional<Path> gate = Optional.of(guard.openGate());

        guard.end();

        assertThatIOException()
                .isThrownBy(() -> Child.start(UNMARKED, Caller.read().withoutInput(), gate));
    }

    @Test
    @Tag("full")
    void shouldFindSuchACommandWithTheToolsOfBusyBox(@TempDir final Path tools) throws Exception {
        assumeTrue(Files.exists(Path.of("/bin/busybox")), "BusyBox is not installed");
        Files.createSymbolicLink(tools.resolve("bash"), Path.of("/bin/bash"));
        for (final String tool : List.of("cut", "find", "grep", "ls", "rm", "xargs")) {
            Files.createSymbolicLink(tools.resolve(tool), Path.of("/bin/busybox"));
        }
        final Guard guard = Guard.start("test", tools, tools.toString());
        final Child child = Child.start(UNMARKED, Caller.read().withoutInput(), Optional.of(guard.openGate()));

        guard.end();

        assertThat(child.status().get()).isEqualTo(128 + 9);
    }
}
