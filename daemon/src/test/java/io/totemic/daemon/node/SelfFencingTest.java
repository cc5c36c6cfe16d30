/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ClusterConfig;
import io.totemic.config.TotemConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SelfFencingTest {

    private static TotemConfig withSilence(final int silenceMs) {
        final String nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id -> "node {\nnodeid: " + id + "\nring0_addr: 127.0.0." + id + "\n}\n")
                .collect(Collectors.joining());
        return ClusterConfig.fromText("totem {\nversion: 2\ncluster_name: test\nsecauth: off\n}\n"
                        + "totemic {\nsilence: " + silenceMs + "\n}\n"
                        + "quorum {\nprovider: corosync_votequorum\n}\n"
                        + "nodelist {\n" + nodes + "}\n")
                .totem();
    }

    @Test
    void shouldWarnOnlyOfSilenceTogetherWithSbd(@TempDir final Path root) throws IOException {
        assertThat(SelfFencing.warning(root, withSilence(900))).isEmpty();

        final Path required = Files.createDirectories(root.resolve("etc/systemd/system/corosync.service.requires"));
        Files.createFile(required.resolve("sbd.service"));

        assertThat(SelfFencing.warning(root, withSilence(0))).isEmpty();
        assertThat(SelfFencing.warning(root, withSilence(900)).orElseThrow())
                .contains("4380 ms", "stonith-watchdog-timeout");
    }
}
