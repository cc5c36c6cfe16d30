/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.Election;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LockTable;
import io.totemic.management.ClientSite;
import io.totemic.replicated.Place;
import io.totemic.waits.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The view of a map that is bound to a lock, and the sweeping of its fences, on a real node and on its client. */
@Tag("full")
@Timeout(120)
final class BoundMapTest {

    /** Room for about 75 fences. */
    private static final long LIMIT_BYTES = 16 * 1024;

    private static EmbeddedNode node;
    private static TotemicClient client;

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

    private static SharedMap<String, String> mapOf(final Coordinator totemic, final String name) {
        node.map(name, String.class, String.class);
        return totemic.map(name, String.class, String.class);
    }

    /** Returns the token under which the order was handled. */
    private static Place handle(final FencedLock lock, final SharedMap<String, String> map) {
        final ConcurrentMap<String, String> orders = map.asMap(lock);
        lock.lock();
        try {
            orders.put(lock.key(), orders.getOrDefault(lock.key(), "paid"));
            orders.remove(lock.key());
            return lock.token();
        } finally {
            lock.unlock();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAThreadWithoutTheLock(final boolean isOfClient) {
        final Coordinator totemic = isOfClient ? client : node;
        final SharedMap<String, String> map = mapOf(totemic, "unlocked " + isOfClient);
        final ConcurrentMap<String, String> view = map.asMap(totemic.lock("idle"));

        assertThatThrownBy(() -> view.put("a", "b")).isInstanceOf(IllegalMonitorStateException.class);
        assertThatThrownBy(() -> view.get("a")).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(map.asMap()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseTheWritesOfAReader(final boolean isOfClient) {
        final Coordinator totemic = isOfClient ? client : node;
        final SharedMap<String, String> map = mapOf(totemic, "shared " + isOfClient);
        map.asMap().put("price", "7");
        final FencedLock reading =
                (isOfClient ? client.readWriteLock("prices") : node.locks().readWriteLock("prices")).readLock();
        final ConcurrentMap<String, String> view = map.asMap(reading);

        reading.lock();
        try {
            assertThat(view).containsEntry("price", "7");
            assertThatThrownBy(() -> view.put("price", "8")).hasMessageContaining("write lock");
            assertThatThrownBy(view::clear).isInstanceOf(UnsupportedOperationException.class);
        } finally {
            reading.unlock();
        }
        assertThat(map.asMap()).containsEntry("price", "7");
    }

    /** A holder that is paused just after its last check sends this write. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseALateWriteOnceTheNextHolderHasRead(final boolean isOfClient) {
        final Coordinator totemic = isOfClient ? client : node;
        final SharedMap<String, String> map = mapOf(totemic, "paused " + isOfClient);
        final FencedLock lock = totemic.lock("concert");
        final Place former = handle(lock, map);

        lock.lock();
        try {
            assertThat(map.asMap(lock).get("sold")).isNull();
        } finally {
            lock.unlock();
        }

        assertThatThrownBy(() -> map.fencedBy(lock.key(), former).asMap().put("sold", "late"))
                .isInstanceOf(NotDoneException.class);
        assertThat(map.asMap()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSweepFencesAndStillTellFormerHoldersFromCurrentOnes(final boolean isOfClient) {
        final Coordinator totemic = isOfClient ? client : node;
        final SharedMap<String, String> map = mapOf(totemic, "orders " + isOfClient);
        map.setLimitBytes(LIMIT_BYTES).toCompletableFuture().join();
        final Election chief = totemic.election("chief " + isOfClient);
        Waits.awaitUntil(chief::isLeader);
        final Place former = handle(totemic.lock("order 0"), map);

        for (int order = 0; order < 300; order++) {
            handle(totemic.lock("order " + order), map);
        }

        assertThatThrownBy(() -> map.fencedBy("order 0", former).asMap().put("order 0", "late"))
                .isInstanceOf(NotDoneException.class);
        map.fencedBy("reports", chief.token().orElseThrow()).asMap().put("report", "of an old term that lasts");
        assertThat(map.asMap()).containsOnlyKeys("report");
    }

    /** A singleton holds its lock in this way. */
    @Test
    void shouldAcceptTheOldTokenOfAnActorThatStillOwnsItsLock() {
        final SharedMap<String, String> map = mapOf(node, "of an actor");
        map.setLimitBytes(LIMIT_BYTES).toCompletableFuture().join();
        final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "application");
        try {
            final CompletableFuture<Place> token = new CompletableFuture<>();
            final Behavior<LockTable.Event> owner = Behaviors.receiveMessage(event -> {
                if (event instanceof LockTable.Granted granted) {
                    token.complete(granted.token());
                }
                return Behaviors.same();
            });
            system.systemActorOf(LockTable.create(node.totemic(), "chores"), "table", Props.empty())
                    .tell(new LockTable.Acquire(
                            "cleaning",
                            LockTable.Mode.EXCLUSIVE,
                            Duration.ofMinutes(1),
                            system.systemActorOf(owner, "owner", Props.empty())));
            final FencedMap<String, String> fenced = map.fencedBy("cleaning", token.join());

            for (int order = 0; order < 100; order++) {
                handle(node.lock("order " + order), map);
            }

            fenced.asMap().put("floor", "clean");
            assertThat(map.asMap()).containsOnlyKeys("floor");
        } finally {
            // The loss of its lock would end the writes of the next test.
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }
}
