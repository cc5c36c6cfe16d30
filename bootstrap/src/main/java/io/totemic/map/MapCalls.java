/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.calls.PendingCalls;
import io.totemic.calls.Reply;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.Unmet;
import io.totemic.map.ReplicatedMap.WriteReply;
import io.totemic.map.ReplicatedMap.Written;
import io.totemic.replicated.Observation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The calls of one {@link ReplicatedMap} on their way to its actor and back. Safe from any thread. */
final class MapCalls<K, V> {
    static final String STOPPED = "the map has stopped";
    static final String CLOSED = "the map is closed";

    private record Leased<K, V>(Snapshot<K, V> map, BooleanSupplier isLatest) {}

    private final ActorRef<ReplicatedMap.Command<K, V>> actor;
    private final PendingCalls pending = new PendingCalls();
    private final Runnable onClose;
    private final List<EntryListener<K, V>> listeners = new CopyOnWriteArrayList<>();
    private volatile MapEvents.Seen<K, V> latest = new MapEvents.Seen<>(Snapshot.nothing(), 0);

    /** The answer to the last leased read; null if the map has changed since. */
    private volatile Leased<K, V> leased;

    /** Null while only the actor knows it. */
    private volatile EntryCodec<K, V> codec;

    MapCalls(final ActorRef<ReplicatedMap.Command<K, V>> actor, final EntryCodec<K, V> codec, final Runnable onClose) {
        this.onClose = onClose;
        this.actor = actor;
        this.codec = codec;
    }

    void onAttached(final EntryCodec<K, V> ofActor, final Executor callbacks, final Executor answers) {
        codec = ofActor;
        pending.callBackOn(callbacks, answers);
    }

    void serveReadsFrom(final Snapshot<K, V> map, final BooleanSupplier isLatest) {
        leased = new Leased<>(map, isLatest);
    }

    void show(final Snapshot<K, V> now) {
        leased = null;
        latest = latest.next(now);
        listeners.forEach(EntryListener::onChange);
    }

    MapEvents.Seen<K, V> seen() {
        return latest;
    }

    Subscription listen(final EntryListener.Step<K, V> step) {
        final EntryListener<K, V> listener = new EntryListener<>(this, step);
        listeners.add(listener);
        if (latest.map().isServing()) {
            listener.onChange();
        }
        return listener;
    }

    void remove(final EntryListener<K, V> listener) {
        listeners.remove(listener);
    }

    /** The key as it is now. */
    Supplier<EntryCodec.Key> encoded(final K key) {
        if (codec == null) {
            return () -> codec.key(key);
        }
        final EntryCodec.Key encoded = codec.key(key);
        return () -> encoded;
    }

    Snapshot<K, V> latest() {
        return pending.isRefusing() ? latest.map().suspended() : latest.map();
    }

    PendingCalls pending() {
        return pending;
    }

    void close(final String reason) {
        if (pending.refuse(reason)) {
            actor.tell(new ReplicatedMap.Close<>());
        }
        onClose.run();
    }

    Reply<Done> destroy() {
        final PendingCalls.Fallback<Done> failing = fallback(Reason.UNKNOWN);
        return pending.call(
                0,
                (cause, explanation) ->
                        explanation.equals(Observation.DESTROYED) ? Done.getInstance() : failing.of(cause, explanation),
                call -> actor.tell(new ReplicatedMap.Destroy<>(call)));
    }

    Reply<Optional<Entry<V>>> get(final K key) {
        return withKey(key, encoded -> read(map -> map.find(encoded.get())));
    }

    /** Makes a call with the key as it is now. */
    private <T> Reply<T> withKey(final K key, final Function<Supplier<EntryCodec.Key>, Reply<T>> call) {
        Objects.requireNonNull(key, "key");
        final Supplier<EntryCodec.Key> encoded;
        try {
            encoded = encoded(key);
        } catch (final RuntimeException e) {
            return refused(e);
        }
        return call.apply(encoded);
    }

    <T> Reply<T> read(final Function<Snapshot<K, V>, T> result) {
        final Leased<K, V> last = leased;
        if (last == null || pending.isRefusing() || !last.isLatest.getAsBoolean()) {
            return askActor(false, result);
        }
        final Reply<T> reply = new Reply<>();
        try {
            reply.deliver(result.apply(last.map));
        } catch (final Throwable ofCodec) {
            reply.fail(ofCodec);
        }
        return reply;
    }

    /** A read on which a change depends. A leased one could overtake an earlier write of the caller. */
    <T> Reply<T> readInOrder(final Function<Snapshot<K, V>, T> result) {
        return askActor(true, result);
    }

    private <T> Reply<T> askActor(final boolean isOrdered, final Function<Snapshot<K, V>, T> result) {
        return pending.call(
                0,
                fallback(Reason.NOT_READY),
                call -> actor.tell(new ReplicatedMap.CallRead<>(
                        isOrdered,
                        reply -> call.answer(() -> {
                            if (reply instanceof NotDone<K, V> notDone) {
                                throw failure(notDone);
                            }
                            return result.apply((Snapshot<K, V>) reply);
                        }))));
    }

    <T> Reply<T> write(final List<Write<K, V>> given, final Function<WriteReply<K, V>, T> result) {
        final List<Write<K, V>> writes = List.copyOf(given);
        return write(writes.stream().map(Write::key).toList(), known -> known.encode(writes), result);
    }

    private <T> Reply<T> write(
            final List<K> keys,
            final Function<EntryCodec<K, V>, EncodedWrites> encode,
            final Function<WriteReply<K, V>, T> result) {
        final EncodedWrites encoded;
        try {
            encoded = codec == null ? null : encode.apply(codec);
        } catch (final RuntimeException e) {
            return refused(e);
        }
        return pending.call(
                encoded == null ? 0 : encoded.bytes(),
                fallback(Reason.UNKNOWN),
                call -> actor.tell(new ReplicatedMap.CallWrite<K, V>(
                        keys,
                        encoded == null ? encode : known -> encoded,
                        call.reply(),
                        reply -> call.answer(() -> result.apply(orThrow(reply.get()))))));
    }

    /** Reads, then writes on the condition that the entry is unchanged, until that holds or the caller gives up. */
    Reply<Entry<V>> update(
            final K key, final Function<Optional<V>, V> function, final UnaryOperator<Write<K, V>> withLifetime) {
        Objects.requireNonNull(function, "function");
        final Function<Optional<V>, Write<K, V>> change =
                before -> withLifetime.apply(Write.put(key, function.apply(before)));
        return withKey(key, encoded -> {
            final Reply<Entry<V>> result = new Reply<>();
            step(
                    result,
                    readInOrder(map -> map.find(encoded.get())),
                    current -> replace(result, key, encoded.get(), change, current));
            return result;
        });
    }

    private void replace(
            final Reply<Entry<V>> result,
            final K key,
            final EntryCodec.Key encoded,
            final Function<Optional<V>, Write<K, V>> function,
            final Optional<Entry<V>> current) {
        final Write<K, V> put = function.apply(current.map(Entry::value));
        final List<Write<K, V>> writes =
                List.of(current.map(entry -> put.ifVersion(entry.version())).orElseGet(put::ifAbsent));
        if (!result.isDone()) {
            step(result, write(List.of(key), known -> known.encode(writes, same -> encoded), reply -> reply), reply -> {
                if (reply instanceof Written<K, V> written) {
                    result.deliver(new Entry<>(put.value(), written.version()));
                } else {
                    replace(result, key, encoded, function, ((Unmet<K, V>) reply).current());
                }
            });
        }
    }

    private static <T> void step(final Reply<?> result, final CompletionStage<T> call, final Consumer<T> next) {
        result.onAbandoned(() -> call.toCompletableFuture().cancel(false));
        call.thenAccept(next).exceptionally(failure -> {
            result.fail(failure);
            return null;
        });
    }

    private WriteReply<K, V> orThrow(final WriteReply<K, V> reply) {
        if (reply instanceof NotDone<K, V> notDone) {
            throw failure(notDone);
        }
        return reply;
    }

    private static <T> Reply<T> refused(final RuntimeException ofCodec) {
        final Reply<T> reply = new Reply<>();
        reply.fail(failure(Refusals.of(ofCodec)));
        return reply;
    }

    private static NotDoneException failure(final NotDone<?, ?> notDone) {
        return new NotDoneException(notDone.reason(), notDone.explanation());
    }

    private static <T> PendingCalls.Fallback<T> fallback(final Reason ifInterrupted) {
        return (cause, explanation) -> {
            throw new NotDoneException(
                    switch (cause) {
                        case FULL -> Reason.NOT_READY;
                        case ENDED -> Reason.REFUSED;
                        case INTERRUPTED -> ifInterrupted;
                    },
                    explanation);
        };
    }
}
