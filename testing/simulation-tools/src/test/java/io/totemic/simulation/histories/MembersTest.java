/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Group;
import io.totemic.PayloadCodec;
import io.totemic.members.Members;
import io.totemic.members.Members.Command;
import io.totemic.members.Members.Member;
import io.totemic.members.Members.View;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class MembersTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private static PerNode<Command> members(final SimulatedCluster cluster) {
        return cluster.spawnOnEach(
                "members",
                node -> Members.create(node, Map.of("role", node.self().value() == 1 ? "leader" : "worker")));
    }

    private static View view(final SimulatedCluster cluster, final ActorRef<Command> members) {
        return cluster.await(Members.of(members).view(), A_WHILE);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldTellEachNodeTheAttributesOfAll(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);

        final View view = view(cluster, members.on(1));

        assertThat(view.members()).containsOnlyKeys(NodeId.of(1), NodeId.of(2), NodeId.of(3));
        assertThat(view.verdict().isQuorate()).isTrue();
        assertThat(view.having("role", "worker")).extracting(Member::node).containsExactly(NodeId.of(2), NodeId.of(3));
        assertThat(view.members().get(NodeId.of(2)).address()).isNotEmpty();
        assertThat(view(cluster, members.on(3))).isEqualTo(view);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldShowEachPartOfAPartitionItself(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);
        cluster.partition(nodes(1), nodes(2, 3)).awaitRing(A_WHILE, 2, 3).awaitRing(A_WHILE, 1);
        cluster.runFor(SOON);

        assertThat(view(cluster, members.on(1)).members()).containsOnlyKeys(NodeId.of(1));
        assertThat(view(cluster, members.on(1)).verdict().isQuorate()).isFalse();
        assertThat(view(cluster, members.on(2)).members()).containsOnlyKeys(NodeId.of(2), NodeId.of(3));
        assertThat(view(cluster, members.on(2)).verdict().isQuorate()).isTrue();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldTellNewAttributesAndRestarts(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);
        final long incarnation =
                view(cluster, members.on(1)).members().get(NodeId.of(2)).incarnation();

        Members.of(members.on(3)).describe(Map.of("role", "idle"));
        cluster.runFor(SOON);
        assertThat(view(cluster, members.on(1)).having("role", "idle")).hasSize(1);

        cluster.restart(2).awaitOneRing().runFor(SOON);
        assertThat(view(cluster, members.on(1)).members().get(NodeId.of(2)).incarnation())
                .isGreaterThan(incarnation);
    }

    /** Whoever shares a ring with others has received a part of the same sequence on it. */
    @SimulatedTest(nodes = 5, seeds = 4)
    void shouldTellAllNodesTheSameSequenceOfViews(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        final List<Map<RingId, List<View>>> received = new ArrayList<>();
        cluster.spawnOnEach(
                "subscriber",
                node -> Behaviors.setup(context -> {
                    final Map<RingId, List<View>> own = new HashMap<>();
                    received.add(own);
                    members.on(node.self().value())
                            .tell(new Members.Subscribe(context.getSelf().narrow()));
                    return Behaviors.receive(Object.class)
                            .onMessage(View.class, view -> {
                                own.computeIfAbsent(view.ring(), ring -> new ArrayList<>())
                                        .add(view);
                                return Behaviors.same();
                            })
                            .build();
                }));
        cluster.spawnOnEach(
                "describing",
                node -> Behaviors.withTimers(timers -> {
                    final ActorRef<Command> own = members.on(node.self().value());
                    final int[] count = new int[1];
                    timers.startTimerWithFixedDelay("describe", Duration.ofMillis(500));
                    return Behaviors.receiveMessage(message -> {
                        own.tell(new Members.Describe(Map.of("count", "" + ++count[0])));
                        return Behaviors.same();
                    });
                }));
        cluster.start().awaitOneRing();

        cluster.injectFaults(FaultProfile.DEFAULT, Duration.ofSeconds(20)).settle();

        final Map<RingId, List<View>> longest = new HashMap<>();
        received.forEach(own -> own.forEach(
                (ring, views) -> longest.merge(ring, views, (one, other) -> one.size() >= other.size() ? one : other)));
        received.forEach(own ->
                own.forEach((ring, views) -> assertThat(Collections.indexOfSubList(longest.get(ring), views))
                        .as("%s in %s", views, longest.get(ring))
                        .isNotNegative()));
        assertThat(view(cluster, members.on(4)).members()).hasSize(5);
    }

    /** What each part delivers when the ring ends differs, so it must not become a view of that ring. */
    @SimulatedTest(nodes = 3, seeds = 12)
    void shouldTellOneSequenceOnARingThatSplitsWhileNodesDescribeThemselves(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);
        final RingId ring = cluster.view(1).ringId();
        final List<Probe<View>> subscribers = subscribers(cluster, members);
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.losing(200));
        for (int step = 0; step < 20; step++) {
            members.tell(1 + step % 3, new Members.Describe(Map.of("step", "" + step)));
            cluster.runFor(Duration.ofMillis(1));
        }
        cluster.partition(nodes(1), nodes(2), nodes(3)).runFor(A_WHILE);

        final List<List<View>> sequences = subscribers.stream()
                .map(each -> each.received().stream()
                        .filter(view -> view.ring().equals(ring))
                        .toList())
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        sequences.forEach(views -> assertThat(views).isEqualTo(sequences.get(2).subList(0, views.size())));
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldTellTheWholeAfterAMerge(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().partition(nodes(1), nodes(2, 3)).runFor(A_WHILE);
        members.tell(1, new Members.Describe(Map.of("role", "new")));
        members.tell(2, new Members.Describe(Map.of("role", "new")));
        cluster.crash(3).runFor(A_WHILE);
        final Probe<View> subscriber = subscribers(cluster, members).get(0).clear();

        cluster.settle();

        assertThat(subscriber.received()).containsExactly(view(cluster, members.on(2)));
        assertThat(subscriber.last().members()).hasSize(2);
        assertThat(subscriber.last().having("role", "new")).hasSize(2);
    }

    @SimulatedTest(nodes = 3, seeds = 6)
    void shouldCompleteAViewWhenANodeCrashesDuringTheIntroductions(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start(1, 2).awaitOneRing().runFor(SOON);
        final Probe<View> subscriber = subscribers(cluster, members).get(1);
        cluster.start(3).runUntil(() -> cluster.view(1).members().size() == 3, A_WHILE);
        cluster.runFor(Duration.ofMillis(cluster.random().nextInt(8))).crash(1).runFor(A_WHILE);

        assertThat(subscriber.last().members()).containsOnlyKeys(NodeId.of(2), NodeId.of(3));
        assertThat(subscriber.received())
                .flatExtracting(view -> view.members().values())
                .allMatch(member -> member.attributes().containsKey("role"));
    }

    @SimulatedTest(nodes = 3, seeds = 12)
    void shouldTellOneNewIncarnationOfEachNodeWhenAMajorityRestarts(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);
        final Probe<View> survivor = subscribers(cluster, members).get(0);
        final Probe<View> restarted = cluster.probe(View.class);
        cluster.restart(2, 3);
        members.tell(2, new Members.Subscribe(restarted.ref()));
        cluster.settle();

        assertThat(incarnations(survivor, 1)).hasSize(1);
        assertThat(incarnations(survivor, 2)).hasSize(2).isSorted();
        assertThat(incarnations(survivor, 3)).hasSize(2).isSorted();
        assertThat(incarnations(restarted, 2)).hasSize(1);
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldTakeNeitherAPauseNorTheJumpOfAClockForARestart(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);
        final View before = view(cluster, members.on(1));
        cluster.act(new Action.JumpClock(NodeId.of(2), Duration.ofHours(1).toNanos()));
        cluster.pause(3, A_WHILE).runFor(A_WHILE).settle();

        final View after = view(cluster, members.on(3));
        assertThat(after.ring()).isNotEqualTo(before.ring());
        assertThat(after.members()).isEqualTo(before.members());
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldLetASlowStreamSkipViewsButNotTheLast(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start().awaitOneRing().runFor(SOON);
        final CompletableFuture<Boolean> awake = new CompletableFuture<>();
        final List<View> taken = new ArrayList<>();
        cluster.spawn(
                1,
                "stream",
                node -> Behaviors.setup(context -> {
                    Members.of(members.on(1))
                            .source()
                            .mapAsync(1, view -> awake.thenApply(now -> view))
                            .to(Sink.foreach(taken::add))
                            .run(Materializer.createMaterializer(context));
                    return Behaviors.ignore();
                }));
        for (int step = 1; step <= 100; step++) {
            members.tell(2, new Members.Describe(Map.of("step", "" + step)));
            cluster.runFor(Duration.ofMillis(20));
        }
        final View last = view(cluster.runFor(SOON), members.on(1));
        assertThat(last.having("step", "100")).hasSize(1);

        awake.complete(true);
        cluster.runFor(SOON);
        assertThat(taken).hasSizeLessThan(50).endsWith(last);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLeaveOutANodeWhoseIntroductionIsUnreadable(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final ActorRef<Command> members = cluster.spawn(1, "members", node -> Members.create(node, Map.of()));
        cluster.runFor(SOON);
        final ActorRef<Object> listener = cluster.probe(Object.class).ref();
        final Group<byte[]> other =
                cluster.await(cluster.totemic(2).join("totemic.members", PayloadCodec.BYTES, listener.narrow()), SOON);
        final byte[] noise = {9};
        final byte[] noFields = {1, (byte) 0xA0};
        final byte[] nothing = {1, (byte) 0xF6};

        for (final byte[] introduction : List.of(noise, noFields, nothing)) {
            cluster.await(other.multicast(introduction), SOON);
            members.tell(new Members.Describe(Map.of("after", Arrays.toString(introduction))));
            final View view = view(cluster.runFor(SOON), members);
            assertThat(view.having("after", Arrays.toString(introduction))).hasSize(1);
            assertThat(view.members()).containsOnlyKeys(NodeId.of(1));
        }
    }

    /** One on each node that is up, which has received the current view. */
    private static List<Probe<View>> subscribers(final SimulatedCluster cluster, final PerNode<Command> members) {
        final List<Probe<View>> subscribers = new ArrayList<>();
        for (final NodeId node : cluster.up()) {
            final Probe<View> subscriber = cluster.probe(View.class);
            members.tell(node.value(), new Members.Subscribe(subscriber.ref()));
            subscriber.await(1, SOON);
            subscribers.add(subscriber);
        }
        return subscribers;
    }

    private static List<Long> incarnations(final Probe<View> subscriber, final int node) {
        return subscriber.received().stream()
                .map(view -> view.members().get(NodeId.of(node)))
                .filter(Objects::nonNull)
                .map(Member::incarnation)
                .distinct()
                .toList();
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldNotifySubscribersOfEachView(final SimulatedCluster cluster) {
        final PerNode<Command> members = members(cluster);
        cluster.start(1).awaitRing(A_WHILE, 1).runFor(SOON);
        final Probe<View> subscriber = cluster.probe(View.class);
        Members.of(members.on(1)).subscribe(subscriber.ref());
        cluster.start(2).awaitOneRing().runFor(SOON);

        assertThat(subscriber.received()).hasSize(2);
        assertThat(subscriber.last().members()).hasSize(2);
    }
}
