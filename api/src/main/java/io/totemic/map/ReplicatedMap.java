/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.NamePrefix;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/**
 * A map that all nodes of a cluster share. Open it under the same name on each node that uses it:
 *
 * <pre>
 * ReplicatedMap&lt;String, Integer&gt; limits =
 *         ReplicatedMap.open(totemic, "limits", MapSettings.of(String.class, Integer.class));
 * limits.put("requests", 100).thenAccept(version -&gt; ...);
 * </pre>
 *
 * <p>Guarantees, under the conditions of {@link ReplicatedStateMachine}:
 *
 * <ul>
 *   <li><b>Writes</b> are made in one order on all nodes, each once, and only with quorum. A write that was answered is
 *       part of every map that any node serves from then on. A write that is interrupted by a change of the ring is
 *       repeated, and not made again if it was made before. Writes of one thread are made in the order of its calls,
 *       with keys and values as they were at the call. A write is not repeated after a lock has been lost that
 *       this node held at the call; see also {@link #fencedBy}.
 *   <li><b>{@link #get} and {@link #read}</b> are linearizable: they see every write that was answered before they were
 *       called, on whatever node. They take one or two rotations of the token, as a write does. Reads that come
 *       together on a node share one message. See also {@link MapSettings#withLeasedReads}.
 *   <li><b>{@link #local}</b> sends nothing and does not wait, but may be out of date: usually by a rotation of the
 *       token, and by any time on a node that was cut off. {@link Snapshot#isServing} is false there once the node has
 *       noticed it.
 *   <li><b>Watchers</b> see states in their order, and never a part of what was written together.
 * </ul>
 *
 * <p>All nodes keep all entries in memory, up to {@link MapSettings#withLimitBytes}. An operation that was not done
 * fails with {@link NotDoneException}, and its {@link Reason} says what that means. At most 32 768 calls or 16 MiB are
 * pending; further futures fail at once, and the methods of {@link #asMap} wait.
 *
 * <p>Safe from any thread. Every future completes, on a thread that may block. One that is cancelled or timed out
 * withdraws its write, unless that has been sent.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class ReplicatedMap<K, V> extends TypedMap<K, V> implements SharedMap<K, V>, AutoCloseable {

    /** The messages of the map on each node, for clients that are actors. */
    public sealed interface Command<K, V> permits WriteAll, Transact, Read, ReadLocal, Watch, Internal {}

    /** The messages that the actor receives from its own parts and from its node. */
    @InternalApi
    public non-sealed interface Internal<K, V> extends Command<K, V> {}

    /** Makes all changes if all their conditions hold, otherwise none. */
    public record WriteAll<K, V>(List<Write<K, V>> writes, ActorRef<WriteReply<K, V>> replyTo)
            implements Command<K, V> {
        public WriteAll {
            writes = List.copyOf(writes);
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Runs a {@linkplain Transactions#transact transaction}. The function gets this map too, and runs on a thread for
     * callbacks, so it must not touch the state of an actor. The reply has its result, which must not be null, or what
     * the call has failed with.
     */
    public record Transact<K, V, T>(
            BiFunction<Transaction, TransactionalMap<K, V>, T> function, ActorRef<StatusReply<T>> replyTo)
            implements Command<K, V> {
        public Transact {
            Objects.requireNonNull(function, "function");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /** Requests the map as it is after all writes that were answered before; as expensive as a write. */
    public record Read<K, V>(ActorRef<ReadReply<K, V>> replyTo) implements Command<K, V> {}

    /** Requests the map as this node knows it, which may be out of date. Answered at once. */
    public record ReadLocal<K, V>(ActorRef<Snapshot<K, V>> replyTo) implements Command<K, V> {}

    /** Notifies the watcher of the map and its changes until the watcher stops. */
    public record Watch<K, V>(ActorRef<Event<K, V>> watcher) implements Command<K, V> {
        public Watch {
            Objects.requireNonNull(watcher, "watcher");
        }
    }

    /** The answer to {@link WriteAll}. */
    public sealed interface WriteReply<K, V> {}

    /** What the replicas have made of a write. */
    public sealed interface WriteResult<K, V> extends WriteReply<K, V> {}

    /**
     * All changes were made.
     *
     * @param version the version of all entries that were written
     */
    public record Written<K, V>(Place version) implements WriteResult<K, V> {}

    /**
     * Nothing was changed, because the condition for this key does not hold.
     *
     * @param current the entry under the key
     */
    public record Unmet<K, V>(K key, Optional<Entry<V>> current) implements WriteResult<K, V> {}

    /** The answer to {@link Read}: a {@link Snapshot}, or {@link NotDone}. */
    public sealed interface ReadReply<K, V> permits Snapshot, NotDone {}

    /** The operation was not done, or may not have been; see {@link Reason}. */
    public record NotDone<K, V>(Reason reason, String explanation) implements WriteReply<K, V>, ReadReply<K, V> {}

    /**
     * What a watcher receives: {@link Whole}, then {@link Changed} for each change. Whenever the map on this node stops
     * serving, {@link Suspended} follows, and after that {@link Whole} again. At most 32 events wait in its mailbox;
     * what happens while it is that far behind becomes one event.
     */
    public sealed interface Event<K, V> {}

    /** The map at the beginning, or after an interruption in which any entry may have changed. */
    public record Whole<K, V>(Snapshot<K, V> map) implements Event<K, V> {}

    /**
     * Entries were written or removed. Changes that come together are reported as one.
     *
     * @param keys the keys of these entries
     * @param map the map after the changes
     */
    public record Changed<K, V>(Set<K> keys, Snapshot<K, V> map) implements Event<K, V> {}

    /**
     * From now on others may change the map without notice, because the ring changes or has lost quorum. Most often
     * this is over within a second.
     */
    public record Suspended<K, V>() implements Event<K, V> {}

    private final MapEngine.LocalStore<K, V> replica;

    @InternalApi
    public ReplicatedMap(
            final String name,
            final MapEngine.LocalStore<K, V> store,
            final Activities activities,
            final NamePrefix prefix) {
        super(name, store, activities, prefix);
        replica = store;
    }

    /**
     * Opens the map of this name on this node, once. All nodes that keep states follow by themselves.
     *
     * @throws IllegalArgumentException if the name has more than 116 bytes
     * @throws IllegalStateException if the map is durable, and is open on this node already
     */
    public static <K, V> ReplicatedMap<K, V> open(
            final Totemic totemic, final String name, final MapSettings<K, V> settings) {
        return open((TotemicNode) totemic, name, settings);
    }

    /** The same on any node, such as one of the test kit. */
    public static <K, V> ReplicatedMap<K, V> open(
            final TotemicNode totemic, final String name, final MapSettings<K, V> settings) {
        final TotemicNode.Services services = totemic.services();
        final String inCluster = services.resolve(MapStore.KIND::groupOf, name);
        final var store = MapEngine.of(totemic).open(totemic, inCluster, settings.on(totemic));
        return new ReplicatedMap<>(inCluster, store, services.activities(), services.prefix());
    }

    /** The actor of a map without a handle, for tests that supervise it. Applications call {@link #open}. */
    @InternalApi
    public static <K, V> Behavior<Command<K, V>> create(
            final TotemicNode node, final String name, final MapSettings<K, V> settings) {
        return MapEngine.of(node)
                .create(node, node.services().resolve(MapStore.KIND::groupOf, name), settings.on(node));
    }

    /** The actor, for {@link Command}s. */
    public ActorRef<Command<K, V>> actor() {
        return replica.actor();
    }

    /** The map as this node knows it, which may be out of date. Empty and not serving until the node knows it. */
    public Snapshot<K, V> local() {
        return replica.latest();
    }

    /** The {@code put} of {@link #asMap} without a waiting thread, for simulations. Empty if there was no entry. */
    @InternalApi
    public CompletionStage<Optional<V>> getAndPut(final K key, final V value) {
        final List<Write<K, V>> writes = List.of(Write.put(key, value));
        return send(
                known -> known.encode(writes).wantingFormer(),
                result -> Optional.ofNullable(store.codec().formerValue(BlockingCall.formerOf(result))));
    }

    /** Notifies the watcher of the map and its changes until the watcher stops. */
    public void watch(final ActorRef<Event<K, V>> watcher) {
        actor().tell(new Watch<>(watcher));
    }

    /**
     * Closes the map on this node; its entries remain on the others, and on disk. New calls fail at once, and pending
     * ones after a second at most. Completes when the replica has handed over, as on a leaving node, and has stopped.
     */
    public CompletionStage<Done> closeAsync() {
        close();
        // Other callers may still hold this handle.
        return isClosed() ? replica.whenStopped() : CompletableFuture.completedStage(Done.getInstance());
    }

    /**
     * Erases the map on all nodes, with its files, and closes it there. A map that is opened under its name afterwards
     * is a new one. Completes when each node has confirmed that its files are gone, so a power failure cannot undo it.
     *
     * <p>Fails with {@link Reason#NOT_READY}, and changes nothing, unless all nodes are up and have the map open within
     * the patience. Fails with {@link Reason#UNKNOWN} if a node does not confirm; then open the map on all nodes, and
     * call this again.
     */
    @Override
    public CompletionStage<Done> destroy() {
        return super.destroy().thenApply(erased -> Done.getInstance());
    }
}
