/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.TotemicNode;
import io.totemic.config.ClusterConfig;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Held;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.NodeView;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** What the failure of one host costs the others, at the default timers of three nodes. */
@Tag("full")
@Tag("virtual")
final class SilentHostTest {

    private static final String TOKEN = "token: 3650";
    private static final String SILENCE = "totemic.silence: 900";
    private static final long HOLD_MS = 685;
    private static final long TAKEOVER_MS = 3650 + 4380 + HOLD_MS;
    private static final Duration A_WHILE = Duration.ofSeconds(20);

    private final Set<Integer> instances = new TreeSet<>();
    private int starts;
    private SimulatedCluster cluster;
    private ServicePerNode<Locks> locks;
    private Held healthy;
    private CompletionStage<Locks.Attempt> successor;
    private Duration faultAt;

    /** Node 1 runs a singleton and holds a lock. Node 3 holds another one, for which node 2 waits. */
    private void start(final SimulatedCluster given) {
        cluster = given;
        instances.clear();
        starts = 0;
        locks = cluster.openOnEach(node -> Locks.open(node, "it"));
        cluster.start().awaitOneRing().spawn(1, "singleton", this::singleton);
        cluster.runUntil(() -> starts > 0, A_WHILE)
                .all()
                .minus(NodeId.of(1))
                .forEach(node -> cluster.spawn(node.value(), "singleton", this::singleton));
        healthy = (Held) cluster.await(acquire(1, "healthy"), A_WHILE);
        assertThat(cluster.await(acquire(3, "moving"), A_WHILE)).isInstanceOf(Held.class);
        successor = acquire(2, "moving");
        faultAt = cluster.runFor(Duration.ofMillis(3000L + cluster.random().nextInt(1000)))
                .now();
    }

    private Behavior<ClusterSingleton.Command<String>> singleton(final TotemicNode node) {
        return ClusterSingleton.create(node, "it", () -> {
            starts++;
            instances.add(node.self().value());
            return Behaviors.receive(String.class)
                    .onSignal(PostStop.class, signal -> {
                        instances.remove(node.self().value());
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private CompletionStage<Locks.Attempt> acquire(final int node, final String key) {
        return locks.on(node).acquire(key, LockTable.Mode.EXCLUSIVE, Duration.ofHours(1));
    }

    private long msUntilRing(final int... members) {
        return cluster.awaitRing(A_WHILE, members).now().minus(faultAt).toMillis();
    }

    private long msUntilLockMoves() {
        assertThat(cluster.await(successor, A_WHILE)).isInstanceOf(Held.class);
        return cluster.now().minus(faultAt).toMillis();
    }

    private void expectSameRingFor(final Duration time) {
        final NodeView before = cluster.view(1);
        final Duration end = cluster.now().plus(time);
        cluster.runUntil(
                () -> !cluster.view(1).equals(before) || cluster.now().compareTo(end) >= 0, time.multipliedBy(2));
        assertThat(cluster.view(1)).isEqualTo(before);
    }

    private void expectHealthyHoldersToHaveContinued() {
        cluster.heal().start().awaitOneRing(A_WHILE).runFor(Duration.ofSeconds(1));
        assertThat(starts).isOne();
        assertThat(instances).containsExactly(1);
        assertThat(healthy.whenSuspended().toCompletableFuture()).isNotDone();
        assertThat(healthy.isHeld()).isTrue();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 3,
            totem = {TOKEN, SILENCE})
    void shouldExcludeANodeThatIsCutOffWithinASecond(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1, 2));

        assertThat(msUntilRing(1, 2)).isBetween(800L, 1000L);
        cluster.expectNotQuorate(3);
        assertThat(msUntilLockMoves()).isBetween(1800L, 2000L);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(nodes = 3, seeds = 3, totem = TOKEN)
    void shouldKeepTheTimersAndTheMarginWithoutSilence(final SimulatedCluster given) {
        start(given);
        cluster.await(acquire(1, "wakes the ring"), A_WHILE);
        faultAt = cluster.now();

        expectLockToMoveAfterCut(TAKEOVER_MS);
    }

    /** The token rests at node 1, which passes it to node 2 after the cut. Node 2 must assume that node 3 got it. */
    @SimulatedTest(nodes = 3, seeds = 5, totem = TOKEN)
    void shouldCountFromTheNextPassOfARestingToken(final SimulatedCluster given) {
        start(given);
        cluster.await(acquire(1, "keeps the token"), A_WHILE);
        faultAt = cluster.runFor(Duration.ofMillis(3000 + cluster.seed() * HOLD_MS / 5))
                .now();

        expectLockToMoveAfterCut(HOLD_MS + TAKEOVER_MS);
    }

    private void expectLockToMoveAfterCut(final long withinMs) {
        cluster.partition(nodes(1, 2)).runUntil(() -> !cluster.view(3).isQuorate(), A_WHILE);
        final long noticedMs = cluster.now().minus(faultAt).toMillis();

        assertThat(cluster.runFor(Duration.ofSeconds(2)).view(1).isQuorate()).isFalse();
        assertThat(healthy.isHeld()).as("while the ring is formed").isTrue();
        assertThat(msUntilRing(1, 2)).isGreaterThan(7300);
        assertThat(msUntilLockMoves()).isBetween(noticedMs + 4380, withinMs + 50);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(nodes = 3, seeds = 3, totem = TOKEN)
    void shouldContinueWhenAHostRestartsWithoutALastWill(final SimulatedCluster given) {
        start(given);
        cluster.crash(3)
                .runFor(Duration.ofMillis(cluster.random().nextInt(6000)))
                .start(3);

        assertThat(msUntilLockMoves()).isLessThan(9000);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(nodes = 3, seeds = 2, totem = TOKEN)
    void shouldLearnOfALastWillFromAnotherMember(final SimulatedCluster given) {
        start(given);
        cluster.cut(nodes(3), nodes(2)).kill(3);

        assertThat(msUntilLockMoves()).isLessThan(300);
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, SILENCE})
    void shouldTolerateAShortPauseAndReadmitAfterALongOne(final SimulatedCluster given) {
        start(given);
        cluster.pause(3, Duration.ofMillis(700));
        expectSameRingFor(Duration.ofSeconds(2));

        faultAt = cluster.pause(3, Duration.ofSeconds(2)).now();
        assertThat(msUntilRing(1, 2)).isLessThan(1000);
        assertThat(msUntilLockMoves()).isBetween(1800L, 2000L);
        assertThat(msUntilRing(1, 2, 3)).isLessThan(3500);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 3,
            totem = {TOKEN, SILENCE})
    void shouldExcludeNobodyWhenAllFreeze(final SimulatedCluster given) {
        start(given);
        cluster.all().forEach(node -> cluster.pause(node.value(), Duration.ofSeconds(2)));
        cluster.runFor(Duration.ofSeconds(6)).expectMembers(cluster.all(), 1, 2, 3);

        assertThat(successor.toCompletableFuture()).isNotDone();
        assertThat(healthy.isHeld()).isTrue();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 6,
            totem = {TOKEN, SILENCE})
    void shouldKeepOneEndOfABrokenLinkOut(final SimulatedCluster given) {
        start(given);
        switch ((int) (cluster.seed() % 3)) {
            case 0 -> cluster.cut(nodes(2), nodes(3)).cut(nodes(3), nodes(2));
            case 1 -> cluster.cut(nodes(3), nodes(1));
            default -> cluster.cut(nodes(1, 2), nodes(3));
        }

        assertThat(msUntilRing(1, 2)).isLessThan(1500);
        assertThat(msUntilLockMoves()).isLessThan(2500);
        expectSameRingFor(A_WHILE);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(nodes = 3, seeds = 3, totem = TOKEN)
    void shouldNotWaitForPromisesAfterABrokenLinkWithoutSilence(final SimulatedCluster given) {
        start(given);
        cluster.cut(nodes(2), nodes(3)).cut(nodes(3), nodes(2));

        cluster.runUntil(() -> cluster.view(1).members().size() == 2, Duration.ofMillis(8800));
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 4,
            totem = {TOKEN, SILENCE})
    void shouldExcludeASecondNodeThatFailsWhileTheRingIsFormed(final SimulatedCluster given) {
        start(given);
        cluster.crash(3).runUntil(() -> !cluster.view(1).isQuorate(), A_WHILE);
        cluster.runFor(Duration.ofNanos(cluster.random().nextInt(20_000_000))).crash(5);

        assertThat(msUntilRing(1, 2, 4)).isLessThan(2000);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, SILENCE})
    void shouldKeepOutANodeWhileItStalls(final SimulatedCluster given) {
        start(given);
        stall(10);
        cluster.expectMembers(nodes(1, 2), 1, 2);
        final NodeView without = cluster.view(1);
        stall(20);

        assertThat(cluster.view(1)).isEqualTo(without);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, SILENCE})
    void shouldReadmitAStallingNodeThatQuorumNeeds(final SimulatedCluster given) {
        start(given);
        stall(15);
        cluster.expectMembers(nodes(1, 2), 1, 2).kill(2);
        stall(6);

        cluster.expectMembers(nodes(1, 3), 1, 3).expectQuorate(1, 3);
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {"token: 700", "token_coefficient: 0", "totemic.silence: 600"})
    void shouldAwaitANodeWhoseBanIsProlonged(final SimulatedCluster given) {
        start(given);
        stall(12);
        cluster.expectMembers(nodes(1, 2), 1, 2);

        cluster.awaitOneRing().expectMembers(nodes(1, 2, 3), 1, 2, 3);
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, SILENCE})
    void shouldKeepAMemberThatAReturningNodeDoesNotHear(final SimulatedCluster given) {
        given.start().awaitOneRing().kill(1).awaitRing(A_WHILE, 2, 3);
        given.cut(nodes(3), nodes(1));

        given.start(1);
        for (int ms = 0; ms < 10_000; ms += 50) {
            given.runFor(Duration.ofMillis(50)).expectMembers(nodes(2, 3), 2, 3);
        }
    }

    /** Node 3 returns while the others form their ring, or finds the JOINs that have excluded it. */
    @SimulatedTest(
            nodes = 3,
            seeds = 24,
            totem = {TOKEN, SILENCE})
    void shouldNotDisturbTheOthersAfterAPauseOfAboutTheSilence(final SimulatedCluster given) {
        start(given);
        cluster.pause(3, Duration.ofMillis(830 + cluster.seed() * 12));
        int pendingMs = 0;
        for (int ms = 0; ms < 6000; ms += 10) {
            pendingMs += cluster.runFor(Duration.ofMillis(10)).view(1).isQuorate() ? 0 : 10;
        }

        // In seed 4, node 3 asks for a promise while the others are already forming a ring without it.
        assertThat(pendingMs).isLessThan(cluster.seed() == 4 ? 400 : 1000);
        expectHealthyHoldersToHaveContinued();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, "totemic.silence: 3000"})
    void shouldTolerateLongerStallsWithALongerSilence(final SimulatedCluster given) {
        start(given);
        final NodeView before = cluster.view(1);
        stall(15);

        assertThat(cluster.view(1)).isEqualTo(before);
    }

    /** A token that has waited through the pause looks new, but renews no lease. */
    @SimulatedTest(nodes = 3, seeds = 8, totem = TOKEN)
    void shouldLeaveAHolderItsMarginIfItIsCutOffDuringAPause(final SimulatedCluster given) {
        start(given);
        cluster.pause(3, Duration.ofSeconds(3)).runFor(Duration.ofSeconds(2)).partition(nodes(1, 2));
        cluster.runUntil(() -> !cluster.view(3).isQuorate(), A_WHILE);
        final long noticedMs = cluster.now().minus(faultAt).toMillis();

        assertThat(msUntilLockMoves()).isGreaterThan(noticedMs + 4380);
    }

    private void stall(final int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.pause(3, Duration.ofMillis(300)).runFor(Duration.ofSeconds(1));
        }
    }

    @SimulatedTest(nodes = 3, seeds = 2, totem = TOKEN)
    void shouldWatchOnlyWhenAllMembersHaveSetSilence(final SimulatedCluster given) {
        start(given);
        final ClusterConfig watching = new ClusterSettings(
                        3, new TreeMap<>(Map.of("token", "3650", Scenario.SILENCE, "900")), false)
                .cluster();
        NodeServices.of(cluster.totemic(1)).reconfigure(watching);
        NodeServices.of(cluster.totemic(2)).reconfigure(watching);
        cluster.runFor(Duration.ofSeconds(1)).pause(3, Duration.ofSeconds(2));
        expectSameRingFor(Duration.ofSeconds(5));

        NodeServices.of(cluster.totemic(3)).reconfigure(watching);
        faultAt = cluster.runFor(Duration.ofSeconds(9)).crash(3).now();
        assertThat(msUntilLockMoves()).isLessThan(2000);
        expectHealthyHoldersToHaveContinued();
    }
}
