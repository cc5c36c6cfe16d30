/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.core.NewLife;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
 * <p>Otherwise a new life begins, or none, as {@link NewLife} says. {@link Majorities} says how replicas are counted.
 * The file {@code agreement-table.txt} of the tests specifies the decisions case by case.
 */
final class Agreement {

    private final Round round;
    private final List<GroupMember> members;
    private final int replicas;
    private final AgreedRoster roster;

    private final TreeMap<GroupMember, Report> received = new TreeMap<>();
    private final Map<GroupMember, ReplicaMessage.Tell> told = new TreeMap<>();
    private final Set<GroupMember> fetched = new TreeSet<>();
    private NewLife newLife = NewLife.WHEN_QUORATE;
    private boolean isAskedToBegin;
    private Set<GroupMember> slowSources = Set.of();
    private boolean hasLeasedReads = true;
    private boolean hasApplication;

    // Once all have reported.
    private Reports reports;
    private Majorities majorities;
    private boolean isAdoption;
    private boolean lacksCopies;
    private Restores restores = Restores.NONE;
    private Predicate<Report> isUnrelated = report -> false;

    /**
     * A round without reports.
     *
     * @param members the members that have to report
     * @param replicas number of replicas when all are present, if there is no roster
     */
    Agreement(final Round round, final List<GroupMember> members, final int replicas, final AgreedRoster roster) {
        this.round = round;
        this.members = members;
        this.replicas = replicas;
        this.roster = roster;
    }

    Round round() {
        return round;
    }

    void onTold(final GroupMember member, final ReplicaMessage.Tell tell) {
        told.put(member, tell);
        received.put(
                member,
                new Report(
                        member,
                        tell.version(),
                        tell.isWitnessed(),
                        tell.provenance(),
                        tell.counting(),
                        tell.bases(),
                        false));
        hasLeasedReads &= tell.hasLeasedReads();
        hasApplication |= !tell.isKeeper();
        if (isComplete()) {
            evaluate();
        }
    }

    private void evaluate() {
        newLife = Collections.min(
                told.values().stream().map(this::newLifeSettingOf).toList());
        count(new Reports(List.copyOf(received.values())));
        if (hasRoster()) {
            takeAwaySayOfDoubtfulFiles();
        }
        lacksCopies = wouldLackCopies();
    }

    /**
     * A file may be foreign, stale or a copy, so it can lose its say. Each step counts anew, because the chosen state
     * and its nodes change when a report drops out. The steps go from the most certain evidence to the least certain,
     * so that a file which an earlier step has ruled out cannot tip a later one:
     *
     * <ol>
     *   <li>An operator has adopted the file, so it may be any copy.
     *   <li>The file cannot be shown to be of the history that most members have.
     *   <li>The file is of this history, but running replicas prove that nobody relies on its later entries.
     *   <li>The file is of another life than the one that the disks of a majority have.
     * </ol>
     */
    private void takeAwaySayOfDoubtfulFiles() {
        if (reports.any(report -> report.isKnown() && !report.isAdopted())) {
            count(reports.disregarding(Report::isAdopted));
        } else {
            compareAdopted();
        }
        final Reports own = reports;
        isUnrelated = own.unrelated().and(own.all()::contains);
        count(reports.disregarding(isUnrelated));
        preferRunning();
        if (wasDurable()) {
            preferLifeOfMajority();
            count(reports.ofChosenLife());
        }
    }

    /** Whether the settings of this member give way to those of the applications. */
    private boolean isFollower(final ReplicaMessage.Tell tell) {
        return tell.isKeeper() && hasApplication;
    }

    /** A keeper cannot follow as far as {@link NewLife#WHEN_QUORATE}, which needs another {@link StatePolicy}. */
    private NewLife newLifeSettingOf(final ReplicaMessage.Tell tell) {
        return isFollower(tell) && tell.newLife() == NewLife.WHEN_TOLD ? NewLife.WHEN_COMPLETE : tell.newLife();
    }

    boolean hasOnlyKeepers() {
        return !hasApplication;
    }

    /** Whether nobody has ever had the state, and its members only follow each other, so that none offers a disk. */
    boolean isOrphan() {
        return hasOnlyKeepers()
                && isUntouched()
                && !isDurable()
                && !StatePolicy.of(newLife).mayBeLost();
    }

    /** Whether an application lets this state begin anew as soon as there is quorum. */
    boolean isDisposable() {
        return told.values().stream().anyMatch(tell -> !tell.isKeeper() && tell.newLife() == NewLife.WHEN_QUORATE);
    }

    private void compareAdopted() {
        isAdoption = reports.any(Report::isAdopted);
        restores = Restores.of(reports);
        final Reports latest = restores.ofLatest(reports);
        latest.all().stream().filter(Report::isAdopted).forEach(report -> received.put(report.member(), report));
        count(latest);
    }

    /** The version of this member, which is the chosen one if both were restored from the same backup. */
    Version versionOf(final GroupMember member, final Version own) {
        return restores.isAny() && own.isKnown() && received.containsKey(member)
                ? received.get(member).version()
                : own;
    }

    boolean isRestore() {
        return restores.isAny();
    }

    /** Whether the state was adopted or restored, and so begins a life above all that its earlier cluster has used. */
    boolean isAdoption() {
        return isAdoption;
    }

    /**
     * Nothing was confirmed here in a later life if half of its own nodes still have an earlier one. Its files may come
     * from another cluster with the same identity. An operator can begin a life on fewer nodes, so a majority of the
     * earlier life alone proves nothing.
     */
    private void preferLifeOfMajority() {
        Reports rest = reports;
        final List<NodeSet> laterSets = new ArrayList<>();
        while (!rest.isChosenLifeEnough()) {
            if (!rest.chosen().isKnown()
                    || !rest.chosenSet().hasNodes()
                    || !rest.ofChosen().allMatch(Report::isFromFile)) {
                return;
            }
            laterSets.addAll(rest.chosenSet().sets());
            final long life = rest.chosen().life();
            rest = rest.disregarding(
                    report -> report.isFromFile() && report.version().life() == life);
        }
        final NodeSet holders = rest.ofChosenLife().nodesWhere(Report::counts);
        if (laterSets.stream().allMatch(set -> ReplicaSet.isHalf(holders, set))) {
            count(rest);
        }
    }

    /**
     * Running replicas that are enough by themselves have all that was confirmed. A file from a later ring then has
     * nothing that anybody relies on, or it comes from a copy of this cluster.
     */
    private void preferRunning() {
        final Reports all = reports;
        final Reports running = all.disregarding(Report::isFromFile);
        final Version theirs = running.chosen();
        final ReplicaSet set = running.chosenSet();
        if (set.hasNodes() && set.isMajority(running.nodesWhere(Report::counts))) {
            count(all.disregarding(report ->
                    report.isFromFile() && RingId.isYounger(report.version().epoch(), theirs.epoch())));
        }
    }

    private boolean hasRoster() {
        return !roster.votes().isEmpty();
    }

    private void count(final Reports counted) {
        reports = counted;
        final int reported =
                reports.ofChosen().findFirst().orElseThrow().provenance().replicas();
        if (!hasRoster()) {
            majorities = new NumberMajorities(reports, replicas, reported > 0 ? reported : replicas, NodeSet.EMPTY);
        } else if (isCountedByVotes()) {
            majorities = new VoteMajorities(reports, roster);
        } else {
            final NodeSet wanted = NodeMajorities.wanted(reports, roster, configuredReplicas());
            final int number = wanted.isEmpty() ? configuredReplicas() : wanted.size();
            // Where the expected votes were taken for the number of replicas, the nodes were meant.
            final int then = reported == 0 || reported == roster.expectedVotes() ? number : reported;
            majorities = reports.chosenSet().hasNodes() && !wanted.isEmpty()
                    ? new NodeMajorities(reports, roster.nodes(), reports.chosenSet(), wanted, isDurable())
                    : new NumberMajorities(reports, number, then, wanted);
        }
    }

    /** The most cautious setting among the members; 0 for the nodes of the roster. */
    private int configuredReplicas() {
        final IntSummaryStatistics set = reports.all().stream()
                .mapToInt(report -> report.counting().replicas())
                .summaryStatistics();
        return set.getMin() <= 0 ? 0 : set.getMax();
    }

    boolean isCountedByVotes() {
        return hasRoster() && StatePolicy.of(newLife).isCountedByVotes() && !isDurable();
    }

    AgreedRoster roster() {
        return roster;
    }

    /** Whether this member has served a state that has nothing to do with that of the others. */
    boolean hasUnrelatedState(final GroupMember member) {
        final Report report = received.get(member);
        return report != null && isUnrelated.test(report) && report.provenance().hasServed();
    }

    /**
     * Whether this member was restored from a backup that the chosen state does not come from. A restore begins a new
     * life, and skips a great many places, about as many on each node.
     */
    boolean isRestoredInVain(final GroupMember member) {
        final Report report = received.get(member);
        if (isRestore() || !isDisregarded(member)) {
            return false;
        }
        final Version restored = report.version();
        return report.isAdopted()
                && restored.backupMs() != 0
                && chosen().isKnown()
                && (chosen().life() == restored.life() || chosen().index() < restored.index() / 2);
    }

    /** Whether the file of this member has no say, although it is readable. */
    boolean isDisregarded(final GroupMember member) {
        return received.containsKey(member) && !reports.all().contains(received.get(member));
    }

    /** An operator has told the members to continue with the state that they have. */
    void onAskedToBegin() {
        isAskedToBegin = true;
    }

    /** Whether all members respect the leases of absent ones, and an application has asked for that. */
    boolean hasLeasedReads() {
        return hasLeasedReads && hasApplication;
    }

    boolean isComplete() {
        return received.keySet().containsAll(members);
    }

    /** The members that have not reported yet. */
    List<GroupMember> silent() {
        return members.stream().filter(member -> !received.containsKey(member)).toList();
    }

    /** Whether the same reports would be enough on the next ring, where all intact states count again. */
    boolean isEnoughOnNextRing() {
        final Agreement next = new Agreement(round, members, replicas, roster);
        told.forEach((member, tell) ->
                next.onTold(member, tell.with(tell.provenance().onNextRing())));
        return next.isEnough();
    }

    /** Whether the members continue with the state that they have. */
    boolean isEnough() {
        if (missingDisks() > 0) {
            return false;
        }
        // An absent node may have been restored from another backup.
        if (restores.isAny() && !isAskedToBegin && (restores.differ() || !isEverybody())) {
            return false;
        }
        if (!isNewLife() || isAskedToBegin || isKnownToBeNew()) {
            return true;
        }
        if (isOrphan()) {
            return false;
        }
        return switch (newLife) {
            case WHEN_TOLD -> isEverybody() && !isLost();
            case WHEN_COMPLETE -> isEverybody();
            case WHEN_QUORATE -> true;
        };
    }

    /**
     * Whether no absent node can have the state. A census names each durable state that is older than itself. A later
     * one was stored by a majority of the same roster, and one of those is a member that has kept its census, and so
     * its disk.
     */
    private boolean isKnownToBeNew() {
        if (!isCountedByCensus()) {
            return false;
        }
        final NodeSet knowing =
                reports.nodesWhere(report -> report.provenance().hasDisk() && noveltyFor(report) != Novelty.UNKNOWN);
        return isUntouched()
                && isDurable()
                && 2 * knowing.and(roster.nodes()).size() > roster.nodes().size();
    }

    /**
     * Whether the members have all that was confirmed, because some were absent when a majority began the state. Such a
     * node has never confirmed anything, so it proves as much as one with an intact, empty file.
     */
    private boolean hasAllBesideBlankNodes() {
        final ReplicaSet set = reports.chosenSet();
        if (!isCountedByCensus()
                || isAdoption
                || !chosen().isKnown()
                || !set.sets().equals(List.of(roster.nodes()))) {
            return false;
        }
        final NodeSet blank = blankNodes();
        return set.isMajority(blank.plus(reports.nodesWhere(Report::counts)))
                || (roster.nodes().isSubsetOf(reports.present())
                        && ReplicaSet.isHalf(blank.plus(reports.nodesWhere(Report::isIntact)), roster.nodes()));
    }

    /** The nodes whose disks show that they have never had the state. */
    NodeSet blankNodes() {
        return reports.nodesWhere(report -> noveltyFor(report) == Novelty.NEW_AND_UNOPENED
                && report.version().equals(Version.UNKNOWN)
                && !report.hadState()
                && !report.provenance().hasStoodAside());
    }

    private boolean isCountedByCensus() {
        return hasRoster() && configuredReplicas() == 0;
    }

    private Novelty noveltyFor(final Report report) {
        return told.get(report.member()).novelty();
    }

    /**
     * Whether a command would be confirmed although one crash could lose it. Witnesses show that a state in memory is
     * the most recent one, but they keep no copy of it.
     */
    boolean hasTooFewCopies() {
        return lacksCopies && !isAskedToBegin;
    }

    private boolean wouldLackCopies() {
        if (isDurable() || StatePolicy.of(newLife).mayBeLost()) {
            return false;
        }
        final ReplicaSet next = nextSet().completed();
        return next.hasNodes() ? !next.isMajority(reports.present()) : !majorities.isMajority(report -> true);
    }

    /** Whether the state that they have may not be the most recent of all. */
    boolean isNewLife() {
        final boolean isWitnessed = reports.any(Report::isWitnessed) && majorities.allowsWitnesses();
        if (isDurable()) {
            return !isWitnessed && !majorities.hasAllThatWasConfirmed() && !hasAllBesideBlankNodes();
        }
        // If nobody is absent, it does not matter which rounds a member has missed.
        final Predicate<Report> counts = isEverybody() ? Report::isKnown : Report::counts;
        return !isWitnessed && !majorities.isMajority(counts);
    }

    /**
     * A state in memory becomes durable when all members are set to store it, so that a cluster can change over node by
     * node. A new state is durable if any member is. Keepers can store any state, so they decide only for a new one
     * that no application has open.
     */
    boolean isDurable() {
        if (wasDurable()) {
            return true;
        }
        return chosen().isKnown()
                ? hasApplication && !reports.any(report -> !report.provenance().hasDisk())
                : reports.any(report -> report.provenance().hasDisk() && !isFollower(told.get(report.member())));
    }

    /** The nodes on which an application has opened the state in memory. */
    NodeSet nodesInMemory() {
        return reports.nodesWhere(report ->
                !report.provenance().hasDisk() && !told.get(report.member()).isKeeper());
    }

    /** Whether the state is durable, or will be when the keepers offer their disks. */
    boolean wantsDisks() {
        return isDurable() || (hasApplication && nodesInMemory().isEmpty());
    }

    /** Whether the next round will have enough disks, because those of keepers are all that this one lacks. */
    boolean lacksOnlyDisksOfKeepers() {
        return missingDisks() > 0
                && nodesInMemory().isEmpty()
                && nextSet().hasNodes()
                && nextSet().missingFrom(reports.present()) == 0;
    }

    private boolean wasDurable() {
        return reports.any(report -> report.provenance().isDurable());
    }

    private NodeSet disks() {
        return reports.nodesWhere(report -> report.provenance().hasDisk());
    }

    /** The cluster and the nodes of the state from this round on. */
    ReplicaSet nextSet() {
        return majorities
                .next(isNewLife())
                .ownedBy(
                        roster.isSettled()
                                ? roster.cluster()
                                : reports.chosenSet().cluster());
    }

    /** Of how many replicas a majority must store an entry; 0 if the state is in memory only. */
    int durableReplicas() {
        if (!isDurable()) {
            return 0;
        }
        final ReplicaSet next = nextSet();
        return next.hasNodes()
                ? next.nodes().size()
                : Math.max(
                        hasRoster() ? configuredReplicas() : replicas,
                        reports.present().size());
    }

    /** How many more durable replicas that majority needs. */
    int missingDisks() {
        if (!isDurable()) {
            return 0;
        }
        final ReplicaSet next = nextSet();
        return next.hasNodes() ? next.missingFrom(disks()) : Math.max(0, durableReplicas() / 2 + 1 - disks().size());
    }

    /**
     * Whether all members continue from the initial state: what some of them have is worth no more than what others may
     * have had.
     */
    boolean isFromNothing() {
        return !chosen().isKnown() || (isNewLife() && StatePolicy.of(newLife).mayBeLost());
    }

    /** Whether all replicas are present, and one of them once had a more recent state than any has now. */
    boolean isLost() {
        if (wasDurable()) {
            // A first start that was interrupted also leaves a state on too few disks.
            return isEverybody() && isNewLife() && reports.any(Report::hadState);
        }
        final Version chosen = chosen();
        // The others may have gone on without a replica that stood aside, even on the same ring.
        final boolean mayBeBehind =
                reports.ofChosen().allMatch(report -> report.provenance().mayBeBehind());
        return isEverybody()
                && reports.any(report -> report.version().isForgottenAfter(chosen)
                        || (mayBeBehind && report.version().isForgottenBeside(chosen)));
    }

    /**
     * New numbers for the entries of the chosen state that no member knows to be confirmed; empty if there are none.
     *
     * @param begun the version of that state in its new life
     */
    Optional<Renumbering> renumbering(final Version begun) {
        final Version chosen = chosen();
        // A backup comes from an ordered read. Within one ring, replicas differ only in how far they got.
        if (isFromNothing() || isRestore() || begun.life() == chosen.life()) {
            return Optional.empty();
        }
        final long confirmed = told.entrySet().stream()
                .filter(each -> !isDisregarded(each.getKey()))
                .map(each -> each.getValue().confirmed())
                .filter(mark -> mark.life() == chosen.life())
                .mapToLong(Mark::index)
                .max()
                .orElse(0);
        RareBranch.LIFE_RENUMBERS_ENTRIES.reachIf(confirmed < chosen.index());
        return confirmed >= chosen.index()
                ? Optional.empty()
                : Optional.of(new Renumbering(
                        new Mark(chosen.life(), confirmed), begun.life(), begun.index() - chosen.index()));
    }

    /** Whether the chosen state has been in force in no replica that still runs. */
    boolean isOnlyInFiles() {
        return reports.ofChosen().allMatch(Report::isFromFile);
    }

    /** Whether no member has any trace of a state. */
    boolean isUntouched() {
        return !wasDurable()
                && !reports.any(report -> report.hadState() || !report.version().equals(Version.UNKNOWN));
    }

    /** Whether no member has had a state since it was opened. One that stands aside may forget its state. */
    boolean isFirstForAll() {
        return isUntouched() && !reports.any(report -> report.provenance().mayBeBehind());
    }

    /** Those of these nodes that have no member. */
    NodeSet withoutMember(final NodeSet nodes) {
        return nodes.minus(
                NodeSet.copyOf(members.stream().map(GroupMember::node).toList()));
    }

    /** Why the members do not continue. */
    Shortage shortage() {
        return new Shortage(
                round,
                reports.nodesWhere(Report::isIntact),
                reports.nodesWhere(report -> !report.isIntact()),
                isLost() || restores.differ(),
                isDurable(),
                missingDisks(),
                roster.nodes().minus(reports.present()),
                isEnough() && hasTooFewCopies(),
                restores);
    }

    /** The reports as they count, without the files that have no say. */
    Reports reports() {
        return reports;
    }

    Version chosen() {
        return reports.chosen();
    }

    /** This member has all that leads to the chosen state, and will continue from that where it is in force. */
    void onFetched(final GroupMember member) {
        fetched.add(member);
    }

    boolean hasFetched(final GroupMember member) {
        return fetched.contains(member);
    }

    /** Whether all members or a majority of the replicas have the chosen state, so that it is in force. */
    boolean isHeldByEnough() {
        final Version chosen = chosen();
        final Predicate<Report> holds = report -> report.version().equals(chosen) || hasFetched(report.member());
        return fetched.containsAll(lagging())
                || (majorities.isMajority(holds) && nextSet().isMajority(reports.nodesWhere(holds)));
    }

    /** The nodes whose replicas need no transfer. */
    NodeSet nodesWithState() {
        return isFromNothing()
                ? reports.present()
                : reports.nodesWhere(reports.ofChosen().toList()::contains);
    }

    /** The members that have reported another state than the chosen one. */
    List<GroupMember> lagging() {
        final Version chosen = chosen();
        return members.stream()
                .filter(member -> !received.get(member).version().equals(chosen))
                .toList();
    }

    /** The versions from which this member could replay entries; none if its state is in doubt. */
    List<Version> basesOf(final GroupMember member) {
        return reports.all().stream()
                .filter(report -> report.member().equals(member) && report.isIntact())
                .flatMap(report -> report.bases().stream())
                .toList();
    }

    /** These members send the state only if no other member has it. */
    void passOver(final Set<GroupMember> slow) {
        slowSources = slow;
    }

    /** The member that sends the chosen state to the others. */
    GroupMember source() {
        return holders()
                .filter(member -> !slowSources.contains(member))
                .findFirst()
                .or(() -> holders().findFirst())
                .orElseThrow();
    }

    /** Whether a member other than these has the chosen state, and is not known to be slow. */
    boolean hasSourceBeside(final List<GroupMember> others) {
        return holders().anyMatch(member -> !others.contains(member) && !slowSources.contains(member));
    }

    private Stream<GroupMember> holders() {
        final Version chosen = chosen();
        return members.stream().filter(member -> received.get(member).version().equals(chosen));
    }

    /** The members that had a state: they have not been restarted since the last round in which they took part. */
    SortedSet<GroupMember> stayed() {
        final TreeSet<GroupMember> stayed = new TreeSet<>();
        reports.all().stream()
                .filter(report -> report.isKnown() && !report.isFromFile())
                .forEach(report -> stayed.add(report.member()));
        return Collections.unmodifiableSortedSet(stayed);
    }

    private boolean isEverybody() {
        return majorities.isEverybody();
    }
}
