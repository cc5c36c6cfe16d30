/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.TotemicClient;
import io.totemic.client.wire.StateName;
import io.totemic.lock.LockTable;
import io.totemic.map.MapStore;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** A client goes on when its keepers have become another cluster, as they do by a restore. */
@Tag("full")
@Tag("virtual")
final class ReplacedClusterTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static TotemicClient start(final SimulatedCluster cluster) {
        IntStream.of(1, 2, 3).forEach(cluster::host);
        return cluster.keepOn(1, 2, 3).start().awaitOneRing().client(1, 2, 3).totemic();
    }

    @SimulatedTest(seeds = 8)
    void shouldCreateItsStatesAgainWithTheirListenersAndLimits(final SimulatedCluster cluster) {
        final TotemicClient client = start(cluster);
        final List<String> heard = new ArrayList<>();
        final SharedMap<String, String> books = client.map("books", String.class, String.class);
        final WorkQueue<String> mails = client.queue("mails", String.class);
        final Topic<String> news = client.topic("news", String.class);
        mails.consume(1, job -> heard.add(job.value()));
        news.subscribe(From.now(), "", (place, key, value) -> heard.add(value));
        books.watch("key", entry -> entry.ifPresent(found -> heard.add(found.value())));
        cluster.await(books.setLimitBytes(5_000), MINUTE);
        cluster.await(mails.put("old job"), MINUTE);
        cluster.await(news.publish("", "old event"), MINUTE);

        cluster.runFor(Duration.ofSeconds(1)).kill(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(node -> cluster.host(node).putDirectory(new TreeMap<>()));
        cluster.runFor(Duration.ofSeconds(cluster.seed() % 2 == 0 ? 1 : 20))
                .start()
                .runFor(MINUTE);

        cluster.await(books.put("key", "new entry"), MINUTE);
        cluster.await(mails.put("new job"), MINUTE);
        cluster.await(news.publish("", "new event"), MINUTE);
        cluster.runUntil(() -> heard.containsAll(List.of("new entry", "new job", "new event")), MINUTE);
        assertThat(cluster.await(client.limitsOf(new StateName(MapStore.KIND, "books")), MINUTE)
                        .bytes())
                .isEqualTo(5_000);
    }

    @SimulatedTest(seeds = 2)
    void shouldLeaveAStateDestroyedWhenTheSameClusterRestarts(final SimulatedCluster cluster) {
        final SharedMap<String, String> books = start(cluster).map("books", String.class, String.class);
        cluster.await(books.put("key", ""), MINUTE);
        cluster.await(
                cluster.client(1)
                        .totemic()
                        .map("books", String.class, String.class)
                        .destroy(),
                MINUTE);

        cluster.kill(1, 2, 3).runFor(Duration.ofSeconds(20)).start().runFor(MINUTE);

        assertThatThrownBy(() -> cluster.await(books.put("key", ""), MINUTE)).hasStackTraceContaining("was destroyed");
    }

    @SimulatedTest(seeds = 1)
    void shouldGrantTheFirstLockOfKeepersThatHaveRunForAWhileAtOnce(final SimulatedCluster cluster) {
        final TotemicClient client = start(cluster);
        cluster.runFor(Duration.ofSeconds(27));

        assertThat(cluster.await(client.acquire("first", LockTable.Mode.EXCLUSIVE, null), Duration.ofMillis(500)))
                .isPresent();
    }
}
