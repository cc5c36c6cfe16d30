/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.members.core;

import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the members of a group have said of themselves since the ring has changed or somebody has joined.
 *
 * <p>After each such change all of them introduce themselves again, and nobody relies on what he has heard before. So
 * members that join know as much as those that were there, and the introductions are complete at the same place of the
 * order for all.
 *
 * @param <D> what a member says of itself
 */
public final class Introductions<D> {

    private final TreeMap<GroupMember, D> heard = new TreeMap<>();
    private List<GroupMember> members = List.of();
    private RingId ring;

    /**
     * The configuration of the group has changed.
     *
     * @return whether all members have to introduce themselves again
     */
    public boolean onConfiguration(final RingId newRing, final List<GroupMember> newMembers, final boolean hasJoined) {
        final boolean isNew = hasJoined || !newRing.equals(ring);
        ring = newRing;
        members = newMembers;
        if (isNew) {
            heard.clear();
        } else {
            heard.keySet().retainAll(newMembers);
        }
        return isNew;
    }

    /** A member has introduced itself, or has changed what it says. */
    public void onIntroduction(final GroupMember member, final D description) {
        heard.put(member, description);
    }

    /** What all members have said; empty while some are missing. */
    public Optional<SortedMap<GroupMember, D>> complete() {
        return !members.isEmpty() && heard.keySet().containsAll(members)
                ? Optional.of(Collections.unmodifiableSortedMap(new TreeMap<>(heard)))
                : Optional.empty();
    }
}
