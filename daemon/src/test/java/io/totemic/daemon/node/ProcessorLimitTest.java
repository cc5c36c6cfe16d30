/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProcessorLimitTest {

    @TempDir
    Path root;

    private void write(final String file, final String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0::/system.slice/corosync.service | system.slice/corosync.service",
                "0::/ | .",
                "5:cpuset:/;4:cpu,cpuacct:/keepers;0::/ | cpu/keepers",
                "4:cpu,cpuacct:/docker/5e1f | cpu"
            })
    void shouldFindTheGroupOfAServiceOrContainer(final String groups, final String directory) throws IOException {
        write("proc/self/cgroup", groups.replace(';', '\n'));
        write("sys/fs/cgroup/" + directory + "/cpu.stat", "nr_periods 90\nnr_throttled 7\nthrottled_usec 1200\n");

        assertThat(new ProcessorLimit(root).periods()).isEqualTo(new ProcessorLimit.Periods(90, 7));
    }

    @Test
    void shouldKnowOfNoThrottlingWithoutTheseFiles() throws IOException {
        assertThat(new ProcessorLimit(root).periods()).isEqualTo(ProcessorLimit.Periods.NONE);

        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/cpu.stat", "usage_usec 12");
        assertThat(new ProcessorLimit(root).periods()).isEqualTo(ProcessorLimit.Periods.NONE);
    }
}
