/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.ReplicaDispatcher;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.WholeSteps;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.replicated.Patience;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A map that all nodes of a cluster share. Open it under the same name on each node:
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
 *       repeated, and not made again if it was made before.
 *   <li><b>{@link #get} and {@link #read}</b> are linearizable: they see every write that was answered before they were
 *       called, on whatever node. They take one or two rotations of the token, as a write does. Reads that come
 *       together on a node share one message.
 *   <li><b>{@link #local}</b> sends nothing and does not wait, but may be out of date: usually by a rotation of the
 *       token, and by any time on a node that was cut off. {@link Snapshot#isServing} is false there once the node has
 *       noticed it.
 *   <li><b>Watchers</b> see states in their order, and never a part of what was written together.
 * </ul>
 *
 * <p>All nodes keep all entries in memory, up to {@link MapSettings#withLimitBytes}. An operation that was not done
 * fails with {@link NotDoneException}, and its {@link Reason} says what that means. Safe from any thread; futures are
 * not completed if the node terminates first.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class ReplicatedMap<K, V> {

    /** Prefix of the group names of maps. */
    static final String GROUP_PREFIX = "totemic.map/";

    /** The messages of the map on each node, for clients that are actors. */
    public sealed interface Command<K, V> {}

    /** Makes all changes if all their conditions hold, otherwise none. */
    public record WriteAll<K, V>(List<Write<K, V>> writes, ActorRef<WriteReply<K, V>> replyTo)
            implements Command<K, V> {}

    /** Requests the map as it is after all writes that were answered before; as expensive as a write. */
    public record Read<K, V>(ActorRef<ReadReply<K, V>> replyTo) implements Command<K, V> {}

    /** Requests the map as this node knows it, which may be out of date. Answered at once. */
    public record ReadLocal<K, V>(ActorRef<Snapshot<K, V>> replyTo) implements Command<K, V> {}

    /** Notifies the watcher of the map and its changes until the watcher stops. */
    public record Watch<K, V>(ActorRef<Event<K, V>> watcher) implements Command<K, V> {}

    record CallWrite<K, V>(List<Write<K, V>> writes, Consumer<WriteReply<K, V>> client) implements Command<K, V> {}

    record CallRead<K, V>(Consumer<ReadReply<K, V>> client) implements Command<K, V> {}

    record Mirror<K, V>(AtomicReference<Snapshot<K, V>> latest) implements Command<K, V> {}

    record Viewed<K, V>(ReplicatedStateMachine.View<MapState> view) implements Command<K, V> {}

    record WriteAnswered<K, V>(long number, ReplicatedStateMachine.Answer<MapResult> answer) implements Command<K, V> {}

    record ReadAnswered<K, V>(long lastAsked, ReplicatedStateMachine.Answer<MapState> answer)
            implements Command<K, V> {}

    record ReadAgain<K, V>() implements Command<K, V> {}

    record ReadDue<K, V>(Patience.Due due) implements Command<K, V> {}

    record TickDue<K, V>(long number) implements Command<K, V> {}

    record TickAnswered<K, V>(boolean isCounted) implements Command<K, V> {}

    record WatcherEnded<K, V>(ActorRef<Event<K, V>> watcher) implements Command<K, V> {}

    /** The answer to {@link WriteAll}. */
    public sealed interface WriteReply<K, V> {}

    /**
     * All changes were made.
     *
     * @param version the version of all entries that were written
     */
    public record Written<K, V>(Place version) implements WriteReply<K, V> {}

    /**
     * Nothing was changed, because the condition for this key does not hold.
     *
     * @param current the entry under the key
     */
    public record Unmet<K, V>(K key, Optional<Entry<V>> current) implements WriteReply<K, V> {}

    /** The answer to {@link Read}: a {@link Snapshot}, or {@link NotDone}. */
    public sealed interface ReadReply<K, V> permits Snapshot, NotDone {}

    /** The operation was not done, or may not have been; see {@link Reason}. */
    public record NotDone<K, V>(Reason reason, String explanation) implements WriteReply<K, V>, ReadReply<K, V> {}

    /**
     * What a watcher receives: {@link Whole}, then {@link Changed} for each change. Whenever the map on this node stops
     * serving, {@link Suspended} follows, and after that {@link Whole} again.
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

    private final ActorRef<Command<K, V>> actor;
    private final AtomicReference<Snapshot<K, V>> latest;

    private ReplicatedMap(final ActorRef<Command<K, V>> actor, final Snapshot<K, V> first) {
        this.actor = actor;
        latest = new AtomicReference<>(first);
        actor.tell(new Mirror<>(latest));
    }

    /** Opens the map of this name on this node. Open it once, and on each node. */
    public static <K, V> ReplicatedMap<K, V> open(
            final Totemic totemic, final String name, final MapSettings<K, V> settings) {
        totemic.replicas().expect(GROUP_PREFIX + name);
        // Callbacks may wait for the map, so they must not run on its threads.
        final Behavior<Command<K, V>> map =
                create(totemic, name, settings, context -> context.getSystem().executionContext());
        return of(totemic.spawn(map, "totemic-map", ReplicaDispatcher.PROPS));
    }

    /** The map of a node as an actor. Spawn one on each node, under the same name. */
    public static <K, V> Behavior<Command<K, V>> create(
            final TotemicNode node, final String name, final MapSettings<K, V> settings) {
        return create(node, name, settings, ActorContext::getExecutionContext);
    }

    private static <K, V> Behavior<Command<K, V>> create(
            final TotemicNode node,
            final String name,
            final MapSettings<K, V> settings,
            final Function<ActorContext<Command<K, V>>, Executor> callbacks) {
        return WholeSteps.only(Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new MapActor<>(context, timers, node, name, settings, callbacks.apply(context)))));
    }

    /** The methods of a map for an actor that was spawned with {@link #create}. Keep it as long as the actor. */
    public static <K, V> ReplicatedMap<K, V> of(final ActorRef<Command<K, V>> actor) {
        return new ReplicatedMap<>(actor, Snapshot.nothing());
    }

    /** The actor, for {@link Command}s. */
    public ActorRef<Command<K, V>> actor() {
        return actor;
    }

    /** The entry under this key. */
    public CompletionStage<Optional<Entry<V>>> get(final K key) {
        return read().thenApply(map -> map.get(key));
    }

    /** All entries at one moment between the call and its completion. */
    public CompletionStage<Snapshot<K, V>> read() {
        final CompletableFuture<ReadReply<K, V>> reply = new CompletableFuture<>();
        actor.tell(new CallRead<>(reply::complete));
        return reply.thenApply(read -> {
            if (read instanceof NotDone<K, V> notDone) {
                throw new NotDoneException(notDone.reason(), notDone.explanation());
            }
            return (Snapshot<K, V>) read;
        });
    }

    /** The map as this node knows it, which may be out of date. Empty and not serving until the node knows it. */
    public Snapshot<K, V> local() {
        return latest.get();
    }

    /** Writes an entry that remains until it is removed. Completes with its version. */
    public CompletionStage<Place> put(final K key, final V value) {
        return put(key, value, Lifetime.FOR_EVER);
    }

    /** Writes an entry with this lifetime. Completes with its version. */
    public CompletionStage<Place> put(final K key, final V value, final Lifetime lifetime) {
        return write(List.of(Write.put(key, value).lasting(lifetime))).thenApply(Optional::orElseThrow);
    }

    /** Writes an entry if there is none. Completes with the entry that is there; empty if this one was written. */
    public CompletionStage<Optional<Entry<V>>> putIfAbsent(final K key, final V value) {
        return putIfAbsent(key, value, Lifetime.FOR_EVER);
    }

    /** The same, with a lifetime for the new entry. */
    public CompletionStage<Optional<Entry<V>>> putIfAbsent(final K key, final V value, final Lifetime lifetime) {
        return call(List.of(Write.put(key, value).ifAbsent().lasting(lifetime)))
                .thenApply(reply -> reply instanceof Unmet<K, V> unmet ? unmet.current() : Optional.empty());
    }

    /**
     * Replaces an entry that nobody has written since this version. Completes with the new version; empty if the entry
     * has another one, or was removed.
     */
    public CompletionStage<Optional<Place>> replace(final K key, final Place version, final V value) {
        return write(List.of(Write.put(key, value).ifVersion(version)));
    }

    /**
     * Replaces the value by a function of it, which receives nothing if there is no entry. If others write the entry at
     * the same time, the function is called again with what they have written. Completes with the new entry.
     */
    public CompletionStage<Entry<V>> update(final K key, final Function<Optional<V>, V> function) {
        return get(key).thenCompose(entry -> update(key, function, entry));
    }

    private CompletionStage<Entry<V>> update(
            final K key, final Function<Optional<V>, V> function, final Optional<Entry<V>> current) {
        final V value = function.apply(current.map(Entry::value));
        final Write<K, V> put = Write.put(key, value);
        return call(List.of(current.map(entry -> put.ifVersion(entry.version())).orElseGet(put::ifAbsent)))
                .thenCompose(reply -> reply instanceof Written<K, V> written
                        ? CompletableFuture.completedFuture(new Entry<>(value, written.version()))
                        : update(key, function, ((Unmet<K, V>) reply).current()));
    }

    /** Removes an entry. Completes with whether there was one. */
    public CompletionStage<Boolean> remove(final K key) {
        return write(List.of(Write.<K, V>remove(key).ifPresent())).thenApply(Optional::isPresent);
    }

    /** Removes an entry that nobody has written since this version. Completes with whether that was so. */
    public CompletionStage<Boolean> remove(final K key, final Place version) {
        return write(List.of(Write.<K, V>remove(key).ifVersion(version))).thenApply(Optional::isPresent);
    }

    /**
     * Makes all changes if all their conditions hold, otherwise none. Completes with the version of the new entries;
     * empty if a condition does not hold.
     */
    public CompletionStage<Optional<Place>> write(final List<Write<K, V>> writes) {
        return call(writes)
                .thenApply(reply ->
                        reply instanceof Written<K, V> written ? Optional.of(written.version()) : Optional.empty());
    }

    /** Notifies the watcher of the map and its changes until the watcher stops. */
    public void watch(final ActorRef<Event<K, V>> watcher) {
        actor.tell(new Watch<>(watcher));
    }

    private CompletionStage<WriteReply<K, V>> call(final List<Write<K, V>> writes) {
        final CompletableFuture<WriteReply<K, V>> reply = new CompletableFuture<>();
        actor.tell(new CallWrite<>(List.copyOf(writes), reply::complete));
        return reply.thenApply(written -> {
            if (written instanceof NotDone<K, V> notDone) {
                throw new NotDoneException(notDone.reason(), notDone.explanation());
            }
            return written;
        });
    }
}
