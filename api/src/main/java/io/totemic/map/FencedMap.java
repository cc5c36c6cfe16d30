/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * A map as one holder of a lock uses it. Each call carries the holder's fencing token. Once a later holder has read or
 * written with its own token, the calls of this one fail with {@link StaleTokenException}, however long it has paused.
 *
 * <pre>
 * election.token().ifPresent(token -&gt; {
 *     Map&lt;String, Long&gt; stock = map.fencedBy("stock", token).asMap();
 *     stock.put("shoes", stock.get("shoes") - 1);
 * });
 * </pre>
 *
 * <p>The calls are otherwise those of {@link SharedMap}. Calls without a token are not affected. Safe from any thread.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
public final class FencedMap<K, V> {

    private final TypedMap<K, V> map;
    private final Fence fence;

    FencedMap(final TypedMap<K, V> map, final Fence fence) {
        this.map = map;
        this.fence = fence;
    }

    /** The entry under this key. The map first notes the token, so this takes as long as a write and a read. */
    public CompletionStage<Optional<Entry<V>>> get(final K key) {
        Objects.requireNonNull(key, "key");
        return write(List.of()).thenCompose(noted -> map.get(key));
    }

    /** All entries at one moment, after the map has noted the token. */
    public CompletionStage<Snapshot<K, V>> read() {
        return write(List.of()).thenCompose(noted -> map.read());
    }

    /** Writes an entry that remains until it is removed. Completes with its version. */
    public CompletionStage<Place> put(final K key, final V value) {
        return put(key, value, Lifetime.FOREVER);
    }

    /** Writes an entry with this lifetime. Completes with its version. */
    public CompletionStage<Place> put(final K key, final V value, final Lifetime lifetime) {
        return send(List.of(Write.put(key, value).withLifetime(lifetime)), Optional::orElseThrow);
    }

    /** Removes an entry. Completes with whether there was one. */
    public CompletionStage<Boolean> remove(final K key) {
        return send(List.of(Write.<K, V>remove(key).ifPresent()), Optional::isPresent);
    }

    /** See {@link SharedMap#write}. The map notes the token even if a condition does not hold. */
    public CompletionStage<Optional<Place>> write(final List<Write<K, V>> writes) {
        return send(List.copyOf(writes), Function.identity());
    }

    /** These calls as a map of the JDK, whose methods wait as those of {@link SharedMap#asMap()} do. */
    public ConcurrentMap<K, V> asMap() {
        return map.blocking().fencedBy(() -> fence);
    }

    private <T> CompletionStage<T> send(final List<Write<K, V>> writes, final Function<Optional<Place>, T> result) {
        return map.send(codec -> codec.encode(writes).fencedBy(fence), outcome -> {
            if (outcome instanceof MapResult.Stale stale) {
                throw new StaleTokenException(fence, stale.latest());
            }
            return result.apply(TypedMap.versionOf(outcome));
        });
    }
}
