/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.core.Bytes;
import io.totemic.map.core.Change;
import io.totemic.map.core.Condition;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Stored;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The ephemeral entries that this node has written for clients. To the replicas they are entries of this node, and end
 * with it. This class knows to which session each belongs, so that it can also end with that. Part of the actor.
 */
final class SessionEntries {
    private static final int PRUNED_FROM = 1_024;

    /**
     * @param writtenAt the place of the write; null if it is unknown whether the write was made
     * @param sentAfter a place before the write
     */
    private record Owner(long session, EncodedKey key, Place writtenAt, Place sentAfter) {
        boolean owns(final Stored entry, final GroupMember self) {
            return self.equals(entry.owner())
                    && (writtenAt != null || entry.version().compareTo(sentAfter) > 0);
        }
    }

    private final Map<Bytes, Owner> owners = new LinkedHashMap<>();

    /** A touch can give an entry to another session without changing its version. */
    private final Map<Bytes, Integer> touchesUnderWay = new HashMap<>();

    private MapState state = MapState.EMPTY;
    private Place place = Place.NONE;
    private GroupMember self;
    private int prunedAtSize = PRUNED_FROM;

    void onView(final ReplicatedStateMachine.View<MapState> view) {
        state = view.state();
        place = view.place();
        self = view.self();
        if (owners.size() >= prunedAtSize && view.isServing()) {
            owners.values().removeIf(owner -> owner.writtenAt != null && isGone(owner, state, place));
            prunedAtSize = Math.max(PRUNED_FROM, 2 * owners.size());
        }
    }

    private boolean isGone(final Owner owner, final MapState map, final Place at) {
        return (owner.writtenAt == null || owner.writtenAt.compareTo(at) <= 0)
                && owner.key.in(map).filter(entry -> owner.owns(entry, self)).isEmpty();
    }

    /** Any write of this node is sent. Returns what must be told its outcome. */
    Consumer<WriteOutcome> onSent(final EncodedWrites writes) {
        final BitSet renewals = new BitSet(0);
        for (int i = 0; i < writes.changes().size(); i++) {
            renewals.set(i, givesToWriter(writes.changes().get(i), writes.keys().get(i)));
        }
        if (renewals.isEmpty()) {
            return outcome -> {};
        }
        final Place sentAfter = place;
        countTouches(writes, 1);
        return outcome -> {
            countTouches(writes, -1);
            final Place writtenAt = outcome.result() instanceof MapResult.Written written ? written.version() : null;
            if (writtenAt != null
                    || (outcome.refusal() != null && outcome.refusal().reason() == Reason.UNKNOWN)) {
                renewals.stream()
                        .forEach(i ->
                                note(new Owner(writes.session(), writes.keys().get(i), writtenAt, sentAfter)));
            }
        };
    }

    private boolean givesToWriter(final Change change, final EncodedKey key) {
        return change.isOwned()
                && switch (change.action()) {
                    case PUT, TOUCH -> true;
                    case REMOVE, CHECK -> false;
                    case PUT_KEEPING_LIFETIME ->
                        change.condition().equals(Condition.ABSENT)
                                || (change.condition().equals(Condition.ANY)
                                        && key.in(state).isEmpty());
                };
    }

    private void note(final Owner owner) {
        if (owner.session == 0) {
            owners.remove(owner.key.bytes());
        } else if (owner.writtenAt == null) {
            owners.putIfAbsent(owner.key.bytes(), owner);
        } else {
            owners.put(owner.key.bytes(), owner);
        }
    }

    private void countTouches(final EncodedWrites writes, final int more) {
        for (final Change change : writes.changes()) {
            if (change.action() == Change.Action.TOUCH) {
                touchesUnderWay.merge(
                        change.key(), more, (before, added) -> before + added == 0 ? null : before + added);
            }
        }
    }

    /**
     * Has some entries of a session removed that has ended. Returns whether it had none left.
     *
     * @param map was read after all writes of the session
     */
    boolean evict(final long session, final Snapshot<?, ?> map, final Consumer<EncodedWrites> send) {
        owners.values().removeIf(owner -> owner.session == session && isGone(owner, map.state(), map.place()));
        final List<Owner> left = owners.values().stream()
                .filter(owner -> owner.session == session)
                .limit(PRUNED_FROM)
                .toList();
        for (final Owner owner : left) {
            owner.key
                    .in(map.state())
                    .filter(entry -> !touchesUnderWay.containsKey(owner.key.bytes()))
                    .ifPresent(entry -> {
                        final Condition stillOwn = new Condition(Condition.Kind.OWN_VERSION, entry.version());
                        send.accept(EncodedWrites.of(
                                owner.key, Change.of(owner.key.bytes(), stillOwn, Change.Action.REMOVE, null)));
                    });
        }
        return left.isEmpty();
    }
}
