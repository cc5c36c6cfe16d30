/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.RareBranch;
import io.totemic.quorum.core.RosterRecord.Pledge;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The quorum decision of a ring while the roster of the cluster changes, so that no other ring can be quorate by the
 * old or the new one.
 *
 * <p>A change begins when all members want the same roster and the ring is quorate by both. Each member then promises,
 * on its disk, not to decide by the old roster alone. When enough promises are delivered, as {@link Pledges} says, the
 * new roster is the agreed one.
 *
 * <p>Until then, and on each later ring that knows of a promise but not of its end, only rings that are quorate by
 * both rosters are quorate.
 *
 * <p>Any quorate ring has a member in common with the ring that agreed on the latest roster, which therefore decides.
 * If several promises are known, the latest one counts: an earlier one was not made by all members of its ring, as the
 * member that both rings have in common has not made it.
 *
 * <p>The identity of a new cluster is agreed in the same way. {@link ClusterChoice} says whose records count, and
 * {@link Vetoes} what else a ring needs to be quorate.
 */
final class RosterAgreement {

    private final NodeId self;
    private final NodeMemory memory;
    private RosterRecord record;
    private Roster wanted;
    private boolean isConfirmed;
    private boolean wasConfirmed;
    private boolean isDamaged;

    private long ringSeq;
    /** Whether all members take part. One without a quorum provider, or with a damaged contribution, does not. */
    private boolean isPossible;

    private boolean isUniform;

    @MixedWith(Level.V0_6)
    private Level level = Level.CURRENT;

    private List<Claimant> members = List.of();
    private ClusterChoice choice;
    private RosterRecord latest;
    /** Whether this node counts by a record that it takes over only if the ring becomes quorate. */
    private boolean isGuest;
    /** Null unless all members take part. */
    private Vetoes vetoes;

    private final TreeMap<NodeId, Roster> wantedBy = new TreeMap<>();
    private Pledges pledges = Pledges.NONE;
    private IdentityRound identities = new IdentityRound(0, List.of(), false);
    private Pledge change;
    private Consensus current;
    private Consensus next;

    /**
     * The agreement of a node that starts.
     *
     * @param wanted the roster of its configuration file
     */
    RosterAgreement(final NodeId self, final NodeMemory memory, final Roster wanted) {
        this.self = self;
        this.memory = memory;
        this.wanted = wanted;
        record = memory.record()
                .orElseGet(() ->
                        RosterRecord.first(wanted).of(new Identity(memory.lost().cluster(), 0, false, false)));
        latest = record;
        isDamaged = memory.isDamaged();
    }

    /** What this node contributes to the synchronisation of a ring. */
    List<QuorumMessage> contribution() {
        return List.of(
                record,
                new QuorumMessage.RosterWanted(wanted),
                new QuorumMessage.Claim(
                        record.identity(),
                        memory.randomBits(),
                        memory.lost().number(),
                        memory.hasReplicatedData().getAsBoolean(),
                        isConfirmed,
                        wasConfirmed,
                        isDamaged));
    }

    /** The next ring begins: a guest counts by its own record again, and by the expected votes that it has stored. */
    void onNextRing(final Level ofRing, final int trackedVotes) {
        level = ofRing;
        pledges = Pledges.NONE;
        if (isGuest) {
            isGuest = false;
            latest = record;
            own().track(trackedVotes);
            own().startWith(record.agreed());
            // That has counted the members of the last ring by a roster which was not in force there.
            own().forgetTieBreakers();
        }
    }

    /**
     * All members have contributed the state of their vote counts, and reported about themselves.
     *
     * @param tallies their vote counts, with that of this node; these objects are used from now on
     */
    void synchronise(
            final long newRingSeq,
            final SortedMap<NodeId, VoteTally> tallies,
            final SortedMap<NodeId, List<QuorumMessage>> contributions,
            final Effects<QuorumEffect> out) {
        ringSeq = newRingSeq;

        members = contributions.entrySet().stream()
                .flatMap(said -> Claimant.of(said.getKey(), said.getValue()).stream())
                .toList();
        identities = new IdentityRound(ringSeq, members, level.awaitsAllFounders());
        wantedBy.clear();
        members.forEach(member -> wantedBy.put(member.node(), member.file()));
        isPossible = members.size() == contributions.size() && tallies.keySet().containsAll(contributions.keySet());
        choice = isPossible
                ? ClusterChoice.of(members, new Identity(identities.drawnCluster(), ringSeq, false, false), level)
                : new ClusterChoice(record, NodeSet.EMPTY, List.of());
        latest = choice.latest();
        isUniform = members.stream().allMatch(member -> latest.agreed().equals(countedBy(member)));
        final Set<NodeId> outdated = isPossible ? recountOutdated(tallies) : Set.of();
        current = new Consensus(tallies);
        current.synchronise(contributions, outdated);
        vetoes = isPossible ? new Vetoes(members, wantedBy, choice, current) : null;
        change = isPossible ? latest.pledge().orElse(null) : null;
        next = change == null ? null : current.following(change.roster());
        isGuest = isPossible
                && (isDamaged
                        || choice.isContested()
                        || choice.strangers().contains(self)
                        || !latest.cluster().equals(record.cluster()));
        if (isPossible && !isGuest) {
            keepLatest(out);
        }
        advance(out);
    }

    /** Until a roster is agreed, each member counts by its own. */
    private Roster countedBy(final Claimant member) {
        if (latest.number() > 0) {
            return latest.agreed();
        }
        return choice.strangers().contains(member.node())
                ? member.file()
                : member.record().agreed();
    }

    private Set<NodeId> recountOutdated(final SortedMap<NodeId, VoteTally> tallies) {
        final Set<NodeId> outdated = new HashSet<>();
        for (final Claimant member : members) {
            final VoteTally tally = tallies.get(member.node());
            final boolean isStranger = choice.strangers().contains(member.node());
            if (isStranger || (member.isNew() && latest.number() > 0)) {
                tally.forgetTieBreakers();
            }
            if (isStranger) {
                RareBranch.MEMBER_OF_ANOTHER_CLUSTER.reach();
                outdated.add(member.node());
                tally.track(0);
                tally.startWith(countedBy(member));
            } else if (latest.number() > 0 && !latest.hasSameRoster(member.record())) {
                RareBranch.MEMBER_WITH_AN_OLD_ROSTER.reach();
                outdated.add(member.node());
                tally.follow(latest.agreed());
            }
        }
        return outdated;
    }

    private void keepLatest(final Effects<QuorumEffect> out) {
        if (isGuest || (latest.number() > 0 && !latest.hasSameRoster(record))) {
            // A guest may have promised in this cluster, before it had an identity.
            keep(isGuest ? latest : latest.settled(), out);
        } else if (!latest.identity().equals(record.identity())) {
            keep(record.of(latest.identity()), out);
        }
        isGuest = false;
    }

    /** A message of a member, at its place in the order. */
    void onMessage(final NodeId sender, final QuorumMessage message, final Effects<QuorumEffect> out) {
        if (message instanceof QuorumMessage.Reconfigure request && vouchesForAbsentNodes(request)) {
            identities.onVouchedFor();
        }
        switch (message) {
            case QuorumMessage.RosterWanted wish -> {
                wantedBy.put(sender, wish.roster());
                recountFiles();
            }
            case QuorumMessage.IdentityStored stored -> identities.onStored(sender, stored);
            case QuorumMessage.RosterPledged promise -> pledges.onPledged(sender, promise);
            case QuorumMessage.PledgesOverdue overdue -> pledges.onOverdue(overdue);
            case QuorumMessage.Reconfigure request when givesUpAbsentNodes(request) -> giveUpAbsentNodes();
            default -> countsFor(message).forEach(count -> count.onMessage(sender, message));
        }
        advance(out);
    }

    /** Whether an operator says with this request that the members are to go on without the absent nodes. */
    private boolean vouchesForAbsentNodes(final QuorumMessage.Reconfigure request) {
        return switch (request.parameter()) {
            case CANCEL_WAIT_FOR_ALL -> true;
            case EXPECTED_VOTES ->
                request.value() < latest.agreed().votesOf(latest.agreed().nodes());
            case NODE_VOTES -> !latest.agreed().isMajority(ring());
        };
    }

    /** The nodes that a cluster without an identity must meet before a ring of it is primary. */
    NodeSet awaited() {
        return !isPossible || choice.isContested() ? NodeSet.EMPTY : identities.awaited(latest, ring());
    }

    /**
     * Whether an operator says with this request that the absent nodes are gone, although a device is counted. Without
     * a device, setting the expected votes needs no rule of its own for that.
     */
    boolean givesUpAbsentNodes(final QuorumMessage.Reconfigure request) {
        return request.parameter() == QuorumMessage.Parameter.EXPECTED_VOTES
                && request.value() > 0
                && isPossible
                && (dependsOnDevice()
                        || current.isDeviceLimited()
                        || vetoes.counts().stream().anyMatch(Consensus::isDeviceLimited))
                && (request.value() == RosterNotices.votesOfNodes(current.explanation())
                        || request.value() == RosterNotices.votesOfNodes(explanation()));
    }

    /** Whether a device is counted, and the members cannot change the roster as they are. */
    private boolean dependsOnDevice() {
        return current.deviceVotes() > 0 && (!deciding().isQuorate() || owesQuorumToDevice());
    }

    private void giveUpAbsentNodes() {
        RareBranch.NODES_GIVEN_UP_BESIDE_A_DEVICE.reach();
        // Where the device gives quorum by the next roster, it stays needed: the absent nodes of that one may be new.
        Stream.concat(Stream.ofNullable(next), vetoes.counts().stream())
                .filter(count -> !count.isQuorate())
                .forEach(Consensus::giveUpAbsentNodes);
        if (!current.isQuorate() || owesQuorumToDevice()) {
            current.giveUpAbsentNodes();
        }
        vetoes.excuseDamage();
    }

    /** Whether no absent node can still count on the votes of a device. */
    boolean areAllPresentOrGivenUp(final NodeSet present) {
        return latest.agreed().nodes().isSubsetOf(present) || current.isDeviceLimited();
    }

    /** What to add to the refusal of expected votes: the command that the operator may have meant, or nothing. */
    String adviceOnExpectedVotes() {
        return isPossible && dependsOnDevice() ? ". " + RosterNotices.force(explanation()) : "";
    }

    private List<Consensus> countsFor(final QuorumMessage message) {
        final List<Consensus> counts = new ArrayList<>(next == null ? List.of(current) : List.of(current, next));
        if (isPossible) {
            counts.addAll(vetoes.counts());
            if (message instanceof QuorumMessage.Reconfigure request
                    && request.parameter() == QuorumMessage.Parameter.EXPECTED_VOTES
                    && !deciding().isQuorate()) {
                // The operator means the counts that stand in the way. By the others, the number may be too high.
                counts.removeIf(Consensus::isQuorate);
                vetoes.excuseDamage();
            }
        }
        return counts;
    }

    private void recountFiles() {
        if (isPossible) {
            vetoes.recount(latest, current);
        }
    }

    /** The record is on the disk of this node. Returns what the other members now wait for. */
    List<QuorumMessage> onStored(final RosterRecord stored) {
        final List<QuorumMessage> awaited = new ArrayList<>();
        if (change != null
                && change.ringSeq() == ringSeq
                && stored.number() == latest.number()
                && stored.pledge().filter(change::equals).isPresent()) {
            awaited.add(new QuorumMessage.RosterPledged(latest.number() + 1, ringSeq));
        } else if (pledges.isMadeUpBy(self, stored)) {
            RareBranch.PLEDGE_MADE_UP_LATE.reach();
            awaited.add(new QuorumMessage.RosterPledged(stored.number(), ringSeq));
        }
        if (isPossible && !stored.identity().isSettled() && stored.identity().ringSeq() == ringSeq) {
            awaited.add(new QuorumMessage.IdentityStored(ringSeq));
        }
        return awaited;
    }

    /** This node wants another roster. The others must be told. */
    void want(final Roster roster) {
        isConfirmed &= roster.equals(wanted);
        wanted = roster;
    }

    private void advance(final Effects<QuorumEffect> out) {
        if (!isPossible || choice.isContested()) {
            return;
        }
        final Roster wish = commonWish();
        if (current.isQuorate()
                ? veto().isPresent()
                : !mayChangeWithoutQuorum(change == null ? wish : change.roster())) {
            return;
        }
        if (isGuest && latest.number() > 0) {
            keepLatest(out);
        }
        if (latest.number() == 0 && change == null && isUniform) {
            // Nothing changes for anybody, but from now on this is known to be the roster of the cluster.
            latest = identities.firstRecord(latest, ring());
            keep(latest, out);
        }
        if (owesQuorumToDevice()) {
            if (latest.number() > 0 && deciding().isQuorate()) {
                onQuorate(out);
            }
            return;
        }
        if (change == null && wish != null && !(latest.number() > 0 && wish.equals(latest.agreed()))) {
            final Consensus supposed = countBy(wish);
            if (supposed.isQuorate()) {
                next = supposed;
                promise(new Pledge(ringSeq, wish), out);
            }
        } else if (change != null && change.ringSeq() != ringSeq) {
            RareBranch.PLEDGE_CARRIED_TO_A_NEW_RING.reach();
            promise(change.in(ringSeq), out);
        }
        if (change != null && hasEnoughPledges() && next.isQuorate()) {
            RareBranch.ROSTER_CHANGES_WITHOUT_A_MEMBER.reachIf(!pledges.areComplete());
            latest = latest.followedBy(change.roster());
            keep(latest, out);
            current = next;
            next = null;
            change = null;
            recountFiles();
            advance(out);
        } else if (latest.number() > 0 && deciding().isQuorate()) {
            onQuorate(out);
        }
    }

    private boolean hasEnoughPledges() {
        return pledges.areComplete()
                || (latest.number() > 0
                        && pledges.sufficeFor(latest.agreed(), current.explanation())
                        && pledges.sufficeFor(change.roster(), next.explanation()));
    }

    /** The wait for the promises of the latest change on this ring. */
    Pledges pledges() {
        return pledges;
    }

    /** A device stores nothing, so it may next choose a part that has never heard of what this one agrees. */
    private boolean owesQuorumToDevice() {
        final QuorumExplanation count = current.explanation();
        return current.isQuorate()
                && (count.deviceVotes() > 0 || count.rule() == QuorumExplanation.Rule.MASTER_WINS)
                && !latest.agreed().isMajority(ring())
                && 2L * (count.totalVotes() - count.deviceVotes()) <= count.expectedVotes();
    }

    private Consensus countBy(final Roster roster) {
        return vetoes.countBy(roster).map(Consensus::copy).orElseGet(() -> current.following(roster));
    }

    private boolean mayChangeWithoutQuorum(final Roster roster) {
        return mayChangeWithoutQuorum(roster, ring());
    }

    /** The same if the ring had these members, of which the additional ones are new. */
    private boolean mayChangeWithoutQuorum(final Roster roster, final NodeSet ring) {
        if (!isPossible || vetoes.isAnyDamaged() || roster == null || latest.number() == 0) {
            return false;
        }
        final NodeSet informed = Claimant.nodesOf(members.stream()
                .filter(member -> member.claim().isConfirmed() || latest.hasSameRoster(member.record())));
        final boolean hasData =
                members.stream().anyMatch(member -> member.claim().hasData());
        return new QuorumlessChange(latest.agreed(), current, informed, hasData).allows(roster, ring);
    }

    /** Whether the roster is agreed, and no change of it is open. */
    boolean isSettled() {
        return current != null && isAgreed() && change == null;
    }

    /** Whether the members are about to agree on another roster. */
    boolean isChanging() {
        return change != null && deciding().isQuorate();
    }

    private void onQuorate(final Effects<QuorumEffect> out) {
        isDamaged = false;
        isConfirmed |= latest.agreed().hasMostOfItsNodes(ring())
                && wanted.hasMostOfItsNodes(ring())
                && wanted.equals(wantedBy.get(self))
                && !vetoes.objecting().contains(self);
        wasConfirmed |= isConfirmed;
        vetoes.onQuorate();
        final Identity identity = identities.nextIdentity(latest, ring());
        if (!identity.equals(latest.identity())) {
            latest = latest.of(identity);
            keep(record.of(identity), out);
        }
    }

    private NodeSet ring() {
        return NodeSet.copyOf(wantedBy.keySet());
    }

    private void promise(final Pledge pledge, final Effects<QuorumEffect> out) {
        change = pledge;
        pledges = new Pledges(latest.number() + 1, ringSeq, ring());
        keep(latest.pledging(pledge), out);
    }

    private void keep(final RosterRecord newRecord, final Effects<QuorumEffect> out) {
        record = newRecord;
        isGuest = false;
        out.add(new QuorumEffect.Keep(newRecord));
    }

    /** The roster that all members want; null if they want different ones. */
    private Roster commonWish() {
        final Roster first = wantedBy.firstEntry().getValue();
        return wantedBy.values().stream().allMatch(first::equals) ? first : null;
    }

    /** Why the members cannot change to this roster now; empty if they can. */
    Optional<String> refusalOf(final Roster roster) {
        if (change == null && (roster.equals(latest.agreed()) || roster.equals(wanted))) {
            return Optional.empty();
        }

        if (!isPossible) {
            return Optional.of("a member counts no votes: set quorum.provider on all nodes, and restart that member");
        }
        if (choice.isContested()) {
            return Optional.of(RosterNotices.contest(members));
        }
        if (!current.isQuorate() && !mayChangeWithoutQuorum(roster)) {
            if (wanted.isExtendedBy(roster)) {
                // The members may need the added nodes for quorum, and cannot hear them by their old files. Until they
                // are quorate only the files change, as after a restart.
                return roster.couldBeQuorate(roster.nodes().minus(wanted.nodes()))
                        ? Optional.of(RosterNotices.addedQuorum(explanation()))
                        : Optional.empty();
            }
            return Optional.of(RosterNotices.noChangeWithoutQuorum(explanation()));
        }
        if (owesQuorumToDevice()) {
            return Optional.of(RosterNotices.onlyByDevice(current.explanation()) + ", and reload again");
        }
        // If the files give no quorum, there is none until more nodes have started, and the roster changes then.
        return Optional.empty();
    }

    /** The quorum decision. During a change, that by the new roster, unless the ring is not quorate by the old one. */
    QuorumExplanation explanation() {
        return deciding().explanation();
    }

    /** The vote counts by the roster that decides. */
    Consensus deciding() {
        final Consensus byRosters = next == null || !current.isQuorate() ? current : next;
        return byRosters.isQuorate() ? veto().map(Vetoes.Veto::count).orElse(byRosters) : byRosters;
    }

    /** The decision of a part if the ring split. While a change is open, the part needs quorum by both rosters. */
    PartitionForecast whatIf(final NodeSet part, final VoteQuorumSettings settings) {
        return Optional.ofNullable(change)
                .map(open -> current.whatIf(part, settings))
                .filter(byAgreed -> !byAgreed.atOnce().verdict().isQuorate())
                .orElseGet(() -> deciding().whatIf(part, settings));
    }

    private Optional<Vetoes.Veto> veto() {
        return !isPossible || !current.isQuorate() ? Optional.empty() : vetoes.against(current);
    }

    /** The cluster that this ring is a part of, with the votes that operators have set by hand. */
    AgreedRoster published() {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>(latest.agreed().votes());
        if (current != null) {
            current.explanation().votes().forEach(votes::replace);
        }
        if (change != null) {
            // No state may begin without the nodes that are being added.
            change.roster().nodes().forEach(node -> votes.putIfAbsent(node, 0));
        }
        return new AgreedRoster(
                latest.cluster(),
                latest.identity().isSettled(),
                latest.number(),
                votes,
                current == null
                        ? latest.agreed().expectedVotes()
                        : current.explanation().expectedVotes());
    }

    /** Where this node counts by something other than its file, and what an operator can do. */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    List<String> notices() {
        if (current == null) {
            return List.of();
        }
        final List<String> notices = new ArrayList<>();
        if (choice.isContested()) {
            notices.add(RosterNotices.contest(members));
        }
        final Optional<Vetoes.Veto> veto = veto();
        final Roster file = wantedBy.getOrDefault(self, wanted);
        if (veto.isPresent()) {
            notices.add(RosterNotices.veto(veto.get(), latest.agreed(), current.explanation()));
        } else if (change != null) {
            if (!next.isQuorate()
                    || owesQuorumToDevice()
                    || !(current.isQuorate() || mayChangeWithoutQuorum(change.roster()))) {
                notices.add(RosterNotices.openChange(latest.agreed(), change.roster(), explanation()));
            }
        } else if (latest.number() > 0 && !file.equals(latest.agreed())) {
            notices.add(noticeOfOther(file));
        }
        pledges.sickNodes().forEach(sick -> notices.add(RosterNotices.notStored(sick, change != null)));
        return notices;
    }

    private String noticeOfOther(final Roster file) {
        if (owesQuorumToDevice()) {
            return "The configuration file is not in force: " + RosterNotices.onlyByDevice(current.explanation());
        }
        if (deciding().isQuorate()) {
            final NodeSet fitting = NodeSet.copyOf(wantedBy.keySet().stream()
                    .filter(member -> wantedBy.get(member).equals(latest.agreed()))
                    .toList());
            return RosterNotices.otherFile(file, latest.agreed(), fitting);
        }
        return mayChangeWithoutQuorum(file, file.nodes())
                ? RosterNotices.fileAwaitsItsNodes(file, latest.agreed(), explanation())
                : RosterNotices.otherFileWithoutQuorum(file, latest.agreed(), explanation());
    }

    /** Whether what this node counts by is not to be stored yet. */
    boolean isGuest() {
        return isGuest;
    }

    /** The vote count of this node by the agreed roster. */
    VoteTally own() {
        return current.of(self);
    }

    /** The agreed roster, as far as this node knows it. */
    Roster agreed() {
        return latest.agreed();
    }

    /** Whether a roster has been agreed at least once. */
    boolean isAgreed() {
        return latest.number() > 0;
    }
}
