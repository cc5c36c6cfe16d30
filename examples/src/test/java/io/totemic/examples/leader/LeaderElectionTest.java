/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.leader;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.examples.Services;
import io.totemic.lock.LeaderElection;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class LeaderElectionTest {

    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration FAIL_OVER = Duration.ofSeconds(30);

    @SimulatedTest(nodes = 3, seeds = 3, systemPerNode = true)
    void shouldNeverActAfterALaterLeader(final SimulatedCluster cluster) {
        final List<Place> acts = new ArrayList<>();
        final Map<Place, LeaderElection> owners = new TreeMap<>();
        final Services<LeaderElection> elections = elections(cluster, new ArrayList<>());
        elections.repeat(election -> {
            // A node may be paused just after it has asked, so an act counts from the moment of asking.
            final int asked = acts.size();
            election.token().ifPresent(token -> {
                acts.add(asked, token);
                assertThat(owners.computeIfAbsent(token, first -> election)).isSameAs(election);
            });
        });

        cluster.runFor(SOON).pause(leader(cluster, elections), FAIL_OVER).runFor(FAIL_OVER);
        elections.disturb();
        cluster.injectFaults(FaultProfile.CRASHES, FAIL_OVER).settle().runFor(FAIL_OVER);

        assertThat(acts).isSorted();
        assertThat(owners).hasSizeGreaterThan(1);
        assertThat(elections.on(leader(cluster, elections)).token()).contains(acts.get(acts.size() - 1));
    }

    @SimulatedTest(nodes = 3, seeds = 1, systemPerNode = true)
    void shouldDeposeOneBeforeItElectsTheNext(final SimulatedCluster cluster) {
        final List<String> events = new ArrayList<>();
        final Services<LeaderElection> elections = elections(cluster, events);
        final int first = leader(cluster, elections);

        cluster.partition(nodes(first), nodes(first % 3 + 1, (first + 1) % 3 + 1))
                .runFor(FAIL_OVER)
                .settle();
        final int second = leader(cluster, elections);
        elections.on(second).resign();
        cluster.runFor(SOON);
        final int third = leader(cluster, elections);
        cluster.leave(third).runFor(SOON);

        assertThat(events)
                .containsExactly(
                        "+" + first, "-" + first, "+" + second, "-" + second, "+" + third, "-" + third, "+" + first);
    }

    @SimulatedTest(nodes = 1, seeds = 1, systemPerNode = true)
    void shouldLeadAlthoughItsListenerFails(final SimulatedCluster cluster) {
        cluster.tolerate(UnsupportedOperationException.class);
        final Services<LeaderElection> elections = elections(cluster, List.of());

        assertThat(elections.on(1).isLeader()).isTrue();
    }

    private static Services<LeaderElection> elections(final SimulatedCluster cluster, final List<String> events) {
        return new Services<>(
                cluster,
                STEP,
                totemic -> LeaderElection.open(totemic, "billing", new LeaderElection.Listener() {
                    @Override
                    public void onElected(final Place token) {
                        events.add("+" + totemic.self());
                    }

                    @Override
                    public void onDeposed() {
                        events.add("-" + totemic.self());
                    }
                }));
    }

    private static int leader(final SimulatedCluster cluster, final Services<LeaderElection> elections) {
        final int[] leaders = IntStream.rangeClosed(1, 3)
                .filter(node -> cluster.view(node).isUp() && elections.on(node).isLeader())
                .toArray();
        assertThat(leaders).hasSize(1);
        return leaders[0];
    }
}
