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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SelfFencingTest {

    private static TotemConfig withSilence(final int silenceMs) {
        return ClusterConfig.fromText("""
                totem {
                    version: 2
                    cluster_name: test
                    secauth: off
                }
                totemic {
                    silence: %d
                }
                quorum {
                    provider: corosync_votequorum
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                    node {
                        nodeid: 2
                        ring0_addr: 127.0.0.2
                    }
                    node {
                        nodeid: 3
                        ring0_addr: 127.0.0.3
                    }
                }
                """.formatted(silenceMs)).totem();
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
