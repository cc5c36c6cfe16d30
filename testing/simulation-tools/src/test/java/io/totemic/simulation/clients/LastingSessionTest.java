/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.StateName;
import io.totemic.lock.Election;
import io.totemic.lock.Leader;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The sessions of clients outlive their keepers. */
@Tag("full")
@Tag("virtual")
final class LastingSessionTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final Duration STEP = Duration.ofMillis(20);

    private SimulatedCluster cluster;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3).start().awaitOneRing().runFor(SOON);
    }

    private <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, A_WHILE);
    }

    private static CompletableFuture<Locks.Held> request(final SimulatedClient client) {
        return client.totemic()
                .acquire("a", Mode.EXCLUSIVE, null)
                .thenApply(Locks.Held.class::cast)
                .toCompletableFuture();
    }

    private static SharedMap<String, String> mapOf(final SimulatedClient client) {
        return client.totemic().map("it", String.class, String.class);
    }

    private Election lead(final SimulatedClient client) {
        final Election election = client.totemic().election("chief");
        cluster.runUntil(election::isLeader, A_WHILE);
        return election;
    }

    private void inTurn(final IntConsumer fault) {
        for (int node = 1; node <= 3; node++) {
            fault.accept(node);
            cluster.runFor(Duration.ofSeconds(8)).heal().start().awaitOneRing().runFor(Duration.ofSeconds(5));
        }
    }

    private void restartKillAndCutEachKeeper() {
        inTurn(cluster::leave);
        inTurn(cluster::kill);
        inTurn(node -> cluster.partition(cluster.all().minus(NodeId.of(node))));
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldNeverSuspendALeaderOrAHolderWhileKeepersFailInTurn(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        final Election election = lead(client);
        final Optional<Place> term = election.token();
        final Locks.Held held = await(request(client));
        final Place entry = await(mapOf(client).put("here", "", Lifetime.EPHEMERAL));
        final Set<Optional<Place>> terms = new HashSet<>();
        cluster.every(STEP, () -> terms.add(election.token()));

        restartKillAndCutEachKeeper();

        assertThat(terms).containsExactly(term);
        assertThat(held.whenSuspended()).isNotDone();
        assertThat(await(mapOf(client).get("here")).map(Entry::version)).contains(entry);
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldKeepThePlacesInLine(final SimulatedCluster given) {
        start(given);
        final Locks.Held held = await(request(cluster.client(1, 2, 3)));
        final List<CompletableFuture<Locks.Held>> line = new ArrayList<>();
        for (int first = 3; first >= 1; first--) {
            line.add(request(cluster.client(first, first % 3 + 1, (first + 1) % 3 + 1)));
            cluster.runFor(SOON);
        }

        restartKillAndCutEachKeeper();
        held.close();

        line.forEach(next -> await(next).close());
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldMakeEachWriteOnceAndInOrder(final SimulatedCluster given) {
        start(given);
        final Topic<Integer> topic = cluster.client(1, 2, 3).totemic().topic("numbers", Integer.class);
        final List<Integer> told = new ArrayList<>();
        final List<CompletionStage<Place>> writes = new ArrayList<>();
        final AtomicBoolean isWriting = new AtomicBoolean(true);
        topic.subscribe(From.oldest(), "", (place, key, value) -> told.add(value));
        cluster.every(Duration.ofMillis(70), () -> {
            if (isWriting.get()) {
                writes.add(topic.publish("", writes.size()));
            }
        });

        restartKillAndCutEachKeeper();
        isWriting.set(false);

        assertThat(writes.stream().map(this::await)).isSorted();
        cluster.runFor(SOON);
        assertThat(told).isEqualTo(IntStream.range(0, writes.size()).boxed().toList());
    }

    @SimulatedTest(
            seeds = 3,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldMakeAWriteWithinFourSecondsWhenItsKeeperIsCutOff(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        await(mapOf(client).put("a", "before"));

        cluster.partition(cluster.all().minus(client.node().orElseThrow()));

        assertThat(cluster.await(mapOf(client).put("a", "after"), Duration.ofSeconds(4)))
                .isNotNull();
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldMakeTheOpenWritesOfALeaderThatClosesItsElection(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        final Election election = lead(client);
        final CompletionStage<Place> write = mapOf(client).put("of another thread", "");

        election.close();

        assertThat(await(write)).isNotNull();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldMakeAnOpenWriteAlthoughAMoveInterruptsARelease(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        await(mapOf(client).put("first", ""));
        final Locks.Held held = await(request(client));
        cluster.pause(client.node().orElseThrow().value(), Duration.ofSeconds(5));
        final CompletionStage<Place> write = mapOf(client).put("of another thread", "");

        held.close();

        assertThat(await(write)).isNotNull();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldBeginALongJobOnlyOnce(final SimulatedCluster given) {
        start(given);
        final CompletableFuture<Void> work = new CompletableFuture<>();
        final List<Job<String>> begun = new ArrayList<>();
        final List<WorkQueue<String>> queues = Stream.generate(
                        () -> cluster.client(1, 2, 3).totemic().queue("jobs", String.class))
                .limit(2)
                .toList();
        queues.forEach(queue -> queue.consumeAsync(2, Redelivery.DEFAULT.withAckWait(Duration.ofHours(1)), job -> {
            begun.add(job);
            return work;
        }));
        await(queues.get(0).put("nightly"));

        restartKillAndCutEachKeeper();
        work.complete(null);
        cluster.runFor(SOON);

        assertThat(begun).hasSize(1);
        assertThat(await(queues.get(0).counts())).isEqualTo(new JobCounts(0, 0, 0, 0));
    }

    /** The node that the client has left still confirms the end of a job that the client has taken along. */
    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldKeepTheSlotOfABusyConsumerThatGoesHome(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3).delay(Duration.ofMillis(200));
        final WorkQueue<String> queue = client.totemic().queue("jobs", String.class);
        final List<CompletionStage<Place>> puts = new ArrayList<>();
        queue.consume(1, Redelivery.RENEWING, job -> puts.add(queue.put("next")));
        await(queue.put("first"));
        await(queue.put("second"));

        for (int round = 0; round < 3; round++) {
            cluster.leave(1).runFor(Duration.ofSeconds(3)).start();
            cluster.runUntil(() -> client.node().equals(Optional.of(NodeId.of(1))), Duration.ofMinutes(5));
            cluster.runFor(Duration.ofSeconds(2));

            final int before = puts.size();
            cluster.runUntil(() -> puts.size() > before, A_WHILE);
        }
    }

    @SimulatedTest(
            seeds = 4,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldOutlastAStallOfThreeSeconds(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        final Locks.Held held = await(request(client));

        for (int stall = 0; stall < 5; stall++) {
            cluster.runFor(Duration.ofMillis(3_000 + cluster.random().nextInt(500)));
            client.pause(Duration.ofSeconds(3));
            cluster.runFor(Duration.ofSeconds(6));
            client.cutOff();
            cluster.runFor(Duration.ofSeconds(3));
            client.heal();
        }
        cluster.runFor(A_WHILE);

        assertThat(held.whenSuspended()).isNotDone();
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldPassTheLockOfADeadClientOnAfterTheTimeoutThatItChose(final SimulatedCluster given) {
        start(given);
        for (final Duration timeout : List.of(Duration.ofSeconds(3), Duration.ofSeconds(40))) {
            final SimulatedClient client = cluster.client(timeout, 1, 2, 3);
            await(request(client));
            final CompletableFuture<Locks.Held> successor = request(cluster.client(2));

            client.kill();

            cluster.runFor(timeout.minus(SOON));
            assertThat(successor).isNotDone();
            // The timeout begins when the node answers the last heartbeat, which it holds back for up to a second.
            cluster.await(successor, Duration.ofMillis(2_200)).close();
        }
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldEndASessionWhoseClientAndKeeperHaveDiedTogether(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        final SimulatedClient other = cluster.client(2);
        await(request(client));
        await(mapOf(client).put("here", "", Lifetime.EPHEMERAL));
        final CompletableFuture<Locks.Held> successor = request(other);

        client.kill();
        cluster.kill(1).runFor(Duration.ofSeconds(9));

        assertThat(successor).isNotDone();
        cluster.await(successor, Duration.ofSeconds(4));
        cluster.runFor(SOON);
        assertThat(await(mapOf(other).get("here"))).isEmpty();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldPassOnTheLockOfASlowClientThatNeverReleasesIt(final SimulatedCluster given) {
        start(given);
        final SimulatedClient slow = cluster.client(1, 2, 3);
        final Locks.Held held = await(request(slow));
        final CompletableFuture<Locks.Held> successor = request(cluster.client(2));

        slow.delay(Duration.ofSeconds(3));
        cluster.await(held.whenLost(), Duration.ofMinutes(1));
        slow.heal();

        cluster.runFor(Duration.ofMillis(4_900));
        assertThat(successor).as("the holder has its time to stop").isNotDone();
        cluster.await(successor, Duration.ofSeconds(1));
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldHaveALeaderMostOfTheTimeBesideASlowClient(final SimulatedCluster given) {
        start(given);
        for (final int delayMs : List.of(500, 1_200, 2_500, 4_000)) {
            final SimulatedClient slow = cluster.client(3, 1, 2);
            final Election first = lead(slow);
            final Election healthy = cluster.client(1, 2, 3).totemic().election("chief");
            cluster.runFor(SOON);
            slow.delay(Duration.ofMillis(delayMs));
            Duration leaderless = Duration.ZERO;

            for (int step = 0; step < 3_000; step++) {
                cluster.runFor(STEP);
                leaderless = first.isLeader() || healthy.isLeader() ? leaderless : leaderless.plus(STEP);
            }

            assertThat(leaderless).as("with delays of up to %d ms", delayMs).isLessThan(Duration.ofSeconds(15));
            slow.heal();
            first.close();
            healthy.close();
        }
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldDeposeAClientThatPausesAgainAndAgain(final SimulatedCluster given) {
        start(given);
        final SimulatedClient pausing = cluster.client(1, 2, 3);
        lead(pausing);
        final Election healthy = cluster.client(2).totemic().election("chief");

        cluster.every(Duration.ofMillis(7_100), () -> pausing.pause(Duration.ofSeconds(7)));

        cluster.runUntil(healthy::isLeader, Duration.ofSeconds(30));
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldLeaveAKeeperWhoseDiskIsFull(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(3, 1, 2);
        cluster.runFor(SOON).host(3).fillDisk();

        await(mapOf(client).put("a", "b"));

        assertThat(client.node()).isNotEqualTo(Optional.of(NodeId.of(3)));
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldLeaveAKeeperWhoseReplicasAreBlocked(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(3, 1, 2);
        await(mapOf(client).put("a", "b"));
        await(request(client)).close();

        cluster.blockReplicas(3);

        await(mapOf(client).put("a", "c"));
        await(request(client));
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldSpreadOutAgainAfterARollingRestart(final SimulatedCluster given) {
        start(given);
        final List<SimulatedClient> clients =
                List.of(cluster.client(1, 2, 3), cluster.client(2, 3, 1), cluster.client(3, 1, 2));

        inTurn(cluster::leave);
        cluster.runFor(Duration.ofMinutes(2));

        assertThat(clients)
                .extracting(client -> client.node().orElseThrow().value())
                .containsExactly(1, 2, 3);
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldTellWhoLeadsAndWhatItHasPublished(final SimulatedCluster given) {
        start(given);
        final TotemicClient observer = cluster.client(2, 3).totemic();
        final SimulatedClient candidate = cluster.client(1, 3);
        assertThat(await(observer.leaderOfAsync("chief"))).isEmpty();
        final Election election = lead(candidate);

        election.publish("10.0.0.7:8080");
        cluster.runFor(SOON).kill(1).runFor(A_WHILE);

        assertThat(await(observer.leaderOfAsync("chief")))
                .contains(new Leader(
                        candidate.totemic().name(), election.token().orElseThrow(), Optional.of("10.0.0.7:8080")));
        election.close();
        cluster.runFor(SOON);
        assertThat(await(observer.leaderOfAsync("chief"))).isEmpty();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldOutwaitTheLeaseOfASessionThatAnOperatorEnds(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        final Locks.Held held = await(request(client));
        final NodeServices elsewhere = NodeServices.of(cluster.totemic(2));
        final long key = elsewhere
                .registry()
                .guests()
                .get(StateName.LOCKS.group())
                .get(0)
                .key();
        final CompletableFuture<Locks.Held> successor = request(cluster.client(3));
        final CompletableFuture<Boolean> wasStillHeld = successor.thenApply(any -> held.isHeld());
        final var revoke = new GuestRequest.Revoke(key, new CompletableFuture<>());
        client.cutOff();

        elsewhere
                .openStates()
                .find(StateName.LOCKS.group(), OpenState.class)
                .orElseThrow()
                .host(revoke);

        assertThat(await(revoke.isConfirmed())).isTrue();
        cluster.runFor(SOON);
        client.heal();
        await(held.whenLost());
        assertThat(held.trouble().orElseThrow()).contains("operator");
        assertThat(await(wasStillHeld)).isFalse();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldBeginAMapAQueueAndATopicWhileAKeeperIsDown(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1);
        cluster.runFor(Duration.ofSeconds(3)).kill(3).runFor(Duration.ofSeconds(3));

        await(mapOf(client).put("a", "b"));
        await(client.totemic().queue("jobs", String.class).put("a"));
        await(client.totemic().topic("events", String.class).publish("", "a"));

        cluster.start(3).awaitOneRing().runFor(Duration.ofSeconds(5)).kill(1);
        assertThat(await(mapOf(cluster.client(3)).get("a"))).isPresent();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldNotBeginAMapAnewWithAKeeperThatHasLostItsDisk(final SimulatedCluster given) {
        start(given);
        cluster.runFor(Duration.ofSeconds(3)).kill(3).runFor(Duration.ofSeconds(3));
        await(mapOf(cluster.client(1)).put("a", "b"));

        cluster.kill(1, 2).loseDisk(2).start(2, 3);

        assertThatThrownBy(() -> cluster.await(mapOf(cluster.client(3)).get("a"), Duration.ofMinutes(1)))
                .hasRootCauseInstanceOf(NotDoneException.class);
        cluster.start(1).awaitOneRing().runFor(Duration.ofSeconds(3));
        assertThat(await(mapOf(cluster.client(3)).get("a"))).isPresent();
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldServeANewMapWithAKeeperThatHasNeverSeenIt(final SimulatedCluster given) {
        start(given);
        cluster.runFor(Duration.ofSeconds(3)).kill(3).runFor(Duration.ofSeconds(3));
        await(mapOf(cluster.client(1)).put("a", "b"));

        cluster.kill(1, 2).start(2, 3);

        assertThat(await(mapOf(cluster.client(3)).get("a"))).isPresent();
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldSayThatNothingIsDestroyedWhileAKeeperIsDown(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1);
        final WorkQueue<String> queue = client.totemic().queue("jobs", String.class);
        final Topic<String> topic = client.totemic().topic("news", String.class);
        await(mapOf(client).put("a", "b"));
        await(queue.put("job"));
        await(topic.publish("", "event"));
        cluster.kill(3).runFor(Duration.ofSeconds(3));

        final List<CompletionStage<?>> calls = List.of(mapOf(client).destroy(), queue.destroy(), topic.destroy());
        cluster.runFor(Duration.ofMinutes(1));

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(() -> await(call))
                        .hasStackTraceContaining("NOT_READY: it must be open on all"));
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldBeginAMapAgainThatWasDestroyedBeforeAKeeperFailed(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1);
        await(mapOf(client).put("a", "b"));
        await(mapOf(client).destroy());

        cluster.runFor(Duration.ofSeconds(3)).kill(3);

        assertThat(await(mapOf(cluster.client(2)).get("a"))).isEmpty();
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldNotMakeAWriteWhoseLockWasReleasedOutOfReach(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1, 2, 3);
        final SimulatedClient other = cluster.client(2);
        await(mapOf(client).put("a", "first"));
        final Locks.Held held = await(request(client));
        client.cutOff();
        cluster.runFor(Duration.ofSeconds(2));
        final CompletionStage<Place> late = mapOf(client).put("a", "late");
        held.close();

        await(request(other));
        await(mapOf(other).put("a", "of the successor"));
        client.heal();

        assertThatThrownBy(() -> await(late)).hasRootCauseInstanceOf(NotDoneException.class);
        assertThat(await(mapOf(other).get("a")).map(Entry::value)).contains("of the successor");
    }

    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldKeepAJobThroughAnAbsenceWithinALongTimeout(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(Duration.ofMinutes(1), 1, 2, 3);
        final WorkQueue<String> queue = client.totemic().queue("jobs", String.class);
        final List<Job<String>> begun = new ArrayList<>();
        queue.consumeAsync(2, Redelivery.DEFAULT.withAckWait(Duration.ofHours(1)), job -> {
            begun.add(job);
            return new CompletableFuture<>();
        });
        await(queue.put("long"));
        cluster.runFor(SOON);

        client.cutOff();
        cluster.runFor(Duration.ofSeconds(45));
        client.heal();
        cluster.runFor(A_WHILE);

        assertThat(begun).hasSize(1);
        assertThat(begun.get(0).whenLost()).isNotDone();
    }

    @SimulatedTest(
            seeds = 8,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldMakeTheWritesOfAClosedMapBeforeThoseOfItsSuccessor(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1).delay(Duration.ofMillis(100));
        final SharedMap<String, String> closed = mapOf(client);
        await(closed.put("a", "first"));

        final CompletionStage<Place> earlier = closed.put("a", "earlier");
        closed.close();
        final CompletionStage<Place> later = mapOf(client).put("a", "later");

        assertThat(await(earlier)).isLessThan(await(later));
    }

    /**
     * Found by seed 448536946417 of the application: the stale replica delivered a finished job under its old token.
     */
    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldNotBringAnOldClaimBackByAForcedRecovery(final SimulatedCluster given) {
        start(given);
        final WorkQueue<String> queue =
                cluster.client(Duration.ofMinutes(1), 1, 2, 3).totemic().queue("jobs", String.class);
        final CompletableFuture<Void> work = new CompletableFuture<>();
        final List<Place> tokens = new ArrayList<>();
        queue.consumeAsync(1, Redelivery.DEFAULT.withAckWait(Duration.ofHours(1)), job -> {
            tokens.add(job.token());
            return work;
        });
        await(queue.put("once"));
        cluster.runFor(SOON).kill(3).runFor(SOON);
        work.complete(null);

        cluster.runFor(SOON)
                .kill(1, 2)
                .loseDisk(1)
                .loseDisk(2)
                .start()
                .awaitOneRing()
                .runFor(Duration.ofSeconds(3));
        assertThat(await(cluster.totemic(3).replicas().forceRecovery("totemic.queue/jobs")))
                .isTrue();
        cluster.runFor(A_WHILE);

        assertThat(tokens).hasSize(2).doesNotHaveDuplicates();
    }

    /** Found by seed 146271325049 of the application: a session that ran out between two rings got a second timeout. */
    @SimulatedTest(
            seeds = 4,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldEndASessionSoonThatRunsOutWhileTheRingChanges(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(1);
        await(request(client));
        final CompletableFuture<Locks.Held> successor = request(cluster.client(2));
        client.kill();
        cluster.runFor(Duration.ofMillis(9_500));

        for (int change = 0; change < 100; change++) {
            final RingId ring = cluster.view(1).ringId();
            NodeServices.of(cluster.totemic(1)).renewRing(ring, ring.seq() + 1);
            cluster.runFor(STEP);
        }

        cluster.await(successor, Duration.ofSeconds(4));
    }

    /** Found by seed 3458517919 of the application: the end of the session was sent once, and the ring dropped it. */
    @SimulatedTest(
            seeds = 4,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldEndTheRequestOfAClientThatClosesWhileTheRingChanges(final SimulatedCluster given) {
        start(given);
        final Locks.Held held = await(request(cluster.client(2)));
        final SimulatedClient waiter = cluster.client(Duration.ofMinutes(1), 1);
        final var _ = request(waiter);
        cluster.runFor(SOON).kill(3).runFor(Duration.ofMillis(10 * (cluster.seed() % 4)));

        waiter.totemic().closeAsync();
        cluster.runFor(Duration.ofSeconds(3));
        held.close();
        final CompletableFuture<Locks.Held> next = request(cluster.client(2));
        cluster.runFor(Duration.ofSeconds(3));

        assertThat(next).isCompleted();
    }
}
