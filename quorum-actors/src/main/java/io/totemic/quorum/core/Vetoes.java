/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What can deny a ring the quorum that its stored roster gives it. That roster may be foreign or outdated, so:
 *
 * <ul>
 *   <li>The file of at least one member must give quorum too.
 *   <li>The votes of a member that has not been quorate since its start count only if its own file gives quorum, and
 *       if what it had stored is intact.
 *   <li>While no cluster prevails, the rosters of all must give quorum.
 * </ul>
 */
final class Vetoes {
    /** Why there is no quorum. */
    enum Cause {
        FILE,
        DAMAGE,
        RIVAL
    }

    /** A count that gives no quorum, and the members that it is due to. */
    record Veto(Cause cause, NodeSet members, Consensus count) {}

    private final SortedMap<NodeId, Roster> files;
    private final List<Roster> rivals;
    private final Map<Roster, Consensus> counts = new LinkedHashMap<>();
    private NodeSet unconfirmed;
    private NodeSet damaged;

    /** {@code files} has the roster that each member wants, and follows their reloads. */
    Vetoes(
            final List<Claimant> members,
            final SortedMap<NodeId, Roster> files,
            final ClusterChoice choice,
            final Consensus current) {
        this.files = files;
        rivals = choice.rivals();
        final NodeSet ring = NodeSet.copyOf(files.keySet());
        unconfirmed = Claimant.nodesOf(
                        members.stream().filter(member -> !member.claim().isConfirmed()))
                .plus(choice.strangers());
        final boolean isWhole = choice.latest().number() > 0
                && choice.latest().agreed().nodes().isSubsetOf(ring)
                && members.stream().anyMatch(member -> !member.claim().isDamaged());
        damaged = Claimant.nodesOf(members.stream()
                .filter(member -> member.claim().isDamaged()
                        && !(isWhole && member.file().nodes().isSubsetOf(ring))));
        if (choice.latest().number() > 0) {
            Stream.concat(files.values().stream(), rivals.stream())
                    .filter(roster -> !roster.equals(choice.latest().agreed()))
                    .distinct()
                    .forEach(roster -> counts.put(
                            roster,
                            unconfirmed.equals(ring) ? current.startingWith(roster) : current.following(roster)));
        }
    }

    /** A file or the agreed roster has changed. */
    void recount(final RosterRecord latest, final Consensus current) {
        counts.keySet().removeIf(roster -> !files.containsValue(roster) && !rivals.contains(roster));
        counts.remove(latest.agreed());
        files.values().stream()
                .filter(file -> latest.number() > 0 && !file.equals(latest.agreed()))
                .forEach(file -> counts.computeIfAbsent(file, current::following));
    }

    /** The counts by other rosters than the agreed one, which must follow the messages of the ring. */
    Collection<Consensus> counts() {
        return counts.values();
    }

    /** The count by this roster, with what an operator has said; empty unless a file has it. */
    Optional<Consensus> countBy(final Roster roster) {
        return Optional.ofNullable(counts.get(roster));
    }

    /** An operator has vouched for the members. */
    void excuseDamage() {
        damaged = NodeSet.EMPTY;
    }

    /** The ring is quorate, so all members know the latest roster. */
    void onQuorate() {
        excuseDamage();
        unconfirmed = unconfirmed.and(objecting());
    }

    /** The members whose own files give this ring no quorum. */
    NodeSet objecting() {
        return NodeSet.copyOf(files.keySet().stream()
                .filter(member -> denies(files.get(member)))
                .toList());
    }

    private boolean denies(final Roster roster) {
        return counts.containsKey(roster) && !counts.get(roster).isQuorate();
    }

    boolean isAnyDamaged() {
        return !damaged.isEmpty();
    }

    /** What stands against the quorum that this count gives. */
    Optional<Veto> against(final Consensus count) {
        final Optional<Roster> rival = rivals.stream().filter(this::denies).findFirst();
        if (rival.isPresent()) {
            return Optional.of(new Veto(Cause.RIVAL, NodeSet.EMPTY, counts.get(rival.get())));
        }
        final NodeSet objecting = objecting();
        if (objecting.size() == files.size()) {
            return byFileOf(objecting);
        }
        final NodeSet doubted = objecting.and(unconfirmed).plus(damaged);
        final Consensus rest = doubted.isEmpty() ? count : count.withoutVotesOf(doubted);
        if (rest.isQuorate()) {
            return Optional.empty();
        }
        return damaged.isEmpty() ? byFileOf(doubted) : Optional.of(new Veto(Cause.DAMAGE, damaged, rest));
    }

    private Optional<Veto> byFileOf(final NodeSet members) {
        return Optional.of(new Veto(Cause.FILE, members, counts.get(files.get(members.lowest()))));
    }
}
