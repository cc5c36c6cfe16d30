/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapStore;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** When its keepers have become another cluster, a client goes on with the states that this one has. */
@Tag("full")
@Tag("virtual")
final class ReplacedClusterTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static TotemicClient start(final SimulatedCluster cluster) {
        return startClient(cluster).totemic();
    }

    private static SimulatedClient startClient(final SimulatedCluster cluster) {
        IntStream.of(1, 2, 3).forEach(cluster::host);
        return cluster.keepOn(1, 2, 3).start().awaitOneRing().client(1, 2, 3);
    }

    /** The keepers come back with empty disks, after a pause that a session outlasts only with an even seed. */
    private static void setUpAnew(final SimulatedCluster cluster) {
        cluster.runFor(Duration.ofSeconds(1)).kill(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(node -> cluster.host(node).putDirectory(new TreeMap<>()));
        cluster.runFor(Duration.ofSeconds(cluster.seed() % 2 == 0 ? 1 : 20))
                .start()
                .runFor(MINUTE);
    }

    private static void assertLacking(final SimulatedCluster cluster, final CompletionStage<?> call) {
        assertThatThrownBy(() -> cluster.await(call, MINUTE))
                .hasStackTraceContaining("have become another cluster, which lacks it")
                .hasStackTraceContaining("Restore a backup");
    }

    @SimulatedTest(seeds = 2)
    void shouldCreateNoStateThatItKnewUntilItHasDestroyedThat(final SimulatedCluster cluster) {
        final TotemicClient client = start(cluster);
        final Supplier<SharedMap<String, Long>> invoices = () -> client.map("invoices", String.class, Long.class);
        final SharedMap<String, Long> closed = invoices.get();
        cluster.await(closed.put("last", 17L), MINUTE);
        closed.close();

        setUpAnew(cluster);

        assertLacking(cluster, invoices.get().get("last"));
        assertLacking(cluster, invoices.get().put("last", 1L));
        cluster.await(client.map("unknown", String.class, Long.class).put("a", 1L), MINUTE);
        cluster.await(invoices.get().destroy(), MINUTE);
        cluster.await(invoices.get().put("last", 1L), MINUTE);
    }

    @SimulatedTest(seeds = 8)
    void shouldGoOnWithItsListenersAndLimitsOnlyWhenTheClusterHasItsStates(final SimulatedCluster cluster) {
        final SimulatedClient first = startClient(cluster);
        final TotemicClient client = first.totemic();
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

        setUpAnew(cluster);
        assertLacking(cluster, books.put("key", "lost entry"));
        assertLacking(cluster, mails.put("lost job"));
        assertLacking(cluster, news.publish("", "lost event"));

        // As by a restore, yet another cluster has the states before the client reaches it.
        first.cutOff();
        setUpAnew(cluster);
        final TotemicClient restorer = cluster.client().totemic();
        cluster.await(restorer.map("books", String.class, String.class).put("other", ""), MINUTE);
        cluster.await(restorer.queue("mails", String.class).put("restored job"), MINUTE);
        cluster.await(restorer.topic("news", String.class).publish("", "restored event"), MINUTE);
        first.heal();
        cluster.runFor(MINUTE);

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
        final TotemicClient client = start(cluster);
        final SharedMap<String, String> books = client.map("books", String.class, String.class);
        cluster.await(books.put("key", ""), MINUTE);
        cluster.await(
                cluster.client(1)
                        .totemic()
                        .map("books", String.class, String.class)
                        .destroy(),
                MINUTE);

        cluster.kill(1, 2, 3).runFor(Duration.ofSeconds(20)).start().runFor(MINUTE);

        assertThatThrownBy(() -> cluster.await(books.put("key", ""), MINUTE)).hasStackTraceContaining("was destroyed");
        client.map("books", String.class, String.class).close();
        cluster.await(client.map("books", String.class, String.class).put("key", ""), MINUTE);
    }

    @SimulatedTest(seeds = 1)
    void shouldGrantTheFirstLockOfKeepersThatHaveRunForAWhileAtOnce(final SimulatedCluster cluster) {
        final TotemicClient client = start(cluster);
        cluster.runFor(Duration.ofSeconds(27));

        assertThat(cluster.await(client.acquire("first", LockTable.Mode.EXCLUSIVE, null), Duration.ofMillis(500)))
                .isInstanceOf(Locks.Held.class);
    }
}
