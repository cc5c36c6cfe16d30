/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.guarded;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.lock.Election;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a term ends in order, each write that was called in it is made before the successor begins, or never. */
@Tag("full")
@Tag("virtual")
final class EndOfTermTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");
    private static final String NAME = "billing";
    private static final int BACKLOG = 600;

    private SimulatedCluster cluster;

    private static SharedMap<String, String> mapOf(final TotemicClient client) {
        return client.map("books", String.class, String.class);
    }

    /** The write is slow: it reads first, and waits behind many others. */
    private static CompletionStage<?> writeLate(final SharedMap<String, String> map) {
        for (int line = 0; line < BACKLOG; line++) {
            map.put("line " + line, "");
        }
        return map.update("invoice", before -> "of the first holder");
    }

    /** What a successor reads in its first moment. */
    private static CompletionStage<Optional<String>> invoiceIn(final SharedMap<String, String> map) {
        return map.get("invoice").thenApply(entry -> entry.map(Entry::value));
    }

    private static LeaderElection.Listener reading(
            final SharedMap<String, String> map, final CompletableFuture<Optional<String>> read) {
        return new LeaderElection.Listener() {
            @Override
            public void onElected(final Place token) {
                invoiceIn(map).thenAccept(read::complete);
            }
        };
    }

    private void expectMadeBefore(final CompletionStage<?> write, final CompletionStage<Optional<String>> read) {
        assertThat(cluster.await(read, LONG)).contains("of the first holder");
        assertThat(cluster.await(write, LONG)).isNotNull();
    }

    private void withLeadingClient(final BiConsumer<TotemicClient, Election> end) {
        THREE.check(simulated -> {
            cluster = simulated.keepOn(1, 2, 3).start().awaitOneRing();
            final TotemicClient first =
                    cluster.client(1).delay(Duration.ofMillis(20)).totemic();
            final TotemicClient next = cluster.client(2).totemic();
            final Election election = first.election(NAME);
            cluster.runUntil(election::isLeader, LONG).await(mapOf(first).put("invoice", "old"), LONG);
            final CompletableFuture<Optional<String>> read = new CompletableFuture<>();
            next.election(NAME, reading(mapOf(next), read));
            cluster.runFor(Duration.ofSeconds(1));

            for (int line = 0; line < BACKLOG; line++) {
                mapOf(first).put("line " + line, "");
            }
            final CompletionStage<?> write = mapOf(first).put("invoice", "of the first holder");
            end.accept(first, election);

            expectMadeBefore(write, read);
        });
    }

    @Test
    void shouldMakeTheWritesOfALeaderWhoseClientCloses() {
        withLeadingClient((client, election) -> client.closeAsync());
    }

    /** The writes wait in the mailbox of the blocked replica, and the session is closed through another node. */
    @ParameterizedTest
    @ValueSource(ints = {0, 300, 900, 2_000})
    void shouldDropTheWritesOfALeaderThatClosesAtABlockedKeeper(final int blockedForMs) {
        THREE.check(simulated -> {
            cluster = simulated.keepOn(1, 2, 3).start().awaitOneRing();
            final TotemicClient first = cluster.client(2, 3, 1).totemic();
            final TotemicClient next = cluster.client(1).totemic();
            final Election election = first.election(NAME);
            cluster.runUntil(election::isLeader, LONG).await(mapOf(first).put("invoice", "old"), LONG);
            final Election heir = next.election(NAME);
            cluster.runFor(Duration.ofSeconds(1)).blockReplicas(2).runFor(Duration.ofMillis(blockedForMs));

            if (election.isLeader()) {
                mapOf(first).put("invoice", "of the first holder");
            }
            first.closeAsync();
            cluster.runUntil(heir::isLeader, LONG).await(mapOf(next).put("invoice", "of the heir"), LONG);
            cluster.heal().runFor(Duration.ofSeconds(5));

            assertThat(cluster.await(invoiceIn(mapOf(next)), LONG)).contains("of the heir");
        });
    }

    @Test
    void shouldMakeTheWritesOfAClientThatResigns() {
        withLeadingClient((client, election) -> election.resign());
    }

    @Test
    void shouldMakeTheWritesOfAClientThatClosesItsElection() {
        withLeadingClient((client, election) -> election.close());
    }

    @Test
    void shouldMakeAJobOfAnotherThreadAlthoughALockIsReleasedDuringACut() {
        THREE.check(simulated -> {
            cluster = simulated.keepOn(1, 2, 3).start().awaitOneRing();
            final SimulatedClient client = cluster.client(1, 2, 3);
            final WorkQueue<String> mails = client.totemic().queue("mails", String.class);
            cluster.await(mails.put("first"), LONG);
            final Locks.Held lock =
                    (Locks.Held) cluster.await(client.totemic().acquire(NAME, LockTable.Mode.EXCLUSIVE, null), LONG);

            client.cutOff();
            final CompletionStage<?> put = mails.put("of another thread");
            lock.close();
            cluster.runFor(Duration.ofSeconds(6));
            client.heal();

            cluster.await(put, LONG);
            assertThat(cluster.await(mails.counts(), LONG).ready()).isEqualTo(2);
        });
    }

    private ServicePerNode<ReplicatedMap<String, String>> startNodes(final SimulatedCluster simulated) {
        cluster = simulated;
        final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "books", MapSettings.ofDurable(String.class, String.class)));
        cluster.start().await(maps.on(1).put("invoice", "old"), LONG);
        return maps;
    }

    private void withLeadingNode(final Consumer<Election> end) {
        THREE.check(simulated -> {
            final ServicePerNode<ReplicatedMap<String, String>> maps = startNodes(simulated);
            final Election election = LeaderElection.open(cluster.totemic(1), NAME);
            final CompletableFuture<Optional<String>> read = new CompletableFuture<>();
            cluster.runFor(Duration.ofSeconds(1));
            LeaderElection.open(cluster.totemic(2), NAME, reading(maps.on(2), read));
            cluster.runUntil(election::isLeader, LONG).runFor(Duration.ofSeconds(1));

            final CompletionStage<?> write = writeLate(maps.on(1));
            end.accept(election);

            expectMadeBefore(write, read);
        });
    }

    @Test
    void shouldMakeTheWritesOfANodeThatResigns() {
        withLeadingNode(Election::resign);
    }

    @Test
    void shouldMakeTheWritesOfANodeThatClosesItsElection() {
        withLeadingNode(Election::close);
    }

    @Test
    void shouldMakeTheWritesOfANodeThatLeaves() {
        withLeadingNode(election -> cluster.leave(1));
    }

    /** Node 1 holds a lock for which node 2 waits. The test gets what node 2 reads first. */
    private void withHoldingNode(
            final Function<ReplicatedMap<String, String>, CompletionStage<?>> write,
            final BiConsumer<CompletionStage<?>, CompletionStage<Optional<String>>> expectation) {
        THREE.check(simulated -> {
            final ServicePerNode<Locks> locks = simulated.openOnEach(node -> Locks.open(node, "locks"));
            final ServicePerNode<ReplicatedMap<String, String>> maps = startNodes(simulated);
            final var held =
                    (Locks.Held) cluster.await(locks.on(1).acquire(NAME, LockTable.Mode.EXCLUSIVE, LONG), LONG);
            final CompletionStage<Optional<String>> read = locks.on(2)
                    .acquire(NAME, LockTable.Mode.EXCLUSIVE, LONG)
                    .thenCompose(next -> invoiceIn(maps.on(2)));
            cluster.runFor(Duration.ofSeconds(1));

            final CompletionStage<?> open = write.apply(maps.on(1));
            held.close();

            expectation.accept(open, read);
        });
    }

    @Test
    void shouldMakeTheWritesOfAHolderThatDoesNotWaitForThem() {
        withHoldingNode(EndOfTermTest::writeLate, this::expectMadeBefore);
    }

    @Test
    void shouldGiveUpAWriteToAMapThatDoesNotServeAndPassTheLockOn() {
        final MapSettings<String, String> settings = MapSettings.ofInMemory(String.class, String.class);
        withHoldingNode(
                any -> ReplicatedMap.open(cluster.totemic(1), "new", settings).put("key", ""), (write, read) -> {
                    assertThat(cluster.await(read, Duration.ofSeconds(6))).contains("old");
                    ReplicatedMap.open(cluster.totemic(2), "new", settings);
                    ReplicatedMap.open(cluster.totemic(3), "new", settings);
                    final Throwable thrown = cluster.await(write.handle((done, failure) -> failure), LONG);
                    assertThat(thrown).hasMessageContaining("NOT_READY");
                });
    }
}
