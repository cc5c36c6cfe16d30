/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.async.HeldLocks;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.calls.SchedulerClock;
import io.totemic.calls.WholeSteps;
import io.totemic.map.EntryCodec;
import io.totemic.map.MapEngine;
import io.totemic.map.MapSettings;
import io.totemic.map.MapStore;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.StateType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Maps, as the rest of a node knows them. */
public final class MapType implements StateType, MapEngine {

    @Override
    public <K, V> MapCalls<K, V> open(final TotemicNode node, final String name, final Choices<K, V> choices) {
        final String group = MapStore.KIND.checkedGroupOf(name);
        final NodeServices services = NodeServices.of(node);
        return services.openStates().open(group, choices.replication().isDurable(), () -> {
            final Runnable unexpect = services.registry().expect(group);
            final var actor = services.spawn(create(node, name, choices), "totemic-map", ReplicaDispatcher.PROPS);
            return new MapCalls<>(actor, locksOf(node), choices.codec(), choices.timeout(), () -> {
                services.registry().onClosing(actor.path());
                unexpect.run();
            });
        });
    }

    @Override
    public <K, V> Behavior<Command<K, V>> create(
            final TotemicNode node, final String name, final Choices<K, V> choices) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new MapActor<>(context, timers, node, name, choices))));
    }

    @Override
    public <K, V> LocalStore<K, V> attach(
            final ActorRef<Command<K, V>> actor,
            final TotemicNode node,
            final EntryCodec<K, V> codec,
            final Duration timeout) {
        return new MapCalls<>(actor, node == null ? Optional.empty() : locksOf(node), codec, timeout, () -> {});
    }

    private static Optional<HeldLocks> locksOf(final TotemicNode node) {
        return Optional.of(NodeServices.of(node).resources().heldLocks());
    }

    @Override
    public StateKind kind() {
        return MapStore.KIND;
    }

    /** The replica can store the map. Whether it does is decided by the applications that have it open. */
    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        final var any = MapSettings.of(PayloadCodec.BYTES, PayloadCodec.BYTES).durable();
        return open(node, name, any.on(node));
    }

    @Override
    public List<String> lists() {
        return List.of(MapMachine.ENTRIES);
    }

    @Override
    public Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.of(new MapRequests(clock));
    }
}
