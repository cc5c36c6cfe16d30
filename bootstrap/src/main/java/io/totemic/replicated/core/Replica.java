/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.Capability;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.Position;
import io.totemic.protocol.group.SendResult;
import java.util.List;

/**
 * One replica of a state machine: decides what it sends, and when a command is applied and answered.
 *
 * <p>Commands are multicast, and applied at their place in the total order. When the membership changes, nothing is
 * applied until the members have agreed on the state to continue from:
 *
 * <ol>
 *   <li>If the ring is quorate, the first member opens a round.
 *   <li>Each member that receives this reports the {@link Version} of its state.
 *   <li>When the last member's report is delivered, the greatest version is chosen, if {@link Agreement} allows it. The
 *       first member that has that state sends it to those that lack it.
 *   <li>If a majority has the state, it is in force at that place, and the others follow when they have received it.
 *       Otherwise it is in force where its last chunk is delivered. Commands that are delivered in between are applied
 *       then, in their order.
 * </ol>
 *
 * <p>Another change before that starts the procedure again; so does the death of the member that sends the state.
 *
 * <b>Everything that is decided is decided by a place in the order of a ring</b>, whether it is delivered in the
 * regular configuration or in the transitional one that ends the ring. So two replicas that come from one ring can
 * differ only in how far they got. What is safe and was delivered in the regular configuration has been received by all
 * others of the ring, which will get at least as far: only that is answered as done. What is delivered in the
 * transitional configuration is applied, since others may have answered it, and answered as unknown. Answers from a
 * durable state also wait for the disks ({@link Durability}).
 *
 * <p>Not thread-safe; called only by the actor of the replica. Source:
 * {@code docs/decisions/0016-replicated-state-machine.md}.
 */
public final class Replica {

    /** How far the members have got on the current ring. */
    private enum Phase {
        /** The ring is not quorate, or there is none yet. */
        IDLE,
        /** The members report which state they have. */
        AGREEING,
        /** All have reported, but their states are not enough to continue. */
        NOT_ENOUGH,
        /** A state has been chosen, but too few members have it. */
        TRANSFERRING,
        /** The chosen state is in force. This replica may still lack it. */
        IN_FORCE
    }

    private final GroupMember self;
    private final ReplicaSettings settings;
    private final Outbox outbox;
    private final HeldBack held = new HeldBack();
    private final Durability durability;
    private final Custody custody;
    private final Departures departures = new Departures();
    private Version version;
    private Phase phase = Phase.IDLE;
    private Standing standing = Standing.SUSPENDED;
    private GroupConfiguration configuration;
    private boolean isTransitional;
    private List<GroupMember> members = List.of();
    private Agreement agreement;
    private SnapshotTransfer transfer;
    private Position decidedAt;
    private boolean hasChosenState;
    private boolean hasAskedAgain;
    private boolean isGathering;
    private boolean isDeparting;
    private boolean hasDeparted;

    private int mostNodes;
    private long storedLife;
    private long changes;
    private long opened;
    private long requests;

    /**
     * A replica that has just started.
     *
     * @param storedLife number of the last life that its node has stored; 0 if there was none
     * @param storedRingSeq sequence number of the last ring on which that life was in force on its node
     * @param storedCluster the cluster in which that was
     * @param recovered what it has found on its disk; null if it stores nothing
     */
    public Replica(
            final GroupMember self,
            final ReplicaSettings settings,
            final long storedLife,
            final long storedRingSeq,
            final ClusterId storedCluster,
            final Recovered recovered) {
        this.self = self;
        this.settings = settings;
        this.storedLife = storedLife;
        version = recovered != null && recovered.version().isKnown()
                ? recovered.version()
                : Version.forgotten(storedLife, storedRingSeq);
        custody = new Custody(version.isKnown() ? recovered.set() : ReplicaSet.of(storedCluster));
        durability = new Durability(self.node(), recovered);
        outbox = new Outbox(settings.waitingBytesMax());
    }

    /** The version of the state. */
    public Version version() {
        return version;
    }

    /** The current ring, or the last one if it has ended and the next has not begun; null before the first. */
    public RingId ring() {
        return configuration == null ? null : configuration.ringId();
    }

    /** What the replica can currently do. */
    public Standing standing() {
        return standing;
    }

    /** Why the members do not continue; null unless {@link Standing#FORGOTTEN}. */
    public Shortage shortage() {
        return phase == Phase.NOT_ENOUGH ? agreement.shortage() : null;
    }

    /** The nodes of the ring that have yet to open a state which no member has ever had; otherwise empty. */
    public NodeSet awaitedOpeners() {
        return standing == Standing.FORGOTTEN && agreement.isUntouched()
                ? agreement.withoutMember(configuration.nodes())
                : NodeSet.EMPTY;
    }

    /** Whether there is a quorum provider. Without one, each part of a partition would be quorate. */
    public boolean hasProvider() {
        return settings.isAlone()
                || configuration == null
                || configuration.verdict().expectedVotes() > 0;
    }

    /** Whether the state is durable, and a node of the ring would answer commands without waiting for the disks. */
    public boolean isBesideOlderBuild() {
        return durability.isDurable()
                && configuration != null
                && !configuration.capabilities().has(Capability.DURABLE_STATE);
    }

    /** The cluster and the nodes of the state. */
    public ReplicaSet replicaSet() {
        return custody.set();
    }

    /** Whether the round waits because the state names a cluster, and the ring is not known to be a part of that. */
    public boolean isAwaitingIdentity() {
        return agreement != null && hasDataOfStrangeCluster(agreement.roster());
    }

    private boolean hasDataOfStrangeCluster(final AgreedRoster roster) {
        return custody.isStrangeTo(roster) && version.isKnown() && settings.newLife() != NewLife.WHEN_QUORATE;
    }

    // Requests of operators.

    /**
     * An operator tells the members to continue with the state that they have, even if others may have a more recent
     * one.
     *
     * @return whether they were waiting for that
     */
    public boolean onBegin(final Effects<ReplicaEffect> out) {
        if (phase != Phase.NOT_ENOUGH || !canWitness() || agreement.missingDisks() > 0) {
            return false;
        }
        outbox.add(new ReplicaMessage.Begin(agreement.round()));
        send(out);
        return true;
    }

    /** Asks all members to erase their state. Returns why that cannot be asked now; empty if it was. */
    public String onDestroy(final Effects<ReplicaEffect> out) {
        if (standing != Standing.SERVING && standing != Standing.FORGOTTEN) {
            return "there is no quorum, or the replicas are still agreeing";
        }
        if (!configuration.capabilities().has(Capability.DESTRUCTION)) {
            return "a node of the ring runs a build that is too old for that";
        }
        final NodeSet absent =
                agreement.withoutMember(agreement.roster().nodes().plus(configuration.nodes()));
        if (!absent.isEmpty()) {
            return "it must be open on all nodes, so that none brings it back, and is not on " + absent;
        }
        outbox.add(new ReplicaMessage.Destroy(agreement.round()));
        send(out);
        return "";
    }

    /** The node is about to leave. {@link ReplicaEffect.Depart} follows when others have the state of this replica. */
    public void onDepart(final Effects<ReplicaEffect> out) {
        isDeparting = true;
        // A repeated request is answered again.
        hasDeparted = false;
        if (isServed()) {
            outbox.add(new ReplicaMessage.Depart());
            send(out);
        }
        depart(out);
    }

    private void depart(final Effects<ReplicaEffect> out) {
        if (!isDeparting || hasDeparted) {
            return;
        }
        final boolean hasNothing = !version.isKnown()
                || durability.isOnDisks()
                || (phase == Phase.IDLE && settings.newLife() == NewLife.WHEN_QUORATE);
        final boolean haveOthersAll = isServed() && transfer == null && !isTransitional;
        if (hasNothing || (haveOthersAll && departures.mayGo(self, members, mostReplicas()))) {
            hasDeparted = true;
            out.add(new ReplicaEffect.Depart());
        }
    }

    /** Whether all nodes of the ring run a build that decides by witnesses. */
    private boolean canWitness() {
        return configuration.capabilities().has(Capability.WITNESSES);
    }

    private boolean isServed() {
        return phase == Phase.IN_FORCE && hasChosenState;
    }

    private int mostReplicas() {
        if (custody.set().hasNodes()) {
            return custody.set().nodes().size();
        }
        return settings.newLife() == NewLife.WHEN_QUORATE ? mostNodes : replicas();
    }

    private int replicas() {
        if (settings.replicas() > 0) {
            return settings.replicas();
        }
        final int expectedVotes = configuration.verdict().expectedVotes();
        // Nodes may have been added since this one was started.
        return settings.isAlone() ? Math.max(1, expectedVotes) : expectedVotes;
    }

    // Requests of clients.

    /** The number for the next request. */
    public long nextRequest() {
        return ++requests;
    }

    /** Requests wait from now until {@link #onGathered}; false if they do already. */
    public boolean beginGathering() {
        final boolean isFirst = !isGathering;
        isGathering = true;
        return isFirst;
    }

    /** The requests that came together are all there. */
    public void onGathered(final Effects<ReplicaEffect> out) {
        isGathering = false;
        send(out);
    }

    /** Executes a command as request {@code request}. */
    public void onExecute(final long request, final byte[] command, final Effects<ReplicaEffect> out) {
        onRequest(Entry.write(request, command), out);
    }

    /** Reads the state at a place in the order, as request {@code request}. */
    public void onReadOrdered(final long request, final Effects<ReplicaEffect> out) {
        onRequest(Entry.read(request), out);
    }

    /**
     * Unless this replica serves, refuses its requests that no replica has applied or will apply. If this is called
     * after each input, no request is applied after an earlier one that has failed.
     */
    public void withdrawWaiting(final Effects<ReplicaEffect> out) {
        if (standing != Standing.SERVING) {
            if (phase == Phase.AGREEING && isOrdered()) {
                outbox.putBack(held.drainKeeping(self));
            }
            outbox.drainWaiting(entry -> refuse(entry, ReplicaEffect.Refusal.RING_CHANGED, out));
        }
    }

    private boolean isOrdered() {
        return configuration.capabilities().has(Capability.ORDERED_REQUESTS);
    }

    private void onRequest(final Entry entry, final Effects<ReplicaEffect> out) {
        if (configuration != null && !isTransitional && phase == Phase.IDLE) {
            refuse(entry, notQuorate(), out);
        } else if (phase == Phase.NOT_ENOUGH) {
            refuse(entry, ReplicaEffect.Refusal.FORGOTTEN, out);
        } else if (!outbox.offer(entry)) {
            refuse(entry, ReplicaEffect.Refusal.NO_CAPACITY, out);
        } else {
            send(out);
        }
    }

    private ReplicaEffect.Refusal notQuorate() {
        return hasProvider() ? ReplicaEffect.Refusal.NOT_QUORATE : ReplicaEffect.Refusal.NO_PROVIDER;
    }

    private static void refuse(
            final Entry entry, final ReplicaEffect.Refusal refusal, final Effects<ReplicaEffect> out) {
        // A read that is not answered has left no trace.
        final boolean isHarmless = entry.isRead() && refusal == ReplicaEffect.Refusal.UNKNOWN;
        out.add(new ReplicaEffect.Refuse(entry.request(), isHarmless ? ReplicaEffect.Refusal.RING_CHANGED : refusal));
    }

    // Results of multicasts.

    /** The result of the last message that was handed over. */
    public void onSendResult(final SendResult result, final Effects<ReplicaEffect> out) {
        outbox.onSendResult(result);
        refuseRepeatedly(out);
        send(out);
    }

    /** A multicast that was refused would be accepted now. */
    public void onFlowControl(final Effects<ReplicaEffect> out) {
        outbox.onCapacity();
        send(out);
    }

    private void send(final Effects<ReplicaEffect> out) {
        outbox.send(standing == Standing.SERVING && !isGathering, out);
    }

    /** Refuses the requests that wait for a state if none can come. */
    private void refuseRepeatedly(final Effects<ReplicaEffect> out) {
        if (isTransitional || configuration == null) {
            return;
        }
        if (phase == Phase.IDLE) {
            outbox.drainWaiting(entry -> refuse(entry, notQuorate(), out));
        } else if (phase == Phase.NOT_ENOUGH) {
            outbox.drainWaiting(entry -> refuse(entry, ReplicaEffect.Refusal.FORGOTTEN, out));
        }
    }

    // Events of the group.

    /** The configuration of the group has changed. */
    public void onConfiguration(final MemberEvent.ConfigurationChanged changed, final Effects<ReplicaEffect> out) {
        final GroupConfiguration next = changed.configuration();
        if (!next.isRegular()) {
            isTransitional = true;
            if (!changed.joined().isEmpty() || !changed.left().isEmpty()) {
                startOver(changed.members(), out);
            }
        } else {
            if (configuration != null && !configuration.ringId().equals(next.ringId())) {
                // Members in another part may have got further on the ring that has ended.
                giveUpHeld(out);
                durability.onNextRing();
            }
            configuration = next;
            isTransitional = false;
            custody.onConfiguration(next);
            startOver(changed.members(), out);
        }
        refuseRepeatedly(out);
        changeStanding(out);
        depart(out);
    }

    /** The membership has changed: nothing is applied until all members have reported which state they have. */
    private void startOver(final List<GroupMember> newMembers, final Effects<ReplicaEffect> out) {
        members = newMembers;
        departures.retain(newMembers);
        if (phase == Phase.IN_FORCE) {
            // Members that had the state have already applied the commands that are held here.
            giveUpHeld(out);
        } else {
            // No member has applied these commands, and members that have just joined have not received them: their
            // senders send them again.
            outbox.putBack(held.drainKeeping(self));
        }
        phase = isQuorate() ? Phase.AGREEING : Phase.IDLE;
        forgetRound(out);
        outbox.forgetRounds();
        changes++;
        // The other events of this change are already waiting: one round serves for all of them.
        out.add(new ReplicaEffect.AwaitMoreChanges(changes));
    }

    private boolean isQuorate() {
        return configuration != null && configuration.verdict().isQuorate() && hasProvider();
    }

    private void forgetRound(final Effects<ReplicaEffect> out) {
        durability.onRoundOver(out);
        agreement = null;
        transfer = null;
        hasChosenState = false;
        hasAskedAgain = false;
    }

    private void giveUpHeld(final Effects<ReplicaEffect> out) {
        held.drainKeeping(self).forEach(entry -> refuse(entry, ReplicaEffect.Refusal.UNKNOWN, out));
    }

    /** All events of change {@code number} have been received. */
    public void onChangeOver(final long number, final Effects<ReplicaEffect> out) {
        // The last replica that leaves is told that there are no members.
        if (number == changes && isQuorate() && !isTransitional && members.indexOf(self) == 0) {
            open(out);
        }
    }

    /** This ring is quorate with this roster. The members count by it from the next round on. */
    public void onRoster(final RingId ringId, final AgreedRoster roster, final Effects<ReplicaEffect> out) {
        if (custody.onRoster(ringId, roster) && ringId.equals(ring()) && hasRosters()) {
            out.add(new ReplicaEffect.AwaitMoreChanges(++changes));
        }
    }

    private boolean hasRosters() {
        return configuration.capabilities().has(Capability.CLUSTER_IDENTITY);
    }

    private void open(final Effects<ReplicaEffect> out) {
        custody.rosterOf(configuration).ifPresent(roster -> {
            opened++;
            outbox.add(new ReplicaMessage.Open(configuration.ringId().seq(), opened, roster));
            send(out);
        });
    }

    /** A message of the group was delivered. */
    public void onDelivered(final MemberEvent.Delivered delivered, final Effects<ReplicaEffect> out) {
        final ReplicaMessage message = ReplicaMessage.decode(delivered.payload());
        final GroupMember sender = delivered.sender();
        if (message instanceof ReplicaMessage.Requests batch) {
            batch.entries().forEach(entry -> onEntry(sender, entry, out));
        } else if (message instanceof ReplicaMessage.Stored stored && isCurrent(stored.round())) {
            durability.onStored(sender.node(), stored.index());
            confirm(out);
        } else if (message instanceof ReplicaMessage.Open open) {
            onOpen(new Round(open.ringSeq(), sender, open.number()), open.roster(), out);
        } else if (message instanceof ReplicaMessage.Tell tell) {
            onTell(sender, tell, delivered.position(), out);
        } else if (message instanceof ReplicaMessage.Chunk chunk) {
            onChunk(sender, chunk, out);
        } else if (message instanceof ReplicaMessage.Destroy destroy && isCurrent(destroy.round())) {
            out.add(new ReplicaEffect.Erase(!isTransitional));
            return;
        } else if (message instanceof ReplicaMessage.Depart) {
            departures.onSaid(sender);
        } else if (message instanceof ReplicaMessage.Begin begin) {
            onBegin(begin, delivered.position(), out);
        }
        changeStanding(out);
        send(out);
        depart(out);
    }

    private boolean isCurrent(final Round round) {
        return agreement != null && agreement.round().equals(round);
    }

    private void onEntry(final GroupMember sender, final Entry entry, final Effects<ReplicaEffect> out) {
        if (phase == Phase.IN_FORCE && hasChosenState) {
            apply(sender, entry, out);
        } else if (phase != Phase.IDLE) {
            hold(sender, entry, out);
        } else if (sender.equals(self)) {
            refuse(entry, notQuorate(), out);
        }
    }

    private void hold(final GroupMember sender, final Entry entry, final Effects<ReplicaEffect> out) {
        held.add(sender, entry);
        if (held.bytes() > settings.heldBackBytesMax() && phase == Phase.IN_FORCE && !hasAskedAgain) {
            hasAskedAgain = true;
            open(out);
        }
    }

    private void apply(final GroupMember sender, final Entry entry, final Effects<ReplicaEffect> out) {
        final boolean isOwn = sender.equals(self);
        if (!entry.isRead()) {
            version = version.after(sender, entry.request());
            out.add(new ReplicaEffect.Apply(
                    version, sender, entry.command(), isOwn ? entry.request() : 0, !isTransitional));
        } else if (isOwn && isTransitional) {
            refuse(entry, ReplicaEffect.Refusal.RING_CHANGED, out);
        } else if (isOwn) {
            out.add(new ReplicaEffect.Read(entry.request()));
        }
    }

    private void onOpen(final Round round, final AgreedRoster told, final Effects<ReplicaEffect> out) {
        // The roster of an earlier ring may even be that of another cluster.
        if (phase == Phase.IDLE || (hasRosters() && round.ringSeq() != ring().seq())) {
            return;
        }
        if (phase == Phase.IN_FORCE) {
            giveUpHeld(out);
        }
        phase = Phase.AGREEING;
        forgetRound(out);
        final AgreedRoster roster = hasRosters() ? told : AgreedRoster.NONE;
        agreement = new Agreement(round, members, replicas(), roster, configuration.capabilities());
        if (isBesideOlderBuild() || !fitsInto(roster, out)) {
            // Without this report, no member continues.
            return;
        }
        final boolean isWitnessed = version.isKnown() && custody.isWitnessed();
        outbox.add(new ReplicaMessage.Tell(
                round,
                version,
                isWitnessed,
                settings.newLife(),
                durability.provenance(storedLife != 0),
                custody.counting(roster, settings.replicas())));
    }

    /** Whether this replica may report. What it has of another cluster is forgotten, unless that is data. */
    private boolean fitsInto(final AgreedRoster roster, final Effects<ReplicaEffect> out) {
        if (hasDataOfStrangeCluster(roster)) {
            if (roster.isSettled()) {
                disown(Misfit.FOREIGN, out);
            }
            return false;
        }
        if (custody.isStrangeTo(roster) && roster.isSettled()) {
            out.add(new ReplicaEffect.Forget());
            version = Version.UNKNOWN;
            storedLife = 0;
            custody.forget();
        }
        if (version.isKnown() && RingId.isYounger(version.epoch(), ring().seq())) {
            // The next start of the node continues above that.
            out.add(new ReplicaEffect.StoreLife(version.life(), version.epoch()));
            disown(Misfit.AHEAD, out);
            return false;
        }
        return true;
    }

    private void disown(final Misfit misfit, final Effects<ReplicaEffect> out) {
        out.add(new ReplicaEffect.Disown(misfit, agreement.roster().cluster()));
    }

    private void confirm(final Effects<ReplicaEffect> out) {
        durability.confirm(out);
        // In memory, all members have the messages of a round that is decided in a regular configuration.
        final boolean isKnownToEnough = durability.isDurable() ? durability.isReady() : !isTransitional;
        if (isServed() && isKnownToEnough && custody.completeChange()) {
            out.add(new ReplicaEffect.Relabel(custody.set()));
        }
    }

    private void onTell(
            final GroupMember sender,
            final ReplicaMessage.Tell tell,
            final Position position,
            final Effects<ReplicaEffect> out) {
        if (phase != Phase.AGREEING || !isCurrent(tell.round())) {
            // Sent before the membership changed.
            return;
        }
        agreement.onTold(sender, tell);
        if (agreement.isComplete()) {
            decide(position, out);
        }
    }

    private void onBegin(final ReplicaMessage.Begin begin, final Position position, final Effects<ReplicaEffect> out) {
        if (phase == Phase.NOT_ENOUGH && canWitness() && isCurrent(begin.round())) {
            agreement.onAskedToBegin();
            decide(position, out);
        }
    }

    private void decide(final Position position, final Effects<ReplicaEffect> out) {
        if (!agreement.isEnough()) {
            phase = Phase.NOT_ENOUGH;
            refuseRepeatedly(out);
            return;
        }
        if (agreement.hasUnrelatedState(self)) {
            disown(Misfit.UNRELATED, out);
            return;
        }
        if (agreement.isDisregarded(self)) {
            out.add(new ReplicaEffect.KeepFile());
        }
        decidedAt = position;
        if (isOrdered()) {
            // Earlier requests of their senders may have been lost with the last round.
            outbox.putBack(held.drainKeeping(self));
        }
        if (agreement.isNewLife()) {
            out.add(new ReplicaEffect.BeginLife(agreement.shortage()));
        }
        if (agreement.isFromNothing()) {
            if (version.isKnown()) {
                out.add(new ReplicaEffect.Forget());
            }
            version = Version.UNKNOWN;
            hasChosenState = true;
            phase = Phase.IN_FORCE;
            goOn(out);
            return;
        }
        hasChosenState = version.equals(agreement.chosen());
        if (!agreement.isHeldByAll()) {
            transfer = new SnapshotTransfer(agreement.round(), agreement.source(), settings.chunkBytes());
            if (agreement.source().equals(self)) {
                out.add(new ReplicaEffect.TakeSnapshot());
            }
        }
        if (agreement.isHeldByAll() || agreement.isHeldByMajority()) {
            phase = Phase.IN_FORCE;
            goOn(out);
        } else {
            phase = Phase.TRANSFERRING;
        }
    }

    /** The state as it was at the place of {@link ReplicaEffect.TakeSnapshot}. */
    public void onSnapshotTaken(final byte[] snapshot, final Effects<ReplicaEffect> out) {
        if (transfer != null) {
            outbox.add(transfer.begin(snapshot));
            send(out);
        }
    }

    private void onChunk(final GroupMember sender, final ReplicaMessage.Chunk chunk, final Effects<ReplicaEffect> out) {
        if (transfer == null || !transfer.accepts(sender, chunk)) {
            return;
        }
        if (!transfer.onChunk(chunk)) {
            if (sender.equals(self)) {
                // One at a time, so that there is capacity for other messages.
                outbox.add(transfer.next());
            }
            return;
        }
        final boolean wasLacking = !hasChosenState;
        if (wasLacking) {
            out.add(new ReplicaEffect.InstallSnapshot(transfer.snapshot()));
            version = agreement.chosen();
            hasChosenState = true;
        }
        transfer = null;
        if (phase == Phase.TRANSFERRING || wasLacking) {
            phase = Phase.IN_FORCE;
            goOn(out);
        }
    }

    /**
     * The chosen state is in force. A replica that has it continues from it; one that lacks it does so when it has
     * received it.
     */
    private void goOn(final Effects<ReplicaEffect> out) {
        if (!hasChosenState) {
            // The state of this replica is outdated from here on.
            custody.onOutdated();
            return;
        }
        custody.onInForce(agreement, configuration);
        mostNodes = Math.max(mostNodes, (int)
                members.stream().map(GroupMember::node).distinct().count());
        final Version begun = agreement.isNewLife()
                ? agreement.newLifeOf(version, decidedAt)
                : version.inForceOn(configuration.ringId().seq());
        // The round is an entry itself, so that states of two rings never have the same version.
        version = begun.after(agreement.round().opener(), agreement.round().number());
        out.add(new ReplicaEffect.Retain(version, agreement.stayed(), agreement.durableReplicas()));
        out.add(new ReplicaEffect.Relabel(custody.set()));
        durability.onInForce(version, agreement.durableReplicas(), custody.set());
        if (!durability.isDurable() && settings.newLife() != NewLife.WHEN_QUORATE) {
            out.add(new ReplicaEffect.StoreLife(version.life(), version.epoch()));
        }
        held.drain((sender, entry) -> apply(sender, entry, out));
        confirm(out);
        if (isDeparting) {
            // Members that have just joined have not received the announcement.
            outbox.add(new ReplicaMessage.Depart());
        }
    }

    /** The state of this version is on the disk of this node. */
    public void onStored(final Version stored, final Effects<ReplicaEffect> out) {
        if (durability.onStoredHere(stored)) {
            outbox.add(new ReplicaMessage.Stored(agreement.round(), stored.index()));
        }
        confirm(out);
        changeStanding(out);
        send(out);
        depart(out);
    }

    /** The life is on disk: if the whole state is lost, the replicas will know that there was one. */
    public void onLifeStored(final long life, final Effects<ReplicaEffect> out) {
        storedLife = life;
        changeStanding(out);
        send(out);
    }

    private void changeStanding(final Effects<ReplicaEffect> out) {
        final Standing now = standingNow();
        if (now != standing) {
            standing = now;
            out.add(new ReplicaEffect.StandingChanged(now));
        }
    }

    private Standing standingNow() {
        if (isTransitional || phase == Phase.IDLE) {
            return phase == Phase.IDLE ? Standing.SUSPENDED : Standing.BETWEEN_RINGS;
        }
        if (phase == Phase.NOT_ENOUGH) {
            return Standing.FORGOTTEN;
        }
        final boolean isLifeStored = storedLife == version.life() || settings.newLife() == NewLife.WHEN_QUORATE;
        return isServed() && isLifeStored && durability.isReady() ? Standing.SERVING : Standing.CATCHING_UP;
    }
}
