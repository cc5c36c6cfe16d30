/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.group.GroupMember;
import java.util.List;

/**
 * What one member has reported in a round.
 *
 * @param isOfAnotherLife whether its durable state is not of the history that the round has chosen
 */
record Report(
        GroupMember member,
        Version version,
        boolean isWitnessed,
        Provenance provenance,
        Counting counting,
        List<Version> bases,
        boolean isOfAnotherLife) {
    boolean isKnown() {
        return version.isKnown();
    }

    /** Whether it has all that it has ever reported as stored. */
    boolean isIntact() {
        return isKnown() && provenance.origin() != Provenance.Origin.DAMAGED && !isOfAnotherLife;
    }

    /** Whether it can be part of a majority that proves a state to be the most recent one. */
    boolean counts() {
        return isIntact() && provenance.origin() != Provenance.Origin.REOPENED && !provenance.hasStoodAside();
    }

    boolean hadState() {
        return provenance.hasServed() || provenance.origin() == Provenance.Origin.DAMAGED;
    }

    /** Whether its state comes from a file, and has not been in force since. */
    boolean isFromFile() {
        return isKnown() && provenance.isRestarted();
    }

    /** Whether an operator has adopted its file, which then names no number of replicas. */
    boolean isAdopted() {
        return isFromFile() && provenance.replicas() == 0;
    }

    boolean hasOwner() {
        return counting.set().cluster().isKnown();
    }

    /** The same state under another version. */
    Report at(final Version other) {
        return new Report(member, other, isWitnessed, provenance, counting, List.of(), isOfAnotherLife);
    }

    /** As if nothing of its file could be read. */
    Report disregarded() {
        return new Report(
                member,
                Version.UNKNOWN,
                false,
                new Provenance(
                        Provenance.Origin.DAMAGED, provenance.hasDisk(), provenance.hasServed(), true, 0, false, false),
                new Counting(ReplicaSet.NONE, counting.replicas(), false),
                List.of(),
                false);
    }

    /** This report in a round that has chosen a state of that life. Another life is no evidence for that state. */
    Report beside(final long life) {
        return !isKnown() || version.life() == life
                ? this
                : new Report(member, version, false, provenance, counting, bases, true);
    }
}
