/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.MembershipActor;
import io.totemic.membership.RingControl;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.totem.core.RetransmitTracker;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.TotemSettings;
import io.totemic.totem.core.TrackerEffect;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * The retransmit tracker of one node; accepts {@link TrackerCommand} and {@link RingControl}. Its core is
 * {@link RetransmitTracker}.
 */
public final class RetransmitTrackerActor extends AbstractBehavior<ProtocolMessage> implements TrackerEffect.Handler {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");

    private final RingTime time;
    private final TotemFrames frames;
    private final RingProbe probe;
    private final RetransmitTracker core;
    private final ReadFences fences;
    private final Alarm alarm;
    private final DiskMarks disks;
    private final Alarm diskAlarm;
    private final Effects<TrackerEffect> effects = new Effects<>();
    private ActorRef<MembershipActor.Command> membership;
    private ActorRef<HolderCommand> holder;
    private ActorRef<BarrierCommand> barrier;
    private long receivedFrames;

    /** The behaviour of one node's tracker, to be run on the ring loop of that node. */
    public static Behavior<ProtocolMessage> create(
            final TotemSettings settings,
            final RingTime time,
            final TotemFrames frames,
            final DiskMarks disks,
            final RingProbe probe) {
        return Behaviors.setup(context -> new RetransmitTrackerActor(context, settings, time, frames, disks, probe));
    }

    private RetransmitTrackerActor(
            final ActorContext<ProtocolMessage> context,
            final TotemSettings settings,
            final RingTime time,
            final TotemFrames frames,
            final DiskMarks disks,
            final RingProbe probe) {
        super(context);
        this.disks = disks;
        this.time = time;
        this.frames = frames;
        this.probe = probe;
        core = new RetransmitTracker(settings);
        fences = new ReadFences(core);

        final ActorRef<ProtocolMessage> self = context.getSelf();
        alarm = time.alarm(() -> self.tell(new TrackerCommand.RepairsDue()));
        diskAlarm = time.alarm(() -> self.tell(new TrackerCommand.DiskReceiptsDue()));
    }

    @Override
    public Receive<ProtocolMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(TrackerCommand.FramesReceived.class, this::onFrames)
                .onMessage(TrackerCommand.TokenReceived.class, m -> {
                    core.onToken(m.token(), time.nowNs(), effects);
                    return paced();
                })
                .onMessage(TrackerCommand.RepairsDue.class, m -> {
                    core.onRepairsDue(time.nowNs(), effects);
                    return paced();
                })
                .onMessage(TrackerCommand.Originated.class, m -> {
                    core.onOriginated(m.ringId(), m.frames(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(TrackerCommand.Numbered.class, m -> {
                    core.onNumbered(m.frames(), effects);
                    return applied();
                })
                .onMessage(TrackerCommand.ReceiptReceived.class, m -> {
                    core.onReceipt(m.receipt(), effects);
                    return applied();
                })
                .onMessage(TrackerCommand.DiskReceiptReceived.class, m -> {
                    core.onDiskReceipt(m.receipt(), time.nowNs(), effects);
                    return withDiskAlarm();
                })
                .onMessage(TrackerCommand.DiskAdvanced.class, m -> {
                    disks.takeOwn(own -> core.onDiskMark(own.ringId(), own.mark(), own.waiters()));
                    core.onDiskMarksOver(time.nowNs(), effects);
                    return withDiskAlarm();
                })
                .onMessage(TrackerCommand.DiskReceiptsDue.class, m -> {
                    core.onDiskReceiptsDue(time.nowNs(), effects);
                    return withDiskAlarm();
                })
                .onMessage(TrackerCommand.PieceReceived.class, m -> {
                    core.onPiece(m.piece(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(TrackerCommand.OpenForwards.class, m -> {
                    core.onOpenForwards(m.forwards());
                    return applied();
                })
                .onMessage(TrackerCommand.ForwardDropped.class, m -> {
                    core.onForwardDropped();
                    return applied();
                })
                .onMessage(TrackerCommand.Fence.class, m -> {
                    fences.add(m.client());
                    return applied();
                })
                .onMessage(RingControl.Suspend.class, m -> {
                    core.onSuspend(effects);
                    return applied();
                })
                .onMessage(TrackerCommand.SealPassed.class, m -> {
                    core.onSeal(m.attempt(), effects);
                    return applied();
                })
                .onMessage(RingControl.Recover.class, m -> {
                    core.onRecover(m.plan(), effects);
                    return applied();
                })
                .onMessage(RingControl.StartToken.class, m -> {
                    core.onStartToken(m.ringId(), effects);
                    return applied();
                })
                .onMessage(RingControl.Install.class, m -> {
                    core.onInstall(m.plan(), effects);
                    return applied();
                })
                .onMessage(TrackerCommand.SettingsChanged.class, m -> {
                    core.onSettings(m.settings());
                    return this;
                })
                .onMessage(TrackerCommand.GetStatus.class, m -> {
                    m.replyTo().tell(status());
                    return this;
                })
                .onMessage(TrackerCommand.Wire.class, m -> {
                    membership = m.membership();
                    holder = m.holder();
                    barrier = m.barrier();
                    return this;
                })
                .build();
    }

    private Behavior<ProtocolMessage> onFrames(final TrackerCommand.FramesReceived received) {
        receivedFrames += received.frames().size();
        core.onFrames(received.frames(), time.nowNs(), effects);
        return applied();
    }

    private TrackerStatus status() {
        return new TrackerStatus(
                receivedFrames,
                core.duplicateFrames(),
                core.droppedFrames(),
                core.forgedFrames(),
                core.droppedTokens(),
                core.retransmittedFrames(),
                core.requestedFrames(),
                core.timesSlow());
    }

    private Behavior<ProtocolMessage> paced() {
        if (core.repairsDueNs() != Deadlines.NONE) {
            alarm.set(core.repairsDueNs());
        }
        return applied();
    }

    private Behavior<ProtocolMessage> withDiskAlarm() {
        diskAlarm.set(core.diskReceiptsDueNs());
        return applied();
    }

    private Behavior<ProtocolMessage> applied() {
        probe.queued(core.queuedFrames(), RetransmitTracker.QUEUE_CAPACITY);
        effects.drainTo(TrackerEffect::applyTo, this);
        fences.passOn(barrier);
        return this;
    }

    @Override
    public void retransmit(final TrackerEffect.Retransmit effect) {
        frames.multicast(effect.frames());
    }

    @Override
    public void retransmitPieces(final TrackerEffect.RetransmitPieces effect) {
        frames.multicastPieces(effect.pieces());
    }

    @Override
    public void reportCongestion(final TrackerEffect.ReportCongestion effect) {
        if (effect.isOver()) {
            TOTEM.info("The network to this node is clear again, and frames have their full length.");
        } else {
            TOTEM.warn("The network to this node loses many packets, probably because it is congested. The ring "
                    + "sends shorter frames and is slower; look for other traffic that fills the switch port of "
                    + "this node, such as a backup.");
        }
    }

    @Override
    public void sendNumbered(final TrackerEffect.SendNumbered effect) {
        effect.frames().forEach(probe::originated);
        frames.multicastAtOnce(effect.frames());
    }

    @Override
    public void sendReceipt(final TrackerEffect.SendReceipt effect) {
        frames.sendReceipt(effect.targets(), effect.receipt());
    }

    @Override
    public void sendDiskReceipt(final TrackerEffect.SendDiskReceipt effect) {
        frames.sendDiskReceipt(effect.target(), effect.receipt(), effect.isBesideToken());
    }

    @Override
    public void reportDistances(final TrackerEffect.ReportDistances effect) {
        holder.tell(new HolderCommand.Measured(effect.distances()));
    }

    @Override
    public void reportDisk(final TrackerEffect.ReportDisk effect) {
        final DiskReceipt receipt = effect.receipt();
        receipt.marks().forEach(mark -> disks.tell(receipt.ringId(), receipt.sender(), mark));
    }

    @Override
    public void reportProgress(final TrackerEffect.ReportProgress effect) {
        holder.tell(new HolderCommand.Progressed(effect.progress()));
    }

    @Override
    public void deliverGap(final TrackerEffect.DeliverGap effect) {
        barrier.tell(new BarrierCommand.DeliverGap(new ServiceEvent.GapReached(effect.ringId(), effect.seq())));
    }

    @Override
    public void deliverUnnumbered(final TrackerEffect.DeliverUnnumbered effect) {
        barrier.tell(new BarrierCommand.DeliverFrames(effect.frames()));
    }

    @Override
    public void passToken(final TrackerEffect.PassToken effect) {
        probe.tokenAccepted(effect.arrival().token());
        holder.tell(new HolderCommand.TokenArrived(effect.arrival()));
    }

    @Override
    public void passSuspend(final TrackerEffect.PassSuspend effect) {
        holder.tell(new HolderCommand.SuspendPassed());
        barrier.tell(new BarrierCommand.SuspendPassed());
    }

    @Override
    public void passRecover(final TrackerEffect.PassRecover effect) {
        holder.tell(new HolderCommand.RecoverPassed(effect.plan(), effect.encapsulated()));
    }

    @Override
    public void passStartToken(final TrackerEffect.PassStartToken effect) {
        holder.tell(new HolderCommand.StartTokenPassed(effect.ringId()));
    }

    @Override
    public void passInstall(final TrackerEffect.PassInstall effect) {
        holder.tell(new HolderCommand.InstallPassed(effect.plan()));
    }

    @Override
    public void reportSeal(final TrackerEffect.ReportSeal effect) {
        membership.tell(new MembershipActor.RingSealed(effect.report()));
    }

    @Override
    public void reportForeign(final TrackerEffect.ReportForeign effect) {
        membership.tell(new MembershipActor.ForeignFrameSeen(effect.from(), effect.ringId()));
    }

    @Override
    public void noteStored(final TrackerEffect.NoteStored effect) {
        fences.onSafeFrame();
        probe.held(effect.frame());
    }

    @Override
    public void deliver(final TrackerEffect.Deliver effect) {
        for (final RegularMessage frame : effect.frames()) {
            probe.delivered(frame);
        }
        barrier.tell(new BarrierCommand.DeliverFrames(effect.frames()));
    }

    @Override
    public void deliverConfiguration(final TrackerEffect.DeliverConfiguration effect) {
        probe.configurationDelivered(effect.configuration());
        barrier.tell(new BarrierCommand.DeliverConfiguration(effect.configuration()));
    }

    @Override
    public void reportSlowReceiver(final TrackerEffect.ReportSlowReceiver effect) {
        TOTEM.warn(
                "Node {} receives slowly, {} messages behind: the ring waits for it.",
                effect.node(),
                effect.framesBehind());
    }

    @Override
    public void reportCaughtUp(final TrackerEffect.ReportCaughtUp effect) {
        TOTEM.info(
                "Node {} has caught up after {} ms, it was up to {} messages behind.",
                effect.node(),
                TimeUnit.NANOSECONDS.toMillis(effect.afterNs()),
                effect.mostFramesBehind());
    }

    @Override
    public void reportSlowMember(final TrackerEffect.ReportSlowMember effect) {
        TOTEM.warn(
                "Node {} is slow, the token takes {} ms to pass it: the ring waits for it.",
                effect.node(),
                TimeUnit.NANOSECONDS.toMillis(effect.delayNs()));
    }

    @Override
    public void reportPromptMember(final TrackerEffect.ReportPromptMember effect) {
        TOTEM.info(
                "Node {} is no longer slow, after {} ms.",
                effect.node(),
                TimeUnit.NANOSECONDS.toMillis(effect.afterNs()));
    }
}
