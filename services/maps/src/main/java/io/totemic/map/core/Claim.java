/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Reach;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;

/**
 * A place in the line of the functions that ask other writers of some keys to give way.
 *
 * @param place of the command that has made the claim, which tells it from an earlier one with the same ticket
 */
public record Claim(Reach reach, GroupMember member, long ticket, int lengthMs, Place place) {
    /** Whether this is the claim of that function of that replica. */
    public boolean isOf(final GroupMember replica, final long number) {
        return ticket == number && member.equals(replica);
    }

    /** The place alone tells claims apart, and is quicker to compare than their keys. */
    @Override
    public boolean equals(final Object other) {
        return other instanceof Claim claim && place.equals(claim.place);
    }

    @Override
    public int hashCode() {
        return place.hashCode();
    }
}
