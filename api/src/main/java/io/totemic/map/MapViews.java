/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/** The entries, keys and values of a {@link BlockingMap} as collections. Each decodes only what it hands out. */
final class MapViews<K, V> {
    private final BlockingMap<K, V> map;

    MapViews(final BlockingMap<K, V> map) {
        this.map = map;
    }

    Set<Map.Entry<K, V>> entries() {
        return new SetView<Map.Entry<K, V>>(entry -> entry) {
            @Override
            public boolean contains(final Object other) {
                return other instanceof Map.Entry<?, ?> entry
                        && entry.getKey() != null
                        && map.contains(entry.getKey(), entry.getValue());
            }

            @Override
            public boolean remove(final Object other) {
                return other instanceof Map.Entry<?, ?> entry
                        && entry.getKey() != null
                        && map.remove(entry.getKey(), entry.getValue());
            }

            @Override
            Predicate<StoredEntry<K, V>> among(final Collection<?> others, final EntryCodec<K, V> codec) {
                return byKey(
                        others,
                        codec,
                        (some, entry) -> new Sought<>(codec.values(), some)
                                .matches(entry.stored().value(), entry.getValue()));
            }

            @Override
            Predicate<StoredEntry<K, V>> expecting(final Collection<?> others, final EntryCodec<K, V> codec) {
                return among(others, codec).and(byKey(others, codec, (some, entry) -> isAnyWhole(some, entry, codec)));
            }

            private Predicate<StoredEntry<K, V>> byKey(
                    final Collection<?> others,
                    final EntryCodec<K, V> codec,
                    final BiPredicate<List<Object>, StoredEntry<K, V>> test) {
                // By the form of the key, which also works for keys without equals.
                final Map<Bytes, List<Object>> values = new HashMap<>();
                final Sought<K> keys = new Sought<>(codec.keys(), List.of());
                for (final Object other : others) {
                    if (other instanceof Map.Entry<?, ?> entry) {
                        keys.formOf(entry.getKey())
                                .ifPresent(form -> values.computeIfAbsent(form, same -> new ArrayList<>())
                                        .add(entry.getValue()));
                    }
                }
                return entry -> keys.formOf(entry.getKey())
                        .map(values::get)
                        .filter(some -> test.test(some, entry))
                        .isPresent();
            }
        };
    }

    Set<K> keys() {
        return new SetView<K>(StoredEntry::getKey) {
            @Override
            public boolean contains(final Object key) {
                return map.containsKey(key);
            }

            @Override
            public boolean remove(final Object key) {
                return map.delete(key);
            }

            @Override
            Predicate<StoredEntry<K, V>> among(final Collection<?> others, final EntryCodec<K, V> codec) {
                final Sought<K> sought = new Sought<>(codec.keys(), others);
                return entry -> sought.matches(entry.bytes(), entry.getKey());
            }
        };
    }

    Collection<V> values() {
        return new View<V>(StoredEntry::getValue) {
            @Override
            public boolean contains(final Object value) {
                return map.containsValue(value);
            }

            @Override
            public boolean remove(final Object value) {
                return map.writing(call -> {
                    final Sought<V> sought = Sought.one(call.codec().values(), value);
                    final Predicate<Stored> isExpected = entry ->
                            sought.matches(entry.value()) && call.codec().isSameUnseen(entry, value);
                    return call.readInOrder().state().entries().entrySet().stream()
                            .filter(entry -> isExpected.test(entry.getValue()))
                            .map(entry -> EncodedKey.exactly(entry.getKey()))
                            .anyMatch(key -> call.update(
                                    key,
                                    current -> current != null && isExpected.test(current)
                                            ? Decision.of(EntryCodec.removal(key), true)
                                            : Decision.of(null, false)));
                });
            }

            @Override
            Predicate<StoredEntry<K, V>> among(final Collection<?> others, final EntryCodec<K, V> codec) {
                final Sought<V> sought = new Sought<>(codec.values(), others);
                return entry -> sought.matches(entry.stored().value(), entry.getValue());
            }

            @Override
            Predicate<StoredEntry<K, V>> expecting(final Collection<?> others, final EntryCodec<K, V> codec) {
                return among(others, codec).and(entry -> isAnyWhole(others, entry, codec));
            }
        };
    }

    /** For an entry that has been read, and that matches one of these values. */
    private boolean isAnyWhole(
            final Collection<?> values, final StoredEntry<K, V> entry, final EntryCodec<K, V> codec) {
        return !codec.mayHideFields(entry.stored())
                || values.stream()
                        .anyMatch(value -> Sought.one(codec.values(), value)
                                        .matches(entry.stored().value(), entry.getValue())
                                && codec.isSameUnseen(entry.stored(), value));
    }

    private abstract class View<E> extends AbstractCollection<E> {
        private final Function<StoredEntry<K, V>, E> element;

        private View(final Function<StoredEntry<K, V>, E> element) {
            this.element = element;
        }

        /** Tests whether the element of an entry is one of these. Throws if it cannot be read. */
        abstract Predicate<StoredEntry<K, V>> among(Collection<?> others, EntryCodec<K, V> codec);

        /** Like {@link #among}, for a removal. A value must be the same in its unknown fields too. */
        Predicate<StoredEntry<K, V>> expecting(final Collection<?> others, final EntryCodec<K, V> codec) {
            return among(others, codec);
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public void clear() {
            map.clear();
        }

        @Override
        public boolean removeIf(final Predicate<? super E> test) {
            Objects.requireNonNull(test, "test");
            return removeEntries(entry -> test.test(element.apply(entry)));
        }

        private boolean removeEntries(final Predicate<StoredEntry<K, V>> test) {
            return Batches.run(map, batches -> batches.removeIf(test));
        }

        @Override
        public boolean removeAll(final Collection<?> others) {
            final Predicate<StoredEntry<K, V>> isAmong =
                    expecting(others, map.call().codec());
            return removeEntries(entry -> {
                try {
                    return isAmong.test(entry);
                } catch (final UnreadableMessageException noneOfThem) {
                    return false;
                }
            });
        }

        /** What this node cannot read is not removed unseen. */
        @Override
        public boolean retainAll(final Collection<?> others) {
            return removeEntries(among(others, map.call().codec()).negate());
        }

        /** Without a size, which would be that of another moment. */
        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.CONCURRENT | Spliterator.NONNULL);
        }

        /** After an element that cannot be read, it can remove that entry, or go on. */
        @Override
        public Iterator<E> iterator() {
            final BlockingCall<K, V> first = map.call();
            final Iterator<Map.Entry<Bytes, Stored>> entries =
                    first.readInOrder().state().entries().entrySet().iterator();
            final EntryCodec<K, V> codec = first.codec();
            return new Iterator<>() {
                private EncodedKey last;

                @Override
                public boolean hasNext() {
                    return entries.hasNext();
                }

                @Override
                public E next() {
                    final Map.Entry<Bytes, Stored> next = entries.next();
                    last = EncodedKey.exactly(next.getKey());
                    return element.apply(new StoredEntry<>(map, codec, next.getKey(), next.getValue()));
                }

                @Override
                public void remove() {
                    if (last == null) {
                        throw new IllegalStateException("next() has not been called since");
                    }
                    map.writing(call -> call.write(EncodedWrites.of(last, EntryCodec.removal(last))));
                    last = null;
                }
            };
        }
    }

    /** A view with the {@code equals} and {@code hashCode} of a set. */
    private abstract class SetView<E> extends View<E> implements Set<E> {

        private SetView(final Function<StoredEntry<K, V>, E> element) {
            super(element);
        }

        @Override
        public boolean equals(final Object other) {
            try {
                return other == this || (other instanceof Set<?> set && set.size() == size() && containsAll(set));
            } catch (final ClassCastException | NullPointerException neverStored) {
                return false;
            }
        }

        @Override
        public int hashCode() {
            return stream().mapToInt(Objects::hashCode).sum();
        }
    }
}
