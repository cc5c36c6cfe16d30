/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.TotemicNode;
import io.totemic.async.LockScope;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.calls.CallbackBatches;
import io.totemic.calls.Callbacks;
import io.totemic.calls.PendingCalls;
import io.totemic.calls.Receipts;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.calls.SchedulerClock;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.Subscribers;
import io.totemic.calls.WholeSteps;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.EntryCodec;
import io.totemic.map.MapEngine;
import io.totemic.map.MapStore;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.Read;
import io.totemic.map.ReplicatedMap.ReadLocal;
import io.totemic.map.ReplicatedMap.ReadReply;
import io.totemic.map.ReplicatedMap.Watch;
import io.totemic.map.ReplicatedMap.WriteAll;
import io.totemic.map.Snapshot;
import io.totemic.map.TypedMap;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.data.MapResult;
import io.totemic.map.engine.MapSignal.Attach;
import io.totemic.map.engine.MapSignal.CallRead;
import io.totemic.map.engine.MapSignal.CallUpdate;
import io.totemic.map.engine.MapSignal.CallWrite;
import io.totemic.map.engine.MapSignal.Close;
import io.totemic.map.engine.MapSignal.Destroy;
import io.totemic.map.engine.MapSignal.ForClient;
import io.totemic.map.engine.MapSignal.GateDue;
import io.totemic.map.engine.MapSignal.ReadAgain;
import io.totemic.map.engine.MapSignal.ReadAnswered;
import io.totemic.map.engine.MapSignal.ReadDue;
import io.totemic.map.engine.MapSignal.Receipt;
import io.totemic.map.engine.MapSignal.TurnOver;
import io.totemic.map.engine.MapSignal.UpdateDue;
import io.totemic.map.engine.MapSignal.WatcherEnded;
import io.totemic.map.engine.MapSignal.Withdraw;
import io.totemic.map.engine.MapSignal.Writer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.Absences;
import io.totemic.replicated.engine.LimitRequest;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.pattern.StatusReply;

/** The map of one node: a replica of its state, and the clients and watchers on this node. */
final class MapActor<K, V> extends AbstractBehavior<Command<K, V>> {
    private final NodeServices services;
    private final String name;
    private final Runnable unreserve;
    private final Duration timeout;

    private final ReplicaClient<MapState, MapCommand, MapResult> replica;
    private final SharedReads<K, V> reads;
    private final Receipts receipts;
    private final CallbackBatches answers;
    private final Subscribers<MapEvents.Seen<K, V>, Event<K, V>> watchers;
    private final MapLimit limit;
    private final KeptMoments moments;
    private final RememberedEntries<K, V> remembered;
    private final Sender sender;
    private final SessionEntries sessions = new SessionEntries();
    private final Turns<K, V> turns;
    private final WriteGate<K, V> gate;
    private final Updates<K, V> updates;
    private final Reservations<K, V> reservations;
    private final DuplicateLog duplicates;
    private final AtomicLong stalled = new AtomicLong();
    private final Relay<K, V> relay;
    private final List<MapCalls<K, V>> handles = new ArrayList<>();
    private MapEvents.Seen<K, V> latest = new MapEvents.Seen<>(Snapshot.nothing(), 0);

    /** Operators decode entries with it on their own threads. */
    private volatile EntryCodec<K, V> codec;

    /** The role by which a refusal is explained: a new map has forgotten nothing. */
    private Role role = Role.SUSPENDED;

    /** Null until an actor has sent a transaction. */
    private TypedMap<K, V> ofActors;

    private boolean hasRing;
    private Optional<ServiceEnd> ended = Optional.empty();

    /**
     * The behaviour of a map.
     *
     * @param kept empty unless a keeper opens it
     * @param reserve runs before the replica starts, and returns what runs when the actor ends
     */
    static <K, V> Behavior<Command<K, V>> create(
            final TotemicNode node,
            final String name,
            final MapEngine.Choices<K, V> settings,
            final Optional<Keeping.Note> kept,
            final Supplier<Runnable> reserve) {
        return WholeSteps.only(Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new MapActor<>(context, timers, node, name, settings, kept, reserve))));
    }

    private MapActor(
            final ActorContext<Command<K, V>> context,
            final TimerScheduler<Command<K, V>> timers,
            final TotemicNode node,
            final String name,
            final MapEngine.Choices<K, V> settings,
            final Optional<Keeping.Note> kept,
            final Supplier<Runnable> reserve) {
        super(context);
        this.name = name;
        unreserve = reserve.get();
        codec = settings.codec();
        final UnaryOperator<MapState> indexed = state -> codec.hasSpellings() ? state.indexedBy(codec::respell) : state;
        services = NodeServices.of(node);
        limit = new MapLimit(services.budget(), MapStore.KIND.groupOf(name), settings.limitBytes());

        moments = new KeptMoments(services.resources().headroom().copies, limit::heapBytesOf);
        replica = new ReplicaClient<>(
                context,
                timers,
                ForClient::new,
                node,
                new ReplicatedType<>(
                        MapStore.KIND.groupOf(name),
                        new MapMachine(
                                indexed.apply(MapState.EMPTY),
                                limit::footprintOf,
                                key -> codec.key(key),
                                stored -> codec.value(stored),
                                stalled::get),
                        settings.replication().with(MapCodecs.COMMANDS, MapCodecs.states(indexed)),
                        Optional.of(MapCodecs.RESULTS),
                        settings.timeout(),
                        settings.usage()),
                ReplicaDispatcher.PROPS,
                new Absences(() -> {}),
                kept,
                this::onObserved);
        reads = new SharedReads<>(timers, settings.timeout(), replica, context.getSelf());
        receipts = new Receipts(context, Receipt::new);
        watchers = new Subscribers<>(receipts, (before, now) -> MapEvents.between(before, now, codec));

        answers = settings.hasDirectCallbacks()
                ? new CallbackBatches(Runnable::run, Duration.ZERO)
                : CallbackBatches.of(context.getSystem());
        timeout = settings.timeout();
        final SchedulerClock clock = SchedulerClock.of(context.getSystem());

        remembered = new RememberedEntries<>(timers, replica);
        sender = new Sender(
                replica,
                () -> role,
                () -> latest.map().state(),
                limit,
                services.resources().fencingTokens(),
                remembered,
                sessions,
                codec.hasSpellings());
        turns = new Turns<>(timers);
        gate = new WriteGate<>(timers, timeout, turns, reads);
        updates = new Updates<>(
                timers, timeout, new Updates.Parts<>(context.getSelf(), clock, answers, reads, sender, turns));
        reservations = new Reservations<>(sender, turns, () -> latest.map());
        duplicates = new DuplicateLog(name, codec);
        relay = new Relay<>(name, context.getSelf(), timers, replica, services.openStates(), stalled);
    }

    @Override
    public Receive<Command<K, V>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(message -> answers.inStep(() -> onMessage(message)))
                .onSignal(PostStop.class, signal -> {
                    end(services.users().hasEnded() ? ServiceEnd.NODE_ENDED : MapCalls.STOPPED);
                    unreserve.run();
                    watchers.flush();
                    handles.forEach(handle -> handle.pending().stop(ended.orElseThrow()));
                    return this;
                })
                .onSignal(PreRestart.class, signal -> {
                    end(MapCalls.STOPPED);
                    unreserve.run();
                    handles.forEach(handle -> getContext().getSelf().tell(new Attach<>(handle)));
                    watchers.actors().forEach(watcher -> getContext().getSelf().tell(new Watch<>(watcher)));
                    return this;
                })
                .build();
    }

    private Behavior<Command<K, V>> onMessage(final Command<K, V> message) {
        if (message instanceof ForClient<K, V> wrapped) {
            replica.on(wrapped.signal());
        } else if (message instanceof CallWrite<K, V> call) {
            begin(call.interest(), write(call));
        } else if (message instanceof WriteAll<K, V> write) {
            write(new CallWrite<>(
                    () -> codec.encode(write.writes()).completedIfKnown(latest.map()::confirmed),
                    Writer.UNCOUNTED,
                    Optional.empty(),
                    new Reply<>(),
                    outcome -> write.replyTo().tell(outcome.reply(write.writes(), codec))));
        } else if (message instanceof CallUpdate<K, V> call) {
            begin(call.interest(), update(call));
        } else if (message instanceof MapSignal.UpdateStep<K, V> update) {
            update.step().run();
        } else if (message instanceof ReplicatedMap.Transact<K, V, ?> call) {
            transact(call);
        } else if (message instanceof MapSignal.RelayStep<K, V> relayed) {
            relayed.step().run();
        } else if (message instanceof MapSignal.ClientRead<K, V> call) {
            begin(call.interest(), readAfter(call.writer(), call.client()));
        } else if (message instanceof MapSignal.Reserve<K, V> call) {
            begin(call.interest(), reserve(call));
        } else if (message instanceof Withdraw<K, V> withdrawn) {
            withdrawn.expiry().run();
        } else if (message instanceof CallRead<K, V> call) {
            begin(call.interest(), call.isOrdered() ? readInOrder(call.client()) : read(false, call.client()));
        } else if (message instanceof Read<K, V> read) {
            if (reads.isFull()) {
                read.replyTo().tell(new NotDone<>(Reason.NOT_READY, PendingCalls.TOO_MANY));
            } else {
                read(false, read.replyTo()::tell);
            }
        } else if (message instanceof UpdateDue<K, V> due) {
            updates.onDue(due.due());
        } else if (message instanceof GateDue<K, V> due) {
            gate.onDue(due);
        } else if (message instanceof TurnOver<K, V> over) {
            turns.onOver(over.claim());
            onTurnsChanged();
        } else if (message instanceof ReadAnswered<K, V> answered) {
            offerForReads(answered);
            reads.onAnswer(answered.lastAsked(), answered.answer(), role, codec);
        } else if (message instanceof ReadAgain<K, V>) {
            reads.ask();
        } else if (message instanceof ReadDue<K, V> due) {
            reads.onDue(due.due(), role);
        } else if (message instanceof ReadLocal<K, V> read) {
            read.replyTo().tell(latest.map());
        } else if (message instanceof Attach<K, V> attach) {
            attach(attach.handle());
        } else if (message instanceof MapSignal.Detach<K, V> detach) {
            handles.remove(detach.handle());
            detach.handle().pending().stop(MapCalls.CLOSED);
        } else if (message instanceof MapSignal.Typed<K, V> typed) {
            onTyped(typed.codec());
        } else if (message instanceof Watch<K, V> watch) {
            getContext().watchWith(watch.watcher(), new WatcherEnded<>(watch.watcher()));
            watchers.add(watch.watcher());
        } else if (message instanceof WatcherEnded<K, V> gone) {
            watchers.remove(gone.watcher());
        } else if (message instanceof Receipt<K, V> receipt) {
            receipts.on(receipt.receipt());

        } else if (message instanceof MapSignal.ForgetDue<K, V>) {
            remembered.onDue();
        } else if (message instanceof MapSignal.Evict<K, V> evict) {
            readInOrder(reply ->
                    evict.client().accept(reply instanceof Snapshot<K, V> map && evict(evict.session(), map)));
        } else if (message instanceof MapSignal.CallLimit<K, V> call) {
            begin(call.interest(), storeLimit(call));
        } else if (message instanceof Close<K, V>) {
            replica.closing().begin();
        } else if (message instanceof Destroy<K, V> destroy) {
            replica.closing().destroy(destroy.interest(), destroy.client());
        }
        if (replica.closing().isDrained(reads.isIdle() && gate.isIdle() && updates.isIdle())) {
            end(MapCalls.CLOSED);
            replica.closing().handOver();
        }
        return replica.closing().isOver() ? Behaviors.stopped() : this;
    }

    private void attach(final MapCalls<K, V> handle) {
        handles.add(handle);
        handle.onAttached(codec, timeout, services.resources().terms());
        handle.pending().callBackOn(Callbacks.of(getContext().getSystem()), answers);
        handle.pending().shareMemory(services.budget().calls());
        handle.proxy.onAttached(moments);
        handle.show(latest.map());
        handle.showLimit(limit.storedBytes());
        // A handle that comes after a destruction must not seem open.
        ended.filter(ServiceEnd::isDestruction).ifPresent(handle::close);
    }

    /** The transactions of actors go through a handle too, which bounds them and has threads for their functions. */
    private <T> void transact(final ReplicatedMap.Transact<K, V, T> call) {
        if (ofActors == null) {
            final MapCalls<K, V> handle = new MapCalls<>(
                    getContext().getSelf(),
                    Optional.empty(),
                    codec,
                    timeout,
                    services.localCalls(),
                    (closed, isFirst) -> {});
            attach(handle);
            ofActors = new TypedMap<>(name, handle, services.activities(), services.prefix());
        }
        final TypedMap<K, V> map = ofActors;
        map.transact(transaction -> Objects.requireNonNull(
                        call.function().apply(transaction, map), "the result of a transaction of an actor"))
                .whenComplete((result, failure) -> call.replyTo()
                        .tell(failure == null ? StatusReply.success(result) : StatusReply.error(failure.getCause())));
    }

    private void onTyped(final EntryCodec<K, V> ofApplication) {
        codec = ofApplication;
        final Snapshot<K, V> map = latest.map();
        if (map.codec() != null) {
            publish(new Snapshot<>(map.state(), map.place(), map.role(), codec));
        }
    }

    private boolean evict(final long session, final Snapshot<K, V> map) {
        final Optional<List<EncodedWrites>> removals = sessions.evict(session, map.state());
        removals.ifPresent(all -> all.forEach(removal -> sender.send(removal, null, false, outcome -> {})));
        return removals.isEmpty();
    }

    private void offerForReads(final ReadAnswered<K, V> answered) {
        if (ended.isEmpty()
                && answered.answer() instanceof Done<MapState> done
                && answered.isLatest().getAsBoolean()) {
            final Snapshot<K, V> map = new Snapshot<>(done.result(), done.place(), Role.SERVING, codec);
            handles.forEach(handle -> handle.serveReadsFrom(map, answered.isLatest()));
        }
    }

    /** A call whose caller loses interest ends as if its patience were over. */
    private void begin(final Reply<?> interest, final Runnable expiry) {
        final ActorRef<Command<K, V>> self = getContext().getSelf();
        interest.onAbandoned(() -> self.tell(new Withdraw<>(expiry)));
    }

    /** Begins the write of a caller who could not do that itself. */
    private PendingWrite beginUnless(final Optional<LockScope> ofCaller) {
        return ofCaller.isPresent()
                ? PendingWrite.UNGUARDED
                : services.resources().terms().beginWrite();
    }

    /** Returns what ends the patience of the call, as do the methods up to {@link #read}. */
    private Runnable write(final CallWrite<K, V> call) {
        final Consumer<WriteOutcome> client = call.client();
        final boolean isWithdrawn = call.interest().isDone();
        if (isWithdrawn || (call.writer() == Writer.UNCOUNTED && gate.isFullWith(replica))) {
            client.accept(WriteOutcome.of(
                    isWithdrawn ? sender.obstacle() : new NotDone<>(Reason.NOT_READY, PendingCalls.TOO_MANY)));
            return () -> {};
        }
        final EncodedWrites encoded;
        try {
            encoded = call.writes().get();
        } catch (final RuntimeException e) {
            client.accept(WriteOutcome.of(Refusals.of(e)));
            return () -> {};
        }
        final Optional<String> refusal =
                call.guest().isPresent() ? Optional.empty() : SessionEntries.refusalOf(encoded);
        if (refusal.isPresent()) {
            client.accept(WriteOutcome.of(new NotDone<>(Reason.REFUSED, refusal.get())));
            return () -> {};
        }
        final PendingWrite write = beginUnless(call.scope());
        final EncodedWrites guarded = encoded.under(call.scope().orElse(write.scope()));
        final GatedWrite<K, V> passage = new GatedWrite<>(guarded, sender, call.guest(), write, client);
        // The writes at the gate may be waiting for this client.
        if (reservations.hasTurn(guarded.session()) && !gate.holdsWriteOf(guarded.session())) {
            reservations.beforeWrite(guarded);
            return passage.start(() -> {});
        }
        return gate.pass(
                guarded,
                call.writer() == Writer.BLOCKING,
                guarded.isComplete() ? Optional.empty() : Optional.of(passage::onView),
                passage);
    }

    private Runnable update(final CallUpdate<K, V> call) {
        final Optional<EncodedKey> key;
        try {
            key = call.function().key();
        } catch (final RuntimeException e) {
            call.function().fail(Reason.REFUSED, Refusals.of(e).explanation());
            return () -> {};
        }
        final PendingWrite write = beginUnless(call.scope());
        return gate.follow(onAnswered -> updates.add(key, call.scope().orElse(write.scope()), call.function(), () -> {
            write.end();
            onAnswered.run();
        }));
    }

    private Runnable storeLimit(final MapSignal.CallLimit<K, V> call) {
        final long number = replica.add(new LimitRequest<>(
                call.bytes(),
                answer -> call.client()
                        .accept(
                                answer instanceof Done<MapResult>
                                        ? Optional.empty()
                                        : Optional.of(Refusals.of(answer, role)))));
        return () -> replica.expire(number);
    }

    private Runnable reserve(final MapSignal.Reserve<K, V> call) {
        if (ended.isPresent() || !hasRing) {
            return readAfter(OptionalLong.of(call.session()), call.client());
        }
        return gate.followWritesOf(
                call.session(),
                onAnswered -> reservations.add(call.session(), call.reach(), call.turnMs(), reply -> {
                    onAnswered.run();
                    call.client().accept(reply);
                }));
    }

    /** A client's read does not wait for the writes of other clients, which may be waiting for that client. */
    private Runnable readAfter(final OptionalLong writer, final Consumer<ReadReply<K, V>> client) {
        return writer.isPresent() ? gate.followWritesOf(writer.getAsLong(), orderedRead(client)) : read(true, client);
    }

    private Runnable readInOrder(final Consumer<ReadReply<K, V>> client) {
        return gate.follow(orderedRead(client));
    }

    private WriteGate.Passage orderedRead(final Consumer<ReadReply<K, V>> client) {
        return onAnswered -> read(true, reply -> {
            onAnswered.run();
            client.accept(reply);
        });
    }

    private Runnable read(final boolean isOrdered, final Consumer<ReadReply<K, V>> client) {
        // A caller who was told that its write is unknown reads to learn the outcome.
        final long number = reads.add(isOrdered || updates.isWriteAstray(), client);
        return () -> reads.expire(List.of(number), role);
    }

    private void onTurnsChanged() {
        gate.onTurnsChanged();
        updates.onTurnsChanged();
        reservations.onTurnsChanged();
    }

    private void end(final ServiceEnd reason) {
        if (ended.isEmpty()) {
            ended = Optional.of(reason);
            handles.forEach(MapCalls::onEnded);
            publish(MapCalls.suspended(latest.map()));
        }
        final ServiceEnd first = ended.orElseThrow();
        relay.end();
        updates.end(first);
        reservations.end(first);
        replica.end(first);
        gate.end();
        moments.dropAll();
        reads.giveUp(first.explanation());
    }

    private void onObserved(final Observation<MapState> observation) {
        if (observation.ended().isPresent()) {
            final ServiceEnd reason = observation.ended().get();
            if (reason.isDestruction()) {
                publish(Snapshot.nothing());
                handles.forEach(handle -> handle.close(reason));
            }
            end(reason);
        } else if (ended.isEmpty()) {
            final View<MapState> view = observation.view();
            final boolean isBack = view.isServing() && role != Role.SERVING;
            role = observation.isNew() ? Role.CATCHING_UP : view.role();
            publish(new Snapshot<>(view.state(), view.place(), view.role(), codec));
            hasRing = view.ring() != null;
            moments.onObserved(observation);
            limit.onStarted();
            limit.onStored(observation.limitBytes());
            handles.forEach(handle -> handle.showLimit(observation.limitBytes()));
            sessions.onView(view);

            updates.onObserved(observation);
            reservations.onObserved(observation);
            gate.inVain(observation.isLost());
            if (turns.onClaims(view.isServing() ? view.state().claims() : List.of()) || isBack) {
                onTurnsChanged();
            }
            duplicates.onState(view.state());
            relay.onObserved(observation);
            reads.onObserved(observation);
        }
    }

    private void publish(final Snapshot<K, V> now) {
        latest = latest.next(now);
        handles.forEach(handle -> handle.show(now));
        watchers.publish(latest);
    }
}
