/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ClientSite;
import io.totemic.waits.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a queue promises to blocking handlers, on a real node and on its client. */
@Tag("full")
@Timeout(120)
final class QueueContractTest {

    private static final AtomicInteger QUEUES = new AtomicInteger();

    private static EmbeddedNode node;
    private static TotemicClient client;

    private final String name = "queue " + QUEUES.incrementAndGet();

    record Mail(String to, int copies) {}

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        final ClientSite site = new ClientSite(directory);
        node = site.node;
        client = site.client().connect();
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private <T> WorkQueue<T> open(final boolean isOfClient, final Class<T> type) {
        final WorkQueue<T> ofNode = node.queue(name, type);
        return isOfClient ? client.queue(name, type) : ofNode;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetMoreHandlersBlockAndCallBackThanThereAreThreadsForCallbacks(final boolean isOfClient)
            throws Exception {
        final WorkQueue<Mail> queue = open(isOfClient, Mail.class);
        final CountDownLatch together = new CountDownLatch(100);
        final CountDownLatch acknowledged = new CountDownLatch(100);
        queue.consume(100, job -> {
            together.countDown();
            together.await();
            queue.put(job.value(), Due.after(Duration.ofDays(1)))
                    .toCompletableFuture()
                    .get();
            assertThat(job.extend(Duration.ofMinutes(1)).toCompletableFuture().get())
                    .isTrue();
            job.whenAcknowledged().thenRun(acknowledged::countDown);
        });

        IntStream.range(0, 100).forEach(copies -> node.queue(name, Mail.class).put(new Mail("a", copies)));

        acknowledged.await();
        assertThat(queue.counts().toCompletableFuture().get()).isEqualTo(new JobCounts(100, 0, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepLargeJobsAsTheyWerePut(final boolean isOfClient) throws Exception {
        final WorkQueue<byte[]> queue = open(isOfClient, byte[].class);
        queue.consume(8, Redelivery.DEFAULT.withMaxAttempts(1), job -> {
            job.value()[0] = 1;
            throw new StackOverflowError();
        });

        for (int job = 0; job < 8; job++) {
            final byte[] value = new byte[1_000_000];
            queue.put(value);
            value[0] = 2;
        }

        Waits.awaitUntil(() -> queue.counts().toCompletableFuture().join().dead() == 8);
        assertThat(queue.dead().toCompletableFuture().get())
                .singleElement()
                .matches(job -> job.value()[0] == 0 && job.error().contains("StackOverflowError"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAcknowledgeAJobWhoseHandlerClosesTheQueue(final boolean isOfClient) throws Exception {
        final WorkQueue<String> queue = open(isOfClient, String.class);
        final CountDownLatch acknowledged = new CountDownLatch(1);
        queue.put("first");
        queue.put("second").toCompletableFuture().get();

        queue.consume(1, job -> {
            job.whenAcknowledged().thenRun(acknowledged::countDown);
            queue.close();
        });

        acknowledged.await();
        final CompletableFuture<String> next = new CompletableFuture<>();
        open(isOfClient, String.class).consume(1, job -> next.complete(job.value() + " " + job.attempt()));
        assertThat(next.get()).isEqualTo("second 1");
    }
}
