/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.totemic.config.ResourcesConfig.Gauge;
import io.totemic.ipc.linux.WatchdogDevice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be tested without a kernel of its own; packaging/lab/kernel/watchdog has the rest. */
final class LinuxHostTest {
    @TempDir
    private Path folder;

    @Test
    void shouldNeitherCreateNorChangeAFileThatIsNoWatchdog() throws IOException {
        final Path file = folder.resolve("watchdog");
        assertThatIOException().isThrownBy(() -> WatchdogDevice.arm(file.toString()));
        assertThat(file).doesNotExist();

        Files.writeString(file, "data");
        assertThatIOException()
                .isThrownBy(() -> WatchdogDevice.arm(file.toString()))
                .withMessage("it does not answer as a watchdog does");
        assertThat(file).hasContent("data");
    }

    @Test
    void shouldCountCachesAsFreeAndSwapAsMemory() throws IOException {
        final Gauges gauges = new Gauges(folder);
        assertThat(gauges.read(Gauge.LOAD)).isEmpty();

        Files.writeString(folder.resolve("loadavg"), "0.10 2.20 13.75 2/345 6789\n");
        Files.writeString(
                folder.resolve("meminfo"),
                "MemTotal:  800 kB\nMemFree:  10 kB\nMemAvailable:  500 kB\nSwapTotal:  200 kB\nSwapFree:  100 kB\n");
        assertThat(gauges.read(Gauge.LOAD)).hasValue(13.75);
        assertThat(gauges.read(Gauge.MEMORY_USED)).hasValue(40);
    }
}
