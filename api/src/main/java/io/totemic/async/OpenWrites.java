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

    public static final OpenWrites NONE = new OpenWrites(List.of());

    private final List<WriteGroup> groups;

    OpenWrites(final List<WriteGroup> groups) {
        this.groups = groups;
    }

    /** Completes on any thread when each write is made or given up. Callbacks must only pass that on. */
    public CompletableFuture<Void> whenOver() {
        return CompletableFuture.allOf(groups.stream().map(group -> group.over).toArray(CompletableFuture<?>[]::new));
    }

    /** What has not been sent so far is not sent any more. */
    public void giveUp() {
        groups.forEach(WriteGroup::giveUp);
    }
}
