/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.map.ReplicatedMap.Command;
import io.totemic.map.data.Stored;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.Usage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** Opens the replicas of maps. */
@InternalApi
public interface MapEngine {

    static MapEngine of(final TotemicNode node) {
        return node.services().engine(MapEngine.class);
    }

    /** What {@link MapSettings} say. The engine adds its codecs to {@code replication}. */
    record Choices<K, V>(
            EntryCodec<K, V> codec,
            long limitBytes,
            Duration timeout,
            ReplicationSettings<?, ?> replication,
            Usage usage,
            boolean hasDirectCallbacks) {

        /** Whether these choices differ from the others in their codec at most. */
        public boolean hasSettingsOf(final Choices<?, ?> other) {
            return other.equals(
                    new Choices<>(other.codec, limitBytes, timeout, replication, usage, hasDirectCallbacks));
        }
    }

    /** The way to the replica of this node. */
    interface LocalStore<K, V> extends MapStore<K, V> {
        ActorRef<Command<K, V>> actor();

        Snapshot<K, V> latest();

        @Override
        default Optional<Stored> recent(final EncodedKey key) {
            return latest().confirmed(key);
        }

        @Override
        CompletionStage<Done> destroy();

        CompletionStage<Done> whenStopped();
    }

    <K, V> LocalStore<K, V> open(TotemicNode node, String name, Choices<K, V> choices);

    <K, V> Behavior<Command<K, V>> create(TotemicNode node, String name, Choices<K, V> choices);
}
