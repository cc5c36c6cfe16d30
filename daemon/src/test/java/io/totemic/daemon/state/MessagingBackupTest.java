/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.LoneNode;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.queue.Due;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Timeout(120)
final class MessagingBackupTest {
    @TempDir
    Path directory;

    static Place publish(final Topic<String> topic, final String value) {
        return topic.publish("", value).toCompletableFuture().join();
    }

    @Test
    void shouldRestoreTheEventsAndDeclareThoseAfterTheBackup() throws Exception {
        final Path backup = directory.resolve("backup");
        final Place lost;
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            final Topic<String> topic = node.topic("alerts", String.class);
            publish(topic, "saved");
            backUp(node, backup);
            lost = publish(topic, "lost");
        }
        try (EmbeddedNode node = restore(backup)) {
            final Topic<String> topic = node.topic("alerts", String.class);
            assertThat(publish(topic, "new")).isGreaterThan(lost);
            assertTold(topic, From.oldest(), "saved", "gap", "new");
            assertTold(topic, From.after(lost), "gap", "new");
        }
    }

    @Test
    void shouldRestoreAClaimedJobWithAGreaterToken() throws Exception {
        final Path backup = directory.resolve("backup");
        final BlockingQueue<Job<String>> delivered = new LinkedBlockingQueue<>();
        final CompletableFuture<Void> end = new CompletableFuture<>();
        final Place token;
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            final WorkQueue<String> queue = node.queue("mails", String.class);
            queue.put("later", Due.after(Duration.ofDays(1)));
            queue.put("now");
            // Otherwise the restored job would wait a minute for the node that had it.
            queue.consumeAsync(1, Redelivery.DEFAULT.withPauseAfterLoss(Duration.ZERO), job -> {
                delivered.add(job);
                return end;
            });
            token = delivered.take().token();
            backUp(node, backup);
            end.complete(null);
        }

        try (EmbeddedNode node = restore(backup)) {
            final WorkQueue<String> queue = node.queue("mails", String.class);
            assertThat(queue.counts().toCompletableFuture().get()).isEqualTo(new JobCounts(1, 1, 0, 0));
            queue.consume(1, delivered::add);
            assertThat(delivered.take().token()).isGreaterThan(token);
        }
    }

    private EmbeddedNode restore(final Path backup) throws Exception {
        DataCommandTest.run(0, "restore " + backup + " " + directory.resolve("state") + " --node-id 5");
        return EmbeddedNode.builder("other")
                .peer(5, "127.0.0.1")
                .port(LoneNode.freeUdpPort())
                .unencrypted()
                .stateDirectory(directory.resolve("state"))
                .start();
    }

    private void backUp(final EmbeddedNode node, final Path backup) throws IOException {
        final Path token = Files.writeString(Files.createTempFile(directory, "token", ""), "0123456789abcdef\n");
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        ManagementServer.serve(
                node.totemic(), ManagementSettings.at("127.0.0.1", port).withTokenFile(token));
        DataCommandTest.run(0, "backup " + backup + " --node 127.0.0.1:" + port + " --token-file " + token);
    }

    static void assertTold(final Topic<String> topic, final From from, final String... expected)
            throws InterruptedException {
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        topic.subscribe(from, "", new TopicListener<String>() {
            @Override
            public void onEvent(final Place place, final String key, final String value) {
                told.add(value);
            }

            @Override
            public void onMissed(final Place after, final Place before) {
                told.add("gap");
            }
        });
        for (final String next : expected) {
            assertThat(told.take()).isEqualTo(next);
        }
    }
}
