/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The maps and lock tables that are open on a node, so that its clients can use them too. Safe from any thread. */
@InternalApi
public final class OpenStates {
    private final Map<String, List<Object>> byGroup = new HashMap<>();

    /** Lists the handle of this group until it has stopped. */
    public synchronized void add(final String group, final Object handle, final CompletionStage<?> stopped) {
        byGroup.computeIfAbsent(group, absent -> new ArrayList<>(1)).add(handle);
        stopped.thenRun(() -> remove(group, handle));
    }

    private synchronized void remove(final String group, final Object handle) {
        byGroup.computeIfPresent(group, (same, all) -> all.remove(handle) && all.isEmpty() ? null : all);
    }

    /** The oldest handle of this group that is not closed. */
    public synchronized <T> Optional<T> find(final String group, final Class<T> type, final Predicate<T> isClosed) {
        return byGroup.getOrDefault(group, List.of()).stream()
                .map(type::cast)
                .filter(isClosed.negate())
                .findFirst();
    }

    public synchronized int size() {
        return byGroup.size();
    }
}
