/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which cluster a ring is a part of, when its members have stored rosters of several. All members compute the same.
 *
 * <p>Source: {@code docs/decisions/0054-cluster-identity.md}.
 *
 * @param latest the latest record of that cluster
 * @param strangers members whose records have no say
 * @param rivals if no cluster prevails, the rosters of the others, by which the ring must be quorate too
 */
record ClusterChoice(RosterRecord latest, NodeSet strangers, List<Roster> rivals) {
    /** The members that have stored one identity. */
    private record Party(List<Claimant> members) {
        NodeSet nodes() {
            return Claimant.nodesOf(members.stream());
        }

        Identity identity() {
            return members.stream()
                    .map(member -> member.record().identity())
                    .max(Identity.FIRMEST_LAST)
                    .orElseThrow()
                    .underPresentName();
        }

        RosterRecord latest() {
            return RosterRecord.latestOf(members.stream().map(Claimant::record)).of(identity());
        }

        /** Whether they are most nodes of their own cluster, and also of the one that the files describe. */
        boolean isMajority() {
            return latest().agreed().hasMostOfItsNodes(nodes())
                    && members.stream().anyMatch(member -> member.file().hasMostOfItsNodes(nodes()));
        }

        boolean isRunning() {
            return members.stream().anyMatch(member -> member.claim().isConfirmed());
        }

        /** Whether it was running before a reload took its quorum. */
        boolean wasRunning() {
            return members.stream().anyMatch(member -> member.claim().wasConfirmed());
        }

        boolean hasData() {
            return members.stream().anyMatch(member -> member.claim().hasData());
        }

        /** Most of a cluster under another name was renamed. Less of it may be a wrong volume. */
        boolean mayPrevail() {
            return hasPresentName() || isMajority();
        }

        /** Whether it has data, and could still turn out to be renamed when the nodes outside this ring come. */
        boolean isWorthWaitingFor(final NodeSet ring) {
            final Roster file = members.get(0).file();
            return hasData() && file.hasMostOfItsNodes(file.nodes().minus(ring).plus(nodes()));
        }

        /**
         * Whether these members look like nodes that were added to the other cluster, which may still run outside this
         * ring. If they took its identity, they would be primary beside it.
         */
        boolean isAddedTo(final Party other, final NodeSet ring) {
            final Roster earlier = other.latest().agreed();
            return !identity().cluster().isKnown()
                    && other.identity().cluster().isKnown()
                    && other.mayPrevail()
                    && earlier.nodes().isSubsetOf(latest().agreed().nodes())
                    && !earlier.isMajority(ring);
        }

        boolean hasPresentName() {
            return members.stream()
                    .anyMatch(member -> !member.record().identity().isRenamed());
        }
    }

    /**
     * The choice among these members.
     *
     * @param proposal the identity that this ring would give to a new cluster
     * @param level that of the ring
     */
    static ClusterChoice of(final List<Claimant> members, final Identity proposal, final Level level) {
        final NodeSet ring = Claimant.nodesOf(members.stream());
        final boolean isWhole =
                members.stream().allMatch(member -> member.file().nodes().isSubsetOf(ring));
        final List<Party> parties = partiesOf(members, ring);
        final NodeSet fresh = Claimant.nodesOf(members.stream()
                .filter(member -> member.isNew() && !member.claim().isDamaged()));
        if (isWhole && members.stream().allMatch(member -> member.file().isMajority(fresh))) {
            // New nodes would be quorate by themselves. A host with a past must not keep them from it.
            parties.removeIf(
                    party -> !party.isRunning() && !party.latest().agreed().isMajority(ring));
        }
        // Beside release 0.6, added nodes prevail if they have met each other first.
        @MixedWith(Level.V0_6)
        final boolean doNewcomersYield = level.awaitsAllFounders();
        if (doNewcomersYield) {
            final List<Party> all = List.copyOf(parties);
            parties.removeIf(party -> all.stream().anyMatch(older -> party.isAddedTo(older, ring)));
        }
        if (parties.isEmpty()) {
            return choosing(RosterRecord.first(members.get(0).file()), NodeSet.EMPTY, members);
        }
        final Optional<Party> prevailing = only(parties, party -> true)
                .or(() -> only(parties, Party::isRunning))
                .or(() -> only(parties, Party::isMajority))
                .or(() -> isWhole ? amongAll(parties, level) : Optional.empty())
                .filter(Party::mayPrevail);
        if (prevailing.isEmpty()) {
            final List<Roster> rosters = parties.stream()
                    .map(Party::latest)
                    .flatMap(known -> Stream.concat(
                            Stream.of(known.agreed()), known.pledge().map(RosterRecord.Pledge::roster).stream()))
                    .toList();
            return new ClusterChoice(largest(parties).latest().settled().of(Identity.NONE), NodeSet.EMPTY, rosters);
        }
        final Party party = prevailing.get();
        final Identity stored = identityOf(party, parties);
        final Identity identity = isLeftOver(stored, party, members) ? proposal : stored;
        return choosing(party.latest().of(identity), party.nodes(), members);
    }

    /**
     * Whether this identity may be all that is left on a reused host of a cluster that lives on elsewhere. If the other
     * members took it, the files of that cluster would pass for their own. The roster still counts, and if the identity
     * turns out to be that of a node with data, {@link #identityOf} goes back to it.
     */
    private static boolean isLeftOver(final Identity identity, final Party prevailing, final List<Claimant> members) {
        final Party holders = new Party(members.stream()
                .filter(member -> member.record().cluster().equals(identity.cluster()))
                .toList());
        return identity.cluster().isKnown()
                && holders.members.size() < members.size()
                && !(prevailing.hasData() || holders.hasData())
                && !(holders.isRunning() || holders.wasRunning() || holders.isMajority());
    }

    private static ClusterChoice choosing(
            final RosterRecord latest, final NodeSet holders, final List<Claimant> members) {
        return new ClusterChoice(
                latest,
                Claimant.nodesOf(members.stream().filter(member -> !member.isNew()))
                        .minus(holders),
                List.of());
    }

    /** Those without a settled identity belong to a party whose roster they do not contradict. */
    private static List<Party> partiesOf(final List<Claimant> members, final NodeSet ring) {
        final Map<ClusterId, Party> byIdentity = new LinkedHashMap<>();
        for (final Claimant member : members) {
            if (!member.isNew()) {
                byIdentity
                        .computeIfAbsent(member.record().cluster(), cluster -> new Party(new ArrayList<>()))
                        .members
                        .add(member);
            }
        }
        final boolean isNameTaken = byIdentity.values().stream()
                .anyMatch(party -> party.hasPresentName() && party.identity().isSettled());
        final List<Party> parties = new ArrayList<>();
        byIdentity.values().stream()
                .filter(party -> party.mayPrevail() || (!isNameTaken && party.isWorthWaitingFor(ring)))
                .sorted(Comparator.comparing(Party::identity, Identity.FIRMEST_LAST.reversed()))
                .forEachOrdered(party -> parties.stream()
                        .filter(firmer -> canJoin(party, firmer))
                        .findFirst()
                        .ifPresentOrElse(firmer -> firmer.members.addAll(party.members), () -> parties.add(party)));
        return parties;
    }

    private static boolean canJoin(final Party party, final Party firmer) {
        // Had that identity been settled in their own cluster, a majority would know of it.
        return !party.identity().isSettled()
                && firmer.mayPrevail()
                && !(party.isMajority() && firmer.identity().isSettled())
                && party.latest().hasSameRoster(firmer.latest());
    }

    /** Nobody else will come. Only an operator can choose between two that have data. */
    private static Optional<Party> amongAll(final List<Party> parties, final Level level) {
        if (parties.stream().noneMatch(Party::hasData)) {
            return only(parties, Party::wasRunning).or(() -> Optional.of(largest(parties)));
        }
        final int most = largest(parties).members.size();
        // Release 0.6 guesses that the most members are right, whoever has data.
        @MixedWith(Level.V0_6)
        final boolean doesSizeDecide = !level.awaitsAllFounders();
        return only(parties, party -> doesSizeDecide && party.members.size() == most)
                .or(() -> only(parties, Party::hasData))
                .or(() -> only(parties, Party::wasRunning));
    }

    /**
     * Nodes that are new, or have lost their disks, may meet each other before the one that has the data. As long as
     * they have stored nothing under their identity, they take that node's.
     */
    private static Identity identityOf(final Party party, final List<Party> parties) {
        if (party.identity().isSettled() || party.hasData()) {
            return party.identity();
        }
        return only(
                        parties,
                        other -> other.hasData()
                                && other.mayPrevail()
                                && other.identity().isSettled())
                .orElse(party)
                .identity();
    }

    private static Party largest(final List<Party> parties) {
        return Collections.max(
                parties,
                Comparator.comparingInt((Party party) -> party.members.size())
                        .thenComparing(party -> party.latest()
                                .agreed()
                                .equals(party.members.get(0).file())));
    }

    private static Optional<Party> only(final List<Party> parties, final Predicate<Party> which) {
        final List<Party> found = parties.stream().filter(which).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    /** Whether no cluster prevails. */
    boolean isContested() {
        return !rivals.isEmpty();
    }
}
