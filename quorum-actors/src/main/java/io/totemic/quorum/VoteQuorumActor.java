/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.TransitionalConfiguration;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.core.DeviceRefusal;
import io.totemic.quorum.core.LeaseStart;
import io.totemic.quorum.core.LostRoster;
import io.totemic.quorum.core.NodeMemory;
import io.totemic.quorum.core.QuorumEffect;
import io.totemic.quorum.core.QuorumMessage.Parameter;
import io.totemic.quorum.core.RingTally;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.SaidMessage;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.quorum.lease.LeaseCommand;
import io.totemic.quorum.lease.LeaseEnvironment;
import io.totemic.quorum.lease.LeaseKeeper;
import io.totemic.quorum.lease.core.LeaseSettings;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.link.PeerSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * The actor of the votequorum service of one node. Accepts {@link VoteQuorum.Command}, {@link ServiceEvent} and the
 * messages of its {@link LeaseKeeper}; all quorum decisions are made by {@link RingTally}.
 */
public final class VoteQuorumActor extends AbstractBehavior<ProtocolMessage> implements QuorumEffect.Handler {

    private static final Logger QUORUM = NodeLoggers.get("totemic.QUORUM");
    private static final Logger VOTEQ = NodeLoggers.get("totemic.VOTEQ");

    private final RingTally core;
    private final RingTime time;
    private final ExpectedVotesStore store;
    private final RosterStore rosters;
    private final Alarm alarm;
    private final LeaseKeeper lease;
    private final Effects<QuorumEffect> effects = new Effects<>();
    private final Set<ActorRef<VerdictChanged>> subscribers = new LinkedHashSet<>();
    private final Map<Integer, ActorRef<VoteChange>> tickets = new HashMap<>();
    private final Set<ActorRef<VerdictChanged>> rosterSubscribers = new LinkedHashSet<>();
    private final Set<ActorRef<VoteQuorum.RingBegun>> ringSubscribers = new LinkedHashSet<>();
    /** At most one for each connection of a device. */
    private final List<ActorRef<VoteQuorum.DeviceAnswer>> deviceCallers = new ArrayList<>();

    private VoteQuorum.RingBegun ring;
    private QuorumStatus lastCount;
    private int lastTicket;
    private ActorRef<BarrierCommand> barrier;
    private ActorRef<HolderCommand> holder;
    private boolean wasQuorate;

    private String lastSentence = "";
    private List<String> lastNotices = List.of();
    private ClusterId lastCluster = ClusterId.NONE;
    private NodeSet lastLeft = NodeSet.EMPTY;

    private boolean hasLease;

    private boolean wasPrimary;

    /** Creates the behaviour of the votequorum service of one node. Must run on the ring loop of the node. */
    public static Behavior<ProtocolMessage> create(
            final VoteQuorumSettings settings,
            final RingTime time,
            final ExpectedVotesStore store,
            final RosterStore rosters,
            final LeaseEnvironment leases) {
        return Behaviors.setup(context -> new VoteQuorumActor(
                context,
                settings.modes().isTrackingExpectedVotes() ? settings.tracking(store.load()) : settings,
                time,
                store,
                rosters,
                leases));
    }

    private VoteQuorumActor(
            final ActorContext<ProtocolMessage> context,
            final VoteQuorumSettings settings,
            final RingTime time,
            final ExpectedVotesStore store,
            final RosterStore rosters,
            final LeaseEnvironment leases) {
        super(context);
        lease = new LeaseKeeper(leases, time, context.getSelf().narrow());
        this.rosters = rosters;
        final Optional<RosterRecord> stored = settings.hasProvider() ? rosters.load() : Optional.empty();

        final boolean isDamaged =
                rosters.lost().isPresent() || (settings.modes().isTrackingExpectedVotes() && store.isDamaged());
        core = new RingTally(
                settings,
                new NodeMemory(
                        stored,
                        isDamaged,
                        rosters.lost().orElse(LostRoster.UNKNOWN),
                        leases.life(),
                        rosters::hasReplicatedData));

        limitStorage(leases.settings());
        this.time = time;
        lease.onStatus(core.status(), core);
        this.store = store;
        final ActorRef<ProtocolMessage> self = context.getSelf();
        alarm = time.alarm(() -> self.tell(new VoteQuorum.DeadlinesDue(time.nowNs())));
    }

    private void limitStorage(final LeaseSettings timers) {
        core.limitStorage(timers.silenceNs() > 0 ? 2 * timers.silenceNs() : timers.consensusNs());
    }

    @Override
    public Receive<ProtocolMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(PeerSignal.class, m -> {
                    lease.onSignal(m);
                    return applied();
                })
                .onMessage(LeaseCommand.class, m -> {
                    if (m instanceof LeaseCommand.SettingsChanged changed) {
                        limitStorage(changed.settings());
                    }
                    lease.onCommand(m);
                    return applied();
                })
                .onMessage(ServiceEvent.ConfigurationChanged.class, this::onConfiguration)
                .onMessage(ServiceEvent.Synchronised.class, m -> {
                    core.onSynchronised(lease.onSynchronised(m.contributions()), effects);
                    lease.onCounted(core);
                    return applied();
                })
                .onMessage(ServiceEvent.DeliverySuspended.class, m -> {
                    lease.onSuspended();
                    core.onSuspended(effects);
                    return applied();
                })
                .onMessage(ServiceEvent.MessagesDelivered.class, m -> {
                    core.onMessages(
                            m.messages().stream()
                                    .map(said -> new SaidMessage(said.sender(), said.body()))
                                    .toList(),
                            effects);
                    lease.onCounted(core);
                    return applied();
                })
                .onMessage(ServiceEvent.CreditReturned.class, m -> this)
                .onMessage(ServiceEvent.GapReached.class, m -> this)
                .onMessage(ServiceEvent.VerdictChanged.class, m -> this)
                .onMessage(VoteQuorum.DeadlinesDue.class, m -> {
                    core.onTime(m.nowNs(), effects);
                    return applied();
                })
                .onMessage(VoteQuorum.GetStatus.class, m -> {
                    m.replyTo().tell(core.status());
                    return this;
                })
                .onMessage(VoteQuorum.WhatIf.class, m -> {
                    m.replyTo().tell(new VoteQuorum.Forecast(core.whatIf(m.parts())));
                    return this;
                })
                .onMessage(
                        VoteQuorum.SetExpectedVotes.class,
                        m -> request(Parameter.EXPECTED_VOTES, null, m.votes(), m.replyTo()))
                .onMessage(
                        VoteQuorum.SetVotes.class, m -> request(Parameter.NODE_VOTES, m.node(), m.votes(), m.replyTo()))
                .onMessage(
                        VoteQuorum.CancelWaitForAll.class,
                        m -> request(Parameter.CANCEL_WAIT_FOR_ALL, null, 0, m.replyTo()))
                .onMessage(VoteQuorum.Reload.class, m -> {
                    m.replyTo().tell(new VoteQuorum.ReloadAnswer(core.onSettings(m.settings(), effects)));
                    return applied();
                })
                .onMessage(VoteQuorum.CheckReload.class, m -> {
                    m.replyTo().tell(new VoteQuorum.ReloadAnswer(core.refusalOf(m.settings())));
                    return this;
                })
                .onMessage(VoteQuorum.RosterStored.class, m -> {
                    core.onStored(m.record(), effects);
                    return applied();
                })
                .onMessage(VoteQuorum.DeviceCommand.class, this::onDevice)
                .onMessage(VoteQuorum.AnnounceLeave.class, m -> {
                    lease.end();
                    endLeaseOfPendingDecision();
                    core.onLeave(effects);
                    m.replyTo().tell(Done.getInstance());
                    return applied();
                })
                .onMessage(VoteQuorum.Subscribe.class, m -> subscribe(m.subscriber(), subscribers))
                .onMessage(VoteQuorum.SubscribeToRosters.class, m -> subscribe(m.subscriber(), rosterSubscribers))
                .onMessage(VoteQuorum.SubscriberEnded.class, m -> {
                    subscribers.remove(m.subscriber());
                    rosterSubscribers.remove(m.subscriber());
                    ringSubscribers.remove(m.subscriber());
                    return this;
                })
                .onMessage(VoteQuorum.SubscribeToRings.class, m -> {
                    ringSubscribers.add(m.subscriber());
                    getContext().watchWith(m.subscriber(), new VoteQuorum.SubscriberEnded(m.subscriber()));
                    if (ring != null) {
                        m.subscriber().tell(ring);
                    }
                    return this;
                })
                .onMessage(VoteQuorum.Wire.class, m -> {
                    barrier = m.barrier();
                    holder = m.holder();
                    return applied();
                })
                .onSignal(PostStop.class, signal -> onStopped())
                .build();
    }

    /** The application may outlive a node that has failed. Its locks and singletons must not. */
    private Behavior<ProtocolMessage> onStopped() {
        lease.end();
        endLeaseOfPendingDecision();
        if (core.status().verdict().isQuorate()) {
            tell(new VerdictChanged(core.status().pending()));
        }
        return this;
    }

    private Behavior<ProtocolMessage> subscribe(
            final ActorRef<VerdictChanged> subscriber, final Collection<ActorRef<VerdictChanged>> among) {
        among.add(subscriber);
        getContext().watchWith(subscriber, new VoteQuorum.SubscriberEnded(subscriber));
        subscriber.tell(new VerdictChanged(core.status()));
        return this;
    }

    private Behavior<ProtocolMessage> applied() {
        effects.drainTo(effect -> effect.applyTo(this));
        if (core.isDeviceInForce()) {
            deviceCallers.forEach(caller -> caller.tell(new VoteQuorum.DeviceAnswer("", Optional.empty())));
            deviceCallers.clear();
        }
        alarm.set(Math.min(lease.advance(barrier), core.deadlineNs()));
        return this;
    }

    private Behavior<ProtocolMessage> onConfiguration(final ServiceEvent.ConfigurationChanged changed) {
        if (changed.configuration() instanceof TransitionalConfiguration transitional) {
            lastLeft = transitional.left();
            lease.onLeft(transitional.left());
        } else if (changed.configuration() instanceof RegularConfiguration regular) {
            log("Sync members", regular.members());
            logUnlessEmpty("Sync joined", regular.joined());
            logUnlessEmpty("Sync left", lastLeft);
            lastLeft = NodeSet.EMPTY;
            if (!lease.onInstalled(regular)) {
                // Notify before this node sends anything on the new ring, that is, before another node can rely on it.
                endLeaseOfPendingDecision();
            }
            core.onConfiguration(regular, time.nowNs(), effects);
            ring = new VoteQuorum.RingBegun(regular.ringId(), regular.members());
            ringSubscribers.forEach(subscriber -> subscriber.tell(ring));
        }
        return applied();
    }

    private void endLeaseOfPendingDecision() {
        if (hasLease) {
            hasLease = false;
            tell(new VerdictChanged(core.status()));
        }
    }

    private Behavior<ProtocolMessage> request(
            final Parameter parameter, final NodeId node, final int value, final ActorRef<VoteChange> replyTo) {
        lastTicket = lastTicket == Integer.MAX_VALUE ? 1 : lastTicket + 1;
        tickets.put(lastTicket, replyTo);
        core.onRequest(parameter, node, value, lastTicket, effects);
        return applied();
    }

    private Behavior<ProtocolMessage> onDevice(final VoteQuorum.DeviceCommand command) {

        final Optional<DeviceRefusal> refusal = switch (command) {
            case VoteQuorum.RegisterDevice m -> core.onDeviceRegistered(m.name(), effects);
            case VoteQuorum.UnregisterDevice m -> core.onDeviceUnregistered(m.name(), effects);
            case VoteQuorum.PollDevice m ->
                core.onDevicePolled(m.name(), m.isCast(), m.ringId(), time.nowNs(), effects);
            case VoteQuorum.RenameDevice m -> core.onDeviceRenamed(m.name(), m.newName(), effects);
            case VoteQuorum.DeviceMasterWins m -> core.onDeviceMasterWins(m.name(), m.isAllowed(), effects);
        };
        if (refusal.isEmpty()) {
            deviceCallers.add(command.replyTo());
        } else {
            command.replyTo().tell(new VoteQuorum.DeviceAnswer(refusal.get().sentence(), refusal));
        }
        return applied();
    }

    @Override
    public void contribute(final QuorumEffect.Contribute effect) {
        lease.contribute(effect.contribution());
    }

    @Override
    public void submit(final QuorumEffect.Submit effect) {
        holder.tell(new HolderCommand.Submit(new OutgoingMessage(ServiceId.VOTEQUORUM, effect.message())));
    }

    @Override
    public void publish(final QuorumEffect.Publish effect) {
        final QuorumStatus status = effect.status();
        final boolean isPrimary = lease.onStatus(status, core);
        final QuorumStatus count = new QuorumStatus(
                status.verdict(),
                status.ringId(),
                status.members(),
                status.explanation(),
                status.nodes(),
                status.modes(),
                AgreedRoster.NONE,
                List.of(),
                status.device());
        final boolean isNews = !count.equals(lastCount) || isPrimary != wasPrimary;
        lastCount = count;
        rosterSubscribers.forEach(subscriber -> subscriber.tell(new VerdictChanged(status)));
        if (status.verdict().state() == QuorumVerdict.State.PENDING) {
            final Duration remaining = lease.remaining();
            hasLease = !remaining.isZero();
            tell(new VerdictChanged(status, remaining));
        } else {
            hasLease = false;
            if (status.verdict().isQuorate()
                    && !isPrimary
                    && (wasPrimary || !wasQuorate)
                    && core.awaited().isEmpty()) {
                warnNotPrimary(status);
            }
            wasPrimary = isPrimary;
            if (isNews) {
                log(status);
                tell(new VerdictChanged(status));
            }
            logRoster(status);
        }
    }

    private void warnNotPrimary(final QuorumStatus status) {
        final boolean hasOperatorsWordEffect =
                LeaseStart.ruleOf(core.countedBy(), false, 0).trust() != PrimaryRule.Trust.NOTHING;
        QUORUM.warn(
                "No lease, lock or singleton of Totemic is granted: {}{}",
                PrimaryRule.NOT_PRIMARY,
                hasOperatorsWordEffect ? ". " + RingTally.commandToGiveUp(status.explanation()) : "");
    }

    private void tell(final VerdictChanged changed) {
        subscribers.forEach(subscriber -> subscriber.tell(changed));
    }

    private void logRoster(final QuorumStatus status) {
        status.notices().stream()
                .filter(notice -> !lastNotices.contains(notice))
                .forEach(VOTEQ::warn);
        lastNotices = status.notices();
        if (status.verdict().isQuorate()
                && status.roster().cluster().isKnown()
                && !status.roster().cluster().equals(lastCluster)) {
            lastCluster = status.roster().cluster();
            VOTEQ.atLevel(NodeLoggers.routine()).log("The identity of this cluster is {}", lastCluster);
        }
    }

    private void log(final QuorumStatus status) {
        final String sentence = status.explanation().sentence();
        if (!sentence.equals(lastSentence)) {
            lastSentence = sentence;
            VOTEQ.atLevel(status.verdict().isQuorate() ? NodeLoggers.routine() : Level.INFO)
                    .log("{}", sentence);
        }

        if (status.verdict().isQuorate() != wasQuorate) {
            wasQuorate = status.verdict().isQuorate();
            QUORUM.info(
                    wasQuorate
                            ? "This node is within the primary component and will provide service."
                            : "This node is within the non-primary component and will NOT provide any services.");
        }
        log("Members", status.members());
    }

    @Override
    public void reach(final QuorumEffect.Reach effect) {
        // The barrier continues when it receives the decision. Subscribers have been notified before any message that
        // follows.
        barrier.tell(new BarrierCommand.VerdictReached(effect.ringId(), effect.verdict()));
    }

    @Override
    public void answer(final QuorumEffect.Answer effect) {
        final ActorRef<VoteChange> asker = tickets.remove(effect.ticket());
        if (asker != null) {
            asker.tell(effect.result());
        }
    }

    @Override
    public void track(final QuorumEffect.Track effect) {
        store.store(effect.votes());
    }

    @Override
    public void keep(final QuorumEffect.Keep effect) {
        final ActorRef<ProtocolMessage> self = getContext().getSelf();
        final RosterRecord record = effect.record();
        if (record.number() > 1 && record.pledge().isEmpty()) {
            VOTEQ.info("The cluster has agreed on {}", record.agreed());
        }
        rosters.store(effect.record(), () -> self.tell(new VoteQuorum.RosterStored(effect.record())));
    }

    private static void logUnlessEmpty(final String title, final NodeSet nodes) {
        if (!nodes.isEmpty()) {
            log(title, nodes);
        }
    }

    private static void log(final String title, final NodeSet nodes) {
        QUORUM.atLevel(NodeLoggers.routine()).log("{}[{}]: {}", title, nodes.size(), nodes);
    }
}
