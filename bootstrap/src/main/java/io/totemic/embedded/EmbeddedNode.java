/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.annotation.InternalApi;
import io.totemic.client.Coordinator;
import io.totemic.lock.FencedLock;
import io.totemic.lock.FencedReadWriteLock;
import io.totemic.lock.FencedSemaphore;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedStore;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.topic.ReplicatedTopic;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletionStage;

/**
 * A running node with an actor system of its own.
 *
 * <pre>
 * try (EmbeddedNode node = EmbeddedNode.startAlone()) {
 *     node.map("visits", String.class, Long.class).asMap().merge("home", 1L, Long::sum);
 * }
 * </pre>
 *
 * <p>The node holds all maps, queues and topics of its cluster, whether or not its application uses them. The first
 * call for a name opens a handle, and later calls return the same object. Safe from any thread.
 */
public final class EmbeddedNode implements Coordinator, AutoCloseable {

    private final Totemic totemic;

    private final ExitHook exitHook;
    private final NodeCoordinator coordinator;

    EmbeddedNode(final Totemic totemic, final ExitHook exitHook) {
        this.totemic = totemic;
        this.exitHook = exitHook;
        coordinator = NodeCoordinator.of(totemic);
    }

    /**
     * Starts a cluster of one node, for a laptop or a test: on a free port of the loopback interface, with a random key
     * and a temporary state directory. Reads no configuration.
     *
     * @throws IllegalStateException if the JVM lacks a flag, which the message names
     */
    public static EmbeddedNode startAlone() {
        return startAlone(ConfigFactory.empty());
    }

    /** The same with further settings, which have the keys of {@code reference.conf}. */
    public static EmbeddedNode startAlone(final Config config) {
        return NodeBuilder.startAlone(config);
    }

    /** Begins the settings of a node of the cluster with this name. */
    public static NodeBuilder builder(final String clusterName) {
        return new NodeBuilder(clusterName);
    }

    @Override
    public FencedLock lock(final String key) {
        return coordinator.lock(key);
    }

    @Override
    public FencedReadWriteLock readWriteLock(final String key) {
        return coordinator.readWriteLock(key);
    }

    @Override
    public FencedSemaphore semaphore(final String name, final int permits) {
        return coordinator.semaphore(name, permits);
    }

    @Override
    public CompletionStage<Locks.Attempt> acquire(final String key, final Mode mode, final Duration timeout) {
        return coordinator.acquire(key, mode, timeout);
    }

    /** The lock table that all such nodes have. */
    public Locks locks() {
        return coordinator.locks();
    }

    /**
     * The durable map of this name. For other settings use
     * {@link ReplicatedMap#open} with {@link #totemic()}.
     *
     * @throws IllegalArgumentException if it is open with other types
     */
    @Override
    public <K, V> ReplicatedMap<K, V> map(final String name, final Class<K> keys, final Class<V> values) {
        return coordinator.map(name, keys, values);
    }

    @Override
    public SharedStore store(final String name) {
        return coordinator.store(name);
    }

    /**
     * The work queue of this name. For other settings use
     * {@link ReplicatedQueue#open} with {@link #totemic()}.
     *
     * @throws IllegalArgumentException if it is open with another type
     */
    @Override
    public <T> WorkQueue<T> queue(final String name, final Class<T> type) {
        return coordinator.queue(name, type);
    }

    /**
     * The durable topic of this name. For other settings use
     * {@link ReplicatedTopic#open} with {@link #totemic()}.
     *
     * @throws IllegalArgumentException if it is open with another type
     */
    @Override
    public <T> ReplicatedTopic<T> topic(final String name, final Class<T> values) {
        return coordinator.topic(name, values);
    }

    /** The election of this name, in which this node is a candidate from the first call on. */
    @Override
    public LeaderElection election(final String name) {
        return coordinator.election(name);
    }

    @Override
    public LeaderElection election(final String name, final LeaderElection.Listener listener) {
        return coordinator.election(name, listener);
    }

    /**
     * Takes a share of these workloads until the result is closed. Call this once on each node when it starts.
     *
     * @throws IllegalStateException if roles of this name are open on this node
     */
    public Roles roles(
            final String name,
            final Collection<String> workloads,
            final Redundancy redundancy,
            final Roles.Listener listener) {
        return Roles.open(totemic, name, workloads, redundancy, listener);
    }

    /** Whether the node has quorum and the state of all that is open: the answer to a readiness probe. */
    @Override
    public boolean isReady() {
        return coordinator.isReady();
    }

    /** The name or key in the cluster that this one stands for; see {@link NodeBuilder#prefix}. */
    @InternalApi
    public String resolve(final String name) {
        return coordinator.resolve(name);
    }

    /** The whole API. A name means the same there as here, also with a {@linkplain NodeBuilder#prefix prefix}. */
    public Totemic totemic() {
        return totemic;
    }

    /**
     * Keeps the node running while the JVM exits, until the result is run. For a framework that has a shutdown hook of
     * its own, and stops the users of the node first.
     */
    @InternalApi
    public Runnable holdDuringExit() {
        exitHook.hold();
        return exitHook::release;
    }

    /**
     * Hands over, leaves the cluster, and waits until the actor system has ended. The exit of the JVM does so too.
     * Holders lose their locks at once, and have {@code totemic.replicas.hand-over}, 20 s, to unlock them.
     * Pending writes are treated as {@link Coordinator#close} says.
     */
    @Override
    public void close() {
        totemic.system().terminate();
        totemic.system().getWhenTerminated().toCompletableFuture().join();
        Refusals.throwIfDropped(totemic.services().activities().writes());
    }
}
