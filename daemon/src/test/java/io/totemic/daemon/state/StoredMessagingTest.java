/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.LoneNode;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.topic.From;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node starts with files that build 5eed9738 wrote, whose topic has format 1. Never write them again. */
@Tag("full")
@Timeout(120)
final class StoredMessagingTest {

    private static final Path STORED = Path.of("src/test/resources/state-messaging-5eed9738");

    @TempDir
    Path directory;

    private EmbeddedNode start() throws Exception {
        return EmbeddedNode.builder("stored")
                .peer(1, "127.0.0.1")
                .port(LoneNode.freeUdpPort())
                .unencrypted()
                .stateDirectory(directory)
                .start();
    }

    @Test
    void shouldFindAllJobsAndEventsAndGoOn() throws Exception {
        try (Stream<Path> files = Files.walk(STORED)) {
            for (final Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(STORED.relativize(file)));
            }
        }
        try (EmbeddedNode node = start()) {
            MessagingBackupTest.publish(node.topic("alerts", String.class), "c");
        }

        try (EmbeddedNode node = start()) {
            MessagingBackupTest.assertTold(node.topic("alerts", String.class), From.oldest(), "a", "b", "c");
            assertThat(node.queue("mails", String.class)
                            .counts()
                            .toCompletableFuture()
                            .get()
                            .ready())
                    .isEqualTo(2);
        }
    }
}
