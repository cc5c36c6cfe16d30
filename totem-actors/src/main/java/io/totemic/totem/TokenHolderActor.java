/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.MembershipActor;
import io.totemic.membership.SealRing;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.totem.core.HolderEffect;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.StallWatch;
import io.totemic.totem.core.TokenHolder;
import io.totemic.totem.core.TotemSettings;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * The token holder of one node; accepts {@link HolderCommand} and {@link SealRing}. Its core is {@link TokenHolder}.
 */
public final class TokenHolderActor extends AbstractBehavior<ProtocolMessage> implements HolderEffect.Handler {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");

    /** On a congested ring nearly every token has requests, and their lines would bury the warning that says why. */
    private static final long BETWEEN_RETRANSMIT_LISTS_NS = 1_000_000_000L;

    private final RingTime time;
    private final TotemFrames frames;
    private final TokenHolder core;
    private final Alarm alarm;
    private final LeaseTerm lease;
    private final RingProbe probe;
    private long tokenNs;
    private long leaseNs;
    private long nextRetransmitListNs = Long.MIN_VALUE;
    private final Effects<HolderEffect> effects = new Effects<>();
    private ActorRef<MembershipActor.Command> membership;
    private ActorRef<TrackerCommand> tracker;
    private ActorRef<SequencerCommand> sequencer;
    private ActorRef<ServiceEvent> cpg;

    /** The behaviour of one node's holder, to be run on the ring loop of that node. */
    public static Behavior<ProtocolMessage> create(
            final TotemSettings settings,
            final RingTime time,
            final TotemFrames frames,
            final LeaseTerm lease,
            final RingProbe probe) {
        return Behaviors.setup(context -> new TokenHolderActor(context, settings, time, frames, lease, probe));
    }

    private TokenHolderActor(
            final ActorContext<ProtocolMessage> context,
            final TotemSettings settings,
            final RingTime time,
            final TotemFrames frames,
            final LeaseTerm lease,
            final RingProbe probe) {
        super(context);
        this.probe = probe;
        this.lease = lease;
        this.time = time;
        this.frames = frames;
        core = new TokenHolder(settings);

        final ActorRef<ProtocolMessage> self = context.getSelf();
        alarm = time.alarm(() -> self.tell(new HolderCommand.DeadlinesDue(time.nowNs())));
    }

    @Override
    public Receive<ProtocolMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(HolderCommand.TokenArrived.class, m -> {
                    core.onToken(m.arrival(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.Submit.class, m -> {
                    core.onSubmit(m.messages(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.Progressed.class, m -> {
                    core.onProgress(m.progress(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.Measured.class, m -> {
                    core.onDistances(m.distances());
                    return this;
                })
                .onMessage(HolderCommand.Throttle.class, m -> {
                    core.onThrottle(m.isThrottled(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.DeadlinesDue.class, m -> {
                    // Not the current time: if the process was stopped in between, the token may be waiting to be read.
                    core.onTime(m.atNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.HoldCancelReceived.class, m -> {
                    core.onTokenHoldCancel(m.message(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.SuspendPassed.class, m -> {
                    core.onSuspend();
                    sequencer.tell(new SequencerCommand.SuspendPassed());
                    return applied();
                })
                .onMessage(SealRing.class, m -> {
                    core.onSeal(m.attempt(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.RecoverPassed.class, m -> {
                    core.onRecover(m.plan(), m.encapsulated(), time.nowNs());
                    return applied();
                })
                .onMessage(HolderCommand.StartTokenPassed.class, m -> {
                    core.onStartToken(m.ringId(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.InstallPassed.class, m -> {
                    core.onInstall(m.plan(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.Synchronised.class, m -> {
                    core.onSynchronised(m.ringId(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(HolderCommand.SettingsChanged.class, m -> {
                    core.onSettings(m.settings());
                    return applied();
                })
                .onMessage(HolderCommand.GetAcceptedTokens.class, m -> {
                    m.replyTo().tell(core.acceptedTokens());
                    return this;
                })
                .onMessage(HolderCommand.Wire.class, m -> {
                    membership = m.membership();
                    tracker = m.tracker();
                    sequencer = m.sequencer();
                    cpg = m.cpg();
                    return this;
                })
                .build();
    }

    private Behavior<ProtocolMessage> applied() {
        effects.drainTo(HolderEffect::applyTo, this);
        final StallWatch.Report stall = core.stalls().poll(time.nowNs());
        if (stall != null) {
            membership.tell(new MembershipActor.RingStalled(
                    stall.ringId(), stall.sinceNs(), stall.missingSinceNs(), stall.aru()));
        }
        final long dueNs = Math.min(core.nextDeadlineNs(), core.stalls().nextNs());
        if (core.isKeepingToken()) {
            alarm.setExactly(dueNs);
        } else {
            alarm.set(dueNs);
        }
        lease.rotated(core.ringId(), core.leaseSinceNs(), core.tokenCameNs(), core.leaseTermNs());
        if (core.leaseTermNs() != tokenNs || lease.termNs() != leaseNs) {
            tokenNs = core.leaseTermNs();
            leaseNs = lease.termNs();
            core.onRingTerm(leaseNs);
            probe.timed(tokenNs, leaseNs);
        }
        return this;
    }

    @Override
    public void multicast(final HolderEffect.Multicast effect) {
        for (final RegularMessage frame : effect.frames()) {
            probe.originated(frame);
        }
        frames.multicast(effect.frames());
    }

    @Override
    public void sendToken(final HolderEffect.SendToken effect) {
        frames.sendToken(effect.target(), effect.token());
    }

    @Override
    public void originated(final HolderEffect.Originated effect) {
        tracker.tell(new TrackerCommand.Originated(effect.ringId(), effect.frames()));
    }

    @Override
    public void sendForward(final HolderEffect.SendForward effect) {
        if (effect.target().equals(effect.forward().sender())) {
            sequencer.tell(new SequencerCommand.ForwardsReceived(List.of(effect.forward())));
        } else {
            frames.sendForward(effect.target(), effect.forward());
        }
    }

    @Override
    public void sendConfirmation(final HolderEffect.SendConfirmation effect) {
        frames.sendReceipt(effect.targets(), effect.receipt());
    }

    @Override
    public void startSequencer(final HolderEffect.StartSequencer effect) {
        sequencer.tell(new SequencerCommand.Granted(effect.grant()));
    }

    @Override
    public void recallToken(final HolderEffect.RecallToken effect) {
        sequencer.tell(new SequencerCommand.TokenWanted());
    }

    @Override
    public void passOpenForwards(final HolderEffect.PassOpenForwards effect) {
        tracker.tell(new TrackerCommand.OpenForwards(effect.forwards()));
    }

    @Override
    public void passSeal(final HolderEffect.PassSeal effect) {
        tracker.tell(new TrackerCommand.SealPassed(effect.attempt()));
    }

    @Override
    public void reportFirstToken(final HolderEffect.ReportFirstToken effect) {
        membership.tell(new MembershipActor.FirstTokenSeen(effect.ringId()));
    }

    @Override
    public void reportUsedUp(final HolderEffect.ReportUsedUp effect) {
        TOTEM.info(
                "Ring {} has used half of the numbers for its frames, so its members form a new ring", effect.ringId());
        membership.tell(new MembershipActor.RenewRing(effect.ringId(), 0));
    }

    @Override
    public void reportTokenLost(final HolderEffect.ReportTokenLost effect) {
        membership.tell(new MembershipActor.TokenLost(effect.ringId()));
    }

    @Override
    public void reportFailedToReceive(final HolderEffect.ReportFailedToReceive effect) {
        membership.tell(new MembershipActor.FailedToReceive(effect.ringId()));
    }

    @Override
    public void reportRecoveryComplete(final HolderEffect.ReportRecoveryComplete effect) {
        membership.tell(new MembershipActor.RecoveryComplete(effect.ringId()));
    }

    @Override
    public void sendMergeDetect(final HolderEffect.SendMergeDetect effect) {
        frames.broadcastMergeDetect(effect.message());
    }

    @Override
    public void sendTokenHoldCancel(final HolderEffect.SendTokenHoldCancel effect) {
        frames.broadcastTokenHoldCancel(effect.message());
    }

    @Override
    public void returnCredit(final HolderEffect.ReturnCredit effect) {
        cpg.tell(new ServiceEvent.CreditReturned(effect.bytes()));
    }

    @Override
    public void warnTokenLate(final HolderEffect.WarnTokenLate effect) {
        TOTEM.info("Token has not been received in {} ms", TimeUnit.NANOSECONDS.toMillis(effect.lateNs()));
        probe.tokenLate(effect.lateNs());
    }

    @Override
    public void logRetransmitList(final HolderEffect.LogRetransmitList effect) {
        if (TOTEM.isDebugEnabled() || (TOTEM.isInfoEnabled() && time.nowNs() >= nextRetransmitListNs)) {
            nextRetransmitListNs = time.nowNs() + BETWEEN_RETRANSMIT_LISTS_NS;
            final StringBuilder list = new StringBuilder();
            for (final int seq : effect.seqs()) {
                list.append(Integer.toHexString(seq)).append(' ');
            }
            TOTEM.info("Retransmit List: {}", list);
        }
    }
}
