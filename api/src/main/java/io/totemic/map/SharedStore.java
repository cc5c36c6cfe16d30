/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadType;
import io.totemic.annotation.DoNotImplement;
import java.util.concurrent.CompletionStage;

/**
 * Several maps that one transaction can change together.
 *
 * <pre>
 * SharedStore bank = node.store("bank");
 * SharedMap&lt;String, Long&gt; balances = bank.map("balances", String.class, Long.class);
 * SharedMap&lt;UUID, Receipt&gt; receipts = bank.map("receipts", UUID.class, Receipt.class);
 * </pre>
 *
 * <p>The cluster holds a store as one durable map with the name of the store, and keys such as {@code balances/ada}.
 * Operators, Python and HTTP see that map. So the maps of a store share their revisions, their fences and their limit,
 * and they are closed and destroyed together. Safe from any thread.
 */
@DoNotImplement
public interface SharedStore extends Transactions, AutoCloseable {

    /**
     * The map of this name in this store. Later calls return the same object. Its {@code close} does nothing, and it
     * refuses {@code destroy} and {@code setLimitBytes}.
     *
     * @param name not empty, and without a slash
     * @param keys {@code String}, {@code Long}, {@code Integer} or {@code UUID}. A map with other keys can be opened
     *     with {@code String} too, for pages and counts
     * @throws IllegalArgumentException for another name or type of keys, or if the map is open with other types
     */
    default <K, V> SharedMap<K, V> map(final String name, final Class<K> keys, final Class<V> values) {
        return map(name, keys, PayloadType.of(values));
    }

    /** The same with values of a generic type, such as {@code new PayloadType<List<Order>>() {}}. */
    <K, V> SharedMap<K, V> map(String name, Class<K> keys, PayloadType<V> values);

    /** See {@link SharedMap#setLimitBytes}. The limit holds for all maps of the store together. */
    CompletionStage<Void> setLimitBytes(long bytes);

    /** Erases the store with all its maps; see {@link SharedMap#destroy}. */
    CompletionStage<?> destroy();

    /** Whether this was closed or destroyed. */
    boolean isClosed();

    /** Closes all its maps in this process; see {@link SharedMap#close}. */
    @Override
    void close();
}
