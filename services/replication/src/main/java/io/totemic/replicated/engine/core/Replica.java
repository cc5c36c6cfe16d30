/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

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
 *       first member that has that state sends it to those that lack it ({@link CatchUp}).
 *   <li>If a majority has the state, it is in force at that place, and the others follow when they have received it.
 *       Otherwise it is in force where enough members have said that they have received it. Commands that are
 *       delivered in between are applied then, in their order.
 * </ol>
 *
 * <p>Another change before that starts the procedure again, but what is being received is not lost by that.
 *
 * <b>Everything that is decided is decided by a place in the order of a ring</b>, whether it is delivered in the
 * regular configuration or in the transitional one that ends the ring, up to its first gap. So two replicas that come
 * from one ring can differ only in how far they got. What was delivered in the regular configuration is answered as
 * done: enough others have received it, and will get at least as far ({@link Confirmation}). What is delivered in the
 * transitional configuration is applied, since others may have answered it, and answered as unknown. Answers from a
 * durable state also wait for the disks ({@link Durability}).
 *
 * <p>Not thread-safe; called only by the actor of the replica. Source:
 * {@code docs/decisions/0016-replicated-state-machine.md}.
 */
public final class Replica {

    /**
     * What a replica finds on its node when it starts.
     *
     * @param life number of the last life that its node has stored; 0 if there was none
     * @param ringSeq sequence number of the last ring on which that life was in force on its node
     * @param cluster the cluster in which that was
     * @param recovered what is in its file; null if it stores nothing
     * @param tail the last entries of that file
     */
    public record Past(long life, long ringSeq, ClusterId cluster, Recovered recovered, LogTail tail) {}

    private final CurrentRing ring;
    private final Outbox outbox;
    private final Departures departures = new Departures();
    private final LogTail tail;
    private final CatchUp catchUp;
    private final Rounds rounds;
    private final GroupMember self;
    private final Attendance attendance = new Attendance();
    private final Deadlines deadlines;

    private Standing standing = Standing.SUSPENDED;
    private boolean isGathering;
    private boolean hasDeparted;
    private long requests;
    private long ownAbsences;
    private long otherAbsences;

    /** A replica that has just started. */
    public Replica(final GroupMember self, final ReplicaSettings settings, final Past past) {
        ring = new CurrentRing(settings);
        outbox = new Outbox(settings.waitingBytesMax());
        tail = past.tail;
        catchUp = new CatchUp(self, settings, outbox, tail);
        rounds = new Rounds(self, settings, past, ring, outbox, departures, catchUp, attendance);
        deadlines = new Deadlines(self, rounds, attendance, outbox);
        this.self = self;
    }

    /** What the members have agreed on. Only its questions are public. */
    public Rounds rounds() {
        return rounds;
    }

    /** The version of the state. */
    public Version version() {
        return rounds.version();
    }

    /** The current ring, or the last one if it has ended and the next has not begun; null before the first. */
    public RingId ring() {
        return ring.id();
    }

    /** What the replica can currently do. */
    public Standing standing() {
        return standing;
    }

    /** Why the members do not continue; null unless {@link Standing#FORGOTTEN}. */
    public Shortage shortage() {
        return rounds.isShort() ? rounds.agreement().shortage() : null;
    }

    /** The nodes of the ring that have yet to open a state which no member has ever had; otherwise empty. */
    public NodeSet awaitedOpeners() {
        return isNew() ? nodesWithoutReplica() : NodeSet.EMPTY;
    }

    /** The nodes of the ring that take no part; empty unless {@link Standing#FORGOTTEN}. */
    public NodeSet nodesWithoutReplica() {
        return standing == Standing.FORGOTTEN
                ? rounds.agreement().withoutMember(ring.configuration().nodes())
                : NodeSet.EMPTY;
    }

    /** Whether no application took part in the last round. */
    public boolean hasOnlyKeepers() {
        return rounds.following().hasOnlyKeepers();
    }

    /** Whether this is the replica of a keeper, and an application may be serving leased reads. */
    public boolean followsLeasedReads() {
        return rounds.following().awaitsLeases();
    }

    /** Says that the keeper of this replica runs beside an application. Called before the first event. */
    public void onSpare() {
        rounds.following().onSpare();
    }

    /** Says that the daemon of this replica only follows other nodes. Called before the first event. */
    public void onUnasked() {
        rounds.following().onUnasked();
    }

    /** A client of this daemon wants the state, which is therefore durable if it is new. */
    public void onAsked(final Effects<ReplicaEffect> out) {
        rounds.onAsked();
        send(out);
    }

    /** The application on this node goes on with the replica of its keeper, and wants the state durable. */
    public void onAdopted(final Effects<ReplicaEffect> out) {
        rounds.onAdopted();
        send(out);
    }

    /** Whether this replica only follows other nodes, and should be closed. */
    public Following.Verdict verdict() {
        return rounds.following().verdict();
    }

    /** Whether all that is missing are replicas on nodes that run, so that only another release can help. */
    public boolean lacksOnlyOpeners() {
        final NodeSet running = nodesWithoutReplica();
        return !running.isEmpty() && shortage().absent().isSubsetOf(running);
    }

    /** Whether a new state only waits for the round in which keepers offer their disks, which follows at once. */
    public boolean awaitsDisksOfKeepers() {
        return isNew() && rounds.agreement().lacksOnlyDisksOfKeepers();
    }

    /** Whether commands are refused although no member has any trace of a state, as at the very first start. */
    public boolean isNew() {
        return standing == Standing.FORGOTTEN && rounds.agreement().isUntouched();
    }

    /** The level of the ring. Before the first ring any node may come, so it is the oldest level then. */
    @MixedWith(Level.V0_6)
    public Level level() {
        return ring.configuration() == null ? Level.V0_6 : ring.configuration().level();
    }

    /** Sets what says whether, by the census of this node, no node of a roster has had this state before. */
    public void useCensus(final Function<AgreedRoster, Novelty> novelty) {
        rounds.useCensus(novelty);
    }

    /** Whether there is a quorum provider. */
    public boolean hasProvider() {
        return ring.hasProvider();
    }

    /** Whether the replica serves, and all members are set to leased reads. */
    public boolean allowsLeasedReads() {
        return standing == Standing.SERVING && rounds.agreement().hasLeasedReads();
    }

    /** Whether the others continue without this replica, because it has not responded. */
    public boolean isAside() {
        return attendance.isAside(self);
    }

    /** The number of the last {@link ReplicaMessage.Aside} of this replica that was delivered. */
    public long ownAbsences() {
        return ownAbsences;
    }

    /** How often another member has begun to stand aside. */
    public long otherAbsences() {
        return otherAbsences;
    }

    /** The nodes whose replicas stand aside, do not respond, or have reported troubles. */
    public List<SickNode> sickNodes() {
        return attendance.sickNodes();
    }

    /** Whether a round is under way, during which {@link #sickNodes} may still be incomplete. */
    public boolean isAgreeing() {
        return rounds.phase().isAgreeing();
    }

    Phase phase() {
        return rounds.phase();
    }

    // Deadlines.

    /** Whether the replica waits for other nodes, and needs {@link #onTick}. */
    public boolean isWaiting() {
        return deadlines.isWaiting();
    }

    /**
     * A tick has passed; see {@link Deadlines}.
     *
     * @param troubles what this replica has failed to get done on its own node
     */
    public void onTick(
            final long nowNs,
            final long limitNs,
            final ReplicaMessage.Troubles troubles,
            final Effects<ReplicaEffect> out) {
        deadlines.onTroubles(troubles);
        rounds.reportTransfer(true, out);
        deadlines.onTick(nowNs, limitNs, out);
        send(out);
    }

    // Requests of operators.

    /**
     * An operator tells the members to continue with the state that they have, even if others may have a more recent
     * one.
     *
     * @return whether they were waiting for that
     */
    public boolean onBegin(final Effects<ReplicaEffect> out) {
        final boolean isNeeded = rounds.askToBegin();
        send(out);
        return isNeeded;
    }

    /** Asks all members to erase their state. Returns why that cannot be asked now; empty if it was. */
    public Optional<String> onDestroy(final Effects<ReplicaEffect> out) {
        if (standing != Standing.SERVING && standing != Standing.FORGOTTEN) {
            return Optional.of("there is no quorum, or the replicas are still agreeing");
        }

        final NodeSet absent = rounds.agreement()
                .withoutMember(rounds.agreement()
                        .roster()
                        .nodes()
                        .plus(ring.configuration().nodes()));
        if (!absent.isEmpty()) {
            final NodeSet down = absent.minus(ring.configuration().nodes());
            return Optional.of("it must be open on all nodes, so that none brings it back, and is not on " + absent
                    + (down.isEmpty() ? "" : ". Start the nodes that are down: " + down));
        }
        outbox.add(new ReplicaMessage.Destroy(rounds.agreement().round()));
        send(out);
        return Optional.empty();
    }

    /** The node is about to leave. {@link ReplicaEffect.Depart} follows when others have the state of this replica. */
    public void onDepart(final Effects<ReplicaEffect> out) {
        departures.onDeparting();
        // A repeated request is answered again.
        hasDeparted = false;
        deadlines.comeBack();
        if (rounds.isServed()) {
            outbox.add(new ReplicaMessage.Depart());
        }
        send(out);
        depart(out);
    }

    private void depart(final Effects<ReplicaEffect> out) {
        if (departures.isDeparting() && !hasDeparted && rounds.isDispensable()) {
            hasDeparted = true;
            out.add(new ReplicaEffect.Depart());
        }
    }

    // Requests of clients.

    /** The number for a new request. */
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
        onExecute(request, List.of(), command, out);
    }

    /** The same, directly after these commands, which have no effect and get no answer. */
    public void onExecute(
            final long request, final List<byte[]> spacers, final byte[] command, final Effects<ReplicaEffect> out) {
        onRequest(spacers, Entry.write(request, command), out);
    }

    /** Reads the state at a place in the order, as request {@code request}. */
    public void onReadOrdered(final long request, final Effects<ReplicaEffect> out) {
        onRequest(List.of(), Entry.read(request), out);
    }

    /**
     * Unless this replica serves, refuses its requests that no replica has applied or will apply. If this is called
     * after each input, no request is applied after an earlier one that has failed.
     */
    public void withdrawWaiting(final Effects<ReplicaEffect> out) {
        if (standing != Standing.SERVING) {
            rounds.takeBackHeld();
            refuseWaiting(out);
        }
    }

    /** Refuses the requests that have not been sent yet. Their clients may repeat them. */
    public void refuseWaiting(final Effects<ReplicaEffect> out) {
        outbox.refuseWaiting(ReplicaEffect.Refusal.RING_CHANGED, out);
    }

    private void onRequest(final List<byte[]> spacers, final Entry entry, final Effects<ReplicaEffect> out) {
        if (ring.configuration() != null && !ring.isTransitional() && !rounds.takesPart()) {
            out.add(entry.refused(rounds.whyIdle()));
        } else if (rounds.isShort()) {
            out.add(entry.refused(ReplicaEffect.Refusal.FORGOTTEN));
        } else if (!outbox.offer(spacers, entry)) {
            out.add(entry.refused(ReplicaEffect.Refusal.NO_CAPACITY));
        } else {
            send(out);
        }
    }

    // Results of multicasts.

    /** The result of the last message that was handed over. */
    public void onSendResult(final SendResult result, final Effects<ReplicaEffect> out) {
        outbox.onSendResult(result);
        refuseRepeatedly(out);
        send(out);
    }

    /** Whether anything waits behind the multicast that was handed over last. */
    public boolean hasMoreToSend() {
        return outbox.hasWaiting();
    }

    /** A multicast that was refused would be accepted now. */
    public void onFlowControl(final Effects<ReplicaEffect> out) {
        outbox.onCapacity();
        send(out);
    }

    private void send(final Effects<ReplicaEffect> out) {
        outbox.send(
                standing == Standing.SERVING
                        && !isGathering
                        && catchUp.allowsRequests(rounds.members().size()),
                out);
    }

    /** Refuses the requests that wait for a state if none can come. */
    private void refuseRepeatedly(final Effects<ReplicaEffect> out) {
        if (ring.isTransitional() || ring.configuration() == null) {
            return;
        }
        if (rounds.phase() == Phase.IDLE) {
            outbox.refuseWaiting(rounds.whyIdle(), out);
        } else if (rounds.isShort()) {
            outbox.refuseWaiting(ReplicaEffect.Refusal.FORGOTTEN, out);
        }
    }

    // Events of the group.

    /** The configuration of the group has changed. */
    public void onConfiguration(final MemberEvent.ConfigurationChanged changed, final Effects<ReplicaEffect> out) {
        attendance.onConfiguration(changed.configuration());
        onConfigurationAgain(changed, out);
    }

    /** The last configuration has another verdict for this replica. That is no event of the group. */
    public void onConfigurationAgain(final MemberEvent.ConfigurationChanged changed, final Effects<ReplicaEffect> out) {
        rounds.onConfiguration(changed, out);
        deadlines.onMembersChanged();
        refuseRepeatedly(out);
        changeStanding(out);
        depart(out);
    }

    /** See {@link #onLeastRingSeq}. */
    public long leastRingSeq() {
        return ring.leastSeq();
    }

    /** This replica reports only on rings that have at least this sequence; on all if it is 0. */
    public void onLeastRingSeq(final long seq) {
        ring.onLeastSeq(seq);
    }

    /** All events of change {@code number} have been received. */
    public void onChangeOver(final long number, final Effects<ReplicaEffect> out) {
        rounds.onChangeOver(number);
        send(out);
    }

    /** This ring is quorate with this roster. The members count by it from the next round on. */
    public void onRoster(final RingId ringId, final AgreedRoster roster, final Effects<ReplicaEffect> out) {
        rounds.onRoster(ringId, roster, out);
    }

    /** A message of the group was delivered, or the empty one that marks a gap. */
    public void onDelivered(final MemberEvent.Delivered delivered, final Effects<ReplicaEffect> out) {
        if (delivered.content().length() == 0 && delivered.sender().equals(self)) {
            rounds.onGap(delivered.position().ringId(), out);
            return;
        }
        final ReplicaMessage message = ReplicaMessage.decode(delivered.payload());
        final GroupMember sender = delivered.sender();
        attendance.onSignOfLife(sender);
        if (!(message instanceof ReplicaMessage.Aside || message instanceof ReplicaMessage.Stalled)) {
            attendance.onHeard(sender);
        }
        if (message instanceof ReplicaMessage.Notice notice) {
            onNotice(sender, notice, out);
        } else if (attendance.isAside(sender) && !sender.equals(self)) {
            // It has sent this before it knew, and is told that nobody has applied it.
            return;
        } else if (message instanceof ReplicaMessage.Destroy destroy && rounds.isCurrent(destroy.round())) {
            out.add(new ReplicaEffect.Erase(new Erasure(destroy.round(), rounds.members())));
            return;
        } else if (message instanceof ReplicaMessage.Depart) {
            departures.onSaid(sender);
        } else {
            rounds.onMessage(sender, message, delivered.position(), out);
        }
        proceed(out);
    }

    private void onNotice(
            final GroupMember sender, final ReplicaMessage.Notice notice, final Effects<ReplicaEffect> out) {
        if (notice instanceof ReplicaMessage.Aside aside && sender.equals(self)) {
            ownAbsences = aside.number();
        } else if (notice instanceof ReplicaMessage.Overdue) {
            deadlines.onOverdue(sender);
        }
        if (!attendance.onNotice(sender, notice)) {
            return;
        }
        rounds.onMembersChanged(out);
        if (attendance.isAside(sender) && sender.equals(self)) {
            rounds.onAside(out);
        } else if (attendance.isAside(sender) && attendance.beginAbsence(sender)) {
            otherAbsences++;
        }
        deadlines.onMembersChanged();
        refuseRepeatedly(out);
    }

    /** See {@link ReplicaEffect.AwaitEarlierLeases}. */
    public void onEarlierLeasesOver(final Round round, final Effects<ReplicaEffect> out) {
        rounds.tell(round, out);
        send(out);
    }

    // Results of effects on the state.

    /** Clients see the state of this version, which is confirmed. */
    public void onShown(final Version shown) {
        catchUp.onShown(shown);
    }

    /** The encoded state would have about this length. */
    public void onStateBytes(final long stateBytes) {
        tail.onStateBytes(stateBytes);
    }

    /** The bytes of a state that this replica has received so far. */
    public long incomingBytes() {
        return catchUp.incomingBytes();
    }

    /** The node has no room for more of those commands. */
    public void onShortOfMemory(final Effects<ReplicaEffect> out) {
        rounds.onShortOfMemory();
        send(out);
    }

    /** The next bytes of a transfer that this replica fetches. The total is negative until its source knows it. */
    public void onTransferred(
            final Transfer transfer, final byte[] bytes, final int totalBytes, final Effects<ReplicaEffect> out) {
        rounds.onTransferred(transfer, bytes, totalBytes, out);
        proceed(out);
    }

    /** The rest of that transfer will not come. */
    public void onTransferLost(final Transfer transfer, final Effects<ReplicaEffect> out) {
        rounds.onTransferLost(transfer, out);
        send(out);
    }

    /** The next chunk of the snapshot that was taken for this round, and how many bytes follow it. */
    @MixedWith(Level.V0_6)
    public void onChunkEncoded(
            final Round round, final byte[] bytes, final int remainingBytes, final Effects<ReplicaEffect> out) {
        catchUp.onChunkEncoded(round, bytes, remainingBytes);
        send(out);
    }

    /** A snapshot has been decoded. */
    public void onInstalled(final Effects<ReplicaEffect> out) {
        catchUp.onInstalled();
        proceed(out);
    }

    /** The entries that this replica had missed are applied. */
    public void onReplayed(final Effects<ReplicaEffect> out) {
        catchUp.onReplayed();
        rounds.onCaughtUp(out);
        proceed(out);
    }

    /**
     * They fail, or take too long. Returns whether a snapshot follows; if not, the replica must finish them or end.
     */
    public boolean onReplayFailed(final Effects<ReplicaEffect> out) {
        final boolean isAsked = rounds.askForSnapshot(out);
        send(out);
        return isAsked;
    }

    /** The disks of these nodes have the entries of that round up to these indexes. */
    public void onStored(final Round round, final Map<NodeId, Long> indexes, final Effects<ReplicaEffect> out) {
        rounds.onStored(round, indexes, out);
        proceed(out);
    }

    /** The life is on disk: if the whole state is lost, the replicas will know that there was one. */
    public void onLifeStored(final long life, final Effects<ReplicaEffect> out) {
        rounds.onLifeStored(life);
        changeStanding(out);
        send(out);
    }

    private void proceed(final Effects<ReplicaEffect> out) {
        changeStanding(out);
        send(out);
        depart(out);
    }

    private void changeStanding(final Effects<ReplicaEffect> out) {
        final Standing now = rounds.standing();
        if (now != standing) {
            standing = now;
            out.add(new ReplicaEffect.StandingChanged(now));
        }
    }
}
