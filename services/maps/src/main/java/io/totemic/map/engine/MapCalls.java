/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.map.BlockingCall;
import io.totemic.map.Changes;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Entry;
import io.totemic.map.EntryCodec;
import io.totemic.map.FunctionCall;
import io.totemic.map.MapEngine;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.Snapshot;
import io.totemic.map.Subscription;
import io.totemic.map.Work;
import io.totemic.map.data.Change;
import io.totemic.map.data.MapResult;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The calls of one {@link ReplicatedMap} on their way to its actor and back. Safe from any thread. */
final class MapCalls<K, V> implements MapEngine.LocalStore<K, V> {
    static final ServiceEnd STOPPED = ServiceEnd.Kind.CLOSED.because("the map has stopped");
    static final ServiceEnd CLOSED = ServiceEnd.Kind.CLOSED.because("the map is closed");

    /** What follows when a handle is closed. */
    @FunctionalInterface
    interface Closer {
        /** {@code isFirst} is false if the handle was closed before, or if its actor has stopped. */
        void onClosed(MapCalls<?, ?> handle, boolean isFirst);
    }

    private record Leased<K, V>(Snapshot<K, V> map, BooleanSupplier isLatest) {}

    private final ActorRef<ReplicatedMap.Command<K, V>> actor;
    private final PendingCalls pending = new PendingCalls();
    private final Closer closer;
    private final LocalCalls meter;
    private final Listeners<K, V> listeners = new Listeners<>(pending);
    private volatile Duration timeout;
    private volatile long storedLimitBytes;
    private volatile boolean hasEnded;
    private volatile boolean isBoundToActor;

    /** Empty while only the actor knows the node. */
    private volatile Optional<OpenTerms> locks;

    /** The same map as the clients of this node use it. */
    final ProxyMap proxy = new ProxyMap(this);

    private volatile Consumer<Snapshot<?, ?>> follower = map -> {};

    /** The answer to the last leased read; null if the map has changed since. */
    private volatile Leased<K, V> leased;

    /** Null while only the actor knows it. */
    private volatile EntryCodec<K, V> codec;

    MapCalls(
            final ActorRef<ReplicatedMap.Command<K, V>> actor,
            final Optional<OpenTerms> locks,
            final EntryCodec<K, V> codec,
            final Duration timeout,
            final LocalCalls meter,
            final Closer closer) {
        this.meter = meter;
        this.closer = closer;
        this.actor = actor;
        this.codec = codec;
        this.timeout = timeout;
        this.locks = locks;
    }

    /** A handle that closes its actor when it is closed itself, and then runs {@code onClose}. */
    static <K, V> MapCalls<K, V> owning(
            final ActorRef<ReplicatedMap.Command<K, V>> actor,
            final Optional<OpenTerms> locks,
            final EntryCodec<K, V> codec,
            final Duration timeout,
            final Runnable onClose) {
        final MapCalls<K, V> calls =
                new MapCalls<>(actor, locks, codec, timeout, LocalCalls.UNSEEN, (handle, isFirst) -> {
                    if (isFirst) {
                        actor.tell(new MapSignal.Close<>());
                    }
                    onClose.run();
                });
        calls.pending.connect(actor, new MapSignal.Attach<>(calls), STOPPED);
        return calls;
    }

    /** The actor stops this handle, and goes on without it. */
    void detach() {
        pending.whenAnswered(() -> actor.tell(new MapSignal.Detach<>(this)));
    }

    /** Whether this handle may have left something that only the end of the actor removes. */
    boolean isBoundToActor() {
        return isBoundToActor;
    }

    /** An ephemeral entry ends with the replica that has written it. */
    void onWrite(final List<Change> changes) {
        for (final Change change : changes) {
            if (change.isOwned()) {
                isBoundToActor = true;
            }
        }
    }

    /** The replica will never serve again. */
    void onEnded() {
        hasEnded = true;
    }

    boolean hasEnded() {
        return hasEnded || isClosed();
    }

    void tell(final MapSignal<K, V> signal) {
        actor.tell(signal);
    }

    void onAttached(final EntryCodec<K, V> ofActor, final Duration ofMap, final OpenTerms ofNode) {
        locks = Optional.of(ofNode);
        codec = ofActor;
        timeout = ofMap;
    }

    @Override
    public Optional<OpenTerms> terms() {
        return locks;
    }

    void serveReadsFrom(final Snapshot<K, V> map, final BooleanSupplier isLatest) {
        leased = new Leased<>(map, isLatest);
    }

    void show(final Snapshot<K, V> now) {
        leased = null;
        listeners.show(now);
        follower.accept(now);
    }

    void showLimit(final long storedBytes) {
        storedLimitBytes = storedBytes;
    }

    StateLimits limits() {
        return StateLimits.ofBytes(storedLimitBytes);
    }

    @Override
    public Reply<Void> setLimits(final StateLimits limits) {
        final long bytes = limits.onlyBytes();
        return pending.call(
                0,
                PendingCalls.notDone(Reason.UNKNOWN),
                call -> actor.tell(new MapSignal.CallLimit<>(
                        bytes,
                        call.reply(),
                        refusal -> call.answer(() -> {
                            if (refusal.isPresent()) {
                                throw Refusals.failure(refusal.get());
                            }
                            return null;
                        }))));
    }

    /** Sets what the actor runs with each state. */
    void follow(final Consumer<Snapshot<?, ?>> action) {
        follower = action;
    }

    /** The application may give the actor watchers and ephemeral entries, and may wait for its end. */
    @Override
    public ActorRef<ReplicatedMap.Command<K, V>> actor() {
        isBoundToActor = true;
        return actor;
    }

    @Override
    public EntryCodec<K, V> codec() {
        return codec;
    }

    Duration timeout() {
        return timeout;
    }

    @Override
    public Snapshot<K, V> latest() {
        return pending.isRefusing() ? suspended(listeners.latest()) : listeners.latest();
    }

    LocalCalls meter() {
        return meter;
    }

    PendingCalls pending() {
        return pending;
    }

    @Override
    public boolean isClosed() {
        return pending.isRefusing();
    }

    @Override
    public CompletionStage<Done> whenStopped() {
        return pending.whenStopped();
    }

    @Override
    public void close() {
        close(CLOSED);
    }

    void close(final ServiceEnd reason) {
        closer.onClosed(this, pending.refuse(reason));
    }

    @Override
    public Reply<Done> destroy() {
        return destroy(own -> own);
    }

    /** {@code interestOf} is given the reply, and says what ends the attempts. */
    Reply<Done> destroy(final UnaryOperator<Reply<?>> interestOf) {
        final PendingCalls.Fallback<Done> failing = PendingCalls.notDone(Reason.UNKNOWN);
        return pending.call(
                0,
                (cause, explanation) ->
                        cause != PendingCalls.Cause.FULL && pending.hasEndedAs(ServiceEnd.Kind.DESTROYED)
                                ? Done.getInstance()
                                : failing.of(cause, explanation),
                call -> actor.tell(new MapSignal.Destroy<>(
                        interestOf.apply(call.reply()), answer -> call.answer(() -> doneOrThrow(answer)))));
    }

    private static Done doneOrThrow(final ReplicatedStateMachine.Answer<Void> answer) {
        Refusals.resultOf(answer, Role.SERVING);
        return Done.getInstance();
    }

    @Override
    public Reply<Optional<Entry<V>>> get(final Supplier<EncodedKey> key) {
        return read(map -> codec.find(key.get(), map.state()));
    }

    /** The map, if a lease says that it is the latest of all; otherwise null. */
    Snapshot<K, V> leased() {
        final Leased<K, V> last = leased;
        return last == null || pending.isRefusing() || !last.isLatest.getAsBoolean() ? null : last.map;
    }

    @Override
    public Reply<Snapshot<K, V>> read() {
        return read(map -> map);
    }

    private <T> Reply<T> read(final Function<Snapshot<K, V>, T> result) {
        final Snapshot<K, V> map = leased();
        if (map == null) {
            return meter.send(
                    LocalCalls.Kind.MAP_READ,
                    () -> pending.call(
                            0,
                            PendingCalls.notDone(Reason.NOT_READY),
                            call -> actor.tell(new MapSignal.CallRead<>(
                                    false, call.reply(), reply -> call.answer(() -> result.apply(orThrow(reply)))))));
        }
        meter.onLeasedRead();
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

    /** The write begins here, because the actor may get to it long after its locks are lost. */
    @Override
    public <T> Reply<T> write(final Supplier<EncodedWrites> writes, final Function<MapResult, T> result) {
        final Optional<EncodedWrites> encoded = codec == null ? Optional.empty() : Optional.of(writes.get());
        encoded.ifPresent(known -> onWrite(known.changes()));
        final Optional<PendingWrite> write =
                encoded.flatMap(known -> locks.map(held -> Refusals.beginWrite(held, known)));
        return meter.send(
                LocalCalls.Kind.MAP_WRITE,
                () -> pending.write(
                        write.orElse(PendingWrite.UNGUARDED),
                        encoded.map(EncodedWrites::bytes).orElse(0L),
                        call -> actor.tell(new MapSignal.CallWrite<>(
                                writes,
                                MapSignal.Writer.FUTURE,
                                write.map(PendingWrite::scope),
                                call.reply(),
                                outcome -> call.answer(() -> result.apply(outcome.orThrow()))))));
    }

    @Override
    public <T> Reply<T> transact(final Work<T> work) {
        final Optional<PendingWrite> write = locks.map(held -> Refusals.beginWrite(held, false));
        return meter.send(
                kindOf(work),
                () -> pending.write(
                        write.orElse(PendingWrite.UNGUARDED),
                        0,
                        call -> actor.tell(new MapSignal.CallUpdate<>(
                                write.map(PendingWrite::scope),
                                call.reply(),
                                new FunctionCall<>(counted(work, call), Optional.empty(), new LocalCaller<>(call))))));
    }

    static LocalCalls.Kind kindOf(final Work<?> work) {
        return work.key().isPresent() ? LocalCalls.Kind.MAP_UPDATE : LocalCalls.Kind.TRANSACTION;
    }

    /** The result of a function counts towards the limits as the value of a put does. */
    private <T> Work<T> counted(final Work<T> work, final PendingCalls.Call<T> call) {
        return work.inspectedBy(writes -> {
            call.resize(writes.bytes());
            onWrite(writes.changes());
        });
    }

    @Override
    public <T> T transactAndWait(final Work<T> work, final Optional<PendingWrite> write) {
        return new LocalCall<>(this, timeout, write).transact(work.inspectedBy(writes -> onWrite(writes.changes())));
    }

    @Override
    public Object identity() {
        return actor;
    }

    @Override
    public BlockingCall<K, V> blocking(final Duration limit, final Optional<PendingWrite> write) {
        return new LocalCall<>(this, limit, write);
    }

    @Override
    public Subscription watch(final Supplier<EncodedKey> key, final Consumer<Optional<Entry<V>>> listener) {
        return listeners.watch(key, listener);
    }

    @Override
    public Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        return listeners.watchPrefix(prefix, listener);
    }

    @Override
    public Subscription watchChanges(final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
        return listeners.watchChanges(prefix, since, listener);
    }

    /** The same entries, no longer in force. */
    static <K, V> Snapshot<K, V> suspended(final Snapshot<K, V> map) {
        return new Snapshot<>(map.state(), map.place(), Role.SUSPENDED, map.codec());
    }
}
