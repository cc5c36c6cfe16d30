/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Reply;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.group.CpgCounters;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.ExtensionSetup;

/**
 * The Totemic node of an actor system.
 *
 * <pre>{@code
 * Totemic totemic = Totemic.get(system);
 * totemic.start()
 *     .thenCompose(done -> totemic.join("orders", Order.class, listener))
 *     .thenCompose(group -> group.multicast(new Order(4711)));
 * }</pre>
 *
 * <p>An actor system has one node, which is started once. Safe from any thread; no future is completed on the ring
 * loop.
 */
public final class Totemic implements Extension, TotemicNode {

    /** The id of the extension. */
    public static final class Id extends ExtensionId<Totemic> {

        /** The jar of the node names its class here, because this jar does not depend on it. */
        private static final String NODE = "totemic-node";

        private static final Id INSTANCE = new Id();

        @Override
        public Totemic createExtension(final ActorSystem<?> system) {
            final Config config = system.settings().config();
            if (!config.hasPath(NODE)) {
                throw new IllegalStateException("this actor system cannot have a node: it needs all of"
                        + " io.totemic:totemic-bootstrap, and a shaded jar must merge the files reference.conf");
            }
            try {
                return new Totemic(
                        system,
                        Class.forName(config.getString(NODE))
                                .asSubclass(NodeLifecycle.class)
                                .getConstructor(ActorSystem.class)
                                .newInstance(system));
            } catch (final InvocationTargetException e) {
                throw Reply.rethrown(e.getCause());
            } catch (final ReflectiveOperationException e) {
                throw new LinkageError(NODE + " names no node; remove it from your configuration", e);
            }
        }
    }

    /**
     * Registers a node that is already running as the Totemic of an actor system that is being created.
     * {@link Totemic#get} then returns that node, and {@link Totemic#start} starts nothing: its future completes when
     * that node has started.
     */
    @InternalApi
    public static final class Setup extends ExtensionSetup<Totemic> {
        public Setup(final Function<ActorSystem<?>, NodeLifecycle> running) {
            super(Id.INSTANCE, system -> new Totemic(system, running.apply(system)));
        }
    }

    private final ActorSystem<?> system;
    private final NodeLifecycle lifecycle;
    private final TotemicNode node;

    private Totemic(final ActorSystem<?> system, final NodeLifecycle lifecycle) {
        this.system = system;
        this.lifecycle = lifecycle;
        node = lifecycle.node();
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
        return lifecycle.start();
    }

    /**
     * Starts the node. Completes when its link is up, which is before a ring is formed.
     *
     * <p>Fails with {@code io.totemic.config.ConfigException} if frames are to be encrypted and the key cannot be read,
     * with {@code PortTakenException} if the port of the node is in use, with {@code UncheckedIOException} if its state
     * directory cannot be used, with {@code IllegalArgumentException} if the node is not in the nodelist, and with
     * {@code IllegalStateException} if the node was started before, or has no state directory.
     */
    public CompletionStage<Done> start(final TotemicSettings settings) {
        return lifecycle.start(settings);
    }

    /** Whether the node runs. Requests to a node that does not run are answered later, or never. */
    boolean isStarted() {
        return lifecycle.isStarted();
    }

    @Override
    public NodeId self() {
        return node.self();
    }

    /** Also called by {@code CoordinatedShutdown}. */
    @Override
    public CompletionStage<Done> leave() {
        return lifecycle.leave();
    }

    @Override
    public CompletionStage<Done> whenTerminated() {
        return node.whenTerminated();
    }

    @Override
    public CompletionStage<Duration> membershipTimeout() {
        return node.membershipTimeout();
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
            final String group, final Class<T> type, final ActorRef<GroupEvent<T>> listener) {
        return node.join(group, type, listener);
    }

    @Override
    public <T> CompletionStage<Group<T>> join(
            final String group, final PayloadCodec<T> codec, final ActorRef<GroupEvent<T>> listener) {
        return join(group, codec, listener, Function.identity());
    }

    @Override
    public <T, M> CompletionStage<Group<T>> join(
            final String group,
            final PayloadCodec<T> codec,
            final ActorRef<M> listener,
            final Function<GroupEvent<T>, M> wrap) {
        return node.join(group, codec, listener, wrap);
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final Class<T> type) {
        return node.codecOf(type);
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final PayloadType<T> type) {
        return node.codecOf(type);
    }

    /** The actor system of this node. */
    public ActorSystem<?> system() {
        return system;
    }

    /** Spawns an actor that lives as long as the actor system. A number is added to its name. */
    public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name) {
        return node.services().spawn(behavior, name);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final ActorRef<MemberEvent> listener, final long windowBytes) {
        return node.joinBytes(group, lifecycle.watched(group, listener), windowBytes);
    }

    @Override
    public CompletionStage<ByteGroup> joinBytes(
            final String group, final MemberListener listener, final Executor executor, final long windowBytes) {
        return node.joinBytes(group, lifecycle.watched(group, listener), executor, windowBytes);
    }

    @Override
    public CompletionStage<ByteGroup> joinForProcess(
            final String group,
            final int processId,
            final MemberListener listener,
            final ActorRef<?> owner,
            final long windowBytes) {
        return node.joinForProcess(group, processId, lifecycle.watched(group, listener), owner, windowBytes);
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
    public Quorum quorum() {
        return node.quorum();
    }

    @Override
    public Keys keys() {
        return node.keys();
    }

    /**
     * Changes the keys of the running cluster that are given under {@code totemic.cluster}. The others stay as they
     * are, and null restores a default. One call on one node changes all: nodes, votes, quorum options, timers and
     * limits. Either all members change at the same place in the order of messages, or none does.
     *
     * <p>Settings that only a restart can change are refused, and so are changes of nodes and votes without quorum. If
     * the members have no quorum by the new nodelist, they are without it until more nodes have started. A node must be
     * stopped before it is removed. A node that starts later still starts with its own configuration, which should
     * therefore be changed too; it takes over the running one when it joins.
     *
     * <p>Nodes that were started from a {@code corosync.conf} by {@code totemic node} refuse: reload their files with
     * {@code corosync-cfgtool -R}. No future fails because of {@code config}.
     *
     * @param config what changes, or the whole configuration
     */
    public CompletionStage<ReloadResult> reload(final Config config) {
        return lifecycle.reload(config);
    }

    @Override
    public Replicas replicas() {
        return node.replicas();
    }

    @Override
    @InternalApi
    public Services services() {
        return node.services();
    }

    @InternalApi
    public NodeLifecycle lifecycle() {
        return lifecycle;
    }
}
