/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import io.totemic.TotemicNode;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.ReplicatedService;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A small type with ticks, which has nothing but what {@link ReplicatedService} gives it. */
final class Seats {

    static final String GROUP = "example.seats";

    private final ReplicatedService<SeatMachine.State, SeatMachine.Command, Boolean> service;

    Seats(final TotemicNode node) {
        final var codecs = ReplicationSettings.ofInMemory(
                node.codecOf(SeatMachine.Command.class), node.codecOf(SeatMachine.State.class));
        final var type = ReplicatedType.of(
                GROUP, new SeatMachine(), codecs.durable(), node.codecOf(Boolean.class), Duration.ofSeconds(30));
        service = new ReplicatedService<>(node, type, () -> {});
    }

    /** The result says whether the seat was free. */
    CompletionStage<Boolean> reserve(final int seat, final int seconds) {
        return service.execute(Draft.of(new SeatMachine.Reserve(seat, seconds)));
    }

    CompletionStage<SeatMachine.State> read() {
        return service.read();
    }

    CompletionStage<Void> destroy() {
        return service.destroy();
    }

    CompletionStage<?> close() {
        service.close();
        return service.whenStopped();
    }
}
