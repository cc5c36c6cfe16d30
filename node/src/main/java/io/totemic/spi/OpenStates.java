/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The states that are open on a node, so that its clients can use them too. Safe from any thread. */
public final class OpenStates {

    private record Handle(OpenState state, boolean isDurable) {}

    private final Map<String, List<Handle>> byGroup = new HashMap<>();
    private long openings;

    /** What a second user of this group is told. */
    public static String openTwice(final String group) {
        return group + " is durable, and is open on this node already. Share the object that was opened first, or"
                + " close that one before you open another";
    }

    /**
     * Runs {@code opener}, and lists the state until it has stopped. A durable state has one file on a node, and so one
     * user.
     *
     * @throws IllegalStateException if the state is durable, and open already
     */
    public synchronized <T extends OpenState> T open(
            final String group, final boolean isDurable, final Supplier<T> opener) {
        if (isDurable && handlesOf(group).anyMatch(Handle::isDurable)) {
            throw new IllegalStateException(openTwice(group));
        }
        final T state = opener.get();
        final Handle handle = new Handle(state, isDurable);
        byGroup.computeIfAbsent(group, absent -> new ArrayList<>(1)).add(handle);
        openings++;
        state.whenStopped().thenRun(() -> remove(group, handle));
        return state;
    }

    private synchronized void remove(final String group, final Handle handle) {
        byGroup.computeIfPresent(group, (same, all) -> all.remove(handle) && all.isEmpty() ? null : all);
    }

    private Stream<Handle> handlesOf(final String group) {
        return byGroup.getOrDefault(group, List.of()).stream().filter(handle -> !handle.state.isClosed());
    }

    /** The oldest state of this group that is not closed, if it is of this type. */
    public synchronized <T> Optional<T> find(final String group, final Class<T> type) {
        return handlesOf(group)
                .findFirst()
                .map(Handle::state)
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** Grows whenever a state is opened, so nobody needs to look for an absent one before that. */
    public synchronized long openings() {
        return openings;
    }

    public synchronized int size() {
        return byGroup.size();
    }

    /** The groups that have a state which is not closed. */
    public synchronized List<String> groups() {
        return byGroup.keySet().stream()
                .filter(group -> handlesOf(group).findAny().isPresent())
                .toList();
    }
}
