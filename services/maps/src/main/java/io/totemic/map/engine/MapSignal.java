/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.LockScope;
import io.totemic.async.Reply;
import io.totemic.map.EncodedWrites;
import io.totemic.map.EntryCodec;
import io.totemic.map.FunctionCall;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.ReadReply;
import io.totemic.map.core.Claim;
import io.totemic.map.core.MapState;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Reach;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.engine.Patience;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.spi.GuestCall;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages that the actor of a map receives from its own parts and from its node. */
sealed interface MapSignal<K, V> extends ReplicatedMap.Internal<K, V> {

    /** Who writes. The limit of pending calls is applied once to each write: by its handle, or else by the actor. */
    enum Writer {
        FUTURE,
        BLOCKING,
        /** An actor or a client, whose calls no handle has counted. */
        UNCOUNTED
    }

    /**
     * A caller gives up by completing {@code interest}, as in the next two messages.
     *
     * @param scope empty if the caller does not know its node yet
     * @param guest empty unless the write is that of a lasting session
     */
    record CallWrite<K, V>(
            Supplier<EncodedWrites> writes,
            Writer writer,
            Optional<LockScope> scope,
            Reply<?> interest,
            Optional<GuestCall> guest,
            Consumer<WriteOutcome> client)
            implements MapSignal<K, V> {

        /** Of this node. */
        CallWrite(
                final Supplier<EncodedWrites> writes,
                final Writer writer,
                final Optional<LockScope> scope,
                final Reply<?> interest,
                final Consumer<WriteOutcome> client) {
            this(writes, writer, scope, interest, Optional.empty(), client);
        }
    }

    record CallRead<K, V>(boolean isOrdered, Reply<?> interest, Consumer<ReadReply<K, V>> client)
            implements MapSignal<K, V> {}

    record CallUpdate<K, V>(Optional<LockScope> scope, Reply<?> interest, FunctionCall<?> function)
            implements MapSignal<K, V> {}

    /** {@code writer} is the session that has written to the map earlier in the same batch, if any has. */
    record ClientRead<K, V>(OptionalLong writer, Reply<?> interest, Consumer<ReadReply<K, V>> client)
            implements MapSignal<K, V> {}

    record Reserve<K, V>(long session, Reach reach, int turnMs, Reply<?> interest, Consumer<ReadReply<K, V>> client)
            implements MapSignal<K, V> {}

    record RelayStep<K, V>(Runnable step) implements MapSignal<K, V> {}

    record UpdateStep<K, V>(Runnable step) implements MapSignal<K, V> {}

    record Withdraw<K, V>(Runnable expiry) implements MapSignal<K, V> {}

    record UpdateDue<K, V>(Patience.Due due) implements MapSignal<K, V> {}

    record GateDue<K, V>(Patience.Due due, boolean isFinal) implements MapSignal<K, V> {}

    record TurnOver<K, V>(Claim claim) implements MapSignal<K, V> {}

    record Attach<K, V>(MapCalls<K, V> handle) implements MapSignal<K, V> {}

    /** The handle is closed, and all its calls are answered. */
    record Detach<K, V>(MapCalls<K, V> handle) implements MapSignal<K, V> {}

    /** The application has adopted the map of a keeper, and has these types. */
    record Typed<K, V>(EntryCodec<K, V> codec) implements MapSignal<K, V> {}

    /** Removes ephemeral entries of a session, and tells whether none was left. */
    record Evict<K, V>(long session, Consumer<Boolean> client) implements MapSignal<K, V> {}

    record CallLimit<K, V>(long bytes, Reply<?> interest, Consumer<Optional<ReplicatedMap.NotDone<K, V>>> client)
            implements MapSignal<K, V> {}

    record Close<K, V>() implements MapSignal<K, V> {}

    record Destroy<K, V>(Reply<?> interest, Consumer<ReplicatedStateMachine.Answer<Void>> client)
            implements MapSignal<K, V> {}

    record ForClient<K, V>(ReplicaClient.Signal<MapState, MapResult> signal) implements MapSignal<K, V> {}

    record Receipt<K, V>(ActorIdentity receipt) implements MapSignal<K, V> {}

    record ReadAnswered<K, V>(long lastAsked, ReplicatedStateMachine.Answer<MapState> answer, BooleanSupplier isLatest)
            implements MapSignal<K, V> {}

    record ReadAgain<K, V>() implements MapSignal<K, V> {}

    record ReadDue<K, V>(Patience.Due due) implements MapSignal<K, V> {}

    record ForgetDue<K, V>() implements MapSignal<K, V> {}

    record WatcherEnded<K, V>(ActorRef<Event<K, V>> watcher) implements MapSignal<K, V> {}
}
