/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.daemon.LoneNode;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.queue.JobCounts;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.From;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node starts with files that earlier builds wrote. Never write them again. */
@Tag("full")
@Timeout(120)
final class StoredMessagingTest {

    private static final Path WITH_TOPIC_OF_FORMAT_1 = Path.of("src/test/resources/state-messaging-5eed9738");

    /** A map with a TTL, a queue with a job that is due in 100 days, and a topic. None has a stored limit. */
    private static final Path WITHOUT_LIMITS = Path.of("src/test/resources/state-messaging-3611b7c7");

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

    private void copy(final Path stored) throws IOException {
        try (Stream<Path> files = Files.walk(stored)) {
            for (final Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(stored.relativize(file)));
            }
        }
    }

    private static <T> T join(final CompletionStage<T> call) {
        return call.toCompletableFuture().join();
    }

    @Test
    void shouldFindAllJobsAndEventsAndGoOn() throws Exception {
        copy(WITH_TOPIC_OF_FORMAT_1);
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

    @Test
    void shouldKeepEverythingWhenStatesWithoutLimitsGetThem() throws Exception {
        copy(WITHOUT_LIMITS);
        try (EmbeddedNode node = start()) {
            join(node.map("stock", String.class, String.class).setLimitBytes(4_096));
            join(node.queue("mails", String.class).setLimitBytes(4_096));
            MessagingBackupTest.publish(node.topic("alerts", String.class), "c");
        }

        try (EmbeddedNode node = start()) {
            final SharedMap<String, String> stock = node.map("stock", String.class, String.class);
            final WorkQueue<String> mails = node.queue("mails", String.class);
            final String tooLarge = "x".repeat(8_192);

            assertThat(join(stock.get("bolts")).map(Entry::value)).contains("7");
            assertThat(join(stock.get("offer")).map(Entry::value)).contains("for 100 days");
            assertThat(join(mails.counts()))
                    .extracting(JobCounts::ready, JobCounts::waiting)
                    .containsExactly(1, 1);
            MessagingBackupTest.assertTold(node.topic("alerts", String.class), From.oldest(), "a", "b", "c");
            assertThatThrownBy(() -> join(stock.put("large", tooLarge))).hasMessageContaining("limit");
            assertThatThrownBy(() -> join(mails.put(tooLarge))).hasMessageContaining("limit");
        }
    }
}
