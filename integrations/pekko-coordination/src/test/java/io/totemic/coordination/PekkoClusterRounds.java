/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disturbs a Pekko Cluster of five, round after round. At most two nodes may end in a round; singletons
 * and entities must never run twice, and must be reached from all nodes afterwards. Takes about 20 s a round,
 * so it runs only if it is named:
 *
 * <pre>{@code
 * mvn test -pl integrations/pekko-coordination -am -Dtest=PekkoClusterRounds -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dtotemic.rounds=60
 * }</pre>
 */
final class PekkoClusterRounds {

    private static final int ROUNDS = Integer.getInteger("totemic.rounds", 6);
    private static final long SEED = Long.getLong("totemic.seed", 1);

    /** Longer than either provider takes for a decision. */
    private static final int DISTURBED_MS = 16_000;

    /** Longer than the ring and Pekko's failure detector wait, but not so long that leases could overlap. */
    private static final int STALL_MAX_MS = 4_000;

    private static final Logger LOG = LoggerFactory.getLogger(PekkoClusterRounds.class);

    private enum Fault {
        /** One or two nodes are cut off until they have ended and the others have taken over. */
        PARTITION,
        /** All links of one or two nodes to the others fail and return. */
        FLAPPING_NODES,
        /** The threads of a node run only for moments. */
        STARVED_NODE,
        /** A partition ends at about the time of the decision. */
        HEALING_PARTITION,
        /** The link between two nodes fails and returns; both reach all others. */
        FLAPPING_LINK,
        /** A node shuts down in an orderly way. */
        SHUTDOWN
    }

    private final Random random = new Random(SEED);
    /** A node that ended although it was not disturbed. */
    private record Bystander(int node, int round, Fault fault) {}

    private final List<Bystander> bystanders = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void shouldLoseOnlyTheMinorityWithTotemicDowning() throws SocketException {
        run("five-nodes");
        assertThat(bystanders).as("ended although they were not disturbed").isEmpty();
    }

    /** The resolver may remove a healthy node together with a starved one that reports it as unreachable. */
    @Test
    void shouldLoseOnlyTheMinorityWithLeaseMajority() throws SocketException {
        run("five-nodes-lease-majority");
        assertThat(bystanders)
                .as("ended although they were not disturbed")
                .allMatch(bystander -> bystander.fault() == Fault.STARVED_NODE);
    }

    private void run(final String configuration) throws SocketException {
        try (PekkoCluster cluster = new PekkoCluster(ConfigFactory.load(configuration), directory)) {
            cluster.start();
            cluster.startActors();
            for (int round = 1; round <= ROUNDS; round++) {
                runRound(cluster, round, Fault.values()[(round - 1) % Fault.values().length]);
            }
        }
    }

    private void runRound(final PekkoCluster cluster, final int round, final Fault fault) {
        final List<PekkoSystem> victims = victims(cluster, fault);
        LOG.info("round {}: {} of {}", round, fault, victims);
        disturb(cluster, fault, victims);
        cluster.heal();
        settle(cluster);
        final List<PekkoSystem> ended = cluster.without(cluster.running());
        LOG.info(
                "round {}: {} ended; {} instances started so far",
                round,
                ended,
                cluster.instances().starts());
        assertThat(ended).as("ended in round " + round).hasSizeLessThanOrEqualTo(2);
        ended.stream()
                .filter(each -> !victims.contains(each))
                .forEach(each -> bystanders.add(new Bystander(each.number(), round, fault)));
        cluster.restartEnded();
        settle(cluster);
        assertThat(cluster.without(cluster.running()))
                .as("ended after round " + round)
                .isEmpty();
        assertThat(cluster.instances().overlaps())
                .as("overlaps in round " + round)
                .isEmpty();
    }

    private static void settle(final PekkoCluster cluster) {
        cluster.awaitAgreement();
        cluster.awaitService(cluster.running());
        cluster.awaitAgreement();
    }

    /** More often than not, the node of the singleton is among them. */
    private List<PekkoSystem> victims(final PekkoCluster cluster, final Fault fault) {
        final List<PekkoSystem> all = new ArrayList<>(cluster.running());
        Collections.shuffle(all, random);
        if (random.nextBoolean()) {
            final List<Integer> singleton = cluster.instances().nodesOf(PekkoSystem.SINGLETON);
            all.sort(Comparator.comparing(each -> !singleton.contains(each.number())));
        }
        final int count = switch (fault) {
            case STARVED_NODE, SHUTDOWN -> 1;
            case FLAPPING_LINK -> 2;
            case PARTITION, HEALING_PARTITION, FLAPPING_NODES -> 1 + random.nextInt(2);
        };
        return all.subList(0, count);
    }

    private void disturb(final PekkoCluster cluster, final Fault fault, final List<PekkoSystem> victims) {
        final List<PekkoSystem> others = cluster.without(victims);
        switch (fault) {
            case PARTITION -> {
                cluster.cut(victims, others);
                cluster.await("the minority ends", () -> victims.stream().allMatch(PekkoSystem::hasEnded));
                cluster.awaitService(others);
            }
            case SHUTDOWN -> {
                victims.get(0).terminate();
                cluster.await("the node ends", victims.get(0)::hasEnded);
            }
            case HEALING_PARTITION -> {
                cluster.cut(victims, others);
                cluster.runFor(between(DISTURBED_MS / 3, DISTURBED_MS));
            }
            case FLAPPING_NODES -> flap(cluster, victims, others);
            case FLAPPING_LINK -> flap(cluster, victims.subList(0, 1), victims.subList(1, 2));
            case STARVED_NODE ->
                repeat(() -> {
                    final Duration stall = between(200, STALL_MAX_MS);
                    victims.get(0).stall(stall);
                    cluster.runFor(stall.plus(between(50, 300)));
                });
        }
    }

    private void flap(final PekkoCluster cluster, final List<PekkoSystem> some, final List<PekkoSystem> others) {
        repeat(() -> {
            cluster.cut(some, others);
            cluster.runFor(between(200, 5_000));
            cluster.heal();
            cluster.runFor(between(50, 1_500));
        });
    }

    private static void repeat(final Runnable step) {
        final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DISTURBED_MS);
        while (System.nanoTime() < untilNs) {
            step.run();
        }
    }

    private Duration between(final int leastMs, final int mostMs) {
        return Duration.ofMillis(random.nextInt(leastMs, mostMs));
    }
}
