/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.simulation.junit.LocalCluster;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A backup has the states that a rollback has dropped. */
@Tag("full")
@Timeout(120)
final class KeptBackupTest {

    @RegisterExtension
    final LocalCluster cluster = LocalCluster.ofNodes(2);

    @Test
    void shouldHaveAQueueThatTheApplicationOpensNoMore(@TempDir final Path directory) throws IOException {
        cluster.node(2).queue("open invoices", String.class).putAndWait("first");
        cluster.stop(1).stop(2).start(1);
        cluster.start(2);
        cluster.awaitReady();
        final Path token = Files.writeString(Files.createTempFile(directory, "token", ""), "0123456789abcdef");
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        ManagementServer.serve(
                cluster.node(1).totemic(),
                ManagementSettings.at("127.0.0.1", port).withTokenFile(token));

        final String said = DataCommandTest.run(
                0,
                "backup " + directory.resolve("shop.backup") + " --node 127.0.0.1:" + port + " --token-file " + token);

        assertThat(said).contains("totemic.queue/open invoices").doesNotContain("partial");
    }
}
