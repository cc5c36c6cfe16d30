/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.LockCall;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.gateway.Gateway;
import io.totemic.lock.Election;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.map.EncodedKey;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.map.data.Bytes;
import io.totemic.map.engine.MapType;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.keeper.KeptCluster;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Clients in virtual time. Nodes 2 and 3 are keepers, and node 1 is an application. */
@Tag("full")
@Tag("virtual")
final class SimulatedClientsTest {
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private SimulatedCluster cluster;
    private ReplicatedMap<String, String> ofNode;
    private Locks locks;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(2, 3).start().awaitOneRing();
        ofNode = ReplicatedMap.open(cluster.totemic(1), "it", KeptCluster.DURABLE);
        locks = Locks.open(cluster.totemic(1), LockEngine.DEFAULT_TABLE);
        cluster.runFor(A_WHILE);
    }

    private <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, A_WHILE);
    }

    private static SharedMap<String, String> mapOf(final SimulatedClient client) {
        return client.totemic().map("it", String.class, String.class);
    }

    private Locks.Held lock(final SimulatedClient client) {
        return (Locks.Held) await(client.totemic().acquire("a", Mode.EXCLUSIVE, null));
    }

    private CompletableFuture<Locks.Attempt> successor() {
        return locks.acquire("a", Mode.EXCLUSIVE, null).toCompletableFuture();
    }

    @SimulatedTest(seeds = 2)
    void shouldNotFreeTheLockOfALivingClientByALastWill(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(2);
        final Locks.Held held = lock(client);
        final var successor = successor();

        client.cutOff();
        cluster.kill(2).runFor(Duration.ofMillis(300));
        assertThat(held.isHeld()).isTrue();
        await(held.whenSuspended());

        assertThat(successor).isNotDone();
        assertThat(((Locks.Held) await(successor)).token()).isGreaterThan(held.token());
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepItsLockThroughTheEndOfAnotherNodeAndAShortPause(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(2, 3);
        final Locks.Held held = lock(client);
        final var successor = successor();

        cluster.kill(3).runFor(A_WHILE);
        assertThat(held.whenSuspended()).isNotDone();
        client.pause(Duration.ofSeconds(6));
        cluster.runFor(Duration.ofSeconds(3));
        assertThat(held.isHeld()).isFalse();
        cluster.runUntil(held::isHeld, A_WHILE);
        assertThat(successor).isNotDone();

        client.pause(Duration.ofSeconds(12));
        await(successor);
        await(held.whenLost());
    }

    @SimulatedTest(seeds = 2)
    void shouldEndOnlyItsOwnEphemeralEntries(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1);
        final SharedMap<String, String> neighbour = mapOf(cluster.client(1));
        final SharedMap<String, String> far = mapOf(cluster.client(2));
        for (final String key : List.of("own", "kept ttl", "node", "neighbour", "touched", "far")) {
            await(mapOf(client).put(key, "x", Lifetime.EPHEMERAL));
        }
        await(far.write(List.of(Write.put("kept ttl", "y").keepingTtl(), Write.touch("far", Lifetime.FOREVER))));
        await(ofNode.put("node", "y", Lifetime.EPHEMERAL));
        await(neighbour.put("neighbour", "y", Lifetime.EPHEMERAL));
        await(neighbour.write(List.of(Write.touch("touched", Lifetime.EPHEMERAL))));

        await(client.totemic().closeAsync());
        cluster.runFor(SOON);

        assertThat(ofNode.local().keys()).containsExactlyInAnyOrder("node", "neighbour", "touched", "far");
    }

    @SimulatedTest(seeds = 1)
    void shouldReadManyPagesAtOneMoment(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(2).delay(Duration.ofMillis(50));
        IntStream.range(0, 8).forEach(i -> await(ofNode.put("m" + i, "x".repeat(150_000))));

        final var read = mapOf(client).read().toCompletableFuture();
        for (int i = 0; !read.isDone(); i++) {
            await(ofNode.write(List.of(Write.put("a", "v" + i), Write.put("z", "v" + i))));
        }

        assertThat(read.join().size()).isEqualTo(10);
        assertThat(read.join().get("a")).isEqualTo(read.join().get("z"));
    }

    @SimulatedTest(seeds = 2)
    void shouldWatchOnAnotherNodeAndNotBringADestroyedMapBack(final SimulatedCluster given) {
        start(given);
        final SharedMap<String, String> map = mapOf(cluster.client(2, 3));
        final List<String> told = new ArrayList<>();
        map.watch("a", entry -> told.add(entry.map(Entry::value).orElse("none")));

        cluster.runFor(SOON).kill(2).await(ofNode.put("a", "missed"), A_WHILE);
        cluster.start(2).runFor(A_WHILE);
        await(ofNode.remove("a"));
        cluster.runFor(Duration.ofMillis(200));
        assertThat(told).containsExactly("none", "missed", "none");

        await(mapOf(cluster.client(2)).destroy());
        assertThat(await(map.get("a").<Throwable>handle((entry, failure) -> failure)))
                .hasMessageContaining("was destroyed");
    }

    @SimulatedTest(seeds = 1)
    void shouldElectAmongNodesAndClients(final SimulatedCluster given) {
        start(given);
        final Election first = cluster.client(1).totemic().election("chief");
        cluster.runUntil(first::isLeader, A_WHILE);
        final Election second = LeaderElection.open(cluster.totemic(1), "chief");
        cluster.runFor(A_WHILE);
        assertThat(second.isLeader()).isFalse();

        first.resign();
        cluster.runUntil(second::isLeader, SOON);
        second.close();

        cluster.runUntil(first::isLeader, SOON);
    }

    @SimulatedTest(seeds = 1)
    void shouldBoundSessionsWatchesAndLocks(final SimulatedCluster given) {
        start(given);
        final Gateway gateway = new Gateway(cluster.totemic(1), Optional.empty());
        final List<Answer> sessions =
                await(gateway.call(Collections.nCopies(2_049, new SessionCall.OpenSession(Call.VERSION, null, null))));
        final String session = ((Answer.SessionOpened) sessions.get(0)).session();
        final EncodedKey key = EncodedKey.exactly(Bytes.of(new byte[1]));

        assertOnlyLastIsFull(sessions);
        assertOnlyLastIsFull(await(gateway.call(IntStream.rangeClosed(0, Limits.WATCHES_IN_SESSION_MAX)
                .<Call>mapToObj(id -> new MapCall.Watch(session, id, "it", key, false))
                .toList())));
        assertOnlyLastIsFull(await(gateway.call(IntStream.rangeClosed(0, Limits.LOCKS_IN_SESSION_MAX)
                .<Call>mapToObj(id -> new LockCall.Acquire(session, id, "a", null, false, null, 0L))
                .toList())));

        assertThat(await(successor())).isInstanceOf(Locks.Held.class);
        assertThat(await(gateway.call(List.of(new SessionCall.OpenSession(Call.VERSION, null, null)))))
                .hasOnlyElementsOfType(Answer.SessionOpened.class);
    }

    @SimulatedTest(seeds = 1)
    void shouldNotLetAQueuedWriteOvertakeAnUnknownOne(final SimulatedCluster given) {
        start(given);
        final SharedMap<String, String> map = mapOf(cluster.client(2, 3));
        await(map.put("a", "0"));

        // The writes cannot be repeated anywhere before their timeout.
        cluster.all().forEach(node -> cluster.pause(node.value(), Duration.ofMinutes(1)));
        final var first = map.put("a", "1").<Throwable>handle((version, failure) -> failure);
        final var second = map.put("a", "2").<Throwable>handle((version, failure) -> failure);

        assertThat(cluster.await(first, Duration.ofSeconds(50))).hasMessageContaining("UNKNOWN");
        assertThat(await(second)).hasMessageContainingAll("NOT_READY", "overtaken");
    }

    @SimulatedTest(seeds = 1)
    void shouldAnswerManyLongReadsInOneBatch(final SimulatedCluster given) {
        start(given);
        await(ofNode.write(
                IntStream.range(0, 2_000).mapToObj(i -> Write.put("k" + i, "")).toList()));
        final SharedMap<String, String> map = mapOf(cluster.client(2));

        assertThat(Stream.generate(map::read).limit(20).toList())
                .allMatch(read -> await(read).size() == 2_000);
    }

    @SimulatedTest(seeds = 2)
    void shouldLearnOfAChangeWhoseHeartbeatWasLost(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(2);
        final Locks.Held held = lock(client);
        final List<String> told = new ArrayList<>();
        mapOf(client).watch("a", entry -> told.add(entry.map(Entry::value).orElse("none")));
        cluster.runFor(SOON);

        client.cutOff();
        await(ofNode.put("a", "missed"));
        cluster.runFor(Duration.ofMillis(200));
        client.heal();
        cluster.runFor(A_WHILE);

        assertThat(told).containsExactly("none", "missed");
        assertThat(held.isHeld()).as("the session has lasted").isTrue();
    }

    @SimulatedTest(seeds = 2)
    void shouldOutwaitALeaseThatAllNodesHaveForgotten(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(2);
        final Locks.Held held = lock(client);

        client.cutOff();
        cluster.kill(1, 2, 3).start(1, 2, 3).awaitOneRing();
        assertThat(held.isHeld()).isTrue();

        assertThat(lock(cluster.client(3)).token()).isGreaterThan(held.token());
        assertThat(held.isHeld()).isFalse();
    }

    /** Found by seed 2915300096 of the history "clients": an ephemeral entry outlived its session. */
    @SimulatedTest(seeds = 4)
    void shouldNotLetAnOrderedReadOvertakeAWriteThatIsRepeated(final SimulatedCluster given) {
        start(given);
        final OpenState map = NodeServices.of(cluster.totemic(1))
                .openStates()
                .find(KeptCluster.MAP, OpenState.class)
                .orElseThrow();
        final ClientRequests requests = new MapType().requests(null).orElseThrow();
        final MapCall.Count count = new MapCall.Count("unused", false, null, null);

        final Map<CompletionStage<Place>, CompletionStage<? extends Answer>> readsAfterWrites = new LinkedHashMap<>();

        // The node sends the calls that it finds on waking up, before it hears that its ring has ended.
        cluster.pause(1, Duration.ofSeconds(cluster.seed() * 3));
        for (int call = 0; call < 100; call++) {
            readsAfterWrites.put(
                    ofNode.put("a", "b"),
                    requests.make(count, map, ClientRequests.Session.NONE).answer());
            cluster.runFor(Duration.ofMillis(130));
        }

        readsAfterWrites.forEach((write, read) ->
                assertThat(((Answer.Entries) await(read)).version()).isGreaterThanOrEqualTo(await(write)));
    }

    private static void assertOnlyLastIsFull(final List<Answer> answers) {
        assertThat(answers.subList(0, answers.size() - 1)).noneMatch(Answer.NotDone.class::isInstance);
        assertThat(((Answer.NotDone) answers.get(answers.size() - 1)).reason()).isEqualTo(Reason.FULL);
    }

    @SimulatedTest(seeds = 1, nodes = 1)
    void shouldRefuseLocksOnASoleNodeThatWouldNotWaitForThem(final SimulatedCluster given) {
        cluster = given.keepOn(1).start().awaitOneRing();

        assertThat(await(cluster.client()
                        .totemic()
                        .acquire("a", Mode.SHARED, null)
                        .<Throwable>handle((held, failure) -> failure)))
                .hasMessageContaining(ProxyLock.EXPECTED);
    }

    @SimulatedTest(seeds = 1, nodes = 1)
    void shouldAgreeOnTheLatestVersionThatBothSidesSpeak(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing().runFor(A_WHILE);
        final Gateway gateway = new Gateway(cluster.totemic(1), Optional.empty());
        cluster.runFor(SOON);

        assertThat(await(gateway.call(List.of(
                        new SessionCall.OpenSession(1, null, null),
                        new SessionCall.OpenSession(99, null, null),
                        new SessionCall.OpenSession(null, null, null)))))
                .extracting(answer -> ((Answer.SessionOpened) answer).version())
                .containsExactly(1, Call.VERSION, Call.VERSION);
    }
}
