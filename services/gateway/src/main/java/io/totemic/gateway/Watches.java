/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.StateName;
import io.totemic.map.data.Bytes;
import io.totemic.memory.Pool;
import io.totemic.memory.Weight;
import io.totemic.replicated.Place;
import io.totemic.spi.Followed;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the clients of this node watch, by state and key, so that a change wakes only those it concerns. Part of the
 * actor.
 */
final class Watches {
    private static final Pool BYTES = Pool.giving(Weight.TENANT, 8L * 1024 * 1024);
    private static final int WATCH_BYTES = 400;

    record Watch(ClientSession session, long id, StateName state, Bytes key, boolean isPrefix) {}

    private static final class OfState {
        private final Map<Bytes, Set<Watch>> byKey = new TreeMap<>();
        private final Map<Integer, Integer> prefixLengths = new TreeMap<>();

        /** Null while the state is not open. */
        private Followed followed;

        /** The changes up to here are noted with the sessions; {@link Place#NONE} if any key may have changed. */
        private Place notedAt = Place.NONE;
    }

    /** See {@link States#follow}. */
    interface Source {
        Optional<Followed> follow(StateName state, Runnable onChanged);
    }

    private final Source states;
    private final Consumer<StateName> onChanged;
    private final Map<StateName, OfState> byState = new LinkedHashMap<>();

    /** Those that were open at the last look. The others cost nothing until some state is opened. */
    private final Map<StateName, OfState> ofOpenStates = new LinkedHashMap<>();

    private final Map<String, Long> bytesByTenant = new HashMap<>();
    private long seenOpenings;
    private long bytes;

    /** {@code onChanged} receives the name of a state on any thread, and must lead to {@link #collect}. */
    Watches(final Source states, final Consumer<StateName> onChanged) {
        this.states = states;
        this.onChanged = onChanged;
    }

    /** Returns false if there is no room. */
    boolean add(final Watch watch) {
        if (!BYTES.admits(
                Weight.TENANT,
                bytes,
                bytesByTenant.getOrDefault(watch.session.ofTypes.tenant(), 0L),
                watch.key.length())) {
            return false;
        }
        count(watch, 1);
        final OfState state = byState.computeIfAbsent(watch.state, absent -> new OfState());
        follow(watch.state, state);
        state.byKey.computeIfAbsent(watch.key, absent -> new LinkedHashSet<>(2)).add(watch);
        if (watch.isPrefix) {
            state.prefixLengths.merge(watch.key.length(), 1, Integer::sum);
        }
        return true;
    }

    private void count(final Watch watch, final long sign) {
        final long more = sign * (WATCH_BYTES + watch.key.length());
        bytes += more;
        bytesByTenant.merge(watch.session.ofTypes.tenant(), more, Long::sum);
    }

    void remove(final Watch watch) {
        count(watch, -1);
        final OfState state = byState.get(watch.state);
        state.byKey.computeIfPresent(watch.key, (same, all) -> all.remove(watch) && all.isEmpty() ? null : all);
        if (watch.isPrefix) {
            state.prefixLengths.computeIfPresent(watch.key.length(), (length, count) -> count == 1 ? null : count - 1);
        }
        if (state.byKey.isEmpty()) {
            ofOpenStates.remove(watch.state);
            Optional.ofNullable(byState.remove(watch.state).followed)
                    .ifPresent(followed -> followed.subscription().close());
        }
    }

    /** The open states that clients watch. */
    Stream<StateName> states() {
        return ofOpenStates.keySet().stream();
    }

    /** The place up to which the sessions know of all changes of this state, which is being watched. */
    Place notedAt(final StateName state) {
        return byState.get(state).notedAt;
    }

    /** Follows the states that were opened since. {@code openings} grows with each state that the node opens. */
    void onTick(final long openings) {
        new LinkedHashMap<>(openings == seenOpenings ? ofOpenStates : byState).forEach(this::follow);
        seenOpenings = openings;
    }

    private void follow(final StateName name, final OfState state) {
        if (state.followed == null || state.followed.isClosed().getAsBoolean()) {
            // The last news of a state that was closed may not have been collected.
            collect(name);
            state.followed = states.follow(name, () -> onChanged.accept(name)).orElse(null);
            state.notedAt = Place.NONE;
            if (state.followed == null) {
                ofOpenStates.remove(name);
            } else {
                ofOpenStates.put(name, state);
                noteAll(state, Place.NONE);
            }
        }
    }

    /** Notes the changes of a state with the sessions that watch them. */
    void collect(final StateName name) {
        final OfState state = byState.get(name);
        if (state != null && state.followed != null) {
            final Optional<SortedSet<Bytes>> changed =
                    state.followed.takeChanges().get();
            final Place now = state.followed.takenAt().get();
            changed.ifPresentOrElse(keys -> keys.forEach(key -> note(state, key, now)), () -> noteAll(state, now));
            state.notedAt = now;
        }
    }

    private static void noteAll(final OfState state, final Place now) {
        state.byKey.values().forEach(watches -> watches.forEach(watch -> watch.session.onChanged(watch, null, now)));
    }

    private static void note(final OfState state, final Bytes key, final Place now) {
        Stream.concat(
                        state.byKey.getOrDefault(key, Set.of()).stream(),
                        state.prefixLengths.keySet().stream()
                                .filter(length -> length < key.length())
                                .flatMap(length -> state.byKey.getOrDefault(key.first(length), Set.of()).stream())
                                .filter(Watch::isPrefix))
                .forEach(watch -> watch.session.onChanged(watch, key, now));
    }
}
