/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.DoNotImplement;
import io.totemic.lock.FencedLock;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A map of the cluster, as nodes and clients both have it. Reads and writes are linearizable, and the writes of one
 * thread are made in the order of its calls. {@link ReplicatedMap} has all guarantees. On a client, a write
 * that has failed as {@link Reason#UNKNOWN} can still be made after writes that are called later than that failure.
 *
 * <p>A call that depends on the former value or its version keeps the lifetime of the entry, and the fields that the
 * class of the values lacks. It is refused if it would lose such a field.
 *
 * <p>Safe from any thread. Every future completes, on a thread that may block. An operation that was not done fails
 * with {@link NotDoneException}.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
@DoNotImplement
public interface SharedMap<K, V> extends TransactionalMap<K, V>, Transactions, AutoCloseable {
    /** The entry under this key. */
    CompletionStage<Optional<Entry<V>>> get(K key);

    /** All entries at one moment between the call and its completion. */
    CompletionStage<Snapshot<K, V>> read();

    /**
     * The entries whose keys begin with this one, at one moment between the call and its completion. A client fetches
     * only these. They come in the order of {@link #readPage(Object, int)}.
     *
     * @throws IllegalArgumentException unless keys are strings
     */
    CompletionStage<Map<K, Entry<V>>> readPrefix(K prefix);

    /**
     * The first entries whose keys begin with this one, at one moment. Keys are ordered by their Unicode code points,
     * so "B" comes before "a", and "10" before "9". The cost follows the limit, and not the size of the map. With a
     * codec of your own for keys, the order is that of its bytes, and the call reads all keys.
     *
     * @param limit at least 1. A page with fewer entries is the last one
     * @throws IllegalArgumentException unless keys are strings
     */
    CompletionStage<SequencedMap<K, Entry<V>>> readPage(K prefix, int limit);

    /** The same for the entries after this key, which is usually the last one of the page before. It need not exist. */
    CompletionStage<SequencedMap<K, Entry<V>>> readPage(K prefix, K after, int limit);

    /**
     * How many keys begin with this one. No entry is fetched for that, unless the keys have a codec of your own.
     *
     * @throws IllegalArgumentException unless keys are strings
     */
    CompletionStage<Integer> countPrefix(K prefix);

    /** Writes an entry that remains until it is removed. Completes with its version. */
    CompletionStage<Place> put(K key, V value);

    /** Writes an entry with this lifetime. Completes with its version. */
    CompletionStage<Place> put(K key, V value, Lifetime lifetime);

    /** Writes an entry if there is none. Completes with the entry that is there; empty if this one was written. */
    CompletionStage<Optional<Entry<V>>> putIfAbsent(K key, V value);

    /** The same, with a lifetime for the new entry. */
    CompletionStage<Optional<Entry<V>>> putIfAbsent(K key, V value, Lifetime lifetime);

    /**
     * Replaces an entry that nobody has written since this version. Completes with the new version; empty if the entry
     * has another one, or was removed.
     */
    CompletionStage<Optional<Place>> replace(K key, Place version, V value);

    /**
     * Replaces the value by a function of it, which receives nothing if there is no entry. If others write the entry at
     * the same time, the function is called again with what they have written. Completes with the new entry. The
     * functions for one key run one after the other in this process, and those that wait together share one write.
     * Other writers give way to a function that keeps losing.
     *
     * <p>This is a transaction of one key, so a later write of the same thread may be made first.
     */
    CompletionStage<Entry<V>> update(K key, Function<Optional<V>, V> function);

    /** Like {@link #update}, with a lifetime for the entry if it is new. */
    CompletionStage<Entry<V>> updateKeepingTtl(K key, Lifetime ifNew, Function<Optional<V>, V> function);

    /**
     * Adds to the value of an entry, or to 0 if there is none, and completes with the sum. The replicas compute it, so
     * this costs as little as a put, however many callers compete. The values of the map must be of type {@link Long}.
     * The call is refused if the sum does not fit into one.
     */
    CompletionStage<Long> add(K key, long delta);

    /** Like {@link #add(Object, long)}, with a TTL for the entry if it is new. */
    CompletionStage<Long> add(K key, long delta, Lifetime ifNew);

    /** Removes an entry. Completes with whether there was one. */
    CompletionStage<Boolean> remove(K key);

    /** Removes an entry that nobody has written since this version. Completes with whether that was so. */
    CompletionStage<Boolean> remove(K key, Place version);

    /**
     * Removes all entries whose keys begin with this one, in one step. Completes with the revision of that step.
     *
     * @throws IllegalArgumentException unless keys are strings without a codec of your own
     */
    CompletionStage<Place> removePrefix(K prefix);

    /**
     * Makes all changes if all their conditions hold, otherwise none. Completes with the version of the new entries;
     * empty if a condition does not hold. It is refused if it changes a key twice under a condition.
     */
    CompletionStage<Optional<Place>> write(List<Write<K, V>> writes);

    /** Like {@link #write}, but tells the first key whose condition does not hold, and the entry under it. */
    CompletionStage<ReplicatedMap.WriteResult<K, V>> tryWrite(List<Write<K, V>> writes);

    /**
     * Like {@link #write}, but waits for the answer as the methods of {@link #asMap} do.
     *
     * @param timeout ends the call earlier than the timeout of the map
     * @throws NotDoneException if it was not done, or may not have been
     */
    Optional<Place> writeAndWait(List<Write<K, V>> writes, Duration timeout);

    /**
     * This map for the holder of a lock or an office. Once a later holder has read or written through such a view with
     * the same name, the map refuses the calls of this one. Making the view sends nothing.
     *
     * @param name of the fence, 1 to 1 024 bytes, to which a prefix applies as to the key of a lock. Use one name for
     *     each lock. If that is the key of the lock, the map removes the fence by itself when it has long been unused
     * @param token the fencing token of the grant
     * @throws IllegalArgumentException if the name is empty or too long, or the token is {@link Place#NONE}
     */
    FencedMap<K, V> fencedBy(String name, Place token);

    /**
     * The same for the grant that the current thread has, with the fence of {@link #asMap(FencedLock)}. Any thread may
     * use the result.
     *
     * @throws IllegalArgumentException if this is a read lock
     * @throws IllegalMonitorStateException if the thread has not taken the lock
     */
    FencedMap<K, V> fencedBy(FencedLock lock);

    /**
     * Forgets the highest token of this fence, so that earlier tokens may be accepted again. Until then, a fence counts
     * towards the size of the map as an entry does. A fence that is named after its lock needs no such call.
     */
    CompletionStage<?> removeFence(String name);

    /**
     * Calls the listener with the entry under this key, and again when that has changed. Calls come one at a time, on a
     * thread that may block, and only while the map serves. A slow listener skips to the latest entry.
     */
    Subscription watch(K key, Consumer<Optional<Entry<V>>> listener);

    /**
     * The same for each entry whose key begins with this one. The entry is empty if it was removed.
     *
     * @throws IllegalArgumentException unless keys are strings
     */
    Subscription watchPrefix(K prefix, BiConsumer<K, Optional<Entry<V>>> listener);

    /**
     * Keeps a copy of the entries whose keys begin with this one. After each call of the listener, the copy equals the
     * map at {@link Changes#place}. A write to several keys is never split, and a slow listener gets several writes as
     * one change. Calls come one at a time, on a thread that may block. The first one comes even if nothing has
     * changed. If the listener throws, it gets the same changes again together with the next ones.
     *
     * @param since the place of the last changes that the copy has, also from another process or node;
     *     {@link Place#NONE} begins with all entries
     * @throws IllegalArgumentException unless keys are strings
     */
    Subscription watchChanges(K prefix, Place since, Consumer<Changes<K, V>> listener);

    /**
     * This map as one of the JDK, whose methods wait for the cluster. Those for one key are linearizable; an iterator
     * shows one moment. They throw {@link NotDoneException}, with {@link Reason#UNKNOWN} if the thread is interrupted.
     * Only {@code put} and {@code putAll} end the lifetime of an entry.
     *
     * <p>Each call ends within the timeout of the map. It needs no thread for callbacks, and waits for room if too many
     * calls are pending. A value is decoded only where the caller receives it. If it cannot be read, the call throws
     * {@link io.totemic.UnreadableMessageException} and changes nothing, except that {@code put} replaces such a value
     * and returns null. A function that writes its own key gets an {@code IllegalStateException}.
     */
    ConcurrentMap<K, V> asMap();

    /**
     * Like {@link #asMap()}, for the threads that hold this lock. Each call carries the fencing token of its thread, so
     * a former holder changes nothing that a later one has read or written, however long it has paused. Make the view
     * once, and use it from any thread. Its first read under a grant costs a write too.
     *
     * <p>A call throws {@link io.totemic.lock.LockLostException} or {@link NotDoneException} if the lock was lost, and
     * {@code IllegalMonitorStateException} if its thread has not taken the lock. The view of a read lock throws
     * {@code UnsupportedOperationException} at any write.
     *
     * @throws IllegalArgumentException if the key of the lock has more than 1 024 bytes of UTF-8
     */
    ConcurrentMap<K, V> asMap(FencedLock lock);

    /**
     * Sets how large the map may grow. The limit is stored with the map, and counts on all nodes in place of
     * {@link MapSettings#withLimitBytes}. A map that is larger already loses nothing, and cannot grow.
     *
     * @param bytes at most 1 GiB; 0 removes the stored limit
     * @throws IllegalArgumentException if it is negative or too large
     */
    CompletionStage<Void> setLimitBytes(long bytes);

    /** Erases the map on all nodes, and closes it here; see {@link ReplicatedMap#destroy}. */
    CompletionStage<?> destroy();

    /** Whether this was closed or destroyed. */
    boolean isClosed();

    /**
     * Closes the map in this process. Its entries remain in the cluster.
     *
     * <p>A handle from a {@code Coordinator} closes only when each caller that has got it has closed it.
     */
    @Override
    void close();
}
