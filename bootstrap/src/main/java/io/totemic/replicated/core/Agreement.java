/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

import io.totemic.protocol.Capabilities;
import io.totemic.protocol.Capability;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Position;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What the members of one round have reported, and what follows from it.
 *
 * <p>A replica that has just started without a disk knows nothing, and must not form a majority with
 * replicas that were cut off. The members have the most recent state of all
 *
 * <ul>
 *   <li>if those that have a state are by themselves a majority of all replicas: two majorities share a replica, so the
 *       greatest version in a majority is that of the last majority, or a later one of the same history;
 *   <li>if one replica has {@link Witnesses} that no other state has been in force since; or
 *   <li>if the state is durable, all replicas are present, and those without an intact state are no majority: one of
 *       the others has stored whatever was confirmed.
 * </ul>
 *
 * <p>Otherwise a new life begins, or none, as {@link NewLife} says.
 */
final class Agreement {

    private final Round round;
    private final List<GroupMember> members;
    private final int replicas;
    private final boolean canWitness;
    private final boolean canStore;
    private final TreeMap<GroupMember, Version> received = new TreeMap<>();
    private final TreeMap<GroupMember, Provenance> provenances = new TreeMap<>();
    private NewLife newLife;
    private boolean isWitnessed;
    private boolean isAskedToBegin;

    /**
     * A round without reports.
     *
     * @param members the members that have to report
     * @param replicas number of replicas when all are present
     * @param capabilities what all members support; beyond that they all behave like the oldest build
     */
    Agreement(final Round round, final List<GroupMember> members, final int replicas, final Capabilities capabilities) {
        this.round = round;
        this.members = members;
        this.replicas = replicas;
        canWitness = capabilities.has(Capability.WITNESSES);
        canStore = capabilities.has(Capability.DURABLE_STATE);
        newLife = canWitness ? NewLife.WHEN_QUORATE : NewLife.WHEN_COMPLETE;
    }

    Round round() {
        return round;
    }

    void onTold(final GroupMember member, final ReplicaMessage.Tell tell) {
        received.put(member, tell.version());
        provenances.put(member, canStore ? tell.provenance() : Provenance.MEMORY);
        isWitnessed |= canWitness && tell.isWitnessed();
        if (canWitness && tell.newLife().compareTo(newLife) < 0) {
            newLife = tell.newLife();
        }
    }

    /** An operator has told the members to continue with the state that they have. */
    void onAskedToBegin() {
        isAskedToBegin = true;
    }

    boolean isComplete() {
        return received.keySet().containsAll(members);
    }

    /** Whether the members continue with the state that they have. */
    boolean isEnough() {
        if (missingDisks() > 0) {
            return false;
        }
        if (!isNewLife() || isAskedToBegin) {
            return true;
        }
        return switch (newLife) {
            case WHEN_TOLD -> isEverybody() && !isLost();
            case WHEN_COMPLETE -> isEverybody();
            case WHEN_QUORATE -> true;
        };
    }

    /** Whether the state that they have may not be the most recent of all. */
    boolean isNewLife() {
        if (isDurable()) {
            return !isWitnessed && !hasAllThatWasConfirmed();
        }
        return !isWitnessed && !isMajority(Version::isKnown);
    }

    /**
     * A state in memory becomes durable when all members are set to store it, so that a cluster can change over node by
     * node. A new state is durable if any member is.
     */
    private boolean isDurable() {
        return provenances.values().stream().anyMatch(Provenance::isDurable)
                || provenances.values().stream().allMatch(Provenance::hasDisk)
                || (!chosen().isKnown() && provenances.values().stream().anyMatch(Provenance::hasDisk));
    }

    private boolean hasAllThatWasConfirmed() {
        // The cluster may have shrunk or grown since the chosen state was in force: both majorities matter.
        final int reported = provenances.get(source()).replicas();
        final int then = reported > 0 ? reported : replicas;
        final int all = Math.max(replicas, then);
        final Predicate<GroupMember> counts =
                member -> isIntact(member) && provenances.get(member).origin() != Provenance.Origin.REOPENED;
        final int counting = nodesWhere(counts).size();
        if (counting > all / 2 && (all - counting <= then / 2 || nodesOfChosenEpoch(counts) > then / 2)) {
            return true;
        }
        final int present = nodesWhere(member -> true).size();
        final boolean areOthersNew = members.stream().allMatch(member -> isIntact(member) || !hadState(member));
        return present >= all
                && (present - nodesWhere(this::isIntact).size() <= then / 2
                        || (areOthersNew && nodesOfChosenEpoch(this::isIntact) > then / 2));
    }

    private int nodesOfChosenEpoch(final Predicate<GroupMember> which) {
        final long epoch = chosen().epoch();
        return nodesWhere(which.and(member -> received.get(member).epoch() == epoch))
                .size();
    }

    private boolean hadState(final GroupMember member) {
        final Provenance provenance = provenances.get(member);
        return provenance.hasServed() || provenance.origin() == Provenance.Origin.DAMAGED;
    }

    private boolean isIntact(final GroupMember member) {
        return received.get(member).isKnown() && provenances.get(member).origin() != Provenance.Origin.DAMAGED;
    }

    /** Of how many replicas a majority must store an entry; 0 if the state is in memory only. */
    int durableReplicas() {
        // Nodes without a vote have replicas too.
        return isDurable() ? Math.max(replicas, nodesWhere(member -> true).size()) : 0;
    }

    /** How many more durable replicas that majority needs. */
    int missingDisks() {
        final int disks =
                nodesWhere(member -> provenances.get(member).hasDisk()).size();
        return isDurable() ? Math.max(0, durableReplicas() / 2 + 1 - disks) : 0;
    }

    /**
     * Whether all members continue from the initial state: what some of them have is worth no more than what others may
     * have had.
     */
    boolean isFromNothing() {
        return !chosen().isKnown() || (isNewLife() && newLife == NewLife.WHEN_QUORATE);
    }

    /** Whether all replicas are present, and one of them once had a more recent state than any has now. */
    boolean isLost() {
        if (provenances.values().stream().anyMatch(Provenance::isDurable)) {
            // A first start that was interrupted also leaves a state on too few disks.
            return isEverybody() && isNewLife() && members.stream().anyMatch(this::hadState);
        }
        final Version chosen = chosen();
        return isEverybody() && received.values().stream().anyMatch(version -> version.isForgottenAfter(chosen));
    }

    /** The version of the state in a new life, which begins where this was decided. */
    Version newLifeOf(final Version version, final Position decidedAt) {
        if (isDurable()) {
            return version.beyondRing(decidedAt);
        }
        return canWitness
                ? version.inNewLife(decidedAt)
                : version.inNewLife(decidedAt.ringId().seq());
    }

    /** Why the members do not continue. */
    Shortage shortage() {
        return new Shortage(
                round,
                nodesWhere(this::isIntact),
                nodesWhere(member -> !isIntact(member)),
                isLost(),
                isDurable(),
                missingDisks());
    }

    Version chosen() {
        return Collections.max(received.values());
    }

    boolean isHeldByMajority() {
        return isMajority(chosen()::equals);
    }

    boolean isHeldByAll() {
        return received.values().stream().allMatch(chosen()::equals);
    }

    /** The member that sends the chosen state to the others. */
    GroupMember source() {
        final Version chosen = chosen();
        return members.stream()
                .filter(member -> received.get(member).equals(chosen))
                .findFirst()
                .orElseThrow();
    }

    /** The members that had a state: they have not been restarted since the last round in which they took part. */
    SortedSet<GroupMember> stayed() {
        final TreeSet<GroupMember> stayed = new TreeSet<>();
        received.forEach((member, version) -> {
            if (version.isKnown() && !provenances.get(member).isRestarted()) {
                stayed.add(member);
            }
        });
        return Collections.unmodifiableSortedSet(stayed);
    }

    private boolean isEverybody() {
        return nodesOf(version -> true).size() >= replicas;
    }

    private boolean isMajority(final Predicate<Version> which) {
        return nodesOf(which).size() > replicas / 2;
    }

    private NodeSet nodesOf(final Predicate<Version> which) {
        return nodesWhere(member -> which.test(received.get(member)));
    }

    private NodeSet nodesWhere(final Predicate<GroupMember> which) {
        return NodeSet.copyOf(
                received.keySet().stream().filter(which).map(GroupMember::node).toList());
    }
}
