/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.core.Bytes;
import io.totemic.map.core.Change;
import io.totemic.map.core.Condition;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Stored;
import io.totemic.protocol.Capability;
import io.totemic.replicated.Observation;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.Revisable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * A write of this node that has not been answered yet.
 *
 * <p>An entry keeps the spelling of its key, and a new one gets the spelling that the oldest build of the ring looks
 * for. If a change relies on which spellings are stored, checks of that follow the changes as guards. A write whose
 * guard fails has changed nothing, and is revised. Source: {@code docs/decisions/0097-other-spellings-of-keys.md}.
 */
final class OpenWrite implements Revisable<MapState, MapCommand, MapResult> {
    private final EncodedWrites writes;
    private final Hints hints;
    private final ToLongFunction<MapState> limit;
    private final boolean isAdmitted;
    private final Consumer<Answer<MapResult>> client;
    private int revisions;

    // What was sent since the last result: a repetition may get the answer to any of it.
    private boolean hadGuards;

    /** The changes that count on an entry under the spelling that they have chosen. */
    private final BitSet found = new BitSet(0);

    OpenWrite(
            final EncodedWrites writes,
            final Hints hints,
            final ToLongFunction<MapState> limit,
            final boolean isAdmitted,
            final Consumer<Answer<MapResult>> client) {
        this.writes = writes;
        this.hints = hints;
        this.limit = limit;
        this.isAdmitted = isAdmitted;
        this.client = client;
    }

    @Override
    public MapCommand command(final Observation<MapState> replica) {
        final MapState state = replica.view().state();
        final boolean keepsLifetimes = replica.capabilities().has(Capability.KEPT_LIFETIMES);
        final List<Change> changes = new ArrayList<>(writes.changes().size());
        final List<Change> guards = new ArrayList<>(0);
        boolean areCanonical = hints.hasCanonicalKeys();
        for (int i = 0; i < writes.changes().size(); i++) {
            final EncodedKey key = writes.keys().get(i);
            Change change = writes.changes().get(i);
            if (!key.isPlainIn(state)) {
                final int before = guards.size();
                change = underStoredKey(change, key, replica, guards);
                if (guards.size() > before && state.entries().containsKey(change.key())) {
                    found.set(i);
                }
            } else if (key.isExact() && change.action() == Change.Action.REMOVE) {
                removeSuperseded(key.bytes(), state, guards);
            }
            areCanonical &= !key.isExact() && change.key().equals(key.bytes());
            change = change.withSpareTicks(hints.spareTicks());
            changes.add(keepsLifetimes ? change : state.withExplicitLifetime(change));
        }
        hadGuards |= changes.addAll(guards);
        return new MapCommand.Write(changes, limit.applyAsLong(state), hints.withCanonicalKeys(areCanonical));
    }

    /** Otherwise an earlier entry of the key would count again when its latest one is removed. */
    private static void removeSuperseded(final Bytes removed, final MapState state, final List<Change> guards) {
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

    private Change underStoredKey(
            final Change change, final EncodedKey key, final Observation<MapState> replica, final List<Change> guards) {
        final MapState state = replica.view().state();
        final Bytes created = key.createdOn(replica.capabilities());
        final List<Bytes> stored = key.storedIn(state);
        if (stored.isEmpty()) {
            if (!replica.capabilities().has(Capability.FIXED_KEYS) && !created.equals(key.bytes())) {
                // An older build with other settings may be creating the entry under the canonical bytes.
                guards.add(check(key.bytes(), null));
            }
            return change.withKey(created);
        }
        final boolean isRemoval = change.action() == Change.Action.REMOVE;
        final boolean namesEntry =
                isRemoval && writes.hasChosenVersions() && change.condition().version() != null;
        final Bytes target = namesEntry ? namedAmong(stored, change, state) : stored.get(0);
        // The version of the target is not guarded, or the write could lose to its other writers for ever.
        stored.stream()
                .filter(each -> !each.equals(target))
                .forEach(each -> guards.add(check(each, state.entries().get(each))));
        if (stored.size() > 1 || !target.equals(created)) {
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

    @Override
    public boolean isProvisional() {
        return hadGuards;
    }

    @Override
    public boolean needsRevision(final MapResult result) {
        final boolean isOutdated = result instanceof MapResult.Unmet unmet
                && (unmet.change() >= writes.changes().size()
                        || (unmet.current() == null && found.get(unmet.change())));
        hadGuards = false;
        found.clear();
        revisions += isOutdated ? 1 : 0;
        return isOutdated;
    }

    @Override
    public int revisions() {
        return revisions;
    }

    @Override
    public long bytes() {
        return writes.bytes();
    }

    /** The entries, and the one that the result may have: the former one, or one that a condition does not hold for. */
    @Override
    public long addedBytes(final MapState state) {
        long bytes = 0;
        for (final Change change : writes.changes()) {
            if (hints.wantsFormer() || change.condition().kind() != Condition.Kind.ANY) {
                final Stored current = state.entries().get(change.key());
                bytes = Math.max(bytes, current == null ? 0 : current.value().length());
            }
        }
        return bytes + (long) MapState.ENTRY_BYTES * writes.changes().size();
    }

    @Override
    public boolean isAdmitted() {
        return isAdmitted;
    }

    @Override
    public void answer(final Answer<MapResult> answer) {
        client.accept(answer);
    }
}
