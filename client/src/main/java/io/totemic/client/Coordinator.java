/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.TotemicNode;
import io.totemic.annotation.DoNotImplement;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.Election;
import io.totemic.lock.FencedLock;
import io.totemic.lock.FencedReadWriteLock;
import io.totemic.lock.FencedSemaphore;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.SharedMap;
import io.totemic.map.SharedStore;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * The locks, elections, maps, queues and topics of a cluster. A service class that takes this interface runs on any
 * node and on a {@link TotemicClient} alike, and nodes and clients share what has the same name. Safe
 * from any thread.
 */
@DoNotImplement
public interface Coordinator extends AutoCloseable {
    /** What finds the coordinator of a node. */
    @InternalApi
    interface OfNodes {
        Coordinator of(TotemicNode node);
    }

    /**
     * The coordinator of a node, such as the {@code Totemic} of an actor system or a node of the test kit. It is the
     * same object each time. Closing it makes the node leave.
     */
    static Coordinator of(final TotemicNode node) {
        return node.services().engine(OfNodes.class).of(node);
    }

    /** The lock of this key, which a thread owns and may enter again. */
    FencedLock lock(String key);

    /** The same lock, with a read lock that any threads share. */
    FencedReadWriteLock readWriteLock(String key);

    /**
     * Requests the same lock without blocking, for a holder that is no thread. Completes with {@link Locks.Held} or
     * {@link Locks.NotHeld}, also after {@link #close}. Giving the future up withdraws the request. It fails, with
     * {@code IllegalStateException}, only if the cluster will never grant this lock to this client, as when its token
     * has no right to it.
     *
     * @param timeout how long to wait for other holders and for quorum; null to wait as long as necessary
     * @throws IllegalArgumentException if the key is empty or too long, or the timeout is negative
     */
    CompletionStage<Locks.Attempt> acquire(String key, Mode mode, Duration timeout);

    /**
     * The semaphore of this name. Give the same number of permits everywhere: while they differ, the greatest counts.
     *
     * @throws IllegalArgumentException unless it has 1 to 256 permits
     */
    FencedSemaphore semaphore(String name, int permits);

    /**
     * The durable map of this name. Later calls return the same object, until it is closed.
     *
     * @throws IllegalArgumentException if it is open with other types
     */
    <K, V> SharedMap<K, V> map(String name, Class<K> keys, Class<V> values);

    /**
     * The store of this name, whose maps one transaction can change together. Later calls return the same object, until
     * it is closed.
     *
     * @throws IllegalArgumentException if a map of this name is open
     */
    SharedStore store(String name);

    /**
     * The durable topic of this name, which retains up to 16 MiB unless it was given other bounds. Later calls
     * return the same object, until it is closed.
     *
     * @throws IllegalArgumentException if it is open with another type
     */
    <T> Topic<T> topic(String name, Class<T> values);

    /**
     * The work queue of this name. Later calls return the same object, until it is closed.
     *
     * @throws IllegalArgumentException if it is open with another type
     */
    <T> WorkQueue<T> queue(String name, Class<T> type);

    /** The election of this name, in which this process is a candidate from the first call on. */
    Election election(String name);

    /**
     * The same, with a listener.
     *
     * @throws IllegalStateException if this process is a candidate already
     */
    Election election(String name, LeaderElection.Listener listener);

    /** Whether calls can be served now: the answer to a readiness probe. */
    boolean isReady();

    /**
     * Gives up all locks and candidacies, waits for the pending writes while they make progress, and leaves the
     * cluster.
     *
     * @throws io.totemic.map.NotDoneException after all that, if any write was not confirmed and nobody has read its
     *     future
     */
    @Override
    void close();
}
