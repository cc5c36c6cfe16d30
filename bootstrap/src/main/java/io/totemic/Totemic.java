/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.annotation.InternalApi;
import io.totemic.calls.ApplicationSide;
import io.totemic.config.ClusterConfig;
import io.totemic.cpg.core.CpgCounters;
import io.totemic.journal.NodeJournal;
import io.totemic.node.NodeGuardian;
import io.totemic.node.NodeSettings;
import io.totemic.node.NodeStarter;
import io.totemic.node.TypedMembership;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import io.totemic.quorum.VoteQuorum;
import io.totemic.totem.link.Links;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.ReloadResult;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.ExtensionSetup;
import org.apache.pekko.actor.typed.Props;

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
    private final NodeStarter starter;
    private final TotemicNode node;
    private final AtomicInteger spawned = new AtomicInteger();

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
        starter = new NodeStarter(this, given, protocolActors, terminated, replicas);
        node = starter.node();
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
        return starter.start();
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
        return starter.start(settings, ConfigFactory.empty());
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
        return starter.startInstrumented(settings, around, probe, ConfigurationFile.NONE);
    }

    /** The configuration with which the node is started; completes when the start begins. */
    @InternalApi
    public CompletionStage<ClusterConfig> startedWith() {
        return starter.startedWith();
    }

    /** Whether the node runs. Requests to a node that does not run are answered later, or never. */
    boolean isStarted() {
        return starter.isStarted();
    }

    @Override
    public NodeId self() {
        return starter.self();
    }

    /** Also called by {@code CoordinatedShutdown}. */
    @Override
    public CompletionStage<Done> leave() {
        return starter.leave();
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

    @Override
    @InternalApi
    public Executor callbacks() {
        return node.callbacks();
    }

    @Override
    @InternalApi
    public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name, final Props props) {
        return system.systemActorOf(behavior, name + "-" + spawned.incrementAndGet(), props);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final ActorRef<MemberEvent> listener, final long windowBytes) {
        return node.joinBytes(group, starter.watched(group, listener), windowBytes);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final MemberListener listener, final Executor executor, final long windowBytes) {
        return node.joinBytes(group, starter.watched(group, listener), executor, windowBytes);
    }

    @Override
    public CompletionStage<ByteGroup> joinForProcess(
            final String group,
            final int processId,
            final MemberListener listener,
            final ActorRef<?> owner,
            final long windowBytes) {
        return node.joinForProcess(group, processId, starter.watched(group, listener), owner, windowBytes);
    }

    @Override
    public CompletionStage<SortedMap<String, List<GroupMember>>> groups() {
        return node.groups();
    }

    @Override
    public CompletionStage<CpgCounters> groupCounters() {
        return node.groupCounters();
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
        return starter.reload(config);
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
        return starter.refusalOf(next);
    }

    @Override
    public Replicas replicas() {
        return node.replicas();
    }

    @Override
    @InternalApi
    public NodeJournal journal() {
        return starter.journal();
    }

    @Override
    @Deprecated
    public CompletionStage<Done> subscribeQuorum(final ActorRef<VoteQuorum.VerdictChanged> subscriber) {
        return node.quorum().subscribe(subscriber);
    }

    /** For tools that start the node with probes. */
    @InternalApi
    public NodeStarter starter() {
        return starter;
    }
}
