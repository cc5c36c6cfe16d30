/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.TransitionalConfiguration;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.RingProbe;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.reload.core.ConfigVersions;
import io.totemic.totem.reload.core.Reading;
import io.totemic.totem.reload.core.ReloadAgreement;
import io.totemic.totem.reload.core.ReloadEffect;
import io.totemic.totem.reload.core.WantedReloads;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * Reloads the configuration file of one node together with the other members; accepts {@link Reloading.Command} and
 * {@link ServiceEvent}. Its core is {@link ReloadAgreement}.
 */
public final class ReloadActor extends AbstractBehavior<ProtocolMessage> implements ReloadEffect.Handler {

    /** How long members may take to read their files. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger CFG = NodeLoggers.get("totemic.CFG");

    private final ReloadAgreement core;
    private final ConfigVersions versions;
    private final WantedReloads wanted = new WantedReloads(TIMEOUT.toNanos());
    private final ConfigurationFile file;
    private final RingTime time;
    private final RingProbe probe;
    private final Alarm alarm;
    private final Effects<ReloadEffect> effects = new Effects<>();
    private final Map<Integer, ActorRef<ReloadResult>> tickets = new HashMap<>();
    private int lastTicket;
    private ActorRef<BarrierCommand> barrier;
    private ActorRef<HolderCommand> holder;

    /**
     * The behaviour of one node's reloads, to be run on the ring loop of that node.
     *
     * @param configured all nodes of the cluster
     * @param file the configuration file of this node
     */
    public static Behavior<ProtocolMessage> create(
            final NodeId self,
            final NodeSet configured,
            final ConfigurationFile file,
            final RingTime time,
            final RingProbe probe) {
        return Behaviors.setup(context ->
                new ReloadActor(context, new ReloadAgreement(self, configured, TIMEOUT.toNanos()), file, time, probe));
    }

    private ReloadActor(
            final ActorContext<ProtocolMessage> context,
            final ReloadAgreement core,
            final ConfigurationFile file,
            final RingTime time,
            final RingProbe probe) {
        super(context);
        this.core = core;
        this.file = file;
        versions = new ConfigVersions(file.version());
        this.time = time;
        this.probe = probe;
        final ActorRef<ProtocolMessage> self = context.getSelf();
        alarm = time.alarm(() -> self.tell(new Reloading.DeadlineDue(time.nowNs())));
    }

    @Override
    public Receive<ProtocolMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(ServiceEvent.ConfigurationChanged.class, m -> {
                    if (m.configuration() instanceof RegularConfiguration regular) {
                        core.onRegular(regular, effects);
                    } else if (m.configuration() instanceof TransitionalConfiguration transitional) {
                        core.onTransitional(transitional);
                    }
                    return applied();
                })
                .onMessage(ServiceEvent.Synchronised.class, m -> {
                    core.onSynchronised(m.contributions(), effects);
                    versions.onRing(m.configuration()).ifPresent(this::tellVersion);
                    file.onVersions(versions.versions());
                    return applied();
                })
                .onMessage(ServiceEvent.DeliverySuspended.class, m -> {
                    core.onSuspended();
                    return this;
                })
                .onMessage(ServiceEvent.MessagesDelivered.class, m -> {
                    final long nowNs = time.nowNs();
                    m.messages().forEach(said -> onMessage(said.sender(), said.body(), nowNs));
                    return applied();
                })
                .onMessage(ServiceEvent.CreditReturned.class, m -> this)
                .onMessage(ServiceEvent.GapReached.class, m -> this)
                .onMessage(ServiceEvent.VerdictChanged.class, m -> this)
                .onMessage(Reloading.Reload.class, m -> {
                    lastTicket = lastTicket == Integer.MAX_VALUE ? 1 : lastTicket + 1;
                    tickets.put(lastTicket, m.replyTo());
                    wanted.onWanted(lastTicket, m.proposal(), time.nowNs())
                            .forEach(replaced -> answer(new ReloadEffect.Answer(
                                    replaced.ticket(),
                                    new ReloadResult.TryAgain("a later reload has replaced this one"))));
                    core.onWanted(lastTicket, m.proposal(), effects);
                    return applied();
                })
                .onMessage(Reloading.NodesChanged.class, m -> {
                    core.onNodes(m.configured());
                    return this;
                })
                .onMessage(Reloading.ChangedAlone.class, m -> {
                    core.onChangedAlone();
                    return this;
                })
                .onMessage(Reloading.FileRead.class, m -> {
                    probe.fileRead(m.reload(), m.reading());
                    core.onRead(m.reload(), m.reading(), effects);
                    return applied();
                })
                .onMessage(Reloading.DeadlineDue.class, m -> {
                    core.onTime(m.nowNs(), effects);
                    wanted.pollDue(m.nowNs()).forEach(due -> core.onWanted(due.ticket(), due.proposal(), effects));
                    return applied();
                })
                .onMessage(Reloading.Wire.class, m -> {
                    barrier = m.barrier();
                    holder = m.holder();
                    return this;
                })
                .build();
    }

    private void onMessage(final NodeId sender, final byte[] body, final long nowNs) {
        if (versions.onMessage(sender, body)) {
            file.onVersions(versions.versions());
            versions.pollHigher().ifPresent(file::onOutdated);
        } else {
            core.onMessage(sender, body, nowNs, effects);
        }
    }

    private void tellVersion(final byte[] message) {
        submit(new ReloadEffect.Submit(message, Guarantee.AGREED));
    }

    private Behavior<ProtocolMessage> applied() {
        effects.drainTo(ReloadEffect::applyTo, this);
        alarm.set(Math.min(core.deadlineNs(), wanted.deadlineNs()));
        return this;
    }

    @Override
    public void contribute(final ReloadEffect.Contribute effect) {
        barrier.tell(new BarrierCommand.Contribute(effect.ringId(), ServiceId.CFG, effect.contribution()));
    }

    @Override
    public void submit(final ReloadEffect.Submit effect) {
        holder.tell(new HolderCommand.Submit(new OutgoingMessage(ServiceId.CFG, effect.guarantee(), effect.message())));
    }

    @Override
    public void read(final ReloadEffect.Read effect) {
        getContext()
                .pipeToSelf(
                        effect.proposal().isEmpty() ? file.read() : file.read(effect.proposal()),
                        (reading, failure) -> new Reloading.FileRead(
                                effect.reload(),
                                failure == null ? reading : new Reading.Refused("cannot be read: " + failure)));
    }

    @Override
    public void apply(final ReloadEffect.Apply effect) {
        probe.reloaded(effect.reload(), effect.together());
        effect.file().apply().run();
        versions.onReloaded(file.version()).ifPresent(this::tellVersion);
    }

    @Override
    public void answer(final ReloadEffect.Answer effect) {
        if (!wanted.isFinal(effect.ticket(), effect.result(), time.nowNs())) {
            return;
        }
        final ActorRef<ReloadResult> asker = tickets.remove(effect.ticket());
        if (asker != null) {
            asker.tell(effect.result());
        }
    }

    @Override
    public void log(final ReloadEffect.Log effect) {
        if (effect.isWarning()) {
            CFG.warn(effect.sentence());
        } else {
            CFG.info(effect.sentence());
        }
    }
}
