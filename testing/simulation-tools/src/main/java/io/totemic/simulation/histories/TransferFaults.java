/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * Restarts the last node, and disturbs the transfer of the state to it. Successive seeds have one kind of fault after
 * another. Node {@link #STEADY} is never disturbed.
 */
final class TransferFaults {

    static final int STEADY = 2;
    private static final int SOURCE = 1;
    private static final int NODES_MIN = 5;
    private static final Duration TRANSFER_MAX = Duration.ofMinutes(3);

    /** Well below the time that 64 MiB take. */
    private static final int FAULT_AFTER_MIN_MS = 100;

    private static final int FAULT_AFTER_MAX_MS = 5_000;

    private static final Duration LONGER_THAN_TIMEOUTS = Duration.ofSeconds(4);

    private enum Kind {
        NONE,
        SOURCE_CRASHES,
        RECEIVER_RESTARTS,
        PARTITION,
        SOURCE_PAUSES,
        CLOCK_JUMPS
    }

    private final SimulatedCluster cluster;
    private final int receiver;

    /** For this cluster, which needs a majority beside the source and the receiver. */
    TransferFaults(final SimulatedCluster cluster) {
        this.cluster = cluster;
        receiver = cluster.all().size();
        if (receiver < NODES_MIN) {
            throw cluster.failure("there are " + receiver + " nodes, must be at least " + NODES_MIN, null);
        }
    }

    /**
     * Runs the cluster until all nodes serve again.
     *
     * @param counts the statistics of the history, to which this adds
     * @param progress the count that must grow while the state is sent
     */
    void inject(final SortedMap<String, Long> counts, final String progress) {
        runIntoTransfer(FAULT_AFTER_MAX_MS);
        final Kind kind = Kind.values()[Math.floorMod(cluster.seed(), Kind.values().length)];
        counts.put("faults of a transfer: " + kind, 1L);
        switch (kind) {
            case NONE -> {}
            case SOURCE_CRASHES -> cluster.crash(SOURCE);
            case RECEIVER_RESTARTS -> cluster.restart(receiver);
            case PARTITION -> {
                final NodeSet minority = SimulatedCluster.nodes(SOURCE, receiver);
                cluster.partition(minority, cluster.all().minus(minority));
            }
            case SOURCE_PAUSES -> cluster.pause(SOURCE, LONGER_THAN_TIMEOUTS);
            case CLOCK_JUMPS -> cluster.act(new Action.JumpClock(NodeId.of(SOURCE), LONGER_THAN_TIMEOUTS.toNanos()));
        }
        final long before = counts.getOrDefault(progress, 0L);
        cluster.runFor(LONGER_THAN_TIMEOUTS).heal().start().awaitOneRing();
        cluster.runUntil(
                "all nodes serve", () -> cluster.all().asList().stream().allMatch(this::isServing), TRANSFER_MAX);
        final long during = counts.getOrDefault(progress, 0L) - before;
        counts.put(progress + " between that fault and the end of the transfer", during);
        if (during == 0) {
            throw cluster.failure("there were no " + progress + " during the transfer", null);
        }
    }

    /** A transfer can be over before the moment that was drawn. Another one begins then, for an earlier moment. */
    private void runIntoTransfer(final int withinMs) {
        cluster.restart(receiver).awaitOneRing();
        cluster.runFor(Duration.ofMillis(FAULT_AFTER_MIN_MS + cluster.random().nextInt(withinMs)));
        if (isServing(NodeId.of(receiver))) {
            if (withinMs < FAULT_AFTER_MAX_MS / 2) {
                throw cluster.failure("the transfer was over before its fault", null);
            }
            runIntoTransfer(withinMs / 2);
        }
    }

    private boolean isServing(final NodeId node) {
        final List<SickNode> sick =
                NodeServices.of(cluster.totemic(node.value())).registry().sickNodes();
        if (!sick.isEmpty()) {
            throw cluster.failure("a long transfer is no sickness, but node " + node + " names " + sick, null);
        }
        final var replicas = cluster.totemic(node.value()).replicas().status();
        return !replicas.isEmpty() && replicas.stream().allMatch(replica -> replica.isServing());
    }
}
