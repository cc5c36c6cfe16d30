/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ClientSite;
import io.totemic.map.NotDoneException;
import io.totemic.topic.Topic;
import io.totemic.waits.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** No write fails in silence: a call that waits throws, and any other is logged. On a real node and on its client. */
@Tag("full")
@Timeout(120)
final class FailedWritesTest {

    record Mail(Map<String, Object> fields) {}

    /** The number would come back as an {@code Integer}. */
    private static final Mail UNSENDABLE = new Mail(Map.of("order", 7L));

    private static final Mail PLAIN = new Mail(Map.of("order", "7"));
    private static final Logger WRITE = (Logger) LoggerFactory.getLogger("totemic.WRITE");
    private static final ListAppender<ILoggingEvent> LOG = new ListAppender<>();

    private static EmbeddedNode node;
    private static TotemicClient client;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        LOG.list = new CopyOnWriteArrayList<>();
        LOG.start();
        WRITE.addAppender(LOG);
        WRITE.setLevel(Level.WARN);
        final ClientSite site = new ClientSite(directory);
        node = site.node;
        client = site.client().connect();
    }

    @AfterAll
    static void stop() {
        // Each has dropped the futures of 300 writes.
        assertThatThrownBy(client::close).hasMessageContaining("300 of the writes");
        assertThatThrownBy(node::close).hasMessageContaining("300 of the writes");
        WRITE.setLevel(null);
        WRITE.detachAppender(LOG);
    }

    private static <T> T open(final String user, final Function<Coordinator, T> state) {
        final T ofNode = state.apply(node);
        return user.equals("node") ? ofNode : state.apply(client);
    }

    private static List<String> linesAbout(final String name) {
        return LOG.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains(name))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client"})
    void shouldLogOneLineForEachStateWhoseWritesFailInFutures(final String user) {
        final String name = "unread by " + user;
        for (int write = 0; write < 100; write++) {
            open(user, totemic -> totemic.queue(name, Mail.class)).put("id", UNSENDABLE, Due.after(Duration.ofDays(1)));
            open(user, totemic -> totemic.topic(name, Mail.class)).publish("", UNSENDABLE);
            open(user, totemic -> totemic.map(name, String.class, Mail.class)).put("", UNSENDABLE);
        }

        Waits.awaitUntil(() -> linesAbout(name).size() >= 3);
        assertThat(linesAbout(name))
                .allMatch(line -> line.contains("REFUSED"))
                .extracting(line -> line.substring(0, line.indexOf(name)))
                .containsExactlyInAnyOrder("A write to queue ", "A write to topic ", "A write to map ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client"})
    void shouldThrowWhatAWaitingCallFailsWithAndLogNothing(final String user) {
        final String name = "awaited by " + user;
        final WorkQueue<Mail> queue = open(user, totemic -> totemic.queue(name, Mail.class));
        final Topic<Mail> topic = open(user, totemic -> totemic.topic(name, Mail.class));

        assertThatThrownBy(() -> queue.putAndWait(UNSENDABLE)).isInstanceOf(NotDoneException.class);
        assertThatThrownBy(() -> topic.publishAndWait("", UNSENDABLE)).isInstanceOf(NotDoneException.class);
        assertThat(queue.putAndWait("id", PLAIN)).isTrue();
        assertThat(queue.putAndWait("id", PLAIN)).isFalse();
        assertThat(queue.submitAndWait("other", PLAIN)).isEqualTo(Submission.ADDED);
        assertThat(queue.resubmitAndWait("other", PLAIN)).isNotEqualTo(Submission.ADDED);
        assertThat(queue.retryAndWait("id")).isFalse();
        assertThat(queue.cancelAndWait("id")).isTrue();
        assertThat(topic.publishAndWait("", PLAIN))
                .isEqualTo(topic.lastPlace().toCompletableFuture().join());

        queue.close();
        assertThatThrownBy(() -> queue.putAndWait(PLAIN)).isInstanceOf(NotDoneException.class);
        assertThat(linesAbout(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client"})
    void shouldLetMoreCallbacksWaitForWritesThanThereAreThreadsForCallbacks(final String user) throws Exception {
        final String name = "in callbacks of " + user;
        final WorkQueue<Mail> queue = open(user, totemic -> totemic.queue(name, Mail.class));
        final Topic<Mail> topic = open(user, totemic -> totemic.topic(name, Mail.class));
        final CountDownLatch done = new CountDownLatch(200);

        IntStream.range(0, 200)
                .forEach(any -> queue.put(PLAIN).thenRun(() -> {
                    queue.putAndWait(PLAIN);
                    topic.publishAndWait("", PLAIN);
                    done.countDown();
                }));

        done.await();
        assertThat(queue.counts().toCompletableFuture().get().ready()).isEqualTo(400);
    }
}
