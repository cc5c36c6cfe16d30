/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The rounds in which replicas agree on a state; see {@link Replica}. {@link RoundInput} has the table of the phases,
 * {@link Agreement} decides, and {@link History} applies the entries that follow.
 */
public final class Rounds {

    private final GroupMember self;
    private final ReplicaSettings settings;
    private final CurrentRing ring;
    private final Outbox outbox;
    private final Departures departures;
    private final CatchUp catchUp;
    private final Attendance attendance;
    private final Durability durability;
    private final Custody custody;
    private final Following following;
    private final History history;
    private final HeldBack held = new HeldBack();
    private final Callers callers = new Callers();

    private Phase phase = Phase.IDLE;
    private List<GroupMember> groupMembers = List.of();

    /** Those of the group that do not stand aside. */
    private List<GroupMember> members = List.of();

    /** Null until a round is opened. */
    private Agreement agreement;

    // Of the last decision.
    private Position decidedAt;
    private NodeSet nodesInForce = NodeSet.EMPTY;

    private Function<AgreedRoster, Novelty> census = roster -> Novelty.UNKNOWN;
    private RingId ringWithGap;
    private Place firstPlace = Place.NONE;

    private int mostNodes;
    private long storedLife;
    private long changes;
    private long opened;
    private long progress;

    Rounds(
            final GroupMember self,
            final ReplicaSettings settings,
            final Replica.Past past,
            final CurrentRing ring,
            final Outbox outbox,
            final Departures departures,
            final CatchUp catchUp,
            final Attendance attendance) {
        this.self = self;
        this.settings = settings;
        this.ring = ring;
        this.outbox = outbox;
        this.departures = departures;
        this.catchUp = catchUp;
        this.attendance = attendance;
        following = new Following(settings);
        storedLife = past.life();
        final Recovered recovered = past.recovered();
        final Version version = recovered != null && recovered.version().isKnown()
                ? recovered.version()
                : Version.forgotten(storedLife, past.ringSeq());
        history = new History(self, version, ring, catchUp);
        custody = new Custody(version.isKnown() ? recovered.set() : ReplicaSet.of(past.cluster()));
        durability = new Durability(self.node(), recovered);
    }

    Version version() {
        return history.version();
    }

    void useCensus(final Function<AgreedRoster, Novelty> novelty) {
        census = novelty;
    }

    Following following() {
        return following;
    }

    /** Whether the state is known to be durable, whatever this replica is set to. */
    public boolean isDurable() {
        return durability.isDurable();
    }

    /** The nodes whose applications keep the state from becoming durable; empty if it is, or between rounds. */
    public NodeSet nodesInMemory() {
        return phase.hasChosen() && !agreement.isDurable() ? agreement.nodesInMemory() : NodeSet.EMPTY;
    }

    Phase phase() {
        return phase;
    }

    private void enter(final RoundInput input, final Phase next) {
        Invariants.check(input.leads(phase, next), "input %s cannot lead a replica from %s to %s", input, phase, next);
        phase = next;
        RareBranch.REPLICA_OUTRUN_BY_COMMANDS.reachIf(next == Phase.OUTRUN);
    }

    /** Null between rounds. */
    Agreement agreement() {
        return agreement;
    }

    /** Whether all have reported, and commands are refused until more replicas come. */
    boolean isShort() {
        return phase.isUndecided() || (phase.hasChosen() && agreement.hasTooFewCopies());
    }

    /** The cluster and the nodes of the state. */
    public ReplicaSet replicaSet() {
        return custody.set();
    }

    /** Whether no state is lost or endangered if this replica leaves now. */
    boolean isDispensable() {
        final boolean hasNothing = !version().isKnown()
                || durability.isOnDisks()
                || (phase == Phase.IDLE && settings.policy().mayBeLost());
        final boolean haveOthersAll = isServed() && !catchUp.isTransferring() && !ring.isTransitional();
        final boolean isUnneeded = following.verdict() != Following.Verdict.NEEDED;
        return hasNothing || isUnneeded || (haveOthersAll && departures.mayGo(self, members, mostReplicas()));
    }

    /** Whether the round waits because the state names a cluster, and the ring is not known to be a part of that. */
    public boolean isAwaitingIdentity() {
        return agreement != null && hasDataOfStrangeCluster(agreement.roster());
    }

    private boolean hasDataOfStrangeCluster(final AgreedRoster roster) {
        return custody.isStrangeTo(roster)
                && version().isKnown()
                && !settings.policy().mayBeLost();
    }

    boolean askToBegin() {
        if (!isShort() || agreement.missingDisks() > 0) {
            return false;
        }
        outbox.add(new ReplicaMessage.Begin(agreement.round()));
        return true;
    }

    boolean isServed() {
        return phase == Phase.IN_FORCE;
    }

    /** A leased read relies on its node having received every write that was answered. */
    public Confirmation confirmation() {
        return isServed() && !agreement.hasLeasedReads()
                ? Confirmation.of(durability.isDurable(), custody.set(), nodesInForce)
                : Confirmation.BY_ALL;
    }

    private int mostReplicas() {
        if (custody.set().hasNodes()) {
            return custody.set().nodes().size();
        }
        return settings.policy().isCountedByVotes() ? mostNodes : ring.replicas();
    }

    /** Puts the requests of this replica back into the outbox that were delivered, and that nobody will apply. */
    void takeBackHeld() {
        if (phase.isAgreeing()) {
            outbox.putBack(held.drainKeeping(self));
        }
    }

    void onConfiguration(final MemberEvent.ConfigurationChanged changed, final Effects<ReplicaEffect> out) {
        final GroupConfiguration next = changed.configuration();
        if (next.isRegular()) {
            if (ring.id() != null && !ring.id().equals(next.ringId())) {
                // Members in another part may have got further on the ring that has ended.
                giveUpHeld(out);
                durability.onNextRing();
            }
            custody.onConfiguration(next);
        } else if (isServed() && !ring.isTransitional()) {
            catchUp.onRingEnded(version(), out);
        }
        ring.onConfiguration(next);
        if (next.isRegular() || !changed.joined().isEmpty() || !changed.left().isEmpty()) {
            groupMembers = changed.members();
            onMembersChanged(out);
        }
    }

    /** The group has other members, or one of them stands aside or is back. */
    void onMembersChanged(final Effects<ReplicaEffect> out) {
        startOver(attendance.present(groupMembers), out);
    }

    /** From here on the others hold rounds that this replica does not see. */
    void onAside(final Effects<ReplicaEffect> out) {
        custody.onOutdated();
        durability.onAside();
        history.onAside();
        if (settings.policy().mayBeLost() && !durability.isDurable()) {
            // The others may begin a new life on this ring, and versions would not show that this state is older.
            history.forget(out);
        }
    }

    /** The membership has changed: nothing is applied until all members have reported which state they have. */
    private void startOver(final List<GroupMember> newMembers, final Effects<ReplicaEffect> out) {
        if (phase == Phase.DISOWNED) {
            return;
        }
        members = newMembers;
        departures.retain(newMembers);
        if (phase.isInForceSomewhere()) {
            // Members that had the state have already applied the commands that are held here.
            giveUpHeld(out);
        } else {
            // No member has applied these commands, and members that have just joined have not received them: their
            // senders send them again.
            outbox.putBack(held.drainKeeping(self));
        }
        enter(RoundInput.MEMBERS, ring.isQuorate() && !attendance.isAside(self) ? Phase.OPENING : Phase.IDLE);
        forgetRound(out);
        outbox.forgetRounds();
        changes++;
        // The other events of this change are already waiting: one round serves for all of them.
        out.add(new ReplicaEffect.AwaitMoreChanges(changes));
    }

    private void forgetRound(final Effects<ReplicaEffect> out) {
        durability.onRoundOver(out);
        agreement = null;
        catchUp.onRoundOver(out);
    }

    private void giveUpHeld(final Effects<ReplicaEffect> out) {
        held.drainKeeping(self).forEach(entry -> out.add(entry.refused(ReplicaEffect.Refusal.UNKNOWN)));
    }

    void onChangeOver(final long number) {
        // The last replica that leaves is told that there are no members.
        if (number == changes && ring.isQuorate() && !ring.isTransitional() && isFirst()) {
            open();
        }
    }

    void onRoster(final RingId ringId, final AgreedRoster roster, final Effects<ReplicaEffect> out) {
        if (custody.onRoster(ringId, roster) && ringId.equals(ring.id())) {
            out.add(new ReplicaEffect.AwaitMoreChanges(++changes));
        }
    }

    private void open() {
        custody.rosterOf(ring.id()).ifPresent(roster -> {
            opened++;
            outbox.add(new ReplicaMessage.Open(ring.id().seq(), opened, roster));
        });
    }

    /** The others must hear that an application has the state open, unless they know so and the state is durable. */
    void onAdopted() {
        following.onAdopted();
        if (!phase.hasChosen() || !agreement.isDurable() || agreement.hasOnlyKeepers()) {
            openAgain();
        }
    }

    void onAsked() {
        if (following.onAsked() && !phase.hasChosen()) {
            openAgain();
        }
    }

    /** Opens a round because this replica would report otherwise than in the current one. */
    private void openAgain() {
        if (agreement != null && takesPart() && !ring.isTransitional()) {
            open();
        }
    }

    /** Nothing more of this ring is applied, so that all states from it are prefixes of one sequence. */
    void onGap(final RingId ringId, final Effects<ReplicaEffect> out) {
        ringWithGap = ringId;
        giveUpHeld(out);
    }

    void onMessage(
            final GroupMember sender,
            final ReplicaMessage message,
            final Position position,
            final Effects<ReplicaEffect> out) {
        if (position.ringId().equals(ringWithGap)) {
            if (sender.equals(self) && message instanceof ReplicaMessage.Requests own) {
                RareBranch.REPLICA_STOPS_AT_GAP.reach();
                own.entries().forEach(entry -> out.add(entry.refused(ReplicaEffect.Refusal.UNKNOWN)));
            }
        } else if (message instanceof ReplicaMessage.Requests batch) {
            batch.entries().forEach(entry -> onEntry(sender, entry, out));
            callers.onRequests(sender.node());
            if (durability.isAhead()) {
                confirm(out);
            } else {
                confirmInMemory();
            }
        } else if (message instanceof ReplicaMessage.Stored stored && isCurrent(stored.round())) {
            durability.onStored(sender.node(), stored.index());
            confirm(out);
        } else if (message instanceof ReplicaMessage.CaughtUp caughtUp && isCurrent(caughtUp.round())) {
            nodesInForce = nodesInForce.plus(sender.node());
            catchUp.onCaughtUp(sender, out);
        } else if (message instanceof ReplicaMessage.Resuming resuming && isCurrent(resuming.round())) {
            catchUp.laggards().onResuming(sender, resuming.versions());
        } else if (message instanceof ReplicaMessage.Fetched fetched && isCurrent(fetched.round())) {
            onFetched(sender, fetched.thousandths(), out);
        } else if (message instanceof ReplicaMessage.Open open) {
            onOpen(new Round(open.ringSeq(), sender, open.number()), open.roster(), out);
        } else if (message instanceof ReplicaMessage.Tell tell) {
            onTell(sender, tell, position, out);
        } else if (message instanceof ReplicaMessage.Chunk chunk) {
            onChunk(sender, chunk, out);
        } else if (message instanceof ReplicaMessage.Begin begin) {
            onBegin(begin, position, out);
        } else if (message instanceof ReplicaMessage.Outrun outrun && isCurrent(outrun.round())) {
            catchUp.onOutrun(outrun.roomBytes());
        }
    }

    boolean isCurrent(final Round round) {
        return agreement != null && agreement.round().equals(round);
    }

    private void onEntry(final GroupMember sender, final Entry entry, final Effects<ReplicaEffect> out) {
        catchUp.onRequest(entry);
        if (phase == Phase.IN_FORCE) {
            history.apply(sender, entry, out);
        } else if (takesPart() && !phase.isUndecided()) {
            hold(sender, entry);
        } else if (sender.equals(self)) {
            out.add(entry.refused(takesPart() ? ReplicaEffect.Refusal.FORGOTTEN : whyIdle()));
        }
    }

    boolean takesPart() {
        return phase != Phase.IDLE && phase != Phase.DISOWNED;
    }

    /** Why requests are refused while this replica takes no part. */
    ReplicaEffect.Refusal whyIdle() {
        return ring.isQuorate() ? ReplicaEffect.Refusal.ASIDE : ring.notQuorate();
    }

    private void hold(final GroupMember sender, final Entry entry) {
        held.add(sender, entry);
        if (held.bytes() > settings.heldBackBytesMax() && phase == Phase.BEHIND) {
            enter(RoundInput.NO_WAY_TO_CATCH_UP, Phase.OUTRUN);
            catchUp.onOutrunHere();
            open();
        }
    }

    /** About the memory of the commands that wait for a state. */
    public long heldBackHeapBytes() {
        return held.heapBytes() + catchUp.chain().laterBytes();
    }

    /** The members that take part in the current round. */
    public List<GroupMember> members() {
        return members;
    }

    /** The writers hear how much room there is, or they would outrun each new transfer too. */
    void onShortOfMemory() {
        if (phase == Phase.BEHIND) {
            enter(RoundInput.NO_WAY_TO_CATCH_UP, Phase.OUTRUN);
            catchUp.onOutrunHere();
            outbox.add(new ReplicaMessage.Outrun(agreement.round(), held.bytes()));
            open();
        }
    }

    private void onOpen(final Round round, final AgreedRoster roster, final Effects<ReplicaEffect> out) {
        // The roster of an earlier ring may even be that of another cluster.
        if (!takesPart() || round.ringSeq() != ring.id().seq()) {
            return;
        }
        if (phase.isInForceSomewhere()) {
            giveUpHeld(out);
        }
        enter(RoundInput.OPEN, Phase.REPORTING);
        forgetRound(out);
        agreement = new Agreement(round, members, ring.replicas(), roster);
        if (isFirst()
                && !round.opener().equals(self)
                && !custody.rosterOf(ring.id()).orElse(roster).equals(roster)) {
            // A member that was the first until a moment ago may have replaced a round with a later roster.
            RareBranch.ROUND_REOPENED_FOR_ROSTER.reach();
            open();
        }
        if (!fitsInto(roster, out)) {
            // Without this report, no member continues.
            return;
        }
        if (ring.mayBeOutnumbered()) {
            // A new life takes its number from the ring. Without this report, no member continues on this one.
            RareBranch.ROUND_AWAITS_YOUNGER_RING.reach();
            out.add(new ReplicaEffect.Ask(ReplicaEffect.Need.YOUNGER_RING));
        } else if (settings.hasLeasedReads() || following.awaitsLeases()) {
            out.add(new ReplicaEffect.AwaitEarlierLeases(round));
        } else {
            tell(round, out);
        }
    }

    /** Reports the state, unless that round is over. */
    void tell(final Round round, final Effects<ReplicaEffect> out) {
        if (!isCurrent(round)) {
            return;
        }
        final Set<GroupMember> slow = attendance.slowSources();
        catchUp.resume(round, level(), source -> members.contains(source) && !slow.contains(source), out);
        final boolean isWitnessed = version().isKnown() && custody.isWitnessed();
        outbox.add(new ReplicaMessage.Tell(
                round,
                version(),
                isWitnessed,
                settings.newLife(),
                following.reported(durability.provenance(storedLife != 0), version()),
                custody.counting(agreement.roster(), settings.replicas()),
                catchUp.bases(),
                settings.hasLeasedReads() || following.isKeeper(),
                following.isKeeper(),
                history.confirmed(),
                version().isKnown() ? Novelty.UNKNOWN : census.apply(agreement.roster())));
    }

    /** Whether this replica may report. What it has of another cluster is forgotten, unless that is data. */
    private boolean fitsInto(final AgreedRoster roster, final Effects<ReplicaEffect> out) {
        if (hasDataOfStrangeCluster(roster)) {
            if (roster.isSettled()) {
                disown(RoundInput.OPEN, Misfit.FOREIGN, out);
            }
            return false;
        }
        if (custody.isStrangeTo(roster) && roster.isSettled()) {
            history.forget(out);
            storedLife = 0;
            custody.forget();
        }
        final Version version = version();
        if (version.isKnown() && RingId.isYounger(version.epoch(), ring.id().seq())) {
            // The next start of the node continues above that.
            out.add(new ReplicaEffect.StoreLife(version.life(), version.epoch()));
            disown(RoundInput.OPEN, Misfit.AHEAD, out);
            return false;
        }
        return true;
    }

    private void disown(final RoundInput input, final Misfit misfit, final Effects<ReplicaEffect> out) {
        enter(input, Phase.DISOWNED);
        out.add(new ReplicaEffect.Disown(misfit, agreement.roster().cluster()));
    }

    /** What a replica in memory applies in a regular configuration has reached enough others. */
    private void confirmInMemory() {
        if (isServed() && !durability.isDurable() && !ring.isTransitional()) {
            history.confirm(version().index());
        }
    }

    private void confirm(final Effects<ReplicaEffect> out) {
        durability.confirm(version().index(), out);
        if (isServed() && durability.confirmedIndex() > 0) {
            history.confirm(durability.confirmedIndex());
        }
        confirmInMemory();
        // In memory, all members have the messages of a round that is decided in a regular configuration.
        final boolean isKnownToEnough = durability.isDurable() ? durability.isReady() : !ring.isTransitional();
        if (isServed() && isKnownToEnough && custody.completeChange()) {
            out.add(new StateEffect.Relabel(custody.set()));
        }
    }

    private void onTell(
            final GroupMember sender,
            final ReplicaMessage.Tell tell,
            final Position position,
            final Effects<ReplicaEffect> out) {
        if (phase != Phase.REPORTING || !isCurrent(tell.round())) {
            // Sent before the membership changed.
            return;
        }
        agreement.onTold(sender, tell);
        if (agreement.isComplete()) {
            final boolean lacksOwnDisk = following.onReports(agreement);
            decide(RoundInput.LAST_REPORT, position, out);
            if (lacksOwnDisk) {
                openAgain();
            }
        }
    }

    private void onBegin(final ReplicaMessage.Begin begin, final Position position, final Effects<ReplicaEffect> out) {
        if (phase.isUndecided() && isCurrent(begin.round())) {
            agreement.onAskedToBegin();
            decide(RoundInput.BEGIN, position, out);
        } else if (phase.hasChosen() && isCurrent(begin.round())) {
            // The operator accepts that too few members have a copy.
            agreement.onAskedToBegin();
        }
    }

    private void decide(final RoundInput input, final Position position, final Effects<ReplicaEffect> out) {
        progress++;
        agreement.passOver(attendance.slowSources());
        RareBranch.ROUND_REFUSES_HELD_COMMAND.reachIf(held.bytes() > 0 && !agreement.isEnough());
        // Earlier requests of their senders may have been lost with the last round.
        outbox.putBack(held.drainKeeping(self));
        if (agreement.isRestoredInVain(self)) {
            disown(input, Misfit.RESTORED_IN_VAIN, out);
            return;
        }
        if (!agreement.isEnough()) {
            enter(input, agreement.isEnoughOnNextRing() ? Phase.LACKING_RING : Phase.NOT_ENOUGH);
            RareBranch.ROUND_WAITS_FOR_NEXT_RING.reachIf(phase == Phase.LACKING_RING);
            outbox.refuseWaiting(ReplicaEffect.Refusal.FORGOTTEN, out);
            return;
        }
        if (agreement.hasUnrelatedState(self)) {
            disown(input, Misfit.UNRELATED, out);
            return;
        }
        DecisionCheck.run(agreement, self, history, catchUp.tail());
        if (agreement.isDisregarded(self)) {
            RareBranch.FILE_LOSES_ITS_SAY.reach();
            out.add(new StateEffect.KeepFile());
        }
        decidedAt = position;
        nodesInForce = agreement.nodesWithState();

        if (agreement.hasTooFewCopies()) {
            RareBranch.ROUND_HAS_TOO_FEW_COPIES.reach();
            outbox.refuseWaiting(ReplicaEffect.Refusal.FORGOTTEN, out);
        }
        if (agreement.isNewLife() || agreement.isRestore()) {
            out.add(new ReplicaEffect.BeginLife(agreement.shortage()));
        }
        if (agreement.isFromNothing()) {
            beginFromNothing(input, out);
        } else {
            continueFromChosen(input, out);
        }
    }

    private void beginFromNothing(final RoundInput input, final Effects<ReplicaEffect> out) {
        if (version().isKnown()) {
            history.forget(out);
        }
        history.continueFrom(Version.UNKNOWN);
        goOn(input, out);
    }

    private void continueFromChosen(final RoundInput input, final Effects<ReplicaEffect> out) {
        history.continueFrom(agreement.versionOf(self, version()));
        final boolean hasChosenState = version().equals(agreement.chosen());
        catchUp.begin(agreement, level(), out);
        if (!agreement.isHeldByEnough()) {
            enter(input, hasChosenState ? Phase.SHARING : Phase.RECEIVING);
        } else if (hasChosenState) {
            goOn(input, out);
        } else {
            fallBehind(input);
        }
    }

    private void fallBehind(final RoundInput input) {
        enter(input, Phase.BEHIND);
        custody.onOutdated();
    }

    private Level level() {
        return ring.configuration().level();
    }

    /** Bytes of a transfer have arrived, beside the order. */
    void onTransferred(
            final Transfer transfer, final byte[] bytes, final int totalBytes, final Effects<ReplicaEffect> out) {
        if (catchUp.chain().onBytes(transfer, bytes, totalBytes, out)) {
            progress++;
            reportTransfer(false, out);
        }
    }

    /**
     * Says how far the transfers have got, or goes on with them. What arrives after the end of a ring waits for the
     * next round, because this replica may have missed commands of this one.
     */
    void reportTransfer(final boolean isTick, final Effects<ReplicaEffect> out) {
        if (!phase.lacksState() || ring.isTransitional() || !catchUp.report(agreement.round(), isTick)) {
            return;
        }
        if (!catchUp.chain().leadsFrom(agreement.basesOf(self))) {
            askForSnapshot(out);
        } else if (phase == Phase.RECEIVING) {
            catchUp.report(agreement.round(), ReplicaMessage.Fetched.ALL);
        } else if (phase == Phase.BEHIND) {
            continueWith(catchUp.chain().take(), out);
        }
    }

    /** The next round sends what is missing, perhaps from another source. */
    void onTransferLost(final Transfer transfer, final Effects<ReplicaEffect> out) {
        if (catchUp.chain().onLost(transfer, out) && (phase == Phase.RECEIVING || phase == Phase.BEHIND)) {
            RareBranch.TRANSFER_IS_LOST.reach();
            giveUpRound();
        }
    }

    private void onFetched(final GroupMember sender, final int thousandths, final Effects<ReplicaEffect> out) {
        progress++;
        catchUp.laggards().onFetched(sender, thousandths);
        if (phase != Phase.SHARING && phase != Phase.RECEIVING) {
            return;
        }
        if (thousandths < ReplicaMessage.Fetched.ALL) {
            askForAbsentNodes(out);
            return;
        }
        agreement.onFetched(sender);
        if (!agreement.isHeldByEnough()) {
            return;
        }
        if (phase == Phase.SHARING) {
            goOn(RoundInput.STATE_COMPLETE, out);
            return;
        }
        if (!agreement.hasFetched(self)) {
            fallBehind(RoundInput.OTHERS_COMPLETE);
        }
        if (catchUp.chain().isComplete(agreement.round()) && catchUp.chain().leadsFrom(agreement.basesOf(self))) {
            continueWith(catchUp.chain().take(), out);
        }
    }

    /** No write is made until a long transfer ends, unless a node returns that has most of the state. */
    private static void askForAbsentNodes(final Effects<ReplicaEffect> out) {
        out.add(new ReplicaEffect.Ask(ReplicaEffect.Need.ABSENT_NODES));
    }

    @MixedWith(Level.V0_6)
    private void onChunk(final GroupMember sender, final ReplicaMessage.Chunk chunk, final Effects<ReplicaEffect> out) {
        progress++;
        if (chunk.offset() == 0 && !chunk.isLast() && (phase == Phase.SHARING || phase == Phase.RECEIVING)) {
            askForAbsentNodes(out);
        }
        final Optional<OrderedTransfer> complete = catchUp.onChunk(sender, chunk, out);
        if (complete.isPresent() && phase == Phase.SHARING) {
            goOn(RoundInput.STATE_COMPLETE, out);
        } else if (complete.isPresent() && phase != Phase.IN_FORCE) {
            if (phase == Phase.RECEIVING) {
                agreement.onFetched(self);
            }
            final Optional<Missed> missed = complete.get().missed(chunk.isTail(), catchUp.bases(), agreement.chosen());
            if (missed.isPresent()) {
                continueWith(missed.get(), out);
            } else if (!askForSnapshot(out)) {
                throw new IllegalStateException(
                        "the entries from " + agreement.source() + " do not follow " + version());
            }
        }
    }

    private void continueWith(final Missed missed, final Effects<ReplicaEffect> out) {
        if (catchUp.apply(missed, out)) {
            onCaughtUp(out);
        }
    }

    void onCaughtUp(final Effects<ReplicaEffect> out) {
        outbox.add(new ReplicaMessage.CaughtUp(agreement.round()));
        history.continueFrom(agreement.chosen());
        goOn(RoundInput.STATE_COMPLETE, out);
    }

    /** Opens a round that sends a snapshot; false if the others already rely on the memory of this replica. */
    boolean askForSnapshot(final Effects<ReplicaEffect> out) {
        if (agreement.hasFetched(self) && agreement.durableReplicas() == 0) {
            return false;
        }
        catchUp.onReplayFailed(out);
        giveUpRound();
        return true;
    }

    private void giveUpRound() {
        enter(RoundInput.NO_WAY_TO_CATCH_UP, Phase.OUTRUN);
        custody.onOutdated();
        open();
    }

    /** The chosen state is in force, and this replica continues from it. */
    private void goOn(final RoundInput input, final Effects<ReplicaEffect> out) {
        enter(input, Phase.IN_FORCE);
        catchUp.onCaughtUp(self, out);
        RareBranch.ROUND_IN_FORCE_AS_RING_ENDS.reachIf(ring.isTransitional());
        custody.onInForce(agreement, ring.configuration());
        mostNodes = Math.max(mostNodes, (int)
                members.stream().map(GroupMember::node).distinct().count());
        history.applyRound(agreement, decidedAt, settings, out);
        if (agreement.isFirstForAll() && !attendance.isAnyAside()) {
            firstPlace = version().place();
        }
        out.add(new StateEffect.Relabel(custody.set()));
        durability.onInForce(version(), agreement.durableReplicas(), custody.set());
        if (!durability.isDurable() && settings.policy().storesLife()) {
            out.add(new ReplicaEffect.StoreLife(version().life(), version().epoch()));
        }
        held.drain((sender, entry) -> history.apply(sender, entry, out));
        confirm(out);
        if (departures.isDeparting()) {
            // Members that have just joined have not received the announcement.
            outbox.add(new ReplicaMessage.Depart());
        }
    }

    /** The disks of these nodes have the entries of that round up to these indexes. */
    void onStored(final Round round, final Map<NodeId, Long> indexes, final Effects<ReplicaEffect> out) {
        if (!isCurrent(round)) {
            return;
        }
        reportInOrder(indexes.getOrDefault(self.node(), 0L));
        indexes.forEach(durability::onStored);
        confirm(out);
    }

    @MixedWith(Level.V0_6)
    private void reportInOrder(final long index) {
        if (!level().sharesOneLog() && index > durability.confirmedIndex()) {
            outbox.add(new ReplicaMessage.Stored(agreement.round(), index));
        }
    }

    /** Where this replica began the state with all members of its group, none of which had had one; or nowhere. */
    public Place firstPlace() {
        return firstPlace;
    }

    /** The round for which the disks count; null between rounds. */
    public Round round() {
        return agreement == null ? null : agreement.round();
    }

    /** Whether a disk that has this version counts in that round. */
    public boolean counts(final Version version) {
        return durability.isOfRound(version) && !ring.isTransitional();
    }

    /** The nodes that are likely to wait for the next sync. With leased reads, no message shows who reads. */
    public NodeSet diskWaiters(final boolean mayAllWait) {
        return mayAllWait || agreement.hasLeasedReads() ? ring.configuration().nodes() : callers.nodes();
    }

    /** The last entry of the round that is confirmed; 0 if none is. */
    public long confirmedIndex() {
        return durability.confirmedIndex();
    }

    /** No entry is confirmed by fewer disks; 0 unless a durable state is in force here. */
    public int leastDisks() {
        return durability.leastDisks();
    }

    void onLifeStored(final long life) {
        storedLife = life;
    }

    // What this replica waits for; see Deadlines.

    /** Changes when a round is decided, a transfer gets further, or more is confirmed. */
    long progress() {
        return 31 * progress + durability.confirmedIndex();
    }

    boolean isFirst() {
        return members.indexOf(self) == 0;
    }

    /** Whether the members have too few states that count, but will have enough on the next ring. */
    public boolean lacksOnlyARing() {
        return phase == Phase.LACKING_RING && !ring.isTransitional();
    }

    boolean isAwaitingDisks() {
        return durability.isUnconfirmed(version()) && !ring.isTransitional();
    }

    boolean isAwaitingMembers() {
        return (phase.isAgreeing() || catchUp.isTransferring()) && !ring.isTransitional();
    }

    /** Those that owe a report or bytes of a state, or the member that has to open the round. */
    List<GroupMember> awaitedMembers() {
        if (!phase.isAgreeing()) {
            return catchUp.awaited(agreement);
        }
        return phase == Phase.OPENING ? members.stream().limit(1).toList() : agreement.silent();
    }

    List<GroupMember> otherMembers() {
        return members.stream().filter(member -> !member.equals(self)).toList();
    }

    /** Whether the other members are likely to be enough. If they are not, they had better wait than refuse calls. */
    boolean canSpare(final List<GroupMember> awaited) {
        final int rest = members.size() - awaited.size();
        if (awaited.contains(self)) {
            return false;
        }
        final boolean isStateLeft = phase.hasChosen()
                ? agreement.hasSourceBeside(awaited)
                : version().isKnown();
        return settings.policy().mayBeLost() || (isStateLeft && 2 * rest > mostReplicas());
    }

    /** Opens a round in which another member sends the state, if this one is sending it and there is another. */
    void passTransferOn() {
        if (catchUp.isSending(agreement) && agreement.hasSourceBeside(List.of(self))) {
            RareBranch.ROUND_PASSES_TRANSFER_ON.reach();
            open();
        }
    }

    Standing standing() {
        if (attendance.isAside(self) && ring.isQuorate() && !ring.isTransitional()) {
            return Standing.CATCHING_UP;
        }
        if (ring.isTransitional() || phase == Phase.IDLE) {
            return phase == Phase.IDLE ? Standing.SUSPENDED : Standing.BETWEEN_RINGS;
        }
        if (isShort()) {
            return Standing.FORGOTTEN;
        }
        final boolean isLifeStored =
                storedLife == version().life() || !settings.policy().storesLife();
        return isServed() && isLifeStored && durability.isReady() && !catchUp.isDecoding()
                ? Standing.SERVING
                : Standing.CATCHING_UP;
    }
}
