/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import io.totemic.NamePrefix;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.client.Coordinator;
import io.totemic.client.Handles;
import io.totemic.keeper.Keeper;
import io.totemic.lock.FencedLock;
import io.totemic.lock.FencedReadWriteLock;
import io.totemic.lock.FencedSemaphore;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.lock.Semaphores;
import io.totemic.map.MapSettings;
import io.totemic.map.MapStore;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedStore;
import io.totemic.map.TypedStore;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.spi.ApplicationStart;
import io.totemic.spi.NodeServices;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TopicStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The {@link Coordinator} of a node of an application, however that was started. */
@InternalApi
public final class NodeCoordinator implements Coordinator {

    static final String KEEP = "totemic.replicas.keep";

    private final TotemicNode totemic;
    private final NamePrefix prefix;
    private final Locks locks;
    private final Semaphores semaphores;
    private final Handles handles = new Handles();
    private final Map<String, LeaderElection> elections = new HashMap<>();

    /** Makes each node of an application open its coordinator when it starts. Named in {@code reference.conf}. */
    public static final class Starter implements ApplicationStart, Coordinator.OfNodes {
        @Override
        public void onStart(final TotemicNode node) {
            final var _ = of(node);
        }

        @Override
        public Coordinator of(final TotemicNode node) {
            return NodeCoordinator.of(node);
        }
    }

    /** The first call opens the lock table that all such nodes have, and lets the node keep the cluster's states. */
    public static NodeCoordinator of(final TotemicNode node) {
        return NodeServices.of(node).resources().only(NodeCoordinator.class, () -> new NodeCoordinator(node));
    }

    private NodeCoordinator(final TotemicNode totemic) {
        this.totemic = totemic;
        final NodeServices services = NodeServices.of(totemic);
        prefix = services.prefix();
        if (services.config().getBoolean(KEEP)) {
            Keeper.startBesideApplication(totemic);
        }
        locks = Locks.open(totemic, LockEngine.DEFAULT_TABLE);
        semaphores = new Semaphores(new Semaphores.Host(
                (key, timeout) -> locks.acquire(key, Mode.EXCLUSIVE, timeout), services.callbacks(), services::after));
    }

    @Override
    public FencedLock lock(final String key) {
        return locks.readWriteLock(key).writeLock();
    }

    @Override
    public FencedReadWriteLock readWriteLock(final String key) {
        return locks.readWriteLock(key);
    }

    @Override
    public FencedSemaphore semaphore(final String name, final int permits) {
        return semaphores.open(name, permits);
    }

    @Override
    public CompletionStage<Locks.Attempt> acquire(final String key, final Mode mode, final Duration timeout) {
        return locks.acquire(key, mode, timeout);
    }

    String resolve(final String name) {
        return prefix.resolve(name);
    }

    Locks locks() {
        return locks;
    }

    @Override
    public <K, V> ReplicatedMap<K, V> map(final String given, final Class<K> keys, final Class<V> values) {
        final String name = resolve(given);
        final Supplier<ReplicatedMap<K, V>> opener =
                () -> ReplicatedMap.open(totemic, given, MapSettings.of(keys, values));
        return handles.open(MapStore.KIND, name, List.of(keys, values), ReplicatedMap::isClosed, opener);
    }

    @Override
    public SharedStore store(final String given) {
        final Supplier<SharedStore> opener =
                () -> new TypedStore(ReplicatedMap.open(totemic, given, MapSettings.ofStore()), totemic::codecOf);
        return handles.open(MapStore.KIND, resolve(given), List.of(SharedStore.class), SharedStore::isClosed, opener);
    }

    @Override
    public <T> WorkQueue<T> queue(final String given, final Class<T> type) {
        final String name = resolve(given);
        final Supplier<WorkQueue<T>> opener = () -> ReplicatedQueue.open(totemic, given, QueueSettings.of(type));
        return handles.open(QueueStore.KIND, name, List.of(type), WorkQueue::isClosed, opener);
    }

    @Override
    public <T> ReplicatedTopic<T> topic(final String given, final Class<T> values) {
        final String name = resolve(given);
        final Supplier<ReplicatedTopic<T>> opener =
                () -> ReplicatedTopic.open(totemic, given, TopicSettings.of(values));
        return handles.open(TopicStore.KIND, name, List.of(values), ReplicatedTopic::isClosed, opener);
    }

    @Override
    public synchronized LeaderElection election(final String given) {
        final String name = resolve(given);
        elections.values().removeIf(LeaderElection::isClosed);
        return elections.computeIfAbsent(name, same -> LeaderElection.open(totemic, given));
    }

    @Override
    public synchronized LeaderElection election(final String given, final LeaderElection.Listener listener) {
        final String name = resolve(given);
        elections.values().removeIf(LeaderElection::isClosed);
        if (elections.containsKey(name)) {
            throw new IllegalStateException("this node stands in the election " + name + " already: close that first");
        }
        elections.put(name, LeaderElection.open(totemic, given, listener));
        return elections.get(name);
    }

    @Override
    public boolean isReady() {
        return !NodeServices.of(totemic).users().isLeaving()
                && totemic.replicas().areServing();
    }

    @Override
    public void close() {
        totemic.leave().toCompletableFuture().join();
        Refusals.throwIfDropped(totemic.services().activities().writes());
    }
}
