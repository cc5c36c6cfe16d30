/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.TotemicNode;
import io.totemic.async.OpenTerms;
import io.totemic.calls.LocalCalls;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.map.EntryCodec;
import io.totemic.map.MapEngine;
import io.totemic.map.MapStore;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A map that is open on this node: one actor, on which the handles of the application come and go. Safe from any
 * thread.
 */
final class OpenMap implements OpenState {

    private final MapEngine.Choices<?, ?> settings;
    private final ActorRef<?> actor;
    private final LocalCalls meter;
    private final MapCalls<?, ?> calls;
    private final Set<MapCalls<?, ?>> handles = ConcurrentHashMap.newKeySet();

    /** Null until the application has had a handle, because a keeper knows no types. */
    private volatile EntryCodec<?, ?> types;

    <K, V> OpenMap(final TotemicNode node, final String name, final MapEngine.Choices<K, V> settings) {
        final String group = MapStore.KIND.groupOf(name);
        final NodeServices services = NodeServices.of(node);
        final Runnable unexpect = services.registry().expect(group);
        final Optional<Keeping.Note> kept = services.registry().keeping().noteOf(group);
        final ActorRef<Command<K, V>> spawned = services.spawn(
                MapActor.create(node, name, settings, kept, () -> () -> {}), "totemic-map", ReplicaDispatcher.PROPS);
        this.settings = settings;
        actor = spawned;
        meter = services.localCalls();
        types = kept.isPresent() ? null : settings.codec();
        final Optional<OpenTerms> locks = Optional.of(services.resources().terms());
        calls = MapCalls.owning(spawned, locks, settings.codec(), settings.timeout(), () -> {
            services.registry().onClosing(group, spawned.path());
            unexpect.run();
        });
        // The actor may stop before it has heard of a handle.
        calls.whenStopped()
                .thenRun(() -> handles.forEach(handle -> handle.pending().stop(MapCalls.STOPPED)));
    }

    /** Whether the actor can serve a handle with these settings. Other spellings of keys need an index of their own. */
    boolean fits(final MapEngine.Choices<?, ?> wanted) {
        final EntryCodec<?, ?> known = types;
        return wanted.hasSettingsOf(settings)
                && (known == null ? !wanted.codec().hasSpellings() : known.hasTypesOf(wanted.codec()));
    }

    /** The handle for this use of a map that {@link #fits}. */
    @SuppressWarnings("unchecked") // the actor has these types, or is told them before any message that needs them
    <K, V> MapCalls<K, V> handleFor(final OpenStates.Use<OpenMap> use, final EntryCodec<K, V> codec) {
        final var typed = (ActorRef<Command<K, V>>) actor;
        if (types == null) {
            types = codec;
            typed.tell(new MapSignal.Typed<>(codec));
        }
        final MapCalls<K, V> handle = new MapCalls<>(
                typed,
                calls.terms(),
                codec,
                settings.timeout(),
                meter,
                (closed, isFirst) -> release(use, closed, isFirst));
        handles.add(handle);
        handle.whenStopped().thenRun(() -> handles.remove(handle));
        typed.tell(new MapSignal.Attach<>(handle));
        if (calls.whenStopped().toCompletableFuture().isDone()) {
            handle.pending().stop(MapCalls.STOPPED);
        }
        return handle;
    }

    /** While the map does not serve, only its end makes the pending calls fail in time. */
    private void release(final OpenStates.Use<OpenMap> use, final MapCalls<?, ?> handle, final boolean isFirst) {
        if (use.release(!handle.isBoundToActor() && calls.latest().isServing()) && isFirst) {
            handle.detach();
        }
    }

    /** The same map as the clients of this node use it. */
    ProxyMap proxy() {
        return calls.proxy;
    }

    @Override
    public boolean hasGuests() {
        return true;
    }

    @Override
    public void host(final GuestRequest request) {
        calls.tell(new MapSignal.ForClient<>(ReplicaClient.signalOf(request)));
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return calls.setLimits(limits);
    }

    @Override
    public StateLimits limits() {
        return calls.limits();
    }

    @Override
    public boolean isClosed() {
        return calls.isClosed();
    }

    @Override
    public boolean hasEnded() {
        return calls.hasEnded();
    }

    @Override
    public void close() {
        calls.close();
    }

    @Override
    public CompletionStage<?> whenStopped() {
        return calls.whenStopped();
    }
}
