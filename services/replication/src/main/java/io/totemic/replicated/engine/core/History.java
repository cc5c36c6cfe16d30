/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Position;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/** The entries that one replica has applied: gives each its version, and knows how far they are confirmed. */
final class History {
    private final GroupMember self;
    private final CurrentRing ring;
    private final CatchUp catchUp;

    private Version version;

    /** Every later state of this life has the entries up to here. Unknown until this replica has seen one confirmed. */
    private Mark confirmed = Mark.NONE;

    /** False once this replica has missed a round, or has had its state replaced. */
    private boolean isPrefixOfOneOrder;

    History(final GroupMember self, final Version version, final CurrentRing ring, final CatchUp catchUp) {
        this.self = self;
        this.version = version;
        this.ring = ring;
        this.catchUp = catchUp;
    }

    Version version() {
        return version;
    }

    Mark confirmed() {
        return confirmed;
    }

    /** Whether each replica that ran beside this one has applied the same entries, as far as they are confirmed. */
    boolean isPrefixOfOneOrder() {
        return isPrefixOfOneOrder;
    }

    /** The replica has no state any more. */
    void forget(final Effects<ReplicaEffect> out) {
        catchUp.forget(out);
        continueFrom(Version.UNKNOWN);
        confirmed = Mark.NONE;
    }

    /** The state has this version from now on, because it was received or has been given another name. */
    void continueFrom(final Version other) {
        isPrefixOfOneOrder &= other.equals(version);
        version = other;
    }

    /** The others go on without this replica, and may do so from an earlier step. */
    void onAside() {
        isPrefixOfOneOrder = false;
    }

    /** Applies the round itself as an entry, so that the states of two rings never have the same version. */
    void applyRound(
            final Agreement agreement,
            final Position decidedAt,
            final ReplicaSettings settings,
            final Effects<ReplicaEffect> out) {
        final Version before = version;
        final boolean beginsLife = agreement.isNewLife() || agreement.isAdoption();
        final boolean isResumed = !beginsLife
                && agreement.isOnlyInFiles()
                && ring.configuration().level().skipsPlacesOnResume();
        final Version begun;
        if (beginsLife) {
            begun = before.inNewLife(decidedAt);
        } else {
            begun = isResumed
                    ? before.resumedOn(ring.id().seq())
                    : before.inForceOn(ring.id().seq());
        }
        Invariants.check(
                begun.epoch() == ring.id().seq() && Long.compareUnsigned(begun.index(), before.index()) >= 0,
                "the round on ring %s cannot continue %s as %s",
                ring.id(),
                before,
                begun);
        agreement.renumbering(begun).ifPresent(renumbering -> out.add(new StateEffect.Renumber(renumbering)));
        version = begun.after(agreement.round().opener(), agreement.round().number());
        final SortedSet<GroupMember> stayed = new TreeSet<>(agreement.stayed());
        // A new life may have lost what became of the claims and writes of its guests.
        if (settings.hasGuests() && !agreement.isNewLife()) {
            stayed.add(LogEntry.Agreed.GUESTS);
        }
        if (settings.hasGuests()) {
            stayed.add(LogEntry.Agreed.UPKEEP);
            stayed.add(LogEntry.Agreed.THIRD_EDITION);
        }
        if (settings.hasGuests() && isResumed) {
            stayed.add(LogEntry.Agreed.RESUMED);
        }
        if (settings.hasEditions()) {
            stayed.add(LogEntry.Agreed.SECOND_EDITION);
        }

        final LogEntry.Agreed agreed =
                new LogEntry.Agreed(version, agreement.durableReplicas(), Collections.unmodifiableSortedSet(stayed));
        catchUp.onApplied(agreed);
        out.add(new StateEffect.Retain(before, agreed));
        isPrefixOfOneOrder = true;
    }

    /** Applies a command, or answers a read of this replica. */
    void apply(final GroupMember sender, final Entry entry, final Effects<ReplicaEffect> out) {
        final boolean isOwn = sender.equals(self);
        if (!entry.isRead()) {
            version = version.after(sender, entry.request());
            final LogEntry.Executed executed = new LogEntry.Executed(version, sender, entry.command());
            catchUp.onApplied(executed);
            final boolean isCertain = !ring.isTransitional();
            out.add(new StateEffect.Apply(executed, isOwn ? entry.request() : 0, isCertain, entry.isSpacer()));
        } else if (isOwn && ring.isTransitional()) {
            out.add(entry.refused(ReplicaEffect.Refusal.RING_CHANGED));
        } else if (isOwn) {
            out.add(new StateEffect.Read(entry.request()));
        }
    }

    /** The entries of the current life are confirmed up to this index. */
    void confirm(final long index) {
        Invariants.check(
                Long.compareUnsigned(index, version.index()) <= 0,
                "entry %s is confirmed, but this replica has applied only %s",
                index,
                version);
        confirmed = new Mark(version.life(), index);
    }
}
