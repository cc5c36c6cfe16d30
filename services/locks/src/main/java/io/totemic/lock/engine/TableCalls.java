/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.NamePrefix;
import io.totemic.async.Grant;
import io.totemic.async.Reply;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.Outcome;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.lock.Leader;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.ThreadLocks;
import io.totemic.lock.core.TableState;
import io.totemic.lock.engine.TableSignal.Origin;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.OpenState;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The calls of code that is no actor on their way to a lock table and back. Safe from any thread. */
public final class TableCalls implements LockEngine.Table, OpenState {

    static final ServiceEnd STOPPED = ServiceEnd.Kind.CLOSED.because("the lock table has stopped");

    static final ServiceEnd CLOSED = ServiceEnd.Kind.CLOSED.because("the lock table is closed");

    /**
     * The table at one place.
     *
     * @param isInForce false while the replicas agree on a new ring
     */
    public record Snapshot(TableState state, Place place, boolean isInForce) {

        /** What a node without quorum knows. */
        public static final Snapshot UNKNOWN = new Snapshot(TableState.EMPTY, Place.NONE, false);
    }

    private final ActorRef<LockTable.Command> table;
    private final PendingCalls calls = new PendingCalls();
    private final AtomicBoolean hasTableEnded = new AtomicBoolean();
    private final Runnable onClose;
    private final NamePrefix keys;
    private final LocalCalls meter;

    TableCalls(
            final ActorRef<LockTable.Command> table,
            final Runnable onClose,
            final NamePrefix keys,
            final LocalCalls meter) {
        this.meter = meter;
        this.table = table;
        this.keys = keys;
        this.onClose = onClose;
        calls.connect(table, new TableSignal.Attach(calls), STOPPED);
    }

    @Override
    public CompletionStage<Attempt> acquire(
            final String key, final Mode mode, final Duration timeout, final boolean isPunctual) {
        final Grant<Attempt> grant = new Grant<>(dropped -> {
            if (dropped instanceof Locks.Held held && held.key().equals(keys.fullNameOf(key))) {
                held.close();
            }
        });
        final Origin origin = isPunctual ? Origin.PEKKO_LEASE : Origin.APPLICATION;
        return counted(
                () -> calls.call(grant, 0, TableCalls::unanswered, sender(key, mode, timeout, origin, caller -> {})));
    }

    @Override
    public CompletableFuture<Attempt> acquireBlocking(final String key, final Mode mode, final Duration timeout) {
        return counted(() -> acquireUnlimited(sender(key, mode, timeout, Origin.APPLICATION, caller -> {})));
    }

    private Reply<Attempt> counted(final Supplier<Reply<Attempt>> request) {
        return meter.send(
                LocalCalls.Kind.LOCK_ACQUIRE,
                request,
                attempt -> attempt instanceof Locks.NotHeld refused
                        ? switch (refused.reason()) {
                            case BUSY -> Outcome.UNMET;
                            case NOT_SERVING -> Outcome.UNAVAILABLE;
                            case FULL -> Outcome.FULL;
                        }
                        : Outcome.DONE);
    }

    /** The table itself completes the future. */
    Reply<Attempt> acquireUnlimited(final Consumer<PendingCalls.Call<Attempt>> sender) {
        return calls.callBlockingWithoutLimit(TableCalls::unanswered, sender);
    }

    /** Checks a request, and returns what sends it. {@code onMade} sees the request before the table does. */
    Consumer<PendingCalls.Call<Attempt>> sender(
            final String key,
            final Mode mode,
            final Duration timeout,
            final Origin origin,
            final Consumer<Caller> onMade) {
        return sender(key, mode, timeout, origin, onMade, call -> call);
    }

    /** The same, with a function that makes the message. */
    Consumer<PendingCalls.Call<Attempt>> sender(
            final String key,
            final Mode mode,
            final Duration timeout,
            final Origin origin,
            final Consumer<Caller> onMade,
            final Function<TableSignal.Call, TableSignal> message) {
        ThreadLocks.check(key, timeout);
        Objects.requireNonNull(mode, "mode");
        return call -> {
            final Caller caller = new Caller(table, key, keys, calls, call, hasTableEnded);
            call.reply().onAbandoned(caller::release);
            onMade.accept(caller);
            table.tell(message.apply(new TableSignal.Call(caller, mode, timeout, origin)));
        };
    }

    private static Attempt unanswered(final PendingCalls.Cause cause, final String explanation) {
        return new Locks.NotHeld(cause == PendingCalls.Cause.FULL ? Reason.FULL : Reason.NOT_SERVING, explanation);
    }

    /** Sets the one watcher. It runs on the actor of the table, and must only pass the news on. */
    public void watch(final Consumer<Snapshot> watcher) {
        table.tell(new TableSignal.Watch(watcher));
    }

    /**
     * Requests a lock without a time limit. Releasing the result withdraws a request that still waits. The actions run
     * on any thread, and must only pass the news on.
     *
     * @return empty if the table is closed, which {@code onRefused} hears too
     */
    public Optional<LockGrant> request(
            final String key, final Mode mode, final Runnable onChange, final Consumer<Locks.NotHeld> onRefused) {
        final AtomicReference<LockGrant> request = new AtomicReference<>();
        final var sender = sender(key, mode, null, Origin.APPLICATION, caller -> {
            caller.onChange(onChange);
            request.set(caller);
        });
        final var _ = acquireUnlimited(sender).thenAccept(attempt -> {
            if (attempt instanceof Locks.NotHeld refused) {
                onRefused.accept(refused);
            }
        });
        return Optional.ofNullable(request.get());
    }

    @Override
    public CompletionStage<LockTable.State> state(final String key) {
        return calls.call(
                0,
                (cause, explanation) -> new LockTable.State(Role.SUSPENDED, List.of(), 0),
                call -> table.tell(new TableSignal.CallState(key, state -> call.answer(() -> state))));
    }

    @Override
    public CompletionStage<Optional<Leader>> leader() {
        return calls.call(
                0,
                PendingCalls.<Optional<Leader>>notDone(io.totemic.map.Reason.NOT_READY),
                call -> table.tell(new TableSignal.CallLeader(call::answer)));
    }

    @Override
    public boolean hasGuests() {
        return true;
    }

    @Override
    public void host(final GuestRequest request) {
        table.tell(new TableSignal.ForReplica(LockReplica.signalOf(request)));
    }

    /** The table has been given all requests that the client has brought along, and may release its others. */
    @Override
    public void onListed(final Visit visit) {
        table.tell(new TableSignal.Listed(visit));
    }

    @Override
    public boolean hasEnded() {
        return isClosed() || hasTableEnded.get();
    }

    @Override
    public boolean isClosed() {
        return calls.isRefusing();
    }

    @Override
    public void close() {
        calls.refuse(CLOSED);
        onClose.run();
        table.tell(new TableSignal.Close(calls));
    }

    @Override
    public CompletionStage<Done> whenStopped() {
        return calls.whenStopped();
    }
}
