/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.totem.core.BarrierEffect;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.core.SyncBarrier;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/** The sync barrier of one node. Its core is {@link SyncBarrier}. */
public final class SyncBarrierActor extends AbstractBehavior<BarrierCommand> implements BarrierEffect.Handler {

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private final SyncBarrier core;
    private final LeaseTerm lease;
    private final Effects<BarrierEffect> effects = new Effects<>();
    private ActorRef<HolderCommand> holder;
    private Map<ServiceId, ActorRef<ServiceEvent>> services = Map.of();
    private ActorRef<Long> consensusTold;

    /**
     * The behaviour of one node's barrier, to be run on the ring loop of that node.
     *
     * @param services those that take part; votequorum must be among them
     * @param consensusNs the consensus timeout of this node
     * @param lease the quorum lease, which the barrier limits
     */
    public static Behavior<BarrierCommand> create(
            final NodeId self, final Set<ServiceId> services, final long consensusNs, final LeaseTerm lease) {
        return Behaviors.setup(context -> new SyncBarrierActor(context, self, services, consensusNs, lease));
    }

    private SyncBarrierActor(
            final ActorContext<BarrierCommand> context,
            final NodeId self,
            final Set<ServiceId> services,
            final long consensusNs,
            final LeaseTerm lease) {
        super(context);
        core = new SyncBarrier(self, services, consensusNs);
        this.lease = lease;
        lease.limit(consensusNs);
    }

    @Override
    public Receive<BarrierCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(BarrierCommand.DeliverFrames.class, m -> {
                    core.onFrames(m.frames(), effects);
                    return applied();
                })
                .onMessage(BarrierCommand.PassFence.class, m -> {
                    m.client().accept(core.hasPassedAll() ? Optional.of(m.fence()) : Optional.empty());
                    return this;
                })
                .onMessage(BarrierCommand.DeliverConfiguration.class, m -> {
                    core.onConfiguration(m.configuration(), effects);
                    return applied();
                })
                .onMessage(BarrierCommand.DeliverGap.class, m -> {
                    core.onGap(m.gap(), effects);
                    return applied();
                })
                .onMessage(BarrierCommand.SuspendPassed.class, m -> {
                    core.onSuspended(effects);
                    return applied();
                })
                .onMessage(BarrierCommand.Contribute.class, m -> {
                    core.onContribution(m.ringId(), m.service(), m.contribution(), effects);
                    return applied();
                })
                .onMessage(BarrierCommand.VerdictReached.class, m -> {
                    core.onVerdict(m.ringId(), m.verdict(), effects);
                    return applied();
                })
                .onMessage(BarrierCommand.ChangeConsensus.class, m -> {
                    consensusTold = m.told();
                    core.onConsensusTimeout(m.consensusNs(), effects);
                    return applied();
                })
                .onMessage(BarrierCommand.Wire.class, m -> {
                    holder = m.holder();
                    services = m.services();
                    return this;
                })
                .build();
    }

    private Behavior<BarrierCommand> applied() {
        effects.drainTo(BarrierEffect::applyTo, this);
        return this;
    }

    @Override
    public void notify(final BarrierEffect.Notify effect) {
        services.get(effect.service()).tell(effect.event());
    }

    @Override
    public void submit(final BarrierEffect.Submit effect) {
        holder.tell(new HolderCommand.Submit(effect.message()));
    }

    @Override
    public void reportSynchronised(final BarrierEffect.ReportSynchronised effect) {
        MAIN.atLevel(NodeLoggers.routine()).log("Completed service synchronization, ready to provide service.");
        holder.tell(new HolderCommand.Synchronised(effect.configuration().ringId()));
    }

    @Override
    public void limitLease(final BarrierEffect.LimitLease effect) {
        lease.limit(effect.limitNs());
    }

    @Override
    public void reportConsensusTold(final BarrierEffect.ReportConsensusTold effect) {
        consensusTold.tell(effect.consensusNs());
    }
}
