/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.calls.ServiceEnd;
import io.totemic.spi.Keeping;
import io.totemic.spi.NewStates;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** Takes the requests of clients on their threads, and holds them for the actor of the keeper. */
final class Desk {

    /** A state that the keeper has opened. */
    record Kept(OpenState state, Keeping.Note note) {}

    private final NodeServices services;
    private final NewStates newStates;
    private final Map<String, Kept> open = new ConcurrentSkipListMap<>();

    /** A request stays until its state is open, and counts against the budget meanwhile. */
    private final SortedSet<String> requests = new TreeSet<>();

    private Map<String, String> refusals = Map.of();

    Desk(final NodeServices services) {
        this.services = services;
        newStates = services.resources().newStates();
        newStates.prepare();
    }

    /** See {@link Keeper#keep}. {@code wake} runs if the actor has something to do. */
    synchronized Optional<String> request(final String group, final Runnable wake) {
        if (services.users().isLeaving() || services.users().hasEnded()) {
            return Optional.of(ServiceEnd.NODE_ENDED.explanation());
        }
        final Kept kept = open.get(group);
        if (kept != null && !kept.state().isClosed() && !kept.note().isUnneeded()) {
            kept.note().onUse();
            kept.note().onAsked();
            return Optional.empty();
        }
        final Optional<String> refusal =
                refusalOf(group).or(() -> requests.contains(group) ? Optional.empty() : newStates.admit(group));
        if (refusal.isEmpty() && requests.add(group)) {
            wake.run();
        }
        return refusal;
    }

    private Optional<String> refusalOf(final String group) {
        final StateType type = StateTypes.ofKept(group).orElse(null);
        if (type == null) {
            return Optional.of(StateTypes.ALL.stream()
                    .map(each -> each.kind().prefix())
                    .collect(Collectors.joining(" or ", "a keeper holds only states whose names begin with ", "")));
        }
        try {
            type.kind().checkedGroupOf(type.kind().nameOf(group));
        } catch (final IllegalArgumentException wrong) {
            return Optional.of(wrong.getMessage());
        }
        final boolean needsFile = type.holdsData() && !requests.contains(group) && !newStates.mayExist(group);
        return Optional.ofNullable(refusals.get(group))
                .or(() -> needsFile ? services.budget().refusalOfDisks() : Optional.empty());
    }

    /** A live view of the open states, by their groups. */
    Map<String, Kept> open() {
        return Collections.unmodifiableMap(open);
    }

    synchronized SortedSet<String> requests() {
        return new TreeSet<>(requests);
    }

    synchronized void onOpened(final String group, final Kept kept) {
        open.put(group, kept);
        if (requests.remove(group)) {
            newStates.release(group);
            kept.note().onAsked();
        }
    }

    synchronized Kept remove(final String group) {
        return open.remove(group);
    }

    /** Updates which states the keeper cannot hold. Returns those of before. */
    synchronized Set<String> refuse(final Map<String, String> now) {
        final Set<String> before = refusals.keySet();
        refusals = Map.copyOf(now);
        return before;
    }
}
