/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.ReplicaDispatcher;
import io.totemic.TotemicNode;
import io.totemic.map.ReplicatedMap.CallRead;
import io.totemic.map.ReplicatedMap.CallWrite;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.ReplicatedMap.Mirror;
import io.totemic.map.ReplicatedMap.Read;
import io.totemic.map.ReplicatedMap.ReadAgain;
import io.totemic.map.ReplicatedMap.ReadAnswered;
import io.totemic.map.ReplicatedMap.ReadDue;
import io.totemic.map.ReplicatedMap.ReadLocal;
import io.totemic.map.ReplicatedMap.TickAnswered;
import io.totemic.map.ReplicatedMap.TickDue;
import io.totemic.map.ReplicatedMap.Viewed;
import io.totemic.map.ReplicatedMap.Watch;
import io.totemic.map.ReplicatedMap.WatcherEnded;
import io.totemic.map.ReplicatedMap.WriteAll;
import io.totemic.map.ReplicatedMap.WriteAnswered;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Subscribe;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The map of one node: a replica of its state, and the clients and watchers on this node. */
final class MapActor<K, V> extends AbstractBehavior<Command<K, V>> {

    private final EntryCodec<K, V> codec;
    private final ActorRef<ReplicatedStateMachine.Command<MapState, MapCommand, MapResult>> replica;
    private final Executor callbacks;
    private final OpenWrites<K, V> writes;
    private final SharedReads<K, V> reads;
    private final Watchers<K, V> watchers;
    private final TickTimer<K, V> ticks;
    private final List<AtomicReference<Snapshot<K, V>>> mirrors = new ArrayList<>();
    private Snapshot<K, V> latest = Snapshot.nothing();

    @SuppressWarnings("unchecked") // adapters need a class, which has no type parameters
    MapActor(
            final ActorContext<Command<K, V>> context,
            final TimerScheduler<Command<K, V>> timers,
            final TotemicNode node,
            final String name,
            final MapSettings<K, V> settings,
            final Executor callbacks) {
        super(context);
        codec = new EntryCodec<>(settings.keys(node), settings.values(node));
        this.callbacks = callbacks;
        replica = context.spawn(
                ExactlyOnce.create(
                        node,
                        ReplicatedMap.GROUP_PREFIX + name,
                        new MapMachine(),
                        settings.replication(),
                        MapCodecs.RESULTS,
                        settings.patience()),
                "replica",
                ReplicaDispatcher.PROPS);
        // A map stops when its replica stops, and so do clients that watch it.
        context.watch(replica);
        replica.tell(
                new Subscribe<>(context.messageAdapter((Class<View<MapState>>) (Class<?>) View.class, Viewed::new)));
        writes = new OpenWrites<>(codec, settings.limitBytes(), this::execute);
        reads = new SharedReads<>(timers, settings.patience(), replica, context.getSelf());
        watchers = new Watchers<>(codec);
        ticks = new TickTimer<>(timers);
    }

    @Override
    public Receive<Command<K, V>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> {
                    writes.giveUp();
                    reads.giveUp();
                    publish(new Snapshot<>(latest.state(), latest.place(), Role.SUSPENDED, codec));
                    return this;
                })
                .build();
    }

    private Behavior<Command<K, V>> onMessage(final Command<K, V> message) {
        if (message instanceof CallWrite<K, V> call) {
            writes.add(
                    call.writes(),
                    reply -> callbacks.execute(() -> call.client().accept(reply)));
        } else if (message instanceof WriteAll<K, V> write) {
            writes.add(write.writes(), write.replyTo()::tell);
        } else if (message instanceof WriteAnswered<K, V> answered) {
            writes.onAnswer(answered.number(), answered.answer(), latest.role());
        } else if (message instanceof CallRead<K, V> call) {
            reads.add(reply -> callbacks.execute(() -> call.client().accept(reply)));
        } else if (message instanceof Read<K, V> read) {
            reads.add(read.replyTo()::tell);
        } else if (message instanceof ReadAnswered<K, V> answered) {
            reads.onAnswer(answered.lastAsked(), answered.answer(), latest.role(), codec);
        } else if (message instanceof ReadAgain<K, V>) {
            reads.ask();
        } else if (message instanceof ReadDue<K, V> due) {
            reads.onDue(due.due(), latest.role());
        } else if (message instanceof ReadLocal<K, V> read) {
            read.replyTo().tell(latest);
        } else if (message instanceof Mirror<K, V> mirror) {
            mirrors.add(mirror.latest());
            mirror.latest().set(latest);
        } else if (message instanceof Viewed<K, V> viewed) {
            onView(viewed.view());
        } else if (message instanceof Watch<K, V> watch) {
            getContext().watchWith(watch.watcher(), new WatcherEnded<>(watch.watcher()));
            watchers.add(watch.watcher(), latest);
        } else if (message instanceof WatcherEnded<K, V> ended) {
            watchers.remove(ended.watcher());
        } else if (message instanceof TickDue<K, V> due) {
            tick(due.number());
        } else if (message instanceof TickAnswered<K, V> answered) {
            ticks.onAnswer(answered.isCounted());
        }
        return this;
    }

    private void onView(final View<MapState> view) {
        publish(new Snapshot<>(view.state(), view.place(), view.role(), codec));
        ticks.onView(view);
    }

    private void publish(final Snapshot<K, V> now) {
        final Snapshot<K, V> before = latest;
        latest = now;
        mirrors.forEach(mirror -> mirror.set(latest));
        watchers.onView(before, latest);
    }

    private void execute(final MapCommand command, final Function<Answer<MapResult>, Command<K, V>> answered) {
        final ActorRef<Command<K, V>> self = getContext().getSelf();
        replica.tell(ReplicatedStateMachine.execute(command, answer -> self.tell(answered.apply(answer))));
    }

    private void tick(final long number) {
        ticks.onDue(number);
        execute(
                new MapCommand.Tick(number),
                answer -> new TickAnswered<>(
                        answer instanceof Done<MapResult> done && done.result().equals(new MapResult.Ticked(true))));
    }
}
