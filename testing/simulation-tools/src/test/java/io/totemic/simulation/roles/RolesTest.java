/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.roles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class RolesTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration STARTED = Duration.ofSeconds(6);
    private static final Redundancy PAIR = Redundancy.of(1, 1);
    private static final List<String> SIX = List.of("a", "b", "c", "d", "e", "f");

    /** Notes the calls of its listener, and holds them back while it is blocked. */
    private static final class Application implements Roles.Listener {
        final List<String> calls = new ArrayList<>();
        final List<Runnable> heldBack = new ArrayList<>();
        final Roles roles;
        Consumer<String> onActive = work -> {};
        boolean isBlocked;

        Application(final TotemicNode node, final List<String> workloads, final Redundancy redundancy) {
            roles = Roles.open(node, "import", workloads, redundancy, this, task -> {
                if (isBlocked) {
                    heldBack.add(task);
                } else {
                    node.services().callbacks().execute(task);
                }
            });
        }

        @Override
        public void onStandby(final String work) {
            calls.add("standby " + work);
        }

        @Override
        public void onActive(final String work, final Place token) {
            calls.add("active " + work);
            onActive.accept(work);
        }

        @Override
        public void onReleased(final String work) {
            calls.add("released " + work);
        }

        void unblock() {
            isBlocked = false;
            heldBack.forEach(Runnable::run);
        }

        List<String> active() {
            return roles.workloads().stream()
                    .filter(work -> roles.token(work).isPresent())
                    .toList();
        }
    }

    private static ServicePerNode<Application> start(
            final SimulatedCluster cluster, final List<String> workloads, final Redundancy redundancy) {
        final ServicePerNode<Application> all =
                cluster.openOnEach(node -> new Application(node, workloads, redundancy));
        cluster.start().awaitOneRing().runFor(STARTED);
        return all;
    }

    private static List<Integer> loads(final SimulatedCluster cluster, final ServicePerNode<Application> all) {
        return cluster.up().asList().stream()
                .map(node -> all.on(node.value()).active().size())
                .toList();
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldTakeOverAtOnceAndRebalanceAfterThirtySeconds(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, SIX, PAIR);
        assertThat(loads(cluster, all)).containsExactly(2, 2, 2);
        cluster.kill(1).runFor(Duration.ofMillis(200));
        assertThat(loads(cluster, all)).containsExactly(3, 3);
        assertThat(all.on(2).calls).noneMatch(call -> call.startsWith("released"));
        cluster.start(1).runFor(Duration.ofSeconds(30));
        assertThat(loads(cluster, all)).containsExactly(0, 3, 3);
        cluster.runFor(STARTED);
        assertThat(loads(cluster, all)).containsExactly(2, 2, 2);
    }

    @SimulatedTest(nodes = 4, seeds = 2)
    void shouldKeepASpareActiveForAsLongAsANodeIsMissing(final SimulatedCluster cluster) {
        final Redundancy eager = PAIR.withRebalanceDelay(SOON);
        final ServicePerNode<Application> all = cluster.openOnEach(
                node -> new Application(node, SIX, node.self().value() == 4 ? eager.asSpare() : eager));
        cluster.start().awaitOneRing().runFor(STARTED);
        for (int node = 1; node <= 3; node++) {
            assertThat(loads(cluster, all)).containsExactly(2, 2, 2, 0);
            final List<String> lost = all.on(node).active();
            cluster.kill(node).runFor(STARTED);
            assertThat(all.on(4).active()).isEqualTo(lost);
            cluster.start(node).runFor(STARTED);
        }
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldOutliveEitherOfTwoApplicationsBesideAKeeper(final SimulatedCluster cluster) {
        cluster.keepOn(3).start();
        Application survivor = new Application(cluster.totemic(2), SIX, PAIR);
        for (final int node : List.of(1, 2)) {
            cluster.start(node).runFor(STARTED);
            final Map<String, Roles.Owners> before = survivor.roles.owners();
            assertThat(before.values()).containsOnly(new Roles.Owners(List.of(NodeId.of(3 - node)), List.of()));
            survivor = new Application(cluster.totemic(node), SIX, PAIR);
            cluster.runFor(STARTED).kill(3 - node).runFor(Duration.ofMillis(200));
            assertThat(survivor.active()).isEqualTo(SIX);
        }
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldBeIntroducedByARollingDeploy(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final List<Application> all = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            cluster.leave(node).start(node).awaitOneRing();
            all.add(new Application(cluster.totemic(node), SIX, PAIR.withRebalanceDelay(SOON)));
            cluster.runFor(STARTED);
            assertThat(cluster.totemic(node).replicas().areServing()).isTrue();
            assertThat(all).allSatisfy(each -> assertThat(each.active()).hasSize(6 / all.size()));
        }
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldFollowADeployThatChangesListAndRedundancy(final SimulatedCluster cluster) {
        final ServicePerNode<Application> old = start(cluster, List.of("a", "b"), Redundancy.of(3, 0));
        cluster.await(old.on(3).roles.closeAsync(), STARTED);
        final Application next = new Application(cluster.totemic(3), List.of("b", "c"), PAIR);
        cluster.runFor(STARTED);
        assertThat(next.active()).contains("c");
        assertThat(next.roles.owners())
                .containsOnlyKeys("a", "b", "c")
                .allSatisfy((work, owners) -> assertThat(owners.active()).hasSize(1));
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldPassARoleOnOnlyWhenItIsReleasedAtACloseOrLeave(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, List.of("a"), PAIR);
        final Application first = all.on(1);
        final Application second = all.on(2);
        first.isBlocked = true;
        final CompletionStage<?> closed = first.roles.closeAsync();
        assertThat(first.active()).isEmpty();
        cluster.runFor(STARTED);
        assertThat(closed).isNotDone();
        assertThat(second.calls).containsExactly("standby a");
        first.unblock();
        cluster.await(closed, STARTED);
        cluster.runFor(SOON);
        assertThat(second.active()).containsExactly("a");
        assertThat(first.roles.drain()).isCompletedExceptionally();

        second.isBlocked = true;
        cluster.leave(2).runFor(STARTED);
        assertThat(all.on(3).calls).containsExactly("standby a");
        second.unblock();
        cluster.runFor(SOON);
        assertThat(all.on(3).active()).containsExactly("a");
        assertThat(second.roles.isClosed()).isTrue();
        assertThat(second.calls).isEqualTo(first.calls).containsExactly("standby a", "active a", "released a");
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldDrainPastASuccessorThatHangs(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all =
                start(cluster, List.of("a"), Redundancy.of(1, 0).withListenerTimeout(STARTED));
        all.on(2).isBlocked = true;
        final CompletionStage<?> drained = all.on(1).roles.drain();
        cluster.runFor(STARTED);
        assertThat(loads(cluster, all)).containsExactly(1, 0, 0);
        cluster.await(drained, SOON);
        all.on(2).unblock();
        cluster.runFor(SOON);
        assertThat(loads(cluster, all)).containsExactly(0, 0, 1);
        assertThat(all.on(2).calls).containsExactly("standby a", "released a");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepTheLockAndFailTheDrainWhileTheHolderHangs(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, List.of("a"), PAIR.withListenerTimeout(SOON));
        all.on(1).isBlocked = true;
        assertThatThrownBy(() -> cluster.await(all.on(1).roles.drain(), STARTED))
                .hasMessageContaining("listener that hangs");
        assertThat(loads(cluster, all)).containsExactly(0, 0, 0);
        all.on(1).unblock();
        cluster.runFor(SOON);
        assertThat(loads(cluster, all)).containsExactly(0, 1, 0);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldDoWithoutANodeWhoseCallsAllHang(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all =
                cluster.openOnEach(node -> new Application(node, numbered(30), PAIR.withListenerTimeout(SOON)));
        cluster.start();
        all.on(1).isBlocked = true;
        cluster.runFor(STARTED.multipliedBy(2));
        assertThat(loads(cluster, all)).containsExactly(0, 15, 15);
        assertThat(all.on(1).heldBack).hasSize(8);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldServeTheOthersBesideAWorkloadThatFailsEverywhere(final SimulatedCluster cluster) {
        final List<Duration> attempts = new ArrayList<>();
        final ServicePerNode<Application> all = cluster.openOnEach(node -> {
            final Application application = new Application(node, numbered(7), PAIR);
            application.onActive = work -> {
                if (work.equals("w0")) {
                    attempts.add(cluster.now());
                    throw new NoClassDefFoundError("planned by the test");
                }
            };
            return application;
        });
        cluster.start(1, 2).runFor(STARTED).start(3).runFor(Duration.ofSeconds(110));
        assertThat(loads(cluster, all)).containsExactly(2, 2, 2);
        assertThat(attempts).as("after 0, 2, 6, 14, 30 and 62 s on each node").hasSize(18);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLetAListenerCallBackIn(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, List.of("a"), PAIR);
        final Application second = all.on(2);
        second.onActive = work -> {
            second.calls.add(
                    second.active() + " on " + second.roles.owners().get(work).active());
            second.roles.drain().thenRun(second.roles::close);
        };
        cluster.kill(1).runFor(STARTED);
        assertThat(second.calls).containsExactly("standby a", "active a", "[a] on [2]", "released a");
        assertThat(second.roles.isClosed()).isTrue();
        assertThat(all.on(3).active()).containsExactly("a");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldIgnoreUnreadableMessages(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, SIX, PAIR);
        cluster.await(
                cluster.totemic(2)
                        .join(
                                "totemic.roles/import",
                                PayloadCodec.BYTES,
                                cluster.spawn(2, "stranger", node -> Behaviors.ignore()))
                        .thenCompose(group -> group.multicast(new byte[] {3, 1})),
                SOON);
        cluster.await(all.on(1).roles.drain(), SOON);
        cluster.runFor(SOON);
        assertThat(loads(cluster, all)).containsExactly(0, 3, 3);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRefuseWhatCannotWork(final SimulatedCluster cluster) {
        start(cluster, SIX, PAIR).on(1).roles.close();
        final TotemicNode node = cluster.totemic(1);
        assertThatThrownBy(() -> new Application(node, List.of("a", "a"), PAIR)).hasMessageContaining("twice");
        assertThatThrownBy(() -> new Application(node, List.of(""), PAIR)).hasMessageContaining("1 to 200");
        assertThatThrownBy(() -> new Application(node, numbered(10_001), PAIR)).hasMessageContaining("at most");
        assertThatThrownBy(() -> Redundancy.of(2, 1)).hasMessageContaining("Redundancy.of(2, 0)");
        final Application again = new Application(node, SIX, PAIR);
        assertThatThrownBy(() -> new Application(node, SIX, PAIR)).hasMessageContaining("already");
        assertThatThrownBy(() -> again.roles.token("z")).hasMessageContaining("not listed");
        cluster.runFor(STARTED);
        assertThat(again.active()).isEqualTo(SIX);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldCarryTenThousandWorkloads(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, numbered(10_000), PAIR.withRebalanceDelay(SOON));
        assertThat(loads(cluster, all)).containsExactly(3_334, 3_333, 3_333);
        cluster.kill(1).runFor(SOON);
        assertThat(loads(cluster, all)).containsExactly(5_000, 5_000);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldGiveAJoinerItsShareWithFewCalls(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all =
                cluster.openOnEach(node -> new Application(node, numbered(450), PAIR.withRebalanceDelay(SOON)));
        cluster.start(1, 2).runFor(STARTED).start(3);
        cluster.runFor(STARTED.multipliedBy(2));
        assertThat(loads(cluster, all)).containsExactly(150, 150, 150);
        assertThat(all.on(3).calls)
                .hasSizeLessThan(2 * 450)
                .filteredOn(call -> call.startsWith("active"))
                .hasSize(150);
    }

    private static List<String> numbered(final int count) {
        return IntStream.range(0, count).mapToObj(each -> "w" + each).toList();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepTheTokensOfRolesThatWaitForTheirTurnInADrain(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(
                cluster, IntStream.range(0, 30).mapToObj(number -> "w" + number).toList(), PAIR);
        all.on(1).isBlocked = true;

        final CompletionStage<?> drained = all.on(1).roles.drain();
        cluster.runFor(STARTED);
        assertThat(loads(cluster, all)).containsExactly(6, 10, 10);

        all.on(1).unblock();
        cluster.await(drained, STARTED);
        assertThat(loads(cluster.runFor(SOON), all)).containsExactly(0, 15, 15);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldTryOneRoleAfterEachPauseOfABrokenNode(final SimulatedCluster cluster) {
        final List<String> shards =
                IntStream.range(0, 30).mapToObj(number -> "shard " + number).toList();
        cluster.start().awaitOneRing();
        final List<Application> all = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            cluster.runFor(STARTED);
            all.add(new Application(cluster.totemic(node), shards, PAIR));
        }
        all.get(2).onActive = work -> {
            throw new IllegalStateException("wrong password for the database");
        };
        cluster.runFor(Duration.ofMinutes(2));
        all.get(2).calls.clear();

        cluster.runFor(Duration.ofMinutes(3));
        assertThat(all.get(2).calls)
                .filteredOn(call -> call.startsWith("active"))
                .hasSizeBetween(4, 6);

        all.get(2).calls.clear();
        cluster.await(all.get(0).roles.drain(), STARTED);
        cluster.runFor(SOON);
        assertThat(all.get(1).active()).hasSize(30);
        assertThat(all.get(2).calls)
                .filteredOn(call -> call.startsWith("active"))
                .hasSizeLessThanOrEqualTo(1);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldMoveNoFurtherRoleWhileTheFirstStartOfANodeHangs(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final Redundancy eager = PAIR.withRebalanceDelay(SOON);
        final Application first = new Application(cluster.totemic(1), SIX, eager);
        final Application keeper = new Application(cluster.totemic(3), List.of(), eager);
        final Application second = new Application(cluster.runFor(STARTED).totemic(2), SIX, eager);
        // The next call after its standbys are ready is the first onActive.
        cluster.runUntil(() -> second.calls.size() == SIX.size(), STARTED);
        second.isBlocked = true;

        cluster.runFor(STARTED.multipliedBy(3));
        assertThat(first.active()).hasSize(5);

        second.unblock();
        cluster.runFor(STARTED);
        assertThat(List.of(
                        first.active().size(),
                        second.active().size(),
                        keeper.active().size()))
                .containsExactly(3, 3, 0);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldAddAndRemoveWorkloadsWithoutTouchingTheOthers(final SimulatedCluster cluster) {
        final ServicePerNode<Application> all = start(cluster, SIX, PAIR);
        final List<Application> nodes = List.of(all.on(1), all.on(2), all.on(3));
        nodes.forEach(node -> node.calls.clear());

        nodes.forEach(node -> node.roles.add(List.of("g")));
        nodes.forEach(node -> node.roles.remove(List.of("a")));
        cluster.runFor(SOON);

        assertThat(nodes).flatMap(Application::active).containsExactlyInAnyOrder("b", "c", "d", "e", "f", "g");
        assertThat(all.on(1).roles.owners()).doesNotContainKey("a");
        assertThat(nodes)
                .flatMap(node -> node.calls)
                .contains("released a")
                .doesNotContain("active b", "active c", "active d", "active e", "active f");

        all.on(2).roles.add(List.of("a"));
        cluster.runFor(SOON);
        assertThat(all.on(2).active()).contains("a");
    }
}
