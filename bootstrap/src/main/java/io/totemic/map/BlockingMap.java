/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnsendableMessageException;
import io.totemic.map.core.Bytes;
import io.totemic.payload.Likeness;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** See {@link ReplicatedMap#asMap}. A change reads the entry, and writes on the condition that it is still the same. */
final class BlockingMap<K, V> extends AbstractMap<K, V> implements ConcurrentMap<K, V> {
    private final ReplicatedMap<K, V> map;
    private final MapCalls<K, V> calls;

    BlockingMap(final ReplicatedMap<K, V> map, final MapCalls<K, V> calls) {
        this.map = map;
        this.calls = calls;
    }

    @Override
    public V get(final Object key) {
        return find(key, map.read()).map(entry -> entry.value()).orElse(null);
    }

    @Override
    public boolean containsKey(final Object key) {
        return find(key, map.read()).isPresent();
    }

    @Override
    public V put(final K key, final V value) {
        while (true) {
            final var before = await(map.putIfAbsent(key, value));
            if (before.isEmpty()
                    || await(map.replace(key, before.get().version(), value)).isPresent()) {
                return before.map(entry -> entry.value()).orElse(null);
            }
        }
    }

    @Override
    public V putIfAbsent(final K key, final V value) {
        return await(map.putIfAbsent(key, value)).map(entry -> entry.value()).orElse(null);
    }

    @Override
    public V remove(final Object key) {
        return change(Write.remove(cast(key)), current -> true);
    }

    @Override
    public boolean remove(final Object key, final Object value) {
        return change(Write.remove(cast(key)), current -> isSame(value, current)) != null;
    }

    @Override
    public V replace(final K key, final V value) {
        return change(Write.put(key, value), current -> true);
    }

    @Override
    public boolean replace(final K key, final V expected, final V value) {
        return change(Write.put(key, value), current -> isSame(expected, current)) != null;
    }

    // The inherited forms would compare with an object that the function may have changed, and try again for ever.

    @Override
    public V compute(final K key, final BiFunction<? super K, ? super V, ? extends V> function) {
        while (true) {
            final var before = await(map.get(key));
            final V value =
                    function.apply(key, before.map(entry -> entry.value()).orElse(null));
            final Write<K, V> write = value == null ? Write.remove(key) : Write.put(key, value);
            if (isMade(before.map(entry -> write.ifVersion(entry.version())).orElseGet(write::ifAbsent))) {
                return value;
            }
        }
    }

    @Override
    public V computeIfPresent(final K key, final BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        return compute(key, (same, before) -> before == null ? null : function.apply(key, before));
    }

    @Override
    public V merge(final K key, final V value, final BiFunction<? super V, ? super V, ? extends V> function) {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(function, "function");
        return compute(key, (same, before) -> before == null ? value : function.apply(before, value));
    }

    @Override
    public void replaceAll(final BiFunction<? super K, ? super V, ? extends V> function) {
        keySet().forEach(key -> computeIfPresent(key, function.andThen(Objects::requireNonNull)));
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new View<Map.Entry<K, V>>(Written::new) {
            @Override
            public boolean remove(final Object other) {
                return other instanceof Map.Entry<?, ?> entry
                        && entry.getKey() != null
                        && BlockingMap.this.remove(entry.getKey(), entry.getValue());
            }
        };
    }

    @Override
    public Set<K> keySet() {
        return new View<K>((key, value) -> key) {
            @Override
            public boolean contains(final Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(final Object key) {
                return BlockingMap.this.remove(key) != null;
            }
        };
    }

    @Override
    public Collection<V> values() {
        final View<V> view = new View<>((key, value) -> value);
        return new AbstractCollection<>() {
            @Override
            public Iterator<V> iterator() {
                return view.iterator();
            }

            @Override
            public Spliterator<V> spliterator() {
                return view.spliterator();
            }

            @Override
            public int size() {
                return view.size();
            }

            @Override
            public boolean remove(final Object value) {
                return entrySet().stream()
                        .anyMatch(entry ->
                                isSame(value, entry.getValue()) && BlockingMap.this.remove(entry.getKey(), value));
            }

            @Override
            public boolean removeIf(final Predicate<? super V> test) {
                return view.removeIf(test);
            }

            @Override
            public boolean removeAll(final Collection<?> others) {
                return removeIf(others::contains);
            }

            @Override
            public boolean retainAll(final Collection<?> others) {
                return removeIf(Predicate.not(others::contains));
            }
        };
    }

    /** Makes a change if there is an entry that passes the test. Returns its value, or else null. */
    private V change(final Write<K, V> write, final Predicate<V> test) {
        while (true) {
            final var before = find(write.key(), readInOrder()).filter(entry -> test.test(entry.value()));
            if (before.isEmpty() || isMade(write.ifVersion(before.get().version()))) {
                return before.map(entry -> entry.value()).orElse(null);
            }
        }
    }

    private boolean isMade(final Write<K, V> write) {
        return await(map.write(List.of(write))).isPresent();
    }

    private CompletionStage<Snapshot<K, V>> readInOrder() {
        return calls.readInOrder(moment -> moment);
    }

    private Optional<io.totemic.map.Entry<V>> find(final Object key, final CompletionStage<Snapshot<K, V>> read) {
        try {
            return await(read).get(cast(Objects.requireNonNull(key, "key")));
        } catch (final UnsendableMessageException neverStored) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked") // the codec refuses a key of another type
    private K cast(final Object key) {
        return (K) key;
    }

    /** Each read gives another object, so values without {@code equals} are compared by their fields. */
    private static boolean isSame(final Object expected, final Object current) {
        return Likeness.difference(expected, current).isEmpty();
    }

    private static <T> T await(final CompletionStage<T> call) {
        try {
            return call.toCompletableFuture().get();
        } catch (final InterruptedException e) {
            call.toCompletableFuture().cancel(false);
            Thread.currentThread().interrupt();
            throw new NotDoneException(Reason.UNKNOWN, "the thread was interrupted");
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof NotDoneException notDone) {
                // The stack of the caller says more than that of a pool.
                throw (NotDoneException) notDone.fillInStackTrace();
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
    }

    /** An entry whose {@code setValue} writes to the map. */
    @SuppressWarnings("serial") // the map cannot be serialized
    private final class Written extends AbstractMap.SimpleEntry<K, V> {
        private Written(final K key, final V value) {
            super(key, value);
        }

        @Override
        public V setValue(final V value) {
            await(map.put(getKey(), value));
            return super.setValue(value);
        }
    }

    private class View<E> extends AbstractSet<E> {
        private final BiFunction<K, V, E> element;

        private View(final BiFunction<K, V, E> element) {
            this.element = element;
        }

        @Override
        public int size() {
            return await(map.read()).size();
        }

        /** An entry that was written since the test is tested again. */
        @Override
        public boolean removeIf(final Predicate<? super E> test) {
            Objects.requireNonNull(test, "test");
            final Snapshot<K, V> moment = await(readInOrder());
            boolean isAnyRemoved = false;
            for (final Bytes encoded : moment.state().entries().keySet()) {
                final K key = moment.keyOf(encoded);
                final var entry = moment.entryAt(encoded).orElseThrow();
                final Predicate<V> passes = value -> test.test(element.apply(key, value));
                if (passes.test(entry.value())) {
                    isAnyRemoved |=
                            await(map.remove(key, entry.version())) || change(Write.remove(key), passes) != null;
                }
            }
            return isAnyRemoved;
        }

        @Override
        public boolean removeAll(final Collection<?> others) {
            return removeIf(others::contains);
        }

        @Override
        public boolean retainAll(final Collection<?> others) {
            return removeIf(Predicate.not(others::contains));
        }

        /** Without a size, which would be that of another moment. */
        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.CONCURRENT | Spliterator.NONNULL);
        }

        @Override
        public Iterator<E> iterator() {
            final Snapshot<K, V> moment = await(readInOrder());
            final Iterator<Bytes> keys = moment.state().entries().keySet().iterator();
            return new Iterator<>() {
                private K last;

                @Override
                public boolean hasNext() {
                    return keys.hasNext();
                }

                @Override
                public E next() {
                    final Bytes key = keys.next();
                    last = moment.keyOf(key);
                    return element.apply(last, moment.entryAt(key).orElseThrow().value());
                }

                @Override
                public void remove() {
                    if (last == null) {
                        throw new IllegalStateException("next() has not been called since");
                    }
                    await(map.remove(last));
                    last = null;
                }
            };
        }
    }
}
