/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Role;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.actor.typed.ActorRef;

/** A {@link LockHistory} whose table is filled with other locks up to its 64 MiB, under {@link TransferFaults}. */
final class LargeLockHistory implements History {

    /** Three bytes for each character. */
    private static final String PADDING = "€".repeat(1_000);

    private static final int AT_ONCE = 200;
    private static final int ROOM_FOR_CLIENTS = 2;
    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    private final SimulatedCluster cluster;
    private final LockHistory history;

    /** For this cluster, in which all nodes are down. */
    LargeLockHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        history = new LockHistory(cluster, true);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return history.counts();
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        history.vary(drawn);
    }

    @Override
    public List<String> run() {
        final TransferFaults faults = new TransferFaults(cluster);
        return history.run(tables -> {
            final List<String> keys = fill(tables.on(TransferFaults.STEADY));
            counts().put("locks that fill the table", (long) keys.size());
            faults.inject(counts(), "grants");
            cluster.all().forEach(node -> expectHeld(node, tables.on(node.value()), keys));
        });
    }

    /** Acquires locks until the table is full, and returns their keys. */
    private List<String> fill(final ActorRef<LockTable.Command> table) {
        final Probe<LockTable.Event> owner = cluster.probe(LockTable.Event.class);
        final List<String> keys = new ArrayList<>();
        for (int asked = 0; keys.size() == asked; asked += AT_ONCE) {
            for (int key = asked; key < asked + AT_ONCE; key++) {
                table.tell(new LockTable.Acquire(key + PADDING, Mode.EXCLUSIVE, owner.ref()));
            }
            owner.clear().await(AT_ONCE, ANSWER_MAX).stream()
                    .filter(LockTable.Granted.class::isInstance)
                    .forEach(granted -> keys.add(granted.key()));
        }
        keys.subList(0, ROOM_FOR_CLIENTS).forEach(key -> table.tell(new LockTable.Release(key, owner.ref())));
        return keys.subList(ROOM_FOR_CLIENTS, keys.size());
    }

    private void expectHeld(final NodeId node, final ActorRef<LockTable.Command> table, final List<String> keys) {
        final Probe<LockTable.State> states = cluster.probe(LockTable.State.class);
        keys.forEach(key -> table.tell(new LockTable.GetState(key, states.ref())));
        final LockTable.State held = new LockTable.State(Role.SERVING, List.of(NodeId.of(TransferFaults.STEADY)), 0);
        if (!states.await(keys.size(), ANSWER_MAX).stream().allMatch(held::equals)) {
            throw cluster.failure("node " + node + " lacks some of the locks that fill the table", null);
        }
    }
}
