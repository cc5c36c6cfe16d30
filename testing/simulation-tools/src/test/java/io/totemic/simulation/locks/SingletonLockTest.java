/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.Candidate;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Acquire;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Granted;
import io.totemic.lock.LockTable.Lost;
import io.totemic.lock.LockTable.Release;
import io.totemic.lock.LockTable.Released;
import io.totemic.lock.LockTable.State;
import io.totemic.lock.LockTable.Suspended;
import io.totemic.lock.engine.LockType;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class SingletonLockTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    @SimulatedTest(nodes = 3)
    void shouldPassInTurnWithGrowingTokens(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<Event> first = cluster.probe(Event.class);
        final Probe<Event> second = cluster.probe(Event.class);

        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, first.ref()));
        first.await(1, A_WHILE);
        locks.tell(2, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, second.ref()));
        cluster.runFor(SOON);
        assertThat(second.received()).isEmpty();

        locks.tell(1, new Release(Candidate.KEY, first.ref()));
        second.await(1, SOON);
        first.await(3, SOON);
        assertThat(first.last()).isEqualTo(new Released(Candidate.KEY));
        assertThat(token(second)).isGreaterThan(token(first.received().get(0)));
    }

    @SimulatedTest(nodes = 3)
    void shouldPassOnWhenItsHolderIsCutOff(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<Event> first = cluster.probe(Event.class);
        final Probe<Event> second = cluster.probe(Event.class);
        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, first.ref()));
        first.await(1, A_WHILE);
        locks.tell(2, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, second.ref()));
        cluster.runFor(SOON).partition(nodes(1), nodes(2, 3));

        first.await(3, A_WHILE);
        assertThat(first.last()).isEqualTo(new Suspended(Candidate.KEY));
        assertThat(second.received()).isEmpty();
        second.await(1, A_WHILE);

        cluster.settle();
        assertThat(first.last()).isEqualTo(new Lost(Candidate.KEY));
        assertThat(second.received()).as("goes on when the other one is back").hasSize(1);
    }

    /** Nobody has to wait for a holder that has certainly ended. */
    @SimulatedTest(nodes = 3)
    void shouldPassOnAtOnceWhenTheHostOfItsHolderTellsThatItHasEnded(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<Event> first = cluster.probe(Event.class);
        final Probe<Event> second = cluster.probe(Event.class);
        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, first.ref()));
        first.await(1, A_WHILE);
        locks.tell(2, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, second.ref()));
        cluster.runFor(A_WHILE);

        cluster.kill(1);

        second.await(1, Duration.ofMillis(300));
        assertThat(second.last()).isInstanceOf(Granted.class);
    }

    @SimulatedTest(nodes = 3, totem = "totemic.silence: 400")
    void shouldWaitForAHolderThatMayStillAct(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<Event> first = cluster.probe(Event.class);
        final Probe<Event> second = cluster.probe(Event.class);
        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, first.ref()));
        first.await(1, A_WHILE);
        locks.tell(2, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, second.ref()));
        cluster.runFor(A_WHILE);

        cluster.crash(1).runFor(Duration.ofMillis(1_300)).expectMembers(cluster.up(), 2, 3);

        assertThat(second.received()).isEmpty();
        second.await(1, A_WHILE);
    }

    @SimulatedTest(nodes = 3)
    void shouldKeepItsHolderWhenOthersAreLost(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<Event> owner = cluster.probe(Event.class);
        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, owner.ref()));
        owner.await(1, A_WHILE);

        cluster.crash(3).awaitOneRing().runFor(A_WHILE);

        assertThat(owner.received()).singleElement().isInstanceOf(Granted.class);
    }

    /** The ring changes five times, but nobody else can have had the lock. */
    @SimulatedTest(nodes = 3)
    void shouldNotInterruptItsHolderWhenOthersComeAndGo(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<Event> owner = cluster.probe(Event.class);
        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, owner.ref()));
        owner.await(1, A_WHILE);

        cluster.leave(3);
        cluster.runFor(A_WHILE).start(3).runFor(A_WHILE);
        cluster.kill(2);
        cluster.runFor(A_WHILE).start(2).runFor(A_WHILE);
        cluster.leave(2);
        cluster.runFor(A_WHILE);

        assertThat(owner.received()).hasSize(1);
    }

    @SimulatedTest(nodes = 3)
    void shouldBeGrantedOnTheNodesThatItIsSpawnedOn(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final Probe<Event> owner = cluster.probe(Event.class);
        final ActorRef<Command> lock =
                cluster.spawn(2, "lock", node -> LockType.tableOfSingleton(node, "some", Optional.empty()));

        lock.tell(new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, owner.ref()));

        owner.await(1, A_WHILE);
        assertThat(owner.last()).isInstanceOf(Granted.class);
    }

    @SimulatedTest(nodes = 3)
    void shouldBeGrantedAtAColdStartWithoutEveryNode(final SimulatedCluster cluster) {
        final PerNode<Command> locks =
                cluster.spawnOnEach("lock", node -> LockType.tableOfSingleton(node, "lock", Optional.empty()));
        cluster.start().awaitOneRing().runFor(A_WHILE).crash(1, 2, 3);
        cluster.start(1, 2).awaitOneRing();
        final Probe<Event> owner = cluster.probe(Event.class);

        locks.tell(1, new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, owner.ref()));

        owner.await(1, A_WHILE);
        assertThat(owner.last()).isInstanceOf(Granted.class);
    }

    @SimulatedTest(nodes = 3)
    void shouldGiveGreaterTokensWhenAllItsActorsAreOthersOnTheSameRing(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        Place before = Place.NONE;
        for (final int node : new int[] {2, 1, 1, 3}) {
            final Probe<Event> owner = cluster.probe(Event.class);
            final ActorRef<Command> lock = cluster.spawn(
                    node,
                    "lock",
                    each -> Behaviors.setup(context -> {
                        final ActorRef<Command> inner =
                                context.spawn(LockType.tableOfSingleton(each, "lock", Optional.empty()), "lock");
                        return Behaviors.receiveMessage(command -> {
                            inner.tell(command);
                            return command instanceof Release ? Behaviors.stopped() : Behaviors.same();
                        });
                    }));
            lock.tell(new Acquire(Candidate.KEY, LockTable.Mode.EXCLUSIVE, owner.ref()));
            owner.await(1, A_WHILE);
            assertThat(token(owner)).isGreaterThan(before);
            before = token(owner);
            lock.tell(new Release(Candidate.KEY, owner.ref()));
            cluster.runFor(SOON);
        }
    }

    @SimulatedTest(nodes = 3)
    void shouldTellWhoHasIt(final SimulatedCluster cluster) {
        final PerNode<Command> locks = locks(cluster);
        final Probe<State> state = cluster.probe(State.class);
        locks.tell(
                1,
                new Acquire(
                        Candidate.KEY,
                        LockTable.Mode.EXCLUSIVE,
                        cluster.probe(Event.class).ref()));
        cluster.runFor(SOON);
        locks.tell(
                2,
                new Acquire(
                        Candidate.KEY,
                        LockTable.Mode.EXCLUSIVE,
                        cluster.probe(Event.class).ref()));
        cluster.runFor(SOON);

        locks.tell(3, new LockTable.GetState(Candidate.KEY, state.ref()));

        assertThat(state.await(1, SOON)).containsExactly(new State(Role.SERVING, List.of(NodeId.of(1)), 1));
    }

    private static PerNode<Command> locks(final SimulatedCluster cluster) {
        final PerNode<Command> locks =
                cluster.spawnOnEach("lock", node -> LockType.tableOfSingleton(node, "it", Optional.empty()));
        cluster.start().awaitOneRing().runFor(SOON);
        return locks;
    }

    private static Place token(final Probe<Event> probe) {
        return token(probe.last());
    }

    private static Place token(final Event event) {
        return ((Granted) event).token();
    }
}
