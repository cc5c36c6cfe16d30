/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.ClusterView;
import io.totemic.Quorum;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.cpg.Cpg;
import io.totemic.cpg.CpgActor;
import io.totemic.cpg.SendLine;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.MembershipActor;
import io.totemic.membership.SealRing;
import io.totemic.membership.core.MembershipSettings;
import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.protocol.codec.Framing;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.quorum.VoteQuorum;
import io.totemic.quorum.VoteQuorumActor;
import io.totemic.quorum.lease.LeaseCommand;
import io.totemic.quorum.lease.LeaseEnvironment;
import io.totemic.quorum.lease.RingCalendar;
import io.totemic.settings.NodeSettings;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.DiskMarks;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.RetransmitTrackerActor;
import io.totemic.totem.SequencerActor;
import io.totemic.totem.SequencerCommand;
import io.totemic.totem.SyncBarrierActor;
import io.totemic.totem.TokenHolderActor;
import io.totemic.totem.TrackerCommand;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.keys.Rekeying;
import io.totemic.totem.link.EndedNodes;
import io.totemic.totem.link.EpochKeeper;
import io.totemic.totem.link.FrameAdapter;
import io.totemic.totem.link.FrameCounters;
import io.totemic.totem.link.FrameIntake;
import io.totemic.totem.link.FramePublisher;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.RevertedException;
import io.totemic.totem.reload.ReloadActor;
import io.totemic.totem.reload.Reloading;
import io.totemic.totem.transfer.TransferActor;
import io.totemic.totem.transfer.TransferCommand;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/**
 * The guardian of one node: spawns the protocol actors on the ring loop, wires them, and stops them all when one of
 * them fails. A node whose invariants are broken leaves the ring; it is not restarted with a damaged state.
 */
@InternalApi
public final class NodeGuardian extends AbstractBehavior<NodeGuardian.Command> {

    /** The messages of this actor. */
    public sealed interface Command extends ProtocolMessage {}

    /** Complete {@code view} with what this node currently knows. */
    public record GetView(CompletableFuture<ClusterView> view) implements Command {}

    /** Complete {@code settings} with those now in force. */
    public record GetSettings(CompletableFuture<NodeSettings> settings) implements Command {}

    /**
     * Change this node to {@code next}; see {@link io.totemic.spi.NodeServices#reconfigure}. {@code changed} is
     * completed when the protocol actors have been told; exceptionally if the node is not in the nodelist.
     */
    public record Reconfigure(ClusterConfig next, CompletableFuture<Done> changed) implements Command {}

    /** Leave the ring and stop. {@code left} is completed when the link is closed. */
    public record Leave(CompletableFuture<Done> left) implements Command {}

    /** Stop without telling the others, who then wait as for a node that is cut off. */
    public record Abandon(CompletableFuture<Done> left) implements Command {}

    /** A protocol actor or the loop has failed; see {@link FailStop}. */
    record Failed() implements Command {}

    private record GroupsLeft() implements Command {}

    /**
     * Something on this node cannot be decided without absent nodes: nodes that are in quarantine because they were
     * lost too often may return at once.
     */
    public record Readmit() implements Command {}

    /** End this ring, if it is the current one, so that its members form the next; above {@code leastSeq} unless 0. */
    public record RenewRing(RingId ringId, long leastSeq) implements Command {}

    /** A service has found one of its own invariants broken, so the node must end. */
    record ServiceBroken(InvariantViolation cause) implements Command {}

    private record Reverted(RevertedException cause) implements Command {}

    private record LeaveAnnounced() implements Command {}

    private record VerdictSeen() implements Command {}

    private record RosterKnown() implements Command {}

    private record LaterNodelist(MembershipActor.LaterNodelist later) implements Command {}

    private record VotesChanged(VoteQuorum.ReloadAnswer answer) implements Command {}

    private record ConsensusTold(long consensusNs) implements Command {}

    private record ConsensusDue() implements Command {}

    private record LeaveSent() implements Command {}

    private record LeaveSettled() implements Command {}

    /**
     * What callers use to reach the node.
     *
     * @param membershipTimeout see {@link TotemicNode#membershipTimeout()}; called by any thread
     * @param replicaLimit see {@link io.totemic.spi.NodeServices#replicaDeadline()}; called by any thread
     * @param ended see {@link TotemicNode#hasEnded(NodeId)}
     * @param lease see {@link Quorum#lease()}
     * @param keys empty if frames are not encrypted, and no reload can change that
     * @param reloads makes all members reload their configuration files
     */
    public record ProtocolActors(
            ActorRef<Command> guardian,
            ActorRef<Cpg.Command> cpg,
            SendLine sends,
            ActorRef<VoteQuorum.Command> votequorum,
            Supplier<Duration> membershipTimeout,
            Supplier<Duration> replicaLimit,
            EndedNodes ended,
            QuorumLease lease,
            RingCalendar calendar,
            Optional<ActorRef<Rekeying.Command>> keys,
            ActorRef<Reloading.Command> reloads,
            DiskMarks disks,
            ActorRef<TransferCommand> transfers) {}

    private static final Logger LOG = NodeLoggers.get("totemic.CFG");

    /** Time for the LEAVE to be sent before the link is closed. */
    private static final Duration LEAVE_SETTLES = Duration.ofMillis(20);

    /** Time limit for the members on this node to leave their groups. */
    private static final Duration GROUPS_LEFT_WITHIN = Duration.ofMillis(500);

    private final NodeRuntime runtime;
    private final TimerScheduler<Command> timers;
    private final CompletableFuture<Done> terminated;
    private final FailStop failStop;
    private final FrameCounters counters = new FrameCounters();
    private final ActorRef<MembershipActor.Command> membership;
    private final ActorRef<ProtocolMessage> tracker;
    private final ActorRef<ProtocolMessage> votequorum;
    private final ActorRef<ProtocolMessage> cpg;
    private final ActorRef<ProtocolMessage> holder;
    private final ActorRef<BarrierCommand> barrier;
    private final ConsensusChange consensus;
    private final ActorRef<ProtocolMessage> reload;
    private final Optional<KeyService> keys;
    private final FramePublisher publisher;
    private final KnownRoster roster;
    private final FrameAdapter frames;

    /** Written by the loop. */
    private volatile NodeSettings settings;

    /** The settings without a nodelist that was taken over from other nodes. */
    private NodeSettings ofFile;

    private long adoptedEdition;

    private CompletableFuture<Done> left;
    private boolean isLeaving;
    private boolean lacksQuorum;

    /**
     * The behaviour of one node, to be run on its ring loop.
     *
     * @param started completed, by the executor for callbacks, when the protocol actors are wired and the link is
     *     attached
     * @param terminated completed when the node has terminated; exceptionally if it has failed
     */
    public static Behavior<Command> create(
            final NodeSettings settings,
            final NodeRuntime runtime,
            final CompletableFuture<ProtocolActors> started,
            final CompletableFuture<Done> terminated) {
        final FailStop failStop = new FailStop(settings.self().nodeId(), runtime, started, terminated);
        return failStop.over(
                "guardian",
                Behaviors.setup(context -> Behaviors.withTimers(timers ->
                        new NodeGuardian(context, timers, settings, runtime, started, terminated, failStop))));
    }

    private NodeGuardian(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final NodeSettings settings,
            final NodeRuntime runtime,
            final CompletableFuture<ProtocolActors> started,
            final CompletableFuture<Done> terminated,
            final FailStop failStop) {
        super(context);
        this.failStop = failStop;
        failStop.guardian(context.getSelf());
        this.settings = settings;
        ofFile = settings;
        consensus = new ConsensusChange(settings.membership());
        this.runtime = runtime;
        this.timers = timers;
        this.terminated = terminated;
        final NodeId self = settings.self().nodeId();
        final Optional<KeyRing> keyRing = KeyService.ringOf(settings, runtime.file());
        final Framing envelopes =
                runtime.transport().framing(settings.clusterId(), settings.longestFrameBytes(), keyRing);
        final long epoch = runtime.transport().will().epoch();
        publisher = new FramePublisher(runtime.transport().links(), self, envelopes, epoch, runtime.time());

        final LeaseTerm lease = new LeaseTerm(runtime.time()::nowNs, settings.isFenced(), runtime.leases());
        membership = spawn(
                MembershipActor.create(
                        settings.membership(),
                        runtime.time(),
                        publisher,
                        runtime.store(),
                        runtime.random(),
                        runtime.probe(),
                        settings.totem().flow().maxPayloadBytes() + 2 * FrameLayout.MCAST_HEADER_LENGTH),
                "membership");
        final DiskMarks disks = new DiskMarks(self);
        tracker = spawn(
                RetransmitTrackerActor.create(settings.totem(), runtime.time(), publisher, disks, runtime.probe()),
                "tracker");
        disks.wire(tracker.narrow());
        holder = spawn(
                TokenHolderActor.create(settings.totem(), runtime.time(), publisher, lease, runtime.probe()), "holder");
        final EnumSet<ServiceId> services = EnumSet.of(ServiceId.CFG, ServiceId.CPG, ServiceId.VOTEQUORUM);
        if (keyRing.isPresent()) {
            services.add(ServiceId.KEYS);
        }
        barrier = spawn(
                SyncBarrierActor.create(self, services, settings.membership().consensusNs(), lease), "barrier");
        final ActorRef<Command> own = context.getSelf();
        roster = new KnownRoster(runtime.rosters(), () -> own.tell(new RosterKnown()));

        cpg = spawn(CpgActor.create(self, settings.groups(), runtime.time(), runtime.callbacks()), "cpg");
        reload = spawn(
                ReloadActor.create(
                        self, settings.membership().configured(), runtime.file(), runtime.time(), runtime.probe()),
                "reload");
        keys = keyRing.map(ring ->
                new KeyService(settings, runtime, ring, publisher, behavior -> spawn(behavior, "keys"), cause -> {
                    try {
                        runtime.rosters().noteRevert();
                    } catch (final UncheckedIOException unnoted) {
                        cause.addSuppressed(unnoted);
                    }
                    own.tell(new Reverted(cause));
                }));
        final EndedNodes ended = new EndedNodes();
        final EpochKeeper epochs = keys.map(KeyService::epochs).orElse(EpochKeeper.NONE);
        final FrameIntake intake = new FrameIntake(
                self, settings.membership().configured(), envelopes, epochs, counters, ended, runtime.time());
        final LeaseEnvironment leases = new LeaseEnvironment(
                settings.lease(settings.membership()),
                lease,
                runtime.promises(),
                epoch,
                intake::lifeOf,
                publisher::sendPulse,
                membership,
                runtime.probe(),
                new RingCalendar(runtime.store()::timeOfDayMs));
        votequorum = spawn(
                VoteQuorumActor.create(settings.quorum(), runtime.time(), runtime.expectedVotes(), roster, leases),
                "votequorum");

        final ActorRef<TrackerCommand> trackerCommands = tracker.narrow();
        final ActorRef<HolderCommand> holderCommands = holder.narrow();
        final ActorRef<SequencerCommand> sequencer =
                spawn(SequencerActor.create(self, runtime.time(), trackerCommands), "sequencer");
        final ActorRef<ServiceEvent> cpgEvents = cpg.narrow();
        final ActorRef<ServiceEvent> votequorumEvents = votequorum.narrow();
        final ActorRef<SealRing> seals = holder.narrow();
        membership.tell(new MembershipActor.Wire(tracker.narrow(), seals));
        tracker.tell(new TrackerCommand.Wire(membership, holderCommands, barrier));
        holder.tell(new HolderCommand.Wire(membership, trackerCommands, sequencer, cpgEvents));
        final Map<ServiceId, ActorRef<ServiceEvent>> events = new EnumMap<>(ServiceId.class);
        events.put(ServiceId.CPG, cpgEvents);
        events.put(ServiceId.VOTEQUORUM, votequorumEvents);
        events.put(ServiceId.CFG, reload.narrow());
        keys.ifPresent(actor -> events.put(ServiceId.KEYS, actor.events()));
        barrier.tell(new BarrierCommand.Wire(holderCommands, Map.copyOf(events)));
        votequorum.tell(new VoteQuorum.Wire(barrier, holderCommands));
        cpg.tell(new Cpg.Wire(barrier, holderCommands));
        cpg.tell(new Cpg.WireTracker(trackerCommands));
        reload.tell(new Reloading.Wire(barrier, holderCommands));
        keys.ifPresent(actor -> actor.wire(barrier, holderCommands));

        final ActorRef<TransferCommand> transfers =
                spawn(TransferActor.create(self, runtime.time(), publisher), "transfers");
        frames = new FrameAdapter(
                runtime.transport().links(),
                publisher,
                intake,
                lease::toleratedPauseNs,
                () -> ofFile.lateTurnSetting(),
                membership,
                trackerCommands,
                holderCommands,
                sequencer,
                votequorum.narrow(),
                transfers,
                runtime.probe()::paused,
                thrown -> failStop.fail("ring loop", thrown));
        runtime.lateTurnNs().accept(settings.lateTurnNs());
        runtime.attach().accept(frames);
        votequorum.tell(new VoteQuorum.Subscribe(context.messageAdapter(VerdictChanged.class, this::onVerdict)));
        publisher.notifyNodes(settings.nodelist());
        membership.tell(new MembershipActor.Adopt(
                context.messageAdapter(MembershipActor.LaterNodelist.class, LaterNodelist::new)));
        membership.tell(new MembershipActor.Start(() -> lacksQuorum));
        final ActorRef<Cpg.Command> cpgCommands = cpg.narrow();
        final ProtocolActors protocolActors = new ProtocolActors(
                context.getSelf(),
                cpgCommands,
                new SendLine(cpgCommands),
                votequorum.narrow(),
                () -> this.settings.membershipTimeout(),
                () -> this.settings.replicaLimit(),
                ended,
                lease.lease(),
                leases.calendar(),
                keys.map(KeyService::commands),
                reload.narrow(),
                disks,
                transfers);
        runtime.callbacks().execute(() -> started.complete(protocolActors));
    }

    private Behavior<Command> onReconfigure(final Reconfigure request) {
        final CompletableFuture<Done> changed = request.changed();
        try {
            settings = settings.changedTo(request.next());
        } catch (final IllegalArgumentException refused) {
            runtime.callbacks().execute(() -> changed.completeExceptionally(refused));
            return this;
        }
        ofFile = settings;
        runtime.lateTurnNs().accept(settings.lateTurnNs());
        changeNodes();
        timers.cancel(new ConsensusDue());
        changeTimers(
                consensus.onWanted(settings.membership()),
                Optional.of(new BarrierCommand.ChangeConsensus(
                        settings.membership().consensusNs(),
                        getContext().messageAdapter(Long.class, ConsensusTold::new))));
        tellEdition();
        tracker.tell(new TrackerCommand.SettingsChanged(settings.totem()));
        holder.tell(new HolderCommand.SettingsChanged(settings.totem()));
        votequorum.tell(new VoteQuorum.Reload(
                settings.quorum(), getContext().messageAdapter(VoteQuorum.ReloadAnswer.class, VotesChanged::new)));
        runtime.callbacks().execute(() -> changed.complete(Done.getInstance()));
        return this;
    }

    private void changeTimers(final MembershipSettings applied, final Optional<BarrierCommand> announcement) {
        membership.tell(new MembershipActor.SettingsChanged(applied));
        votequorum.tell(new LeaseCommand.SettingsChanged(settings.lease(applied), announcement));
    }

    private void changeNodes() {
        final NodeSet configured = settings.membership().configured();
        runtime.transport().links().change(LinkPlan.of(settings.links(), settings.configured()));
        frames.change(configured);
        publisher.notifyNodes(settings.nodelist());
        keys.ifPresent(service -> service.change(settings.membership()));
        reload.tell(new Reloading.NodesChanged(configured));
    }

    private void tellEdition() {
        membership.tell(new MembershipActor.EditionChanged(
                roster.cluster(), roster.editionOf(settings.addresses().keySet())));
    }

    /** This node was away while the cluster changed its nodelist. */
    private Behavior<Command> onLaterNodelist(final LaterNodelist found) {
        final NodeSettings next = settings.withNodes(found.later().nodes());
        adoptedEdition = found.later().edition();
        if (!next.addresses().equals(settings.addresses())) {
            useNodesOf(next);
            LOG.warn(
                    "The nodelist of the cluster has changed, and this node's configuration file is out of date: using"
                            + " nodes {} of edition {}",
                    settings.membership().configured(),
                    found.later().edition());
        }
        membership.tell(new MembershipActor.EditionChanged(
                found.later().cluster(), found.later().edition()));
        return this;
    }

    /**
     * A node whose file is ahead of the cluster takes over the cluster's nodelist like one whose file is behind. When
     * the cluster then agrees on the nodes of that file, no other node may be left that could send them.
     */
    private Behavior<Command> onRosterKnown() {
        final Set<NodeId> nodesOfFile = ofFile.addresses().keySet();
        if (!nodesOfFile.equals(settings.addresses().keySet()) && roster.editionOf(nodesOfFile) > adoptedEdition) {
            useNodesOf(ofFile);
            LOG.info(
                    "The cluster has agreed on the nodes of this node's configuration file: using nodes {} again",
                    settings.membership().configured());
        }
        tellEdition();
        return this;
    }

    private void useNodesOf(final NodeSettings next) {
        settings = next;
        changeNodes();
        membership.tell(new MembershipActor.SettingsChanged(consensus.onWanted(settings.membership())));
    }

    /** Without quorum, a ring has nothing to lose by another attempt with nodes in quarantine. */
    private Command onVerdict(final VerdictChanged changed) {
        runtime.probe().decided(changed.status());
        lacksQuorum = changed.verdict().state() == QuorumVerdict.State.NOT_QUORATE;
        return lacksQuorum ? new Readmit() : new VerdictSeen();
    }

    private <T> ActorRef<T> spawn(final Behavior<T> behavior, final String name) {
        final ActorRef<T> actor = getContext().spawn(failStop.over(name, behavior), name, runtime.protocolActors());
        getContext().watch(actor);
        return actor;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(GetView.class, m -> {
                    getContext()
                            .spawnAnonymous(
                                    ViewCollector.create(
                                            settings,
                                            counters,
                                            membership,
                                            tracker.narrow(),
                                            votequorum.narrow(),
                                            view -> runtime.callbacks()
                                                    .execute(() -> m.view().complete(view))),
                                    runtime.protocolActors());
                    return this;
                })
                .onMessage(Leave.class, m -> {
                    left = m.left();
                    // Like Corosync: the members on this node leave their groups before the node leaves the ring.
                    // Without a ring no other node can be notified, hence the time limit.
                    cpg.tell(new Cpg.LeaveAll(getContext()
                            .spawnAnonymous(
                                    Behaviors.receiveMessage(done -> {
                                        getContext().getSelf().tell(new GroupsLeft());
                                        return Behaviors.stopped();
                                    }),
                                    runtime.protocolActors())));
                    timers.startSingleTimer(new GroupsLeft(), GROUPS_LEFT_WITHIN);
                    return this;
                })
                .onMessage(Abandon.class, m -> {
                    left = m.left();
                    return Behaviors.stopped();
                })
                .onMessage(GroupsLeft.class, m -> {
                    if (!isLeaving) {
                        isLeaving = true;
                        timers.cancel(new GroupsLeft());
                        votequorum.tell(new VoteQuorum.AnnounceLeave(
                                getContext().messageAdapter(Done.class, done -> new LeaveAnnounced())));
                    }
                    return this;
                })
                .onMessage(GetSettings.class, m -> {
                    final NodeSettings current = settings;
                    runtime.callbacks().execute(() -> m.settings().complete(current));
                    return this;
                })
                .onMessage(Reconfigure.class, this::onReconfigure)
                .onMessage(LaterNodelist.class, this::onLaterNodelist)
                .onMessage(RosterKnown.class, m -> onRosterKnown())
                .onMessage(ConsensusTold.class, m -> {
                    final Duration wait = consensus.onTold(m.consensusNs());
                    if (!wait.isZero()) {
                        timers.startSingleTimer(new ConsensusDue(), wait);
                    }
                    return this;
                })
                .onMessage(ConsensusDue.class, m -> {
                    changeTimers(consensus.onDue(), Optional.empty());
                    return this;
                })
                .onMessage(VotesChanged.class, m -> {
                    m.answer().refusal().ifPresent(rule -> LOG.error("The votes remain as they were: {}", rule));
                    return this;
                })
                .onMessage(VerdictSeen.class, m -> this)
                .onMessage(Readmit.class, m -> {
                    membership.tell(new MembershipActor.Readmit());
                    return this;
                })
                .onMessage(ServiceBroken.class, m -> {
                    failStop.fail("a service", m.cause());
                    return Behaviors.stopped();
                })
                .onMessage(Reverted.class, m -> {
                    failStop.fail("the memory", m.cause());
                    return Behaviors.stopped();
                })
                .onMessage(RenewRing.class, m -> {
                    membership.tell(new MembershipActor.RenewRing(m.ringId(), m.leastSeq()));
                    return this;
                })
                .onMessage(LeaveAnnounced.class, m -> {
                    membership.tell(new MembershipActor.Leave(
                            getContext().messageAdapter(Done.class, done -> new LeaveSent())));
                    return this;
                })
                .onMessage(LeaveSent.class, m -> {
                    timers.startSingleTimer(new LeaveSettled(), LEAVE_SETTLES);
                    return this;
                })
                .onMessage(LeaveSettled.class, m -> Behaviors.stopped())
                .onMessage(Failed.class, m -> Behaviors.stopped())
                .onSignal(ChildFailed.class, signal -> {
                    failStop.fail(signal.getRef().path().name(), signal.getCause());
                    return Behaviors.stopped();
                })
                .onSignal(Terminated.class, signal -> this)
                .onSignal(PostStop.class, signal -> {
                    close();
                    return this;
                })
                .build();
    }

    private void close() {
        runtime.detach().run();
        runtime.transport().links().close();
        final boolean hasFailed = failStop.hasFailed();
        runtime.callbacks().execute(() -> {
            if (left != null) {
                left.complete(Done.getInstance());
            }
            if (!hasFailed) {
                terminated.complete(Done.getInstance());
            }
        });
    }
}
