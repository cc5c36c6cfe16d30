/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.totemic.client.TotemicClient;
import io.totemic.map.SharedMap;
import io.totemic.memory.ClientBudget;
import io.totemic.queue.WorkQueue;
import io.totemic.spi.NodeServices;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One real node with the smallest budget, and more clients than it has room for. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
@Timeout(120)
final class ManyClientsTest {
    private static final long PATIENCE_S = 30;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ClientSite site;
    private ClientBudget budget;

    @BeforeAll
    void start(@TempDir final Path directory) throws Exception {
        site = new ClientSite(
                directory, "totemic.clients.budget = 8 MiB, totemic.management.server.max-connections = 40");
        budget = NodeServices.of(site.node.totemic()).journal().host().clients();
    }

    @AfterEach
    void closeClients() throws Exception {
        for (final AutoCloseable each : opened) {
            each.close();
        }
        opened.clear();
    }

    @AfterAll
    void stop() {
        site.close();
    }

    private TotemicClient connect(final Duration timeout) {
        final TotemicClient client = site.client().timeout(timeout).connect();
        opened.add(client);
        return client;
    }

    private TotemicClient connect() {
        return connect(Duration.ofSeconds(PATIENCE_S));
    }

    private static <T> T await(final CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(PATIENCE_S, TimeUnit.SECONDS);
    }

    @Test
    void shouldRefuseAFurtherClientWithAReasonAndStillTakeLongCalls() throws Exception {
        site.node.map("profiles", String.class, String.class);
        final SharedMap<String, String> profiles = connect().map("profiles", String.class, String.class);
        await(profiles.put("first", "x"));

        assertThatIllegalStateException()
                .isThrownBy(() -> IntStream.range(0, 40).forEach(any -> connect(Duration.ofSeconds(3))))
                .withMessageContaining("no room for the connections of another");

        assertThat(opened).hasSizeBetween(15, 25);
        await(profiles.put("long", "x".repeat(50_000)));
    }

    @Test
    void shouldTakeALongCallBesideConnectionsThatHaveSentHalfARequest() throws Exception {
        site.node.map("profiles", String.class, String.class);
        final SharedMap<String, String> profiles = connect().map("profiles", String.class, String.class);
        await(profiles.put("first", "x"));

        for (int i = 0; i < 100; i++) {
            final Socket stranger = new Socket(InetAddress.getLoopbackAddress(), site.plainPort);
            opened.add(stranger);
            stranger.getOutputStream().write("GET /alive HTTP/1.1\r\nHo".getBytes(StandardCharsets.US_ASCII));
        }

        await(profiles.put("long", "x".repeat(50_000)));
    }

    @Test
    void shouldNeedNoConnectionForAnIdleConsumer() throws Exception {
        final WorkQueue<String> ofNode = site.node.queue("mails", String.class);
        final WorkQueue<String> mails = connect().queue("mails", String.class);
        final BlockingQueue<String> done = new LinkedBlockingQueue<>();
        for (int i = 0; i < 30; i++) {
            mails.consume(1, job -> done.add(job.value()));
        }
        await(ofNode.put("first"));
        assertThat(done.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("first");
        Thread.sleep(2_000);

        connect(Duration.ofSeconds(3));

        assertThat(budget.usage().usedBytes()).isLessThan(20 * 10 * 1024);
        await(ofNode.put("second"));
        assertThat(done.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("second");
    }

    @Test
    void shouldKeepNoValueOfTheJobsThatHungHandlersHaveLost() throws Exception {
        final int jobs = 24;
        final int jobBytes = 1_000_000;
        final WorkQueue<byte[]> ofNode = site.node.queue("scans", byte[].class);
        final Semaphore started = new Semaphore(0);
        final long before = liveBytes();
        connect().queue("scans", byte[].class).consumeAsync(jobs, job -> {
            started.release();
            return new CompletableFuture<>();
        });
        for (int i = 0; i < jobs; i++) {
            await(ofNode.submit("job " + i, new byte[jobBytes]));
            assertThat(started.tryAcquire(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
            assertThat(await(ofNode.cancel("job " + i))).isTrue();
        }

        assertThat(liveBytes() - before).isLessThan((long) jobs * jobBytes / 2);
    }

    private static long liveBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
