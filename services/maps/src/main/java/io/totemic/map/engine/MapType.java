/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.NamePrefix;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.async.Activities;
import io.totemic.calls.SchedulerClock;
import io.totemic.map.MapEngine;
import io.totemic.map.MapSettings;
import io.totemic.map.MapStore;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.protocol.Shown;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import io.totemic.spi.StateType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** Maps, as the rest of a node knows them. */
public final class MapType implements StateType, MapEngine {

    @Override
    public <K, V> MapCalls<K, V> open(final TotemicNode node, final String name, final Choices<K, V> choices) {
        final String group = MapStore.KIND.checkedGroupOf(name);
        final OpenStates.Use<OpenMap> use = NodeServices.of(node)
                .openStates()
                .use(new OpenStates.Wish<>(
                        group,
                        choices.replication().isDurable(),
                        false,
                        OpenMap.class,
                        open -> open.fits(choices),
                        () -> new OpenMap(node, name, choices)));
        return use.state().handleFor(use, choices.codec());
    }

    @Override
    public <K, V> Behavior<Command<K, V>> create(
            final TotemicNode node, final String name, final Choices<K, V> choices) {
        return MapActor.create(
                node,
                name,
                choices,
                Optional.empty(),
                () -> NodeServices.of(node)
                        .openStates()
                        .reserve(
                                MapStore.KIND.groupOf(name),
                                choices.replication().isDurable()));
    }

    /** The methods of a map for an actor of {@link #create}, so that histories can call one replica in both ways. */
    public static <K, V> ReplicatedMap<K, V> handleOf(final ActorRef<Command<K, V>> actor) {
        return new ReplicatedMap<>(
                actor.path().name(),
                MapCalls.owning(actor, Optional.empty(), null, MapSettings.PATIENCE, () -> {}),
                new Activities(),
                NamePrefix.NONE);
    }

    @Override
    public StateKind kind() {
        return MapStore.KIND;
    }

    /** The replica can store the map. Whether it does is decided by the applications that have it open. */
    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        final var any = MapSettings.of(PayloadCodec.BYTES, PayloadCodec.BYTES);
        final String group = MapStore.KIND.checkedGroupOf(name);
        return NodeServices.of(node).openStates().open(group, true, () -> new OpenMap(node, name, any.on(node)));
    }

    @Override
    public List<String> lists() {
        return List.of(MapMachine.ENTRIES);
    }

    @Override
    public List<String> troubles() {
        return List.of(MapMachine.STALLED);
    }

    @Override
    public List<Warning> warnings(final String name, final Map<String, Long> counts) {
        return Stream.ofNullable(counts.get(MapMachine.STALLED))
                .map(messages -> new Warning(
                        "map " + Shown.text(name) + " holds jobs or events that their queue or topic does not take ("
                                + messages + "); the log says why",
                        true))
                .toList();
    }

    @Override
    public List<Metric> metrics() {
        final String help = "Jobs and events of transactions whose queue or topic has taken none for seconds.";
        return List.of(new Metric("map_stalled_messages", false, help, MapMachine.STALLED));
    }

    @Override
    public Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.of(new MapRequests(clock));
    }
}
