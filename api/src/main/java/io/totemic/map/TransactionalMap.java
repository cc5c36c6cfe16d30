/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.DoNotImplement;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The calls of a map within a {@link Transaction}. None of them waits. They throw {@code IllegalArgumentException} if
 * the transaction is that of another map or store, and the calls with a prefix also unless keys are strings without a
 * codec of your own.
 *
 * @param <K> type of the keys
 * @param <V> type of the values
 */
@DoNotImplement
public interface TransactionalMap<K, V> {

    /** The value under this key. */
    Optional<V> get(Transaction transaction, K key);

    /** The values of those keys that have an entry. A client fetches them with one request. */
    Map<K, V> getAll(Transaction transaction, Collection<? extends K> keys);

    /** The first entries whose keys begin with this one, in the order of {@link SharedMap#readPage(Object, int)}. */
    SequencedMap<K, V> readPage(Transaction transaction, K prefix, int limit);

    /** The same for the entries after this key. */
    SequencedMap<K, V> readPage(Transaction transaction, K prefix, K after, int limit);

    /** How many keys begin with this one. A change of their values is no conflict. */
    int countPrefix(Transaction transaction, K prefix);

    /** Writes a value. An entry that exists keeps its lifetime, and the fields that the class of the values lacks. */
    void put(Transaction transaction, K key, V value);

    /** The same, but the entry gets this lifetime. */
    void put(Transaction transaction, K key, V value, Lifetime lifetime);

    /** Removes the entry, if there is one. */
    void remove(Transaction transaction, K key);

    /** Removes all entries whose keys begin with this one. It does not read them. */
    void removePrefix(Transaction transaction, K prefix);
}
