/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Reach;
import io.totemic.map.data.Spellings;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Starts;
import java.util.ArrayList;
import java.util.List;

/**
 * What a replica notes about a map for its own node. Replicas need not agree on it, and it is in no snapshot.
 *
 * @param claims oldest first
 * @param droppedBytes see {@link MapState#droppedBytes}
 */
record Notes(
        RecentKeys recent,
        Removals removals,
        Spellings spellings,
        Starts starts,
        List<Claim> claims,
        long droppedBytes) {
    /** Further claims are ignored, and their functions compete without one. */
    static final int CLAIMS_MAX = 256;

    static Notes of(final Spellings spellings) {
        return new Notes(RecentKeys.NONE, Removals.UNKNOWN, spellings, Starts.NONE, List.of(), 0);
    }

    Notes afterChange(final Bytes key, final Spellings now, final long mapBytes) {
        return new Notes(recent.plus(key, mapBytes), removals, now, starts, claims, droppedBytes);
    }

    Notes with(final Removals other) {
        return new Notes(recent, other, spellings, starts, claims, droppedBytes);
    }

    /** After a write that was made during this tick. */
    Notes afterWrite(final MapCommand.Write write, final GroupMember writer, final Place place, final long tick) {
        final Hints hints = write.hints();
        final boolean isTimed = Change.isAnyTimed(write.changes());
        if (!isTimed && hints.turn() == null) {
            return this;
        }
        return new Notes(
                recent,
                removals,
                spellings,
                isTimed ? starts.plus(tick + hints.spareTicks()) : starts,
                hints.turn() == null ? claims : claimsAfter(write, writer, place),
                droppedBytes);
    }

    private List<Claim> claimsAfter(final MapCommand.Write write, final GroupMember writer, final Place place) {
        final Hints.Turn turn = write.hints().turn();
        final List<Claim> line = new ArrayList<>(claims);
        line.removeIf(claim -> claim.isOf(writer, turn.ticket()));
        if (turn.lengthMs() > 0 && line.size() < CLAIMS_MAX) {
            final Reach reach = new Reach(Change.reachOf(write.changes()).keys(), turn.spans());
            line.add(new Claim(reach, writer, turn.ticket(), turn.lengthMs(), place));
        }
        return List.copyOf(line);
    }

    Notes afterDropping(final long bytes) {
        return new Notes(recent, removals, spellings, starts, claims, droppedBytes + bytes);
    }

    Notes atTick(final long tick) {
        return new Notes(recent, removals, spellings, starts.at(tick), claims, droppedBytes);
    }

    Notes withoutClaims() {
        return new Notes(recent, removals, spellings, starts, List.of(), droppedBytes);
    }
}
