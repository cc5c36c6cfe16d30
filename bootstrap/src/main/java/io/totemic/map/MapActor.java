/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.calls.CallbackBatches;
import io.totemic.calls.Callbacks;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.Receipts;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.calls.Subscribers;
import io.totemic.map.ReplicatedMap.Attach;
import io.totemic.map.ReplicatedMap.CallRead;
import io.totemic.map.ReplicatedMap.CallWrite;
import io.totemic.map.ReplicatedMap.Close;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.Departed;
import io.totemic.map.ReplicatedMap.Destroy;
import io.totemic.map.ReplicatedMap.DestroyDue;
import io.totemic.map.ReplicatedMap.Drained;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.ForRepeater;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.Read;
import io.totemic.map.ReplicatedMap.ReadAgain;
import io.totemic.map.ReplicatedMap.ReadAnswered;
import io.totemic.map.ReplicatedMap.ReadDue;
import io.totemic.map.ReplicatedMap.ReadLocal;
import io.totemic.map.ReplicatedMap.Receipt;
import io.totemic.map.ReplicatedMap.TickDue;
import io.totemic.map.ReplicatedMap.Watch;
import io.totemic.map.ReplicatedMap.WatcherEnded;
import io.totemic.map.ReplicatedMap.Withdraw;
import io.totemic.map.ReplicatedMap.WriteAll;
import io.totemic.map.ReplicatedMap.WriteReply;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.replicated.Observation;
import io.totemic.replicated.Repeater;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The map of one node: a replica of its state, and the clients and watchers on this node. */
final class MapActor<K, V> extends AbstractBehavior<Command<K, V>> {
    /** How long pending calls may still take when the map is closed. */
    private static final Duration DRAINED_WITHIN = Duration.ofSeconds(1);

    private enum Stage {
        OPEN,
        DRAINING,
        HANDING_OVER
    }

    private final TimerScheduler<Command<K, V>> timers;
    private final NodeUsers users;
    private final EntryCodec<K, V> codec;
    private final long limitBytes;
    private final Repeater<MapState, MapCommand, MapResult, Command<K, V>> replica;
    private final SharedReads<K, V> reads;
    private final Destruction<K, V> destruction;
    private final Receipts receipts;
    private final CallbackBatches answers;
    private final Subscribers<MapEvents.Seen<K, V>, Event<K, V>> watchers;
    private final TickTimer<K, V> ticks;
    private final List<MapCalls<K, V>> handles = new ArrayList<>();
    private MapEvents.Seen<K, V> latest = new MapEvents.Seen<>(Snapshot.nothing(), 0);

    /** The role by which a refusal is explained: a new map has forgotten nothing. */
    private Role role = Role.SUSPENDED;

    private Stage stage = Stage.OPEN;
    private String ended = "";

    MapActor(
            final ActorContext<Command<K, V>> context,
            final TimerScheduler<Command<K, V>> timers,
            final TotemicNode node,
            final String name,
            final MapSettings<K, V> settings,
            final EntryCodec<K, V> codec) {
        super(context);
        this.timers = timers;
        this.codec = codec;
        users = node.replicas().users();
        limitBytes = settings.limitBytes();
        replica = new Repeater<>(
                context,
                timers,
                ForRepeater::new,
                new Repeater.Subject<>(
                        node,
                        ReplicatedMap.GROUP_PREFIX + name,
                        new MapMachine(key -> codec.key(key), stored -> codec.entry(stored)
                                .value()),
                        settings.replication(),
                        MapCodecs.RESULTS,
                        settings.patience(),
                        settings.usage()),
                ReplicaDispatcher.PROPS,
                this::onObserved);
        reads = new SharedReads<>(timers, settings.patience(), replica, context.getSelf());
        receipts = new Receipts(context, Receipt::new);
        watchers = new Subscribers<>(receipts, (before, now) -> MapEvents.between(before, now, codec));
        destruction = new Destruction<>(timers, replica, settings.patience());
        ticks = new TickTimer<>(timers);
        answers = settings.hasDirectCallbacks()
                ? new CallbackBatches(Runnable::run, Duration.ZERO)
                : CallbackBatches.of(context.getSystem());
    }

    @Override
    public Receive<Command<K, V>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(message -> {
                    answers.beginStep();
                    try {
                        return onMessage(message);
                    } finally {
                        answers.endStep();
                    }
                })
                .onSignal(PostStop.class, signal -> {
                    end(users.hasEnded() ? NodeUsers.ENDED : MapCalls.STOPPED);
                    watchers.flush();
                    handles.forEach(handle -> handle.pending().stop(ended));
                    return this;
                })
                .onSignal(PreRestart.class, signal -> {
                    end(MapCalls.STOPPED);
                    handles.forEach(handle -> getContext().getSelf().tell(new Attach<>(handle)));
                    return this;
                })
                .build();
    }

    private Behavior<Command<K, V>> onMessage(final Command<K, V> message) {
        if (message instanceof ForRepeater<K, V> wrapped) {
            replica.on(wrapped.signal());
        } else if (message instanceof CallWrite<K, V> call) {
            onCall(call);
        } else if (message instanceof WriteAll<K, V> write) {
            write(
                    write.writes().stream().map(Write::key).toList(),
                    known -> known.encode(write.writes()),
                    reply -> write.replyTo().tell(reply.get()));
        } else if (message instanceof Withdraw<K, V> withdrawn) {
            replica.withdraw(withdrawn.number());
        } else if (message instanceof CallRead<K, V> call) {
            reads.add(call.isOrdered(), call.client());
        } else if (message instanceof Read<K, V> read) {
            reads.add(false, read.replyTo()::tell);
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
            handles.add(attach.handle());
            attach.handle().onAttached(codec, Callbacks.of(getContext().getSystem()), answers);
            attach.handle().show(latest.map());
        } else if (message instanceof Watch<K, V> watch) {
            getContext().watchWith(watch.watcher(), new WatcherEnded<>(watch.watcher()));
            watchers.add(watch.watcher());
        } else if (message instanceof WatcherEnded<K, V> gone) {
            watchers.remove(gone.watcher());
        } else if (message instanceof Receipt<K, V> receipt) {
            receipts.on(receipt.receipt());
        } else if (message instanceof TickDue<K, V> due) {
            tick(due.number());
        } else if (message instanceof Close<K, V> && stage == Stage.OPEN) {
            stage = Stage.DRAINING;
            timers.startSingleTimer(new Drained<>(), DRAINED_WITHIN);
        } else if (message instanceof Destroy<K, V> destroy) {
            destruction.add(destroy.call());
            if (!ended.isEmpty()) {
                destruction.onEnded(ended);
            }
        } else if (message instanceof DestroyDue<K, V>) {
            destruction.onDue();
        } else if (message instanceof Departed<K, V>) {
            return Behaviors.stopped();
        }
        if (stage == Stage.DRAINING && (message instanceof Drained<K, V> || (replica.isIdle() && reads.isIdle()))) {
            handOver();
        }
        return this;
    }

    private void offerForReads(final ReadAnswered<K, V> answered) {
        if (ended.isEmpty()
                && answered.answer() instanceof Done<MapState> done
                && answered.isLatest().getAsBoolean()) {
            final Snapshot<K, V> map = new Snapshot<>(done.result(), done.place(), Role.SERVING, codec);
            handles.forEach(handle -> handle.serveReadsFrom(map, answered.isLatest()));
        }
    }

    private void onCall(final CallWrite<K, V> call) {
        if (call.reply().isDone()) {
            call.client().accept(() -> new NotDone<>(Reason.NOT_READY, "it was withdrawn"));
            return;
        }
        final long number = write(call.keys(), call.writes(), call.client());
        final ActorRef<Command<K, V>> self = getContext().getSelf();
        call.reply().onAbandoned(() -> self.tell(new Withdraw<>(number)));
    }

    /** Returns the number of the command, if there is one. The client chooses the thread that decodes its reply. */
    private long write(
            final List<K> keys,
            final Function<EntryCodec<K, V>, EncodedWrites> writes,
            final Consumer<Supplier<WriteReply<K, V>>> client) {
        final EncodedWrites encoded;
        try {
            encoded = writes.apply(codec);
        } catch (final RuntimeException e) {
            client.accept(() -> Refusals.of(e));
            return 0;
        }
        return replica.add(new OpenWrite(encoded, limitBytes, answer -> {
            final Role then = role;
            client.accept(() -> answer instanceof Done<MapResult> done
                    ? OpenWrite.replyTo(keys, done, codec, limitBytes)
                    : Refusals.of(answer, then));
        }));
    }

    /** As when the node leaves: a rolling deploy that closes its maps first must not lose them. */
    private void handOver() {
        stage = Stage.HANDING_OVER;
        end(MapCalls.CLOSED);
        final Replicas.Depart depart = new Replicas.Depart(new CompletableFuture<>());
        getContext().pipeToSelf(depart.gone(), (done, failure) -> new Departed<>());
        replica.tell(depart);
    }

    private void end(final String reason) {
        if (ended.isEmpty()) {
            ended = reason;
            publish(latest.map().suspended());
            timers.cancel(TickTimer.class);
        }
        replica.end(ended);
        reads.giveUp(ended);
        destruction.onEnded(ended);
    }

    private void onObserved(final Observation<MapState> observation) {
        if (!observation.ended().isEmpty()) {
            if (observation.ended().equals(Observation.DESTROYED)) {
                publish(Snapshot.nothing());
                handles.forEach(handle -> handle.close(Observation.DESTROYED));
            }
            end(observation.ended());
        } else if (ended.isEmpty()) {
            final View<MapState> view = observation.view();
            role = observation.isNew() ? Role.CATCHING_UP : view.role();
            publish(new Snapshot<>(view.state(), view.place(), view.role(), codec));
            ticks.onView(view);
            reads.onObserved(observation);
        }
    }

    private void publish(final Snapshot<K, V> now) {
        latest = latest.next(now);
        handles.forEach(handle -> handle.show(now));
        watchers.publish(latest);
    }

    private void tick(final long number) {
        ticks.onDue(number);
        replica.add(Repeater.Request.of(
                new MapCommand.Tick(number),
                answer -> ticks.onAnswer(
                        answer instanceof Done<MapResult> done && done.result().equals(new MapResult.Ticked(true)))));
    }
}
