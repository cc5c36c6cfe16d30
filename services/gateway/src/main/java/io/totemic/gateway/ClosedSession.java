/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Ends a session that its client has closed, in states of which this node is not the host. Safe from any thread. */
record ClosedSession(Visit.Identity identity) {

    /** Completes when the replicas have confirmed the end. */
    CompletableFuture<Void> endIn(final List<OpenState> states) {
        return CompletableFuture.allOf(
                states.stream().filter(OpenState::hasGuests).map(this::endIn).toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> endIn(final OpenState state) {
        final Visit visit = new Visit(identity, false, () -> {});
        visit.end(Visit.Ending.CLOSED);
        visit.begin(state);
        return visit.whenGone().toCompletableFuture();
    }

    /** The last host may still be sending writes, so the locks pass on only when no state takes those any more. */
    CompletableFuture<Void> endInOrder(final List<OpenState> written, final List<OpenState> tables) {
        return endIn(written).thenCompose(gone -> endIn(tables));
    }
}
