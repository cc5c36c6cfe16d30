/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.counter;

import io.totemic.TotemicNode;
import io.totemic.calls.SchedulerClock;
import io.totemic.clientprotocol.Call;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.StateType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The descriptor of counters, which {@code reference.conf} names. */
public final class CounterType implements StateType {

    static final StateKind KIND = StateKind.of("counter");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public StateKind kind() {
        return KIND;
    }

    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        final String group = KIND.checkedGroupOf(name);
        final var codecs = ReplicationSettings.of(CounterMachine.NUMBERS, CounterMachine.NUMBERS);
        final var type = ReplicatedType.of(group, new CounterMachine(), codecs, CounterMachine.NUMBERS, TIMEOUT);
        return NodeServices.of(node)
                .openStates()
                .open(group, true, () -> new ReplicatedService<>(node, type, () -> {}));
    }

    @Override
    public List<Metric> metrics() {
        return List.of(new Metric("counter_value", false, "The value of a counter.", CounterMachine.VALUE));
    }

    @Override
    public List<Class<? extends Call>> calls() {
        return List.of(CounterRequests.Increment.class, CounterRequests.DestroyCounter.class);
    }

    @Override
    public Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.of(new CounterRequests());
    }
}
