/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.CallbackFailures;
import io.totemic.async.Refresh;
import io.totemic.calls.PendingCalls;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Changes;
import io.totemic.map.EncodedKey;
import io.totemic.map.Entry;
import io.totemic.map.EntryCodec;
import io.totemic.map.Snapshot;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Difference;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The listeners of a map, by what they follow, so that a change wakes only those whom it concerns. Each compares what
 * it was told with the map as it is then, so nothing queues up behind a slow one. Safe from any thread.
 */
final class Listeners<K, V> {
    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** A listener of a prefix that is further behind compares all its entries. */
    private static final int NOTED_KEYS_MAX = 4_096;

    private abstract class Listener implements Subscription {
        private final Refresh refresh = new Refresh(pending::callBack, () -> guarded(this::compare));
        private volatile boolean isClosed;

        abstract void compare();

        abstract void leave();

        final boolean isOpen() {
            return !isClosed && !pending.isRefusing();
        }

        @Override
        public final void close() {
            synchronized (Listeners.this) {
                if (!isClosed) {
                    isClosed = true;
                    all.remove(this);
                    leave();
                }
            }
        }
    }

    private final class OfKey extends Listener {
        private final Supplier<EncodedKey> encode;
        private final Consumer<Optional<Entry<V>>> listener;

        /** Null until the map has served: the codec may be unknown before. */
        private volatile EncodedKey key;

        private boolean wasTold;
        private Optional<Place> told = Optional.empty();

        private OfKey(final Supplier<EncodedKey> encode, final Consumer<Optional<Entry<V>>> listener) {
            this.encode = encode;
            this.listener = listener;
        }

        @Override
        void compare() {
            if (key == null) {
                enter(encode.get());
            }
            final Snapshot<K, V> now = latest();
            final Optional<Place> version = versionOf(key, now.state());
            if (now.isServing() && isOpen() && !(wasTold && version.equals(told))) {
                wasTold = true;
                told = version;
                listener.accept(now.codec().find(key, now.state()));
            }
        }

        private void enter(final EncodedKey encoded) {
            synchronized (Listeners.this) {
                key = encoded;
                if (isOpen()) {
                    key.known().forEach(bytes -> add(byKey, bytes, this));
                }
            }
        }

        @Override
        void leave() {
            if (key != null) {
                key.known().forEach(bytes -> remove(byKey, bytes, this));
            }
        }
    }

    private abstract class OfPrefix extends Listener {
        final K prefix;
        private final String text;

        /** The map before the changes that it has yet to be told of; null if there are none. */
        private Snapshot<K, V> before = Snapshot.nothing();

        /** The keys of those changes; null if any may have changed. */
        private SortedSet<Bytes> keys;

        OfPrefix(final K prefix) {
            this.prefix = prefix;
            text = EntryCodec.textOf(prefix);
        }

        /** Notes a change since {@code last}: of this key, or of any if it is null. */
        private void note(final Snapshot<K, V> last, final Bytes key) {
            if (before == null) {
                before = last;
                keys = new TreeSet<>();
            }
            if (key == null || keys == null || keys.size() == NOTED_KEYS_MAX) {
                keys = null;
            } else {
                keys.add(key);
            }
        }

        @Override
        void compare() {
            final Snapshot<K, V> from;
            final Snapshot<K, V> now;
            final SortedSet<Bytes> noted;
            synchronized (Listeners.this) {
                from = before;
                now = latest();
                noted = keys;
                if (from == null || !now.isServing()) {
                    return;
                }
                before = null;
                keys = null;
            }
            tell(from, now, noted);
        }

        /**
         * No key with the prefix has changed between the last call and {@code from}.
         *
         * @param noted the keys that have changed since; null if any may have
         */
        abstract void tell(Snapshot<K, V> from, Snapshot<K, V> now, SortedSet<Bytes> noted);

        @Override
        void leave() {
            remove(byPrefix, text, this);
            prefixLengths.computeIfPresent(text.length(), (length, count) -> count == 1 ? null : count - 1);
        }
    }

    private final class OfEachKey extends OfPrefix {
        private final BiConsumer<K, Optional<Entry<V>>> listener;

        private OfEachKey(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
            super(prefix);
            this.listener = listener;
        }

        @Override
        void tell(final Snapshot<K, V> from, final Snapshot<K, V> now, final SortedSet<Bytes> noted) {
            final EntryCodec<K, V> codec = now.codec();
            (noted == null
                            ? Stream.of(from, now)
                                    .flatMap(map -> codec.keysStartingWith(prefix, map.state()))
                                    .distinct()
                            : noted.stream())
                    .filter(key -> differ(EncodedKey.exactly(key), from, now))
                    .takeWhile(key -> isOpen())
                    .forEach(key -> guarded(
                            () -> listener.accept(codec.key(key), codec.find(EncodedKey.exactly(key), now.state()))));
        }
    }

    private final class OfChanges extends OfPrefix {
        private final Consumer<Changes<K, V>> listener;

        /** Where the copy of the listener is. */
        private Place since;

        /** False before the first call, and after one that has thrown. */
        private boolean hasTakenAll;

        private OfChanges(final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
            super(prefix);
            this.since = since;
            this.listener = listener;
        }

        @Override
        void tell(final Snapshot<K, V> from, final Snapshot<K, V> now, final SortedSet<Bytes> noted) {
            final boolean mustCall = !hasTakenAll;
            // Otherwise the removals of other keys would leave a quiet listener behind the horizon.
            since = hasTakenAll ? from.place() : since;
            hasTakenAll = false;
            final Bytes bytes = now.codec().bytesOfPrefix(prefix);
            final Changes<K, V> changes = new Changes<>(
                    Difference.of(now.state(), now.place(), since, bytes, bytes),
                    now.state().entries(),
                    now.place(),
                    prefix,
                    now.codec());
            if (isOpen() && (mustCall || !changes.isEmpty())) {
                // A listener that throws may have cleared its copy.
                since = changes.isWhole() ? Place.NONE : since;
                listener.accept(changes);
            }
            since = now.place();
            hasTakenAll = true;
        }
    }

    private final PendingCalls pending;
    private final Set<Listener> all = new LinkedHashSet<>();
    private final Map<Bytes, Set<OfKey>> byKey = new HashMap<>();
    private final Map<String, Set<OfPrefix>> byPrefix = new HashMap<>();
    private final TreeMap<Integer, Integer> prefixLengths = new TreeMap<>();
    private volatile Snapshot<K, V> latest = Snapshot.nothing();
    private Snapshot<K, V> lastServing = latest;

    Listeners(final PendingCalls pending) {
        this.pending = pending;
    }

    /** The map as the actor has last shown it. */
    Snapshot<K, V> latest() {
        return latest;
    }

    Subscription watch(final Supplier<EncodedKey> key, final Consumer<Optional<Entry<V>>> listener) {
        return start(new OfKey(key, listener), () -> {});
    }

    Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        return start(new OfEachKey(prefix, listener));
    }

    Subscription watchChanges(final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
        return start(new OfChanges(prefix, since, listener));
    }

    private Subscription start(final OfPrefix added) {
        return start(added, () -> {
            add(byPrefix, added.text, added);
            prefixLengths.merge(added.text.length(), 1, Integer::sum);
        });
    }

    private Subscription start(final Listener listener, final Runnable enter) {
        synchronized (this) {
            all.add(listener);
            enter.run();
        }
        if (latest.isServing()) {
            listener.refresh.request();
        }
        return listener;
    }

    /** Called by the actor with each state. */
    void show(final Snapshot<K, V> now) {
        concernedBy(now).forEach(listener -> listener.refresh.request());
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    private synchronized Collection<Listener> concernedBy(final Snapshot<K, V> now) {
        final boolean wasServing = latest.isServing();
        final Snapshot<K, V> last = lastServing;
        latest = now;
        lastServing = now.isServing() ? now : last;
        if (!now.isServing() || all.isEmpty()) {
            return List.of();
        }
        final Optional<SortedSet<Bytes>> changed =
                wasServing ? now.state().changedSince(last.state()) : Optional.empty();
        if (changed.isEmpty()) {
            return afterUnknownChanges(last, now, wasServing);
        }
        final Set<Listener> concerned = new LinkedHashSet<>();
        for (final Bytes key : changed.get()) {
            concerned.addAll(byKey.getOrDefault(key, Set.of()));
            concerned.addAll(byKey.getOrDefault(last.state().spellings().canonicalOf(key), Set.of()));
            concerned.addAll(byKey.getOrDefault(now.state().spellings().canonicalOf(key), Set.of()));
            for (final OfPrefix listener : withPrefixOf(key, now)) {
                listener.note(last, key);
                concerned.add(listener);
            }
        }
        return concerned;
    }

    /** After an interruption, or more changes at once than the map remembers. */
    private List<Listener> afterUnknownChanges(
            final Snapshot<K, V> last, final Snapshot<K, V> now, final boolean wasServing) {
        final List<Listener> concerned = new ArrayList<>();
        for (final Listener listener : all) {
            if (listener instanceof Listeners<K, V>.OfPrefix ofPrefix) {
                ofPrefix.note(last, null);
            } else if (wasServing
                    && listener instanceof Listeners<K, V>.OfKey ofKey
                    && ofKey.key != null
                    && !differ(ofKey.key, last, now)) {
                continue;
            }
            concerned.add(listener);
        }
        return concerned;
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    private List<OfPrefix> withPrefixOf(final Bytes key, final Snapshot<K, V> map) {
        final Optional<String> text =
                byPrefix.isEmpty() ? Optional.empty() : map.codec().textAt(key);
        if (text.isEmpty()) {
            return List.of();
        }
        final List<OfPrefix> found = new ArrayList<>();
        for (final int length : prefixLengths.headMap(text.get().length(), true).keySet()) {
            found.addAll(byPrefix.getOrDefault(text.get().substring(0, length), Set.of()));
        }
        return found;
    }

    private static Optional<Place> versionOf(final EncodedKey key, final MapContent state) {
        return key.in(state).map(Stored::version);
    }

    private static boolean differ(final EncodedKey key, final Snapshot<?, ?> one, final Snapshot<?, ?> other) {
        return !versionOf(key, one.state()).equals(versionOf(key, other.state()));
    }

    private static <I, L> void add(final Map<I, Set<L>> index, final I at, final L listener) {
        index.computeIfAbsent(at, same -> new LinkedHashSet<>(2)).add(listener);
    }

    private static <I, L> void remove(final Map<I, Set<L>> index, final I at, final L listener) {
        index.computeIfPresent(
                at, (same, listeners) -> listeners.remove(listener) && listeners.isEmpty() ? null : listeners);
    }

    private static void guarded(final Runnable task) {
        try {
            task.run();
        } catch (final Throwable thrown) {
            CallbackFailures.error(
                    REPLICA, thrown, "The listener of a map has failed, or an entry cannot be read for it");
        }
    }
}
