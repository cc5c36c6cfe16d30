/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The writes for which the release of a lock waits. Safe from any thread. */
@InternalApi
public final class OpenWrites {

    public static final OpenWrites NONE = new OpenWrites(List.of(), List.of());

    private final List<WriteGroup> owned;
    private final CompletableFuture<Void> over;

    OpenWrites(final List<WriteGroup> awaited, final List<WriteGroup> owned) {
        this.owned = owned;
        over = CompletableFuture.allOf(awaited.stream().map(group -> group.over).toArray(CompletableFuture<?>[]::new));
    }

    /** Completes on any thread when each write is made, or at {@link #giveUp}. Callbacks must only pass that on. */
    public CompletableFuture<Void> whenOver() {
        return over;
    }

    /** What the term owns, and has not been sent so far, is not sent any more. The writes of others go on. */
    public void giveUp() {
        owned.forEach(WriteGroup::giveUp);
        over.complete(null);
    }
}
