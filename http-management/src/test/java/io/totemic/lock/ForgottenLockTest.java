/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable.Mode;
import io.totemic.management.ClientSite;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Locks that nobody is left to release, on a real node and on its client. */
@Tag("full")
@SuppressWarnings("LockNotBeforeTry") // the missing unlock is what is tested
final class ForgottenLockTest {
    private static final Logger LOCK = (Logger) LoggerFactory.getLogger("totemic.LOCK");
    private static final ListAppender<ILoggingEvent> LOG = new ListAppender<>();

    private static EmbeddedNode node;
    private static TotemicClient client;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        LOG.list = new CopyOnWriteArrayList<>();
        LOG.start();
        LOCK.addAppender(LOG);
        LOCK.setLevel(Level.WARN);
        // The node would wait for the forgotten locks when it closes.
        final ClientSite site = new ClientSite(directory, "totemic.replicas.hand-over = 1 s");
        node = site.node;
        client = site.client().connect();
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
        LOCK.setLevel(null);
        LOCK.detachAppender(LOG);
    }

    @Test
    void shouldWithdrawARequestWhoseGetHasTimedOut() throws InterruptedException {
        final FencedLock lock = node.lock("late");
        lock.lock();
        final List<CompletableFuture<?>> requests = List.of(
                node.locks().acquire("late", Mode.EXCLUSIVE, null).toCompletableFuture(),
                client.acquire("late", Mode.EXCLUSIVE, null).toCompletableFuture());
        requests.forEach(request -> assertThatThrownBy(() -> request.get(100, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class));
        lock.unlock();

        assertThat(lock.tryLock(20, TimeUnit.SECONDS)).isTrue();
        lock.unlock();
    }

    @Test
    void shouldNameAThreadThatEndsWithItsLock() throws InterruptedException {
        lockInThread("careful", node, true);
        lockInThread("of-node", node, false);
        lockInThread("of-client", client, false);

        awaitUntil(() -> endedThreads().size() >= 2);
        assertThat(endedThreads())
                .containsExactlyInAnyOrder(
                        "Thread of-node has ended without unlocking key-of-node",
                        "Thread of-client has ended without unlocking key-of-client");
    }

    private static void lockInThread(final String name, final Coordinator subject, final boolean unlocks)
            throws InterruptedException {
        final FencedLock lock = subject.lock("key-" + name);
        final Thread thread = new Thread(
                () -> {
                    lock.lock();
                    if (unlocks) {
                        lock.unlock();
                    }
                },
                name);
        thread.start();
        thread.join();
    }

    private static List<String> endedThreads() {
        return LOG.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.startsWith("Thread "))
                .map(line -> line.substring(0, line.indexOf('.')))
                .toList();
    }
}
