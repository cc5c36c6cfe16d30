/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.map.ProxyMap;
import io.totemic.map.core.Bytes;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the clients of this node watch, by map and key, so that a change wakes only those it concerns. Part of the
 * actor.
 */
final class Watches {
    private static final long BYTES_MAX = 8L * 1024 * 1024;
    private static final int WATCH_BYTES = 400;

    record Watch(ClientSession session, long id, String map, Bytes key, boolean isPrefix) {}

    private static final class OfMap {
        private final Map<Bytes, Set<Watch>> byKey = new TreeMap<>();
        private final Map<Integer, Integer> prefixLengths = new TreeMap<>();

        /** Null while the map is not open. */
        private ProxyMap followed;
    }

    private final States states;
    private final Consumer<String> onChanged;
    private final Map<String, OfMap> byMap = new TreeMap<>();
    private long bytes;

    /** {@code onChanged} receives the name of a map on any thread, and must lead to {@link #collect}. */
    Watches(final States states, final Consumer<String> onChanged) {
        this.states = states;
        this.onChanged = onChanged;
    }

    /** Returns false if there is no room. */
    boolean add(final Watch watch) {
        if (bytes + watch.key.length() > BYTES_MAX) {
            return false;
        }
        bytes += WATCH_BYTES + watch.key.length();
        final OfMap map = byMap.computeIfAbsent(watch.map, absent -> new OfMap());
        follow(watch.map, map);
        map.byKey.computeIfAbsent(watch.key, absent -> new LinkedHashSet<>(2)).add(watch);
        if (watch.isPrefix) {
            map.prefixLengths.merge(watch.key.length(), 1, Integer::sum);
        }
        return true;
    }

    void remove(final Watch watch) {
        bytes -= WATCH_BYTES + watch.key.length();
        final OfMap map = byMap.get(watch.map);
        map.byKey.computeIfPresent(watch.key, (same, all) -> all.remove(watch) && all.isEmpty() ? null : all);
        if (watch.isPrefix) {
            map.prefixLengths.computeIfPresent(watch.key.length(), (length, count) -> count == 1 ? null : count - 1);
        }
        if (map.byKey.isEmpty()) {
            Optional.ofNullable(byMap.remove(watch.map).followed).ifPresent(ProxyMap::unfollow);
        }
    }

    /** Follows the maps that were opened since. */
    void onTick() {
        byMap.forEach(this::follow);
    }

    private void follow(final String name, final OfMap map) {
        if (map.followed == null || map.followed.isClosed()) {
            map.followed = states.map(name).orElse(null);
            if (map.followed != null) {
                map.followed.follow(() -> onChanged.accept(name));
                noteAll(map);
            }
        }
    }

    /** Notes the changes of a map with the sessions that watch them. */
    void collect(final String name) {
        final OfMap map = byMap.get(name);
        if (map != null && map.followed != null) {
            map.followed.takeChanges().ifPresentOrElse(keys -> keys.forEach(key -> note(map, key)), () -> noteAll(map));
        }
    }

    private static void noteAll(final OfMap map) {
        map.byKey.values().forEach(watches -> watches.forEach(watch -> watch.session.onChanged(watch.id, null)));
    }

    private static void note(final OfMap map, final Bytes key) {
        Stream.concat(
                        map.byKey.getOrDefault(key, Set.of()).stream(),
                        map.prefixLengths.keySet().stream()
                                .filter(length -> length < key.length())
                                .flatMap(length -> map.byKey.getOrDefault(key.first(length), Set.of()).stream())
                                .filter(Watch::isPrefix))
                .forEach(watch -> watch.session.onChanged(watch.id, key));
    }
}
