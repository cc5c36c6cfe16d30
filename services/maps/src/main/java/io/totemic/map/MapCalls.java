/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.calls.HeldLocks;
import io.totemic.calls.LockScope;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.Reply;
import io.totemic.calls.ServiceEnd;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.core.Stored;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
    static final ServiceEnd STOPPED = ServiceEnd.Kind.CLOSED.because("the map has stopped");
    static final ServiceEnd CLOSED = ServiceEnd.Kind.CLOSED.because("the map is closed");

    private record Leased<K, V>(Snapshot<K, V> map, BooleanSupplier isLatest) {}

    private final ActorRef<ReplicatedMap.Command<K, V>> actor;
    private final PendingCalls pending = new PendingCalls();
    private final Runnable onClose;
    private final Listeners<K, V> listeners = new Listeners<>(pending);
    private volatile Duration timeout;

    /** Empty while only the actor knows the node. */
    private volatile Optional<HeldLocks> locks = Optional.empty();

    private volatile Consumer<Snapshot<?, ?>> follower = map -> {};

    /** The answer to the last leased read; null if the map has changed since. */
    private volatile Leased<K, V> leased;

    /** Null while only the actor knows it. */
    private volatile EntryCodec<K, V> codec;

    MapCalls(
            final ActorRef<ReplicatedMap.Command<K, V>> actor,
            final EntryCodec<K, V> codec,
            final Duration timeout,
            final Runnable onClose) {
        this.onClose = onClose;
        this.actor = actor;
        this.codec = codec;
        this.timeout = timeout;
    }

    void onAttached(
            final EntryCodec<K, V> ofActor, final Duration ofMap, final Executor callbacks, final Executor answers) {
        codec = ofActor;
        timeout = ofMap;
        pending.callBackOn(callbacks, answers);
    }

    void onNode(final HeldLocks ofNode) {
        locks = Optional.of(ofNode);
    }

    /** The locks under which a call is made now. The actor may get to the call long after they are lost. */
    Optional<LockScope> scope() {
        return locks.map(HeldLocks::scope);
    }

    void serveReadsFrom(final Snapshot<K, V> map, final BooleanSupplier isLatest) {
        leased = new Leased<>(map, isLatest);
    }

    void show(final Snapshot<K, V> now) {
        leased = null;
        listeners.show(now);
        follower.accept(now);
    }

    /** Sets what the actor runs with each state. */
    void follow(final Consumer<Snapshot<?, ?>> action) {
        follower = action;
    }

    ActorRef<ReplicatedMap.Command<K, V>> actor() {
        return actor;
    }

    /** Null until the actor has answered a call. */
    EntryCodec<K, V> codec() {
        return codec;
    }

    Duration timeout() {
        return timeout;
    }

    Listeners<K, V> listeners() {
        return listeners;
    }

    /** The key as it is now. */
    Supplier<EncodedKey> encoded(final K key) {
        if (codec == null) {
            return () -> codec.key(key);
        }
        final EncodedKey encoded = codec.key(key);
        return () -> encoded;
    }

    Snapshot<K, V> latest() {
        return pending.isRefusing() ? listeners.latest().suspended() : listeners.latest();
    }

    PendingCalls pending() {
        return pending;
    }

    void close(final ServiceEnd reason) {
        if (pending.refuse(reason)) {
            actor.tell(new MapSignal.Close<>());
        }
        onClose.run();
    }

    Reply<Done> destroy() {
        final PendingCalls.Fallback<Done> failing = Refusals.fallback(Reason.UNKNOWN);
        return pending.call(
                0,
                (cause, explanation) ->
                        cause != PendingCalls.Cause.FULL && pending.hasEndedAs(ServiceEnd.Kind.DESTROYED)
                                ? Done.getInstance()
                                : failing.of(cause, explanation),
                call -> actor.tell(
                        new MapSignal.Destroy<>(call.reply(), answer -> call.answer(() -> doneOrThrow(answer)))));
    }

    private static Done doneOrThrow(final ReplicatedStateMachine.Answer<Void> answer) {
        if (answer instanceof ReplicatedStateMachine.Done<Void>) {
            return Done.getInstance();
        }
        throw Refusals.failure(Refusals.of(answer, Role.SERVING));
    }

    Reply<Optional<Entry<V>>> get(final K key) {
        return withKey(key, encoded -> read(map -> map.find(encoded.get())));
    }

    /** Makes a call with the key as it is now. */
    private <T> Reply<T> withKey(final K key, final Function<Supplier<EncodedKey>, Reply<T>> call) {
        Objects.requireNonNull(key, "key");
        final Supplier<EncodedKey> encoded;
        try {
            encoded = encoded(key);
        } catch (final RuntimeException e) {
            return refused(e);
        }
        return call.apply(encoded);
    }

    /** The map, if a lease says that it is the latest of all; otherwise null. */
    Snapshot<K, V> leased() {
        final Leased<K, V> last = leased;
        return last == null || pending.isRefusing() || !last.isLatest.getAsBoolean() ? null : last.map;
    }

    <T> Reply<T> read(final Function<Snapshot<K, V>, T> result) {
        final Snapshot<K, V> map = leased();
        if (map == null) {
            return pending.call(
                    0,
                    Refusals.fallback(Reason.NOT_READY),
                    call -> actor.tell(new MapSignal.CallRead<>(
                            false, call.reply(), reply -> call.answer(() -> result.apply(orThrow(reply))))));
        }
        final Reply<T> reply = new Reply<>();
        try {
            reply.deliver(result.apply(map));
        } catch (final Throwable ofCodec) {
            reply.fail(ofCodec);
        }
        return reply;
    }

    static <K, V> Snapshot<K, V> orThrow(final ReplicatedMap.ReadReply<K, V> reply) {
        if (reply instanceof NotDone<K, V> notDone) {
            throw Refusals.failure(notDone);
        }
        return (Snapshot<K, V>) reply;
    }

    <T> Reply<T> write(final List<Write<K, V>> given, final Function<WriteOutcome, T> result) {
        final List<Write<K, V>> writes = List.copyOf(given);
        return write(known -> known.encode(writes), result);
    }

    <T> Reply<T> write(final Function<EntryCodec<K, V>, EncodedWrites> encode, final Function<WriteOutcome, T> result) {
        final EncodedWrites encoded;
        try {
            encoded = codec == null ? null : encode.apply(codec);
        } catch (final RuntimeException e) {
            return refused(e);
        }
        return pending.call(
                encoded == null ? 0 : encoded.bytes(),
                Refusals.fallback(Reason.UNKNOWN),
                call -> actor.tell(new MapSignal.CallWrite<K, V>(
                        encoded == null ? encode : known -> encoded,
                        false,
                        scope(),
                        call.reply(),
                        outcome -> call.answer(() -> result.apply(outcome)))));
    }

    Reply<Entry<V>> update(
            final K key, final Function<Optional<V>, V> function, final UnaryOperator<Write<K, V>> withLifetime) {
        Objects.requireNonNull(function, "function");
        return withKey(key, encoded -> {
            final Function<Stored, Update.Decision<Entry<V>>> decide = current -> {
                final V value = function.apply(Optional.ofNullable(current).map(codec::value));
                final Write<K, V> put = withLifetime.apply(Write.put(key, value));
                return new Update.Decision<>(
                        Refusals.encoded(() -> codec.change(encoded.get(), put)),
                        version -> new Entry<>(value, version));
            };
            return pending.call(
                    0,
                    Refusals.<Entry<V>>fallback(Reason.UNKNOWN),
                    call -> actor.tell(new MapSignal.CallUpdate<>(
                            encoded, scope(), call.reply(), new Update<>(call, decide, null))));
        });
    }

    private static <T> Reply<T> refused(final RuntimeException ofCodec) {
        final Reply<T> reply = new Reply<>();
        reply.fail(Refusals.failure(Refusals.of(ofCodec)));
        return reply;
    }
}
