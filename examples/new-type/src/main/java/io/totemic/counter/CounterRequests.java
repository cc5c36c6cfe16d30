/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.counter;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.StateName;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.OpenState;
import java.util.Objects;

/** The calls of clients to counters, as JSON has them, and what answers them. */
final class CounterRequests implements ClientRequests {

    /** A call that changes a counter. */
    sealed interface ToCounter extends Call.ToState {
        String counter();

        @Override
        default StateName state() {
            return new StateName(CounterType.KIND, counter());
        }

        @Override
        default boolean mayChange() {
            return true;
        }
    }

    /** Adds 1, unless it has {@code by}. */
    @JsonTypeName("increment")
    record Increment(String counter, boolean create, Long timeoutMs, Long by) implements ToCounter {}

    @JsonTypeName("destroy-counter")
    record DestroyCounter(String counter, Long timeoutMs) implements ToCounter {}

    @JsonTypeName("counted")
    record Counted(long value) implements Answer {}

    @Override
    @SuppressWarnings("unchecked") // CounterType has opened the state
    public Running make(final Call.ToState call, final OpenState state, final Session session) {
        final var counter = (ReplicatedService<Long, Long, Long>) state;
        if (call instanceof Increment increment) {
            final long step = Objects.requireNonNullElse(increment.by(), 1L);
            return Running.of(counter.execute(Draft.of(step)).thenApply(Counted::new));
        }
        return Running.of(counter.destroy().thenApply(destroyed -> new Answer.Done()));
    }
}
