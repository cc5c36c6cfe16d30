/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EntryCodec;
import io.totemic.map.ReplicatedMap.Changed;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.Suspended;
import io.totemic.map.ReplicatedMap.Whole;
import io.totemic.map.Snapshot;
import io.totemic.map.data.Bytes;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** Determines what a watcher is told of the step from one state of a map to a later one. */
final class MapEvents {
    /**
     * A state of the map on this node.
     *
     * @param interruptions changes whenever the map does not serve; then any entry may change
     */
    record Seen<K, V>(Snapshot<K, V> map, long interruptions) {
        /** The keys that have changed since an earlier state that served; empty if any may have. */
        Optional<SortedSet<Bytes>> changedSince(final Seen<K, V> before) {
            return before.interruptions == interruptions
                    ? map.state().changedSince(before.map.state())
                    : Optional.empty();
        }

        Seen<K, V> next(final Snapshot<K, V> now) {
            return new Seen<>(now, now.isServing() ? interruptions : interruptions + 1);
        }
    }

    private MapEvents() {}

    /** The event, if there is one; {@code before} is null for a new watcher. */
    static <K, V> Optional<Event<K, V>> between(
            final Seen<K, V> before, final Seen<K, V> now, final EntryCodec<K, V> codec) {
        final boolean wasServing = before != null && before.map.isServing();
        if (!now.map.isServing()) {
            return wasServing ? Optional.of(new Suspended<>()) : Optional.empty();
        }
        final Optional<SortedSet<Bytes>> keys = wasServing ? now.changedSince(before) : Optional.empty();
        return keys.isEmpty()
                ? Optional.of(new Whole<>(now.map))
                : keys.filter(some -> !some.isEmpty()).map(some -> changed(some, now.map, codec));
    }

    private static <K, V> Event<K, V> changed(
            final SortedSet<Bytes> encoded, final Snapshot<K, V> now, final EntryCodec<K, V> codec) {
        final Set<K> keys = new LinkedHashSet<>();
        try {
            encoded.forEach(key -> keys.add(codec.key(key)));
        } catch (final RuntimeException e) {
            // Whoever reads the entries finds the one that this node cannot read.
            return new Whole<>(now);
        }
        return new Changed<>(Collections.unmodifiableSet(keys), now);
    }
}
