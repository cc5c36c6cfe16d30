/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static io.totemic.lock.LockTable.Mode.SHARED;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Acquire;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.GetState;
import io.totemic.lock.LockTable.Granted;
import io.totemic.lock.LockTable.Lost;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.NotGranted;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.LockTable.Release;
import io.totemic.lock.LockTable.Released;
import io.totemic.lock.LockTable.State;
import io.totemic.lock.LockTable.Suspended;
import io.totemic.lock.LockTable.Wanted;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Role;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

final class LockTableTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final int LOCKS = 5_000;

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldPassEachLockInTurnWithGrowingTokens(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> first = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> second = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        final Probe<Event> other = acquire(cluster, tables, 2, "b", EXCLUSIVE);
        assertThat(first.received()).containsExactly(granted(first), new Wanted("a", EXCLUSIVE));
        assertThat(second.received()).isEmpty();
        assertThat(other.received()).containsExactly(granted(other));

        tables.tell(1, new Release("a", first.ref()));
        cluster.runFor(SOON);

        assertThat(first.last()).isEqualTo(new Released("a"));
        assertThat(granted(second).token()).isGreaterThan(granted(first).token());
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldLetReadersInTogetherButNotPastAWaitingWriter(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> reader = acquire(cluster, tables, 1, "a", SHARED);
        final Probe<Event> together = acquire(cluster, tables, 2, "a", SHARED);
        final Probe<Event> writer = acquire(cluster, tables, 3, "a", EXCLUSIVE);
        final Probe<Event> late = acquire(cluster, tables, 1, "a", SHARED);
        assertThat(granted(together).token()).isEqualTo(granted(reader).token());
        assertThat(writer.received()).isEmpty();
        assertThat(late.received()).isEmpty();

        tables.tell(1, new Release("a", reader.ref()));
        cluster.runFor(SOON);
        assertThat(writer.received()).isEmpty();
        tables.tell(2, new Release("a", together.ref()));
        cluster.runFor(SOON);
        assertThat(granted(writer).token()).isGreaterThan(granted(reader).token());
        assertThat(late.received()).isEmpty();

        tables.tell(3, new Release("a", writer.ref()));
        cluster.runFor(SOON);
        assertThat(granted(late).token()).isGreaterThan(granted(writer).token());
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldAnswerAtOnceWhoeverDoesNotWait(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> hasty = cluster.probe(Event.class);

        tables.tell(2, new Acquire("a", EXCLUSIVE, Duration.ZERO, hasty.ref()));
        tables.tell(2, new Acquire("b", EXCLUSIVE, Duration.ZERO, hasty.ref()));
        cluster.runFor(Duration.ofMillis(200));

        assertThat(hasty.received()).hasSize(2).contains(new NotGranted("a", Reason.BUSY));
        assertThat(hasty.received())
                .anyMatch(event ->
                        event instanceof Granted granted && granted.key().equals("b"));
        assertThat(holder.received()).as("nobody waits").hasSize(1);
    }

    /** Whatever comes first: the owner is told one thing, and the lock goes on. */
    @SimulatedTest(nodes = 3, seeds = 20)
    @Tag("full")
    @Tag("virtual")
    void shouldTellOnceWhenPatienceEndsInTheMomentOfTheGrant(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> waiting = cluster.probe(Event.class);
        final Duration patience = Duration.ofMillis(50);
        tables.tell(2, new Acquire("a", EXCLUSIVE, patience, waiting.ref()));
        cluster.runFor(patience.minusMillis(cluster.random().nextInt(8)));
        tables.tell(1, new Release("a", holder.ref()));
        cluster.runFor(SOON);

        assertThat(waiting.received()).hasSize(1);
        final boolean isGranted = waiting.last() instanceof Granted;
        assertThat(isGranted || waiting.last().equals(new NotGranted("a", Reason.BUSY)))
                .isTrue();
        final Probe<Event> next = acquire(cluster, tables, 3, "a", EXCLUSIVE);
        assertThat(next.received()).hasSize(isGranted ? 0 : 1);
    }

    /** Without quorum nothing can be withdrawn, but the owner is told in time, and the lock is free afterwards. */
    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldEndPatienceWithoutQuorum(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        acquire(cluster, tables, 2, "a", EXCLUSIVE);
        final Probe<Event> waiting = cluster.probe(Event.class);
        tables.tell(1, new Acquire("a", EXCLUSIVE, A_WHILE, waiting.ref()));
        cluster.runFor(SOON).partition(nodes(1), nodes(2, 3)).runFor(A_WHILE);
        final Probe<Event> hasty = cluster.probe(Event.class);
        tables.tell(1, new Acquire("b", EXCLUSIVE, Duration.ZERO, hasty.ref()));
        cluster.runFor(Duration.ofMillis(10));

        assertThat(waiting.received()).containsExactly(new NotGranted("a", Reason.NOT_SERVING));
        assertThat(hasty.received()).containsExactly(new NotGranted("b", Reason.NOT_SERVING));
        cluster.settle();
        assertThat(stateOf(cluster, tables, 3, "a")).isEqualTo(new State(Role.SERVING, List.of(NodeId.of(2)), 0));
        assertThat(stateOf(cluster, tables, 3, "b")).isEqualTo(new State(Role.SERVING, List.of(), 0));
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldReleaseARequestThatIsWithdrawnWhileItIsOnItsWay(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> gone = cluster.probe(Event.class);
        tables.tell(1, new Acquire("a", EXCLUSIVE, gone.ref()));
        cluster.runFor(Duration.ofNanos(cluster.random().nextInt(2_000_000)));
        tables.tell(1, new Release("a", gone.ref()));
        cluster.runFor(SOON);

        assertThat(gone.last()).isEqualTo(new Released("a"));
        assertThat(stateOf(cluster, tables, 2, "a")).isEqualTo(new State(Role.SERVING, List.of(), 0));
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    @Tag("full")
    @Tag("virtual")
    void shouldSuspendAHolderThatIsCutOffBeforeTheNextOneIsGrantedItsLock(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> first = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> second = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        cluster.partition(nodes(1), nodes(2, 3));

        cluster.runUntil("suspended", () -> first.last() instanceof Suspended, A_WHILE);
        assertThat(second.received()).isEmpty();
        second.await(1, A_WHILE);
        assertThat(granted(second).token()).isGreaterThan(granted(first).token());

        cluster.settle();
        assertThat(first.last()).isEqualTo(new Lost("a"));
        assertThat(second.received()).hasSize(1);
    }

    /** Only what the lost node had is waited for. */
    @SimulatedTest(nodes = 3, seeds = 4, totem = "totemic.silence: 400")
    @Tag("full")
    @Tag("virtual")
    void shouldGrantOtherLocksWhileThoseOfALostNodeWait(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        acquire(cluster, tables, 1, "lost", EXCLUSIVE);
        cluster.runFor(A_WHILE).partition(nodes(1), nodes(2, 3)).awaitRing(A_WHILE, 2, 3);
        final Probe<Event> lost = cluster.probe(Event.class);
        final Probe<Event> other = cluster.probe(Event.class);
        tables.tell(2, new Acquire("lost", EXCLUSIVE, lost.ref()));
        tables.tell(2, new Acquire("other", EXCLUSIVE, other.ref()));
        // The lost holder has a second to stop.
        cluster.runFor(Duration.ofMillis(900));

        assertThat(other.received()).hasSize(1);
        assertThat(lost.received()).isEmpty();
        lost.await(1, A_WHILE);
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldPassLocksOnAtOnceWhenTheHostOfTheirHolderReportsItsEnd(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> second = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        cluster.runFor(A_WHILE);

        cluster.kill(1);

        second.await(1, Duration.ofMillis(400));
    }

    /** A request of the minority does not hold its place, and is not forgotten either. */
    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldQueueAWaitingOwnerOfTheMinorityAgainAfterAMerge(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        final Probe<Event> minority = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        cluster.partition(nodes(1), nodes(2, 3)).runFor(A_WHILE);
        final Probe<Event> majority = acquire(cluster, tables, 3, "a", EXCLUSIVE);
        cluster.settle();

        tables.tell(2, new Release("a", holder.ref()));
        majority.await(1, SOON);
        assertThat(minority.received()).isEmpty();
        tables.tell(3, new Release("a", majority.ref()));
        minority.await(1, SOON);
        assertThat(granted(minority).token()).isGreaterThan(granted(majority).token());
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldKeepItsLocksWhenANewNodeWithTheLowestIdJoins(final SimulatedCluster cluster) {
        final PerNode<Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.start(2, 3).awaitOneRing().runFor(A_WHILE);
        final Probe<Event> holder = acquire(cluster, tables, 3, "a", EXCLUSIVE);

        cluster.start(1).awaitOneRing().runFor(A_WHILE);

        assertThat(holder.received()).hasSize(1);
        assertThat(stateOf(cluster, tables, 1, "a")).isEqualTo(new State(Role.SERVING, List.of(NodeId.of(3)), 0));
    }

    /** All locks of the crashed node are released at one place, and the others stay where they are. */
    @SimulatedTest(nodes = 5, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTenThousandLocksWhenTheSenderOfTheTableCrashes(final SimulatedCluster cluster) {
        final PerNode<Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.start().awaitOneRing().leave(4).awaitOneRing().runFor(A_WHILE);
        final Probe<Event> owner = cluster.probe(Event.class);
        final Probe<Event> lost = cluster.probe(Event.class);
        for (int key = 0; key < LOCKS; key++) {
            tables.tell(3, new Acquire("kept " + key, EXCLUSIVE, owner.ref()));
            tables.tell(1, new Acquire("lost " + key, EXCLUSIVE, lost.ref()));
        }
        owner.await(LOCKS, A_WHILE);
        lost.await(LOCKS, A_WHILE);

        cluster.start(4)
                .awaitOneRing()
                .runFor(Duration.ofMillis(40 + cluster.random().nextInt(20)));
        assertThat(stateOf(cluster, tables, 4, "new").role()).isEqualTo(Role.CATCHING_UP);
        final Probe<Event> during = cluster.probe(Event.class);
        tables.tell(4, new Acquire("new", EXCLUSIVE, during.ref()));
        cluster.crash(1).runFor(A_WHILE);

        assertThat(during.received()).containsExactly(granted(during));
        assertThat(stateOf(cluster, tables, 4, "kept " + (LOCKS - 1)))
                .isEqualTo(new State(Role.SERVING, List.of(NodeId.of(3)), 0));
        assertThat(stateOf(cluster, tables, 4, "lost " + (LOCKS - 1))).isEqualTo(new State(Role.SERVING, List.of(), 0));
        assertThat(owner.received()).noneMatch(Lost.class::isInstance);
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldReleaseWhatAnOwnerWantedThatEndsWhileItsRequestIsOnItsWay(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 2, "held", EXCLUSIVE);
        cluster.spawn(
                1,
                "owner",
                node -> Behaviors.<Event>setup(context -> {
                    tables.tell(1, new Acquire("free", EXCLUSIVE, context.getSelf()));
                    tables.tell(1, new Acquire("held", EXCLUSIVE, context.getSelf()));
                    return Behaviors.stopped();
                }));
        cluster.runFor(SOON);

        assertThat(holder.last()).as("the request has arrived").isEqualTo(new Wanted("held", EXCLUSIVE));
        assertThat(stateOf(cluster, tables, 3, "free").holders()).isEmpty();
        assertThat(stateOf(cluster, tables, 3, "held").waiting()).isZero();
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldGrantOnlyOnTheSideWithQuorum(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        cluster.partition(nodes(1), nodes(2, 3));
        final Probe<Event> minority = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> majority = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        cluster.runFor(A_WHILE);

        assertThat(minority.received()).isEmpty();
        assertThat(majority.received()).containsExactly(granted(majority));
        assertThat(stateOf(cluster, tables, 1, "a").role()).isEqualTo(Role.SUSPENDED);
    }

    /** No part has quorum, so nobody takes the lock away: the release itself must arrive. */
    @SimulatedTest(nodes = 3, seeds = 8)
    @Tag("full")
    @Tag("virtual")
    void shouldCompleteAReleaseThatAPartitionInterrupts(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> next = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        tables.tell(1, new Release("a", holder.clear().ref()));
        cluster.runFor(Duration.ofNanos(cluster.random().nextInt(4_000_000)));
        cluster.partition(nodes(1), nodes(2), nodes(3)).runFor(A_WHILE).settle();

        assertThat(holder.received()).containsExactly(new Released("a"));
        assertThat(next.last()).isInstanceOf(Granted.class);
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldFenceAHolderThatPausesBeyondTheBound(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> paused = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> next = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        cluster.pause(1, A_WHILE);

        next.await(1, A_WHILE);
        assertThat(paused.last()).as("it has noticed nothing").isInstanceOf(Wanted.class);
        assertThat(granted(next).token()).isGreaterThan(granted(paused).token());
        cluster.runFor(A_WHILE).settle();
        assertThat(paused.received()).endsWith(new Wanted("a", EXCLUSIVE), new Suspended("a"), new Lost("a"));
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepItsHolderWhenClocksJump(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> waiting = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        for (final NodeId node : cluster.all()) {
            cluster.act(new Action.JumpClock(
                            node, Duration.ofHours(node.value()).toNanos()))
                    .runFor(SOON);
        }
        cluster.settle();

        assertThat(waiting.received()).isEmpty();
        assertThat(holder.last()).isEqualTo(new Wanted("a", EXCLUSIVE));
        assertThat(holder.received()).filteredOn(Granted.class::isInstance).containsOnly(granted(holder));
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldServeOthersWhileAnOwnerIgnoresItsEvents(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final RingId ring = cluster.view(1).ringId();
        final Probe<Event> deaf = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        for (int i = 0; i < 20; i++) {
            acquire(cluster, tables, 2, "a", EXCLUSIVE);
            assertThat(acquire(cluster, tables, 1, "other " + i, EXCLUSIVE).last())
                    .isInstanceOf(Granted.class);
        }

        assertThat(deaf.received()).as("nothing piles up").containsExactly(granted(deaf), new Wanted("a", EXCLUSIVE));
        assertThat(cluster.view(1).ringId()).isEqualTo(ring);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldLoseNoLockByItsOwnOutage(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        cluster.partition(nodes(1), nodes(2), nodes(3)).runFor(Duration.ofMinutes(1));
        cluster.partition(nodes(1, 2), nodes(3)).runFor(A_WHILE);

        assertThat(holder.received()).containsExactly(granted(holder), new Suspended("a"), granted(holder));
    }

    /** Unlike a map, a table does not wait for absent nodes: it begins a new life, and tells its holders. */
    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldTellHoldersOfTheirLossWhenAMajorityRestarts(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        cluster.partition(nodes(1), nodes(2, 3)).restart(2, 3);
        final Probe<Event> next = acquire(cluster, tables, 2, "a", EXCLUSIVE);

        cluster.runUntil("suspended", () -> holder.last() instanceof Suspended, A_WHILE);
        assertThat(next.received()).isEmpty();
        next.await(1, A_WHILE);
        cluster.settle();
        assertThat(holder.last()).isEqualTo(new Lost("a"));
        assertThat(granted(next).token()).isGreaterThan(granted(holder).token());
    }

    /** The others do not wait for a node that has left. */
    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldStopAHolderWhoseNodeLeavesBeforeItsLockPassesOn(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> holder = acquire(cluster, tables, 1, "a", EXCLUSIVE);
        final Probe<Event> next = acquire(cluster, tables, 2, "a", EXCLUSIVE);
        cluster.leave(1);

        next.await(1, A_WHILE);
        assertThat(holder.last()).isIn(new Suspended("a"), new Lost("a"));
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldEndAllRequestsWhenTheTableStops(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final Probe<Event> owner = cluster.probe(Event.class);
        acquire(cluster, tables, 3, "waited for", EXCLUSIVE);
        final ActorRef<String> parent = cluster.spawn(
                1,
                "parent",
                node -> Behaviors.setup(context -> {
                    final ActorRef<Command> table = context.spawn(LockTable.create(node, "it"), "table");
                    table.tell(new Acquire("held", EXCLUSIVE, owner.ref()));
                    table.tell(new Acquire("waited for", EXCLUSIVE, owner.ref()));
                    return Behaviors.receiveMessage(stop -> Behaviors.stopped());
                }));
        owner.await(1, A_WHILE);
        final Probe<Event> next = acquire(cluster, tables, 2, "held", EXCLUSIVE);

        parent.tell("stop");
        next.await(1, A_WHILE);

        assertThat(owner.received()).endsWith(new Lost("held"), new NotGranted("waited for", Reason.NOT_SERVING));
    }

    /** The replicas would lock another key, and the owner would wait for ever. */
    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRefuseAKeyThatEndsInHalfACharacter(final SimulatedCluster cluster) {
        final PerNode<Command> tables = tables(cluster);
        final String key = "a" + Character.toString(0x1F512);

        assertThat(granted(acquire(cluster, tables, 1, key, EXCLUSIVE)).key()).isEqualTo(key);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> acquire(cluster, tables, 1, key.substring(0, 2), EXCLUSIVE))
                .withMessageContaining("surrogate");
    }

    private static PerNode<Command> tables(final SimulatedCluster cluster) {
        final PerNode<Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.start().awaitOneRing().runFor(A_WHILE);
        return tables;
    }

    private static Probe<Event> acquire(
            final SimulatedCluster cluster,
            final PerNode<Command> tables,
            final int node,
            final String key,
            final Mode mode) {
        final Probe<Event> owner = cluster.probe(Event.class);
        tables.tell(node, new Acquire(key, mode, owner.ref()));
        cluster.runFor(SOON);
        return owner;
    }

    private static State stateOf(
            final SimulatedCluster cluster, final PerNode<Command> tables, final int node, final String key) {
        final Probe<State> state = cluster.probe(State.class);
        tables.tell(node, new GetState(key, state.ref()));
        state.await(1, SOON);
        return state.last();
    }

    private static Granted granted(final Probe<Event> owner) {
        return (Granted) owner.received().stream()
                .filter(Granted.class::isInstance)
                .findFirst()
                .orElseThrow(() -> new AssertionError("was granted nothing: " + owner.received()));
    }
}
