/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.totemic.annotation.InternalApi;
import io.totemic.calls.Callbacks;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ProtectionConfig;
import io.totemic.cpg.core.CpgCounters;
import io.totemic.discovery.DiscoveryActor;
import io.totemic.discovery.DiscoverySettings;
import io.totemic.journal.JournalProbe;
import io.totemic.journal.NodeJournal;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.quorum.VoteQuorum;
import io.totemic.totem.keys.FileKeyStore;
import io.totemic.totem.link.AeronLinkSettings;
import io.totemic.totem.link.AeronLinks;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.Links;
import io.totemic.totem.loop.RingLoop;
import io.totemic.totem.loop.RingLoopDispatcher;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.ReloadResult;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.ExtensionSetup;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.util.control.NonFatal;

/**
 * The Totemic node of an actor system.
 *
 * <pre>{@code
 * Totemic totemic = Totemic.get(system);
 * totemic.start(ClusterConfig.load(Path.of("corosync.conf")), NodeId.of(1))
 *     .thenCompose(done -> totemic.join("orders", Order.class, listener))
 *     .thenCompose(group -> group.multicast(new Order(4711)));
 * }</pre>
 *
 * <p>An actor system has one node, which is started once. Safe from any thread; no future is completed on the ring
 * loop.
 */
public final class Totemic implements Extension, TotemicNode, ApplicationSide {

    private static final Logger TOTEM = LoggerFactory.getLogger("totemic.TOTEM");

    /**
     * The node leaves in the first of these phases. The others wait for the same departure, because a phase times out,
     * after 5 or 10 s by default, and replicas may need longer to hand over.
     */
    private static final List<String> LEAVING_PHASES = List.of(
            CoordinatedShutdown.PhaseClusterLeave(),
            CoordinatedShutdown.PhaseClusterExiting(),
            CoordinatedShutdown.PhaseClusterExitingDone(),
            CoordinatedShutdown.PhaseClusterShutdown(),
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate());

    private static final String STARTED_BEFORE = "the node can be started only once";

    /** The id of the extension. */
    public static final class Id extends ExtensionId<Totemic> {

        private static final Id INSTANCE = new Id();

        @Override
        public Totemic createExtension(final ActorSystem<?> system) {
            return new Totemic(system);
        }
    }

    /**
     * Registers a node that is already running as the Totemic of an actor system that is being created.
     * {@link Totemic#get} then returns that node, and {@link Totemic#start} starts nothing: its future completes when
     * that node has started.
     */
    @InternalApi
    public static final class Setup extends ExtensionSetup<Totemic> {

        /**
         * For the node {@code self}.
         *
         * @param protocolActors completed when the node has started
         * @param terminated completed when the node has terminated
         */
        public Setup(
                final NodeId self,
                final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
                final CompletableFuture<Done> terminated) {
            this(self, protocolActors, terminated, new Replicas());
        }

        /** Like the other constructor, with the replicas on that node. */
        public Setup(
                final NodeId self,
                final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
                final CompletableFuture<Done> terminated,
                final Replicas replicas) {
            super(Id.INSTANCE, system -> new Totemic(system, self, protocolActors, terminated, replicas));
        }
    }

    private final ActorSystem<?> system;
    private final Executor callbacks;
    private final boolean isGiven;
    private final CompletableFuture<ClusterConfig> startedWith = new CompletableFuture<>();
    private final AtomicReference<NodeId> startedAs;
    private final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors;
    private final CompletableFuture<Done> terminated;
    private final Replicas replicas;
    private final NodeJournal journal = new NodeJournal();
    private final NodeFacade node;
    private final AtomicInteger spawned = new AtomicInteger();
    private volatile NodeProbe memberProbe = NodeProbe.NONE;

    /** Null until the node is started, and for a node with a configuration file. */
    private volatile RunningSettings running;

    /** Null if the nodes are not in DNS. */
    private final AtomicReference<ActorRef<DiscoveryActor.Command>> discovery = new AtomicReference<>();

    private Totemic(final ActorSystem<?> system) {
        this(system, null, new CompletableFuture<>(), new CompletableFuture<>(), new Replicas());
    }

    private Totemic(
            final ActorSystem<?> system,
            final NodeId given,
            final CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
            final CompletableFuture<Done> terminated,
            final Replicas replicas) {
        this.system = system;
        this.replicas = replicas;
        this.protocolActors = protocolActors;
        this.terminated = terminated;
        isGiven = given != null;
        startedAs = new AtomicReference<>(given);
        callbacks = Callbacks.of(system);
        node = new NodeFacade(this::self, protocolActors, terminated, this, replicas);
        if (!isGiven) {
            // Requests wait for a start that may never come.
            system.getWhenTerminated().whenComplete((done, failure) -> {
                protocolActors.completeExceptionally(new IllegalStateException("the actor system has terminated"));
                replicas.users().end();
            });
        }
    }

    /** The Totemic of this actor system. It is not started by this call. */
    public static Totemic get(final ActorSystem<?> system) {
        return Id.INSTANCE.apply(system);
    }

    /**
     * Starts the node with the settings under {@code totemic} in the configuration of the actor system. Fails with the
     * exceptions of {@link TotemicSettings#of(Config)} and of {@link #start(TotemicSettings)}. With
     * {@code totemic.discovery.dns.name}, it first waits until DNS lists enough nodes.
     */
    public CompletionStage<Done> start() {
        if (isGiven) {
            return protocolActors.thenApply(started -> Done.getInstance());
        }
        try {
            final Config config = system.settings().config();
            final Optional<DiscoverySettings> dns = DiscoverySettings.of(config.getConfig("totemic"));
            if (dns.isPresent()) {
                return discover(dns.get(), new DiscoveredCluster(config, node, this::startDiscovered, () -> running));
            }
            return start(TotemicSettings.of(config), config.getConfig("totemic.cluster"));
        } catch (final ConfigException | io.totemic.config.ConfigException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<Done> startDiscovered(final Supplier<TotemicSettings> settings, final Config cluster) {
        try {
            return start(settings.get(), cluster);
        } catch (final ConfigException | io.totemic.config.ConfigException refused) {
            protocolActors.completeExceptionally(refused);
            return CompletableFuture.failedFuture(refused);
        }
    }

    private CompletionStage<Done> discover(final DiscoverySettings dns, final DiscoveredCluster cluster) {
        final ActorRef<DiscoveryActor.Command> actor = spawn(DiscoveryActor.create(dns, cluster), "totemic-discovery");
        if (startedAs.get() != null || !discovery.compareAndSet(null, actor)) {
            actor.tell(new DiscoveryActor.Stop());
            return CompletableFuture.failedFuture(new IllegalStateException(STARTED_BEFORE));
        }
        final CompletionStage<Done> ended = terminated;
        ended.whenComplete((done, failure) -> actor.tell(new DiscoveryActor.Stop()));
        return whenStarted();
    }

    /** Starts the node {@code self} of {@code cluster} with default limits; see {@link #start(TotemicSettings)}. */
    public CompletionStage<Done> start(final ClusterConfig cluster, final NodeId self) {
        return start(TotemicSettings.of(cluster, self));
    }

    /**
     * Starts the node. Completes when its link is up, which is before a ring is formed.
     *
     * <p>Fails with {@code io.totemic.config.ConfigException} if frames are to be encrypted and the key cannot be read,
     * with {@code PortTakenException} if the port of the node is in use, with {@code UncheckedIOException} if its state
     * directory cannot be used, with {@code IllegalArgumentException} if the node is not in the nodelist, and with
     * {@code IllegalStateException} if the node was started before.
     */
    public CompletionStage<Done> start(final TotemicSettings settings) {
        return start(settings, ConfigFactory.empty());
    }

    private CompletionStage<Done> start(final TotemicSettings settings, final Config cluster) {
        settings.cluster().notices().forEach(notice -> TOTEM.warn("{}", notice));
        return startInstrumented(
                settings,
                links -> links,
                NodeProbe.NONE,
                isGiven ? ConfigurationFile.NONE : new RunningSettings(node, settings.cluster(), cluster, blocking()));
    }

    /**
     * Like {@link #start(TotemicSettings)}, with a wrapper around the links of the node, which may observe or disturb
     * what they carry, and with a probe.
     *
     * @param around returns the links that the node will use, given the real ones; called once, by a thread that may
     *     block
     * @param probe observes the ring events of the node and the events of its group members
     */
    @Deprecated
    @InternalApi
    public CompletionStage<Done> start(
            final TotemicSettings settings, final UnaryOperator<Links> around, final NodeProbe probe) {
        return startInstrumented(settings, around, probe, ConfigurationFile.NONE);
    }

    /**
     * Starts the node with {@code around} between it and its links, and with a probe; see {@link InstrumentedStart}.
     */
    CompletionStage<Done> startInstrumented(
            final TotemicSettings settings,
            final UnaryOperator<Links> around,
            final NodeProbe probe,
            final ConfigurationFile file) {
        if (isGiven) {
            return protocolActors.thenApply(started -> Done.getInstance());
        }
        if (!startedAs.compareAndSet(null, settings.self())) {
            return CompletableFuture.failedFuture(new IllegalStateException(STARTED_BEFORE));
        }
        memberProbe = probe;
        startedWith.complete(settings.cluster());
        running = file instanceof RunningSettings changeable ? changeable : null;
        LEAVING_PHASES.forEach(phase -> CoordinatedShutdown.get(system).addTask(phase, "totemic-leave", this::leave));
        final Executor blocking = blocking();
        blocking.execute(() -> {
            try {
                JvmFlags.check();
                open(settings, around, probe, file, blocking);
            } catch (final RuntimeException | Error e) {
                protocolActors.completeExceptionally(e);
                terminated.completeExceptionally(e);
            }
        });
        return whenStarted();
    }

    /** On another thread, because all that was opened before the start waits for the same future. */
    private CompletionStage<Done> whenStarted() {
        return protocolActors
                .whenCompleteAsync((started, failure) -> {}, callbacks)
                .thenApply(started -> Done.getInstance());
    }

    /** The configuration with which the node is started; completes when the start begins. */
    @InternalApi
    public CompletionStage<ClusterConfig> startedWith() {
        return startedWith.minimalCompletionStage();
    }

    private Executor blocking() {
        return system.dispatchers().lookup(DispatcherSelector.blocking());
    }

    private void open(
            final TotemicSettings totemic,
            final UnaryOperator<Links> around,
            final NodeProbe probe,
            final ConfigurationFile file,
            final Executor blocking) {
        final ClusterConfig config = totemic.cluster();
        final NodeId self = totemic.self();
        TotemSettingsLog.log(config.totem());
        final AeronLinkSettings linkSettings = LinkSettings.of(config, self);

        final FileKeyStore keyStore = new FileKeyStore(
                StateDirectory.of(config, self), config.protection().key(), blocking);
        final NodeSettings settings = protect(
                NodeSettings.of(config, self, linkSettings.maxFrameBytes(), linkSettings.windowBytes())
                        .with(totemic.groups()),
                config.protection(),
                keyStore);
        final AeronLinks aeron = new AeronLinks(linkSettings);
        final StoredState stored = openState(config, self, aeron, blocking);
        final Links links = around.apply(aeron);
        final RingLoop loop = RingLoop.of(system);
        final Props onLoop = DispatcherSelector.fromConfig(RingLoopDispatcher.PATH);
        loop.execute(() -> loop.idle(config.transport().idleStrategy()));
        // Reads from the kernel's generator, which does not block.
        final SecureRandom secure = new SecureRandom();
        final LastWill will = LastWill.draw(self, secure::nextLong);
        watchHost(will, linkSettings, aeron);
        final NodeRuntime runtime = new NodeRuntime(
                loop,
                links,
                stored.ringIds(),
                stored.expectedVotes(),
                stored.rosters(),
                keyStore,
                file,
                new SplittableRandom()::nextLong,
                will.epoch(),
                secure::nextLong,
                duty -> loop.attach(duty, duty::onFailure),
                loop::lateTurnThresholdNs,
                loop::detach,
                onLoop,
                loop.atEndOfTurn(callbacks),
                new JournalProbe(journal, probe));
        final CompletionStage<Done> ended = terminated;
        ended.whenComplete((done, failure) -> {
            if (failure != null && !NonFatal.apply(failure)) {
                loop.leaveToPekko(failure);
            }
        });
        system.systemActorOf(
                NodeGuardian.create(settings, runtime, protocolActors, terminated), "totemic-node", onLoop);
    }

    /** After the port is open, so that a node that is started twice is told about that first. */
    private StoredState openState(
            final ClusterConfig config, final NodeId self, final Links links, final Executor blocking) {
        try {
            final StateDirectory directory = StateDirectory.open(config, self, blocking);
            final CompletionStage<Done> ended = terminated;
            ended.whenComplete((done, failure) -> directory.close());
            system.classicSystem().registerOnTermination(directory::close);
            replicas.open(config, directory, blocking);
            return directory.stored();
        } catch (final RuntimeException unusable) {
            links.close();
            throw unusable;
        }
    }

    private void watchHost(final LastWill will, final AeronLinkSettings link, final AeronLinks links) {
        journal.meter().readFramesFrom(links.frameCounts());
        final WillKeeper keeper = new WillKeeper(will, link.port(), journal.host()::onWill);
        links.onState(state -> {
            journal.host().onLink(state);
            keeper.change(state.addresses());
        });
        if (system.settings().config().getBoolean("totemic.last-will")) {
            keeper.start(WillKeeper.SHELLS);
            // Dismissed only after an orderly leave. A process whose node has failed may continue without it, and so
            // may whatever the node's users were doing: only the end of the process ends that.
            final CompletionStage<Done> left = terminated;
            left.thenRun(() -> {
                if (!replicas.users().isLeftInUse()) {
                    keeper.dismiss();
                }
            });
        }
    }

    private static NodeSettings protect(
            final NodeSettings settings, final ProtectionConfig protection, final FileKeyStore store) {
        if (!protection.isOn()) {
            TOTEM.warn("Frames are not encrypted (totem.secauth: off): anyone who can send to this node can control"
                    + " the cluster");
            return settings;
        }
        final List<ClusterKey> keys = FileKeyStore.keys(protection.key());
        TOTEM.info(
                "Frames are encrypted with {} ({}), {} from {}",
                protection.suite().title(),
                protection.model().name().toLowerCase(Locale.ROOT),
                keys,
                protection.key());
        return settings.with(new NodeSettings.Protection(keys, store.load(), protection.suite(), protection.model()));
    }

    /** Whether the node runs. Requests to a node that does not run are answered later, or never. */
    boolean isStarted() {
        return protocolActors.isDone() && !protocolActors.isCompletedExceptionally() && !terminated.isDone();
    }

    @Override
    public NodeId self() {
        final NodeId self = startedAs.get();
        if (self == null) {
            throw new IllegalStateException("the node is not started");
        }
        return self;
    }

    /** Also called by {@code CoordinatedShutdown}. */
    @Override
    public CompletionStage<Done> leave() {
        if (startedAs.get() != null) {
            return node.leave();
        }
        if (discovery.get() != null) {
            discovery.get().tell(new DiscoveryActor.Stop());
            protocolActors.completeExceptionally(new IllegalStateException("the node was left before it started"));
        }
        return CompletableFuture.completedFuture(Done.getInstance());
    }

    @Override
    public CompletionStage<Done> whenTerminated() {
        return node.whenTerminated();
    }

    @Override
    public CompletionStage<Duration> takeoverDelay() {
        return node.takeoverDelay();
    }

    @Override
    @Deprecated
    public CompletionStage<Duration> separation() {
        return node.takeoverDelay();
    }

    @Override
    public boolean hasEnded(final NodeId ended) {
        return node.hasEnded(ended);
    }

    @Override
    public CompletionStage<ClusterView> view() {
        return node.view();
    }

    @Override
    public <T> CompletionStage<Group<T>> join(
            final String group, final PayloadCodec<T> codec, final ActorRef<GroupEvent<T>> listener) {
        // Joins through joinBytes of this class, so that a probe sees the events of the member.
        return TypedMembership.join(this, this, group, codec, listener);
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final Class<T> type) {
        return node.codecOf(type);
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final PayloadType<T> type) {
        return node.codecOf(type);
    }

    @Override
    public ActorSystem<?> system() {
        return system;
    }

    @Override
    @InternalApi
    public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name) {
        return spawn(behavior, name, Props.empty());
    }

    /** The same, on another dispatcher. */
    @InternalApi
    public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name, final Props props) {
        return system.systemActorOf(behavior, name + "-" + spawned.incrementAndGet(), props);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final ActorRef<MemberEvent> listener, final long windowBytes) {
        return node.joinBytes(group, watched(group, listener), windowBytes);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final MemberListener listener, final Executor executor, final long windowBytes) {
        return node.joinBytes(group, watched(group, listener), executor, windowBytes);
    }

    @Override
    public CompletionStage<ByteGroup> joinForProcess(
            final String group,
            final int processId,
            final MemberListener listener,
            final ActorRef<?> owner,
            final long windowBytes) {
        return node.joinForProcess(group, processId, watched(group, listener), owner, windowBytes);
    }

    @Override
    public CompletionStage<SortedMap<String, List<GroupMember>>> groups() {
        return node.groups();
    }

    @Override
    public CompletionStage<CpgCounters> groupCounters() {
        return node.groupCounters();
    }

    private MemberListener watched(final String group, final MemberListener listener) {
        return memberProbe
                .member(group)
                .map(probe -> (MemberListener) events -> {
                    events.forEach(probe);
                    listener.onEvents(events);
                })
                .orElse(listener);
    }

    /**
     * The listener itself, or, if the probe observes this group, an actor that passes each event to the probe first.
     */
    private ActorRef<MemberEvent> watched(final String group, final ActorRef<MemberEvent> listener) {
        return memberProbe
                .member(group)
                .map(probe -> spawn(WatchedListener.create(listener, probe), "totemic-watched"))
                .orElse(listener);
    }

    @Override
    @InternalApi
    public void watchMember(final GroupMember member, final Runnable action) {
        node.watchMember(member, action);
    }

    @Override
    public Quorum quorum() {
        return node.quorum();
    }

    @Override
    public Keys keys() {
        return node.keys();
    }

    /**
     * Changes the running cluster to what is under {@code totemic.cluster}, with the same keys as at the start. One
     * call on one node changes all: nodes, votes, quorum options, timers and limits. Either all members change at the
     * same place in the order of messages, or none does.
     *
     * <p>Settings that only a restart can change are refused, and so are changes of nodes and votes without quorum. If
     * the members have no quorum by the new nodelist, they are without it until more nodes have started. A node must be
     * stopped before it is removed. A node that starts later still starts with its own configuration, which should
     * therefore be changed too; it takes over the running one when it joins.
     *
     * <p>Nodes that were started from a {@code corosync.conf} by {@code totemic node} refuse: reload their files with
     * {@code corosync-cfgtool -R}. No future fails because of {@code config}.
     *
     * @param config the whole configuration, for example {@code ConfigFactory.load()} after its file was changed
     */
    public CompletionStage<ReloadResult> reload(final Config config) {
        final RunningSettings changeable = running;
        return changeable == null
                ? CompletableFuture.completedFuture(new ReloadResult.Refused(
                        List.of("this node was not started by an application: reload the files instead")))
                : changeable.reload(config);
    }

    @Override
    @InternalApi
    public CompletionStage<ReloadResult> reload() {
        return node.reload();
    }

    @Override
    @InternalApi
    public CompletionStage<NodeSettings> settings() {
        return node.settings();
    }

    @Override
    @InternalApi
    public CompletionStage<Done> reconfigure(final ClusterConfig next) {
        return node.reconfigure(next);
    }

    @Override
    @InternalApi
    public CompletionStage<String> refusalOf(final ClusterConfig next) {
        return node.refusalOf(next)
                .thenCombineAsync(
                        node.settings(),
                        (refusal, settings) -> refusal.isEmpty()
                                ? settings.addressRefusal(next)
                                        .map(reason -> "node " + self() + " " + reason)
                                        .orElse("")
                                : refusal,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
    }

    @Override
    public Replicas replicas() {
        return replicas;
    }

    @Override
    @InternalApi
    public NodeJournal journal() {
        return journal;
    }

    @Override
    @Deprecated
    public CompletionStage<Done> subscribeQuorum(final ActorRef<VoteQuorum.VerdictChanged> subscriber) {
        return node.quorum().subscribe(subscriber);
    }
}
