/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.SchedulerClock;
import io.totemic.queue.QueueEngine;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.StateType;
import java.util.List;
import java.util.Optional;

/** Work queues, as the rest of a node knows them. */
public final class QueueType implements StateType, QueueEngine {

    static final String JOBS = "jobs";
    static final String DEAD_JOBS = "dead-jobs";

    @Override
    public ProxyQueue open(final TotemicNode node, final String name, final Choices<?> choices) {
        final String group = QueueStore.KIND.checkedGroupOf(name);
        return NodeServices.of(node).openStates().open(group, true, () -> new ProxyQueue(node, group, choices));
    }

    @Override
    public StateKind kind() {
        return QueueStore.KIND;
    }

    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        return open(node, name, QueueSettings.of(PayloadCodec.BYTES).on(node));
    }

    @Override
    public List<String> lists() {
        return List.of(JOBS, DEAD_JOBS);
    }

    @Override
    public List<String> troubles() {
        return List.of("dead");
    }

    @Override
    public List<Metric> metrics() {
        final String help = "Jobs of a queue that are waiting, ready, claimed or dead.";
        return List.of(
                new Metric("queue_jobs", false, help, "waiting", "ready", "claimed", "dead"),
                new Metric("queue_consumers", false, "Consumers of a queue in the whole cluster.", "consumers"));
    }

    @Override
    public Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.of(new QueueRequests(clock));
    }
}
