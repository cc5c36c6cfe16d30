/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.spi.GuestRequest;
import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class ClosedSessionTest {

    private record State(boolean hasGuests, List<Visit> visits) implements OpenState {
        State(final boolean hasGuests) {
            this(hasGuests, new ArrayList<>());
        }

        @Override
        public void host(final GuestRequest request) {
            visits.add((Visit) request);
        }

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public void close() {}

        @Override
        public CompletionStage<?> whenStopped() {
            return new CompletableFuture<>();
        }
    }

    private final ClosedSession session = new ClosedSession(new Visit.Identity(7, 1, "shop", Duration.ofSeconds(10)));
    private final State table = new State(true);

    @Test
    void shouldPassTheLocksOnOnlyWhenNoStateTakesTheWritesOfTheSession() {
        final State map = new State(true);
        final State queue = new State(true);

        final CompletableFuture<Void> ended = session.endInOrder(List.of(map, queue), List.of(table));
        map.visits.get(0).onGone();
        assertThat(table.visits).isEmpty();

        queue.visits.get(0).onGone();
        assertThat(table.visits)
                .singleElement()
                .satisfies(visit -> assertThat(visit.ending()).contains(Visit.Ending.CLOSED));
        assertThat(ended).isNotDone();

        table.visits.get(0).onGone();
        assertThat(ended).isCompleted();
    }

    @Test
    void shouldNotWaitForAStateThatKnowsNoSessions() {
        final var _ = session.endInOrder(List.of(new State(false)), List.of(table));

        assertThat(table.visits).hasSize(1);
    }
}
