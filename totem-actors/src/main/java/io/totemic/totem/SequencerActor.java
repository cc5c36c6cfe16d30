/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.protocol.Alarm;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingTime;
import io.totemic.totem.core.Sequencer;
import io.totemic.totem.core.SequencerEffect;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The sequencer of one node. Its core is {@link Sequencer}. */
public final class SequencerActor extends AbstractBehavior<SequencerCommand> implements SequencerEffect.Handler {

    private final RingTime time;
    private final ActorRef<TrackerCommand> tracker;
    private final Sequencer core;
    private final Alarm alarm;
    private final Effects<SequencerEffect> effects = new Effects<>();

    /** The behaviour of one node's sequencer, to be run on the ring loop of that node. */
    public static Behavior<SequencerCommand> create(
            final NodeId self, final RingTime time, final ActorRef<TrackerCommand> tracker) {
        return Behaviors.setup(context -> new SequencerActor(context, self, time, tracker));
    }

    private SequencerActor(
            final ActorContext<SequencerCommand> context,
            final NodeId self,
            final RingTime time,
            final ActorRef<TrackerCommand> tracker) {
        super(context);
        this.time = time;
        this.tracker = tracker;
        core = new Sequencer(self);
        final ActorRef<SequencerCommand> own = context.getSelf();
        alarm = time.alarm(() -> own.tell(new SequencerCommand.RestOver()));
    }

    @Override
    public Receive<SequencerCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(SequencerCommand.ForwardsReceived.class, m -> {
                    core.onForwards(m.forwards(), effects);
                    return applied();
                })
                .onMessage(SequencerCommand.ReceiptReceived.class, m -> {
                    core.onReceipt(m.receipt(), effects);
                    return applied();
                })
                .onMessage(SequencerCommand.TokenReturned.class, m -> {
                    core.onToken(m.token(), time.nowNs(), effects);
                    return applied();
                })
                .onMessage(SequencerCommand.RestOver.class, m -> {
                    core.onTime(time.nowNs(), effects);
                    return applied();
                })
                .onMessage(SequencerCommand.Granted.class, m -> {
                    core.onGrant(m.grant());
                    return applied();
                })
                .onMessage(SequencerCommand.TokenWanted.class, m -> {
                    core.onWanted(effects);
                    return applied();
                })
                .onMessage(SequencerCommand.SuspendPassed.class, m -> {
                    core.onSuspend();
                    return applied();
                })
                .build();
    }

    private Behavior<SequencerCommand> applied() {
        effects.drainTo(SequencerEffect::applyTo, this);
        alarm.set(core.nextDeadlineNs());
        return this;
    }

    @Override
    public void passFrames(final SequencerEffect.PassFrames effect) {
        tracker.tell(new TrackerCommand.Numbered(effect.frames()));
    }

    @Override
    public void passToken(final SequencerEffect.PassToken effect) {
        tracker.tell(new TrackerCommand.TokenReceived(effect.token()));
    }

    @Override
    public void reportDropped(final SequencerEffect.ReportDropped effect) {
        tracker.tell(new TrackerCommand.ForwardDropped());
    }
}
