/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Lets a keeper start only a few states at a time. Thousands at once keep its node from answering in time, and each new
 * ring then makes all of them begin again. All keepers go by the names, so they open the same states together.
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0201-many-states.md}.
 */
public final class OpeningLine {

    static final int STARTING_MAX = 64;

    /** A state that does not serve by then waits for something else than this node, and gives up its place. */
    static final long STARTED_WITHIN_NS = 3_000_000_000L;

    private final Map<String, Long> startingSinceNs = new HashMap<>();

    /** These go first, because the replicas on other nodes may be waiting for them. */
    private final SortedSet<String> openElsewhere = new TreeSet<>();

    private final SortedSet<String> others = new TreeSet<>();

    /** Whether another state may be opened now. */
    public boolean hasRoom() {
        return startingSinceNs.size() < STARTING_MAX;
    }

    public void add(final String group, final boolean isOpenElsewhere) {
        (isOpenElsewhere ? openElsewhere : others).add(group);
    }

    /** Has no effect if the state does not wait. */
    public void remove(final String group) {
        openElsewhere.remove(group);
        others.remove(group);
    }

    /** How many states wait. */
    public int size() {
        return openElsewhere.size() + others.size();
    }

    public void onOpened(final String group, final long nowNs) {
        startingSinceNs.put(group, nowNs);
    }

    /** This state serves, or is closed. */
    public void onStarted(final String group) {
        startingSinceNs.remove(group);
    }

    /** The waiting states for which there is room now. They stay in the line. */
    public List<String> next(final long nowNs) {
        startingSinceNs.values().removeIf(sinceNs -> nowNs - sinceNs >= STARTED_WITHIN_NS);
        return Stream.concat(openElsewhere.stream(), others.stream())
                .limit(Math.max(0, STARTING_MAX - startingSinceNs.size()))
                .toList();
    }
}
