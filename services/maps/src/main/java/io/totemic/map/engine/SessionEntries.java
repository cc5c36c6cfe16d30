/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Reason;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The ephemeral entries that this node has written for sessions that end with it. To the replicas they are entries of
 * this node, and end with it. This class knows to which session each belongs, so that it can also end with that. Part
 * of the actor.
 */
final class SessionEntries {
    private static final long PRUNED_FROM_BYTES = 256 * 1024;
    private static final int REMOVALS_MAX = 1_024;

    /**
     * A write that has given an entry to a session, or with session 0 to the node.
     *
     * @param since the place of the write; if that is unknown, a place before it
     * @param isCertain false for a put that was made only if the entry has a later version than {@code since}
     */
    private record Writer(long session, Place since, boolean isCertain) {}

    /** The last certain writer of each key, followed by the uncertain ones since. */
    private final Map<Bytes, List<Writer>> writers = new LinkedHashMap<>();

    /** A touch can give an entry to another session without changing its version. */
    private final Map<Bytes, Integer> touchesUnderWay = new HashMap<>();

    private MapState state = MapState.EMPTY;
    private Place place = Place.NONE;
    private GroupMember self;
    private long bytesUntilPruning = PRUNED_FROM_BYTES;

    void onView(final ReplicatedStateMachine.View<MapState> view) {
        state = view.state();
        place = view.place();
        self = view.self();
        if (bytesUntilPruning <= 0 && view.isServing()) {
            writers.entrySet()
                    .removeIf(each -> !isOwn(state.entries().get(each.getKey()))
                            && each.getValue().stream()
                                    .allMatch(one -> one.isCertain && one.since.compareTo(place) <= 0));
            bytesUntilPruning = PRUNED_FROM_BYTES + (long) MapState.ENTRY_BYTES * writers.size();
        }
    }

    private boolean isOwn(final Stored entry) {
        return entry != null && self.equals(entry.owner());
    }

    /** Any write of this node is sent. Returns what must be told its outcome. */
    Consumer<WriteOutcome> onSent(final EncodedWrites writes) {
        final List<Change> owned = new ArrayList<>(0);
        for (int i = 0; i < writes.changes().size(); i++) {
            final EncodedKey key = writes.keys().get(i);
            if (givesToWriter(writes.changes().get(i), key)) {
                owned.add(writes.changes()
                        .get(i)
                        .withKey(key.storedIn(state).stream().findFirst().orElse(key.bytes())));
            }
        }
        if (owned.isEmpty()) {
            return outcome -> {};
        }
        final Place sentAfter = place;
        countTouches(owned, 1);
        return outcome -> {
            countTouches(owned, -1);
            if (outcome.result() instanceof MapResult.Written written) {
                owned.forEach(change -> note(change.key(), new Writer(writes.session(), written.version(), true)));
            } else if (outcome.refusal() != null && outcome.refusal().reason() == Reason.UNKNOWN) {
                // No version shows whether a touch was made, so it counts as made.
                owned.forEach(change -> note(
                        change.key(), new Writer(writes.session(), sentAfter, change.action() == Change.Action.TOUCH)));
            }
        };
    }

    private boolean givesToWriter(final Change change, final EncodedKey key) {
        return change.isOwned()
                && switch (change.action()) {
                    case PUT, TOUCH -> true;
                    case REMOVE, REMOVE_PREFIX, CHECK -> false;
                    case PUT_KEEPING_LIFETIME, ADD ->
                        change.condition().equals(Condition.ABSENT)
                                || (change.condition().equals(Condition.ANY)
                                        && key.in(state).isEmpty());
                };
    }

    /** Why this node could not end the entries of these writes with their session; empty if it could. */
    static Optional<String> refusalOf(final EncodedWrites writes) {
        if (writes.session() == 0 || writes.changes().stream().noneMatch(Change::isOwned)) {
            return Optional.empty();
        }
        return writes.changes().stream()
                .filter(change -> change.isOwned()
                        && change.action() == Change.Action.PUT_KEEPING_LIFETIME
                        && change.condition().equals(Condition.ANY))
                .findFirst()
                .map(change -> "a client's ephemeral put that keeps the TTL needs a condition: use updateKeepingTtl");
    }

    private void note(final Bytes key, final Writer writer) {
        if (writer.isCertain) {
            writers.remove(key);
        }
        if (writer.session != 0 || writers.containsKey(key)) {
            final List<Writer> ofKey = writers.computeIfAbsent(key, absent -> new ArrayList<>(1));
            if (ofKey.isEmpty() || ofKey.get(ofKey.size() - 1).session != writer.session) {
                ofKey.add(writer);
            }
            bytesUntilPruning -= MapState.ENTRY_BYTES + key.length();
        }
    }

    private void countTouches(final List<Change> changes, final int more) {
        for (final Change change : changes) {
            if (change.action() == Change.Action.TOUCH) {
                touchesUnderWay.merge(
                        change.key(), more, (before, added) -> before + added == 0 ? null : before + added);
            }
        }
    }

    /** The session of an entry that ends with this node; 0 if it has none. */
    private static long sessionOf(final Stored entry, final List<Writer> candidates) {
        long session = 0;
        Place since = Place.NONE;
        for (final Writer each : candidates) {
            since = each.since.compareTo(since) > 0 ? each.since : since;
            session = each.isCertain || entry.version().compareTo(since) > 0 ? each.session : session;
        }
        return session;
    }

    /**
     * The next removals for a session that has ended; empty if it has no entry left.
     *
     * @param map was read after all writes of the session
     */
    Optional<List<EncodedWrites>> evict(final long session, final MapContent map) {
        final List<Bytes> left = new ArrayList<>();
        writers.forEach((key, candidates) -> {
            if (candidates.stream().anyMatch(each -> each.session == session)) {
                final Stored entry = map.entries().get(key);
                if (isOwn(entry) && sessionOf(entry, candidates) == session) {
                    left.add(key);
                } else {
                    candidates.removeIf(each -> each.session == session);
                }
            }
        });
        writers.values().removeIf(candidates -> candidates.stream().allMatch(each -> each.session == 0));
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(left.stream()
                        .filter(key -> !touchesUnderWay.containsKey(key))
                        .limit(REMOVALS_MAX)
                        .map(key -> removalOf(key, map.entries().get(key)))
                        .toList());
    }

    private static EncodedWrites removalOf(final Bytes key, final Stored entry) {
        final Condition stillOwn = new Condition(Condition.Kind.OWN_VERSION, entry.version());
        return EncodedWrites.of(EncodedKey.exactly(key), Change.of(key, stillOwn, Change.Action.REMOVE, null));
    }
}
