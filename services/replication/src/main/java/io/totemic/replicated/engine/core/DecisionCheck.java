/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;

/**
 * Holds the decision of a round against what this replica knows by itself, before the replica acts on it. Each rule is
 * a step of the argument in {@code docs/internals/replication.md}, and shares no code with the step that it checks.
 */
final class DecisionCheck {
    private DecisionCheck() {}

    /** Throws if continuing as this agreement says would lose a confirmed entry, or join two histories. */
    static void run(final Agreement agreement, final GroupMember self, final History own, final LogTail tail) {
        final Reports reports = agreement.reports();
        final Version chosen = agreement.chosen();
        for (final Report report : reports.all()) {
            Invariants.check(
                    report.version().compareTo(chosen) <= 0,
                    "state %s was chosen, although %s has the later state %s",
                    chosen,
                    report.member(),
                    report.version());
            if (own.isPrefixOfOneOrder() && !agreement.isDisregarded(self)) {
                checkSameOrder(report, own, tail);
            }
        }
        if (!agreement.isNewLife()) {
            checkProof(reports, agreement.blankNodes());
        }
        final Mark confirmed = own.confirmed();
        Invariants.check(
                agreement.isFromNothing()
                        || confirmed.life() != chosen.life()
                        || Long.compareUnsigned(confirmed.index(), chosen.index()) <= 0,
                "state %s was chosen, which lacks the confirmed entry %s",
                chosen,
                confirmed);
    }

    /** Replicas that have run on one ring have the same entries, as far as any of them has seen these confirmed. */
    private static void checkSameOrder(final Report report, final History own, final LogTail tail) {
        final Version other = report.version();
        final boolean ranOnSameRing = other.life() == own.version().life()
                && other.epoch() == own.version().epoch()
                && report.counts()
                && !report.isFromFile()
                && !report.provenance().mayBeBehind();
        final boolean isConfirmed = other.life() == own.confirmed().life()
                && other.index() <= own.confirmed().index();
        Invariants.check(
                !ranOnSameRing || !isConfirmed || !tail.hasIndex(other.index()) || tail.reaches(other),
                "%s has applied other entries up to %s than this replica",
                report.member(),
                other);
    }

    /**
     * A life goes on only with witnesses, or with states on half of its nodes at least. That of a blank node is empty.
     */
    private static void checkProof(final Reports reports, final NodeSet blank) {
        final NodeSet nodes = reports.chosenSet().nodes();
        final NodeSet withState = reports.nodesWhere(Report::isKnown).plus(blank);
        final boolean isChanging = reports.chosenSet().sets().size() > 1;
        Invariants.check(
                reports.any(Report::isWitnessed) || isChanging || ReplicaSet.isHalf(withState, nodes),
                "the life of state %s goes on without witnesses, although only nodes %s of %s have a state",
                reports.chosen(),
                withState,
                nodes);
    }
}
