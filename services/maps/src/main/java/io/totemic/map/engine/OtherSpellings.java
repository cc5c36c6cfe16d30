/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Stored;
import java.util.List;

/**
 * Writes to keys that releases 0.1 to 0.3 have stored under other bytes. An entry keeps the spelling of its key, and a
 * new one gets the canonical spelling. If a change relies on which spellings are stored, checks of that follow the
 * changes as guards. Source: {@code docs/decisions/0097-other-spellings-of-keys.md}.
 */
final class OtherSpellings {

    private OtherSpellings() {}

    /** Otherwise an earlier entry of the key would count again when its latest one is removed. */
    static void removeSuperseded(final Bytes removed, final MapState state, final List<Change> guards) {
        final Bytes canonical = state.spellings().canonicalOf(removed);
        if (state.spellings().duplicated().contains(canonical)) {
            final List<Bytes> stored = new EncodedKey(canonical, null, null, false).storedIn(state);
            if (stored.get(0).equals(removed)) {
                stored.stream()
                        .skip(1)
                        .forEach(each ->
                                guards.add(removal(each).ifStill(state.entries().get(each))));
            }
        }
    }

    static Change underStoredKey(
            final EncodedWrites writes,
            final Change change,
            final EncodedKey key,
            final MapState state,
            final List<Change> guards) {
        final List<Bytes> stored = key.storedIn(state);
        if (stored.isEmpty()) {
            return change.withKey(key.bytes());
        }
        final boolean isRemoval = change.action() == Change.Action.REMOVE;
        final boolean namesEntry =
                isRemoval && writes.hasChosenVersions() && change.condition().version() != null;
        final Bytes target = namesEntry ? namedAmong(stored, change, state) : stored.get(0);
        // The version of the target is not guarded, or the write could lose to its other writers for ever.
        stored.stream()
                .filter(each -> !each.equals(target))
                .forEach(each -> guards.add(check(each, state.entries().get(each))));
        if (stored.size() > 1 || !target.equals(key.bytes())) {
            // If the entry is removed meanwhile, another node may create it under the other bytes.
            guards.add(Change.of(target, Condition.PRESENT, Change.Action.CHECK, null));
        }
        if (isRemoval && !namesEntry) {
            stored.stream().filter(each -> !each.equals(target)).forEach(each -> guards.add(removal(each)));
        }
        return change.withKey(target);
    }

    /** The entry with the version that the change names, or else the latest one. */
    private static Bytes namedAmong(final List<Bytes> stored, final Change change, final MapState state) {
        return stored.stream()
                .filter(each -> state.entries()
                        .get(each)
                        .version()
                        .equals(change.condition().version()))
                .findFirst()
                .orElse(stored.get(0));
    }

    private static Change removal(final Bytes key) {
        return Change.of(key, Condition.ANY, Change.Action.REMOVE, null);
    }

    private static Change check(final Bytes key, final Stored current) {
        return Change.of(key, Condition.ANY, Change.Action.CHECK, null).ifStill(current);
    }
}
