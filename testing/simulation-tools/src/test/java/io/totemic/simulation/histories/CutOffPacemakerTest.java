/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.VerdictChanged;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** What programs that track quorum, as Pacemaker does, are told under {@code silence}, and in which order. */
@Tag("virtual")
final class CutOffPacemakerTest {
    private static final String TOKEN = "token: 3650";
    private static final String SILENCE = "totemic.silence: 900";
    private static final Duration A_WHILE = Duration.ofSeconds(20);

    /** Such a program on one node. It hears of no pending decision, and of none at all while the events are held. */
    private record Tracker(Probe<VerdictChanged> verdicts, QuorumLease lease) {
        List<VerdictChanged> decisions() {
            return verdicts.received().stream()
                    .filter(each -> each.verdict().state() != QuorumVerdict.State.PENDING)
                    .toList();
        }

        boolean knowsOfRingWithout(final NodeSet lost) {
            return !lease.mayAbsentNodeReportQuorum()
                    && decisions().stream().anyMatch(each -> !lost.isSubsetOf(each.members()));
        }

        boolean hasLostQuorum() {
            return decisions().stream().anyMatch(each -> !each.verdict().isQuorate());
        }
    }

    private final Map<NodeId, Tracker> trackers = new HashMap<>();
    private SimulatedCluster cluster;

    private void start(final SimulatedCluster given) {
        cluster = given.start()
                .awaitOneRing()
                .runFor(Duration.ofMillis(1000L + given.random().nextInt(1000)));
        for (final NodeId node : cluster.all()) {
            final Probe<VerdictChanged> verdicts = cluster.probe(VerdictChanged.class);
            cluster.totemic(node.value()).quorum().subscribe(verdicts.ref());
            trackers.put(
                    node,
                    new Tracker(
                            verdicts,
                            cluster.await(cluster.totemic(node.value()).quorum().lease(), A_WHILE)));
        }
        cluster.runFor(Duration.ofMillis(10));
    }

    /** Runs until a tracker of the majority knows, and returns how long that took. */
    private Duration awaitNewsOf(final NodeSet lost) {
        final Duration before = cluster.now();
        cluster.runUntil(
                () -> cluster.all().minus(lost).asList().stream()
                        .anyMatch(node -> trackers.get(node).knowsOfRingWithout(lost)),
                A_WHILE);
        return cluster.now().minus(before);
    }

    private void expectToKnowFirst(final NodeSet lost) {
        assertThat(awaitNewsOf(lost)).as("sooner than by token and consensus").isLessThan(Duration.ofSeconds(8));
        assertThat(lost.asList())
                .map(trackers::get)
                .allMatch(tracker -> tracker.hasLostQuorum() && !tracker.lease.mayAbsentNodeReportQuorum());
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 5,
            totem = {TOKEN, SILENCE})
    @Tag("full")
    @Tag("virtual")
    void shouldTellTheNodeThatIsCutOffFirst(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1, 2), nodes(3));
        expectToKnowFirst(nodes(3));
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 3,
            totem = {TOKEN, SILENCE})
    @Tag("full")
    @Tag("virtual")
    void shouldTellAMinorityFirst(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1, 2), nodes(3, 4, 5));
        expectToKnowFirst(nodes(1, 2));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 3,
            totem = {TOKEN, SILENCE})
    void shouldTellANodeThatOnlyHearsFirst(final SimulatedCluster given) {
        start(given);
        cluster.cut(nodes(3), nodes(1, 2));
        expectToKnowFirst(nodes(3));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 3,
            totem = {TOKEN, SILENCE})
    @Tag("full")
    @Tag("virtual")
    void shouldTellTheEndOfABrokenLinkFirst(final SimulatedCluster given) {
        start(given);
        cluster.cut(nodes(3), nodes(1)).cut(nodes(1), nodes(3));
        expectToKnowFirst(nodes(3));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, SILENCE})
    void shouldNotWaitForANodeThatHasLeftOrWasKilled(final SimulatedCluster given) {
        start(given);
        if (cluster.seed() % 2 == 0) {
            cluster.leave(3);
        } else {
            cluster.kill(3);
        }
        assertThat(awaitNewsOf(nodes(3))).isLessThan(Duration.ofMillis(500));
    }

    /** Both outlast a lease, which is why the end of the lease must not count as a loss of quorum. */
    @SimulatedTest(
            nodes = 3,
            seeds = 3,
            totem = {TOKEN, SILENCE})
    @Tag("full")
    @Tag("virtual")
    void shouldKeepQuorumThroughAPauseAndABlip(final SimulatedCluster given) {
        start(given);
        cluster.pause(3, Duration.ofMillis(850)).runFor(A_WHILE);
        cluster.partition(nodes(1), nodes(2), nodes(3)).runFor(Duration.ofMillis(820));
        assertThat(trackers.values()).noneMatch(tracker -> tracker.lease.isHeld());
        cluster.join().runFor(A_WHILE);

        assertThat(trackers.values()).noneMatch(Tracker::hasLostQuorum);
    }
}
