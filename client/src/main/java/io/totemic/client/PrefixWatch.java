/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.Answer;
import io.totemic.map.Changes;
import io.totemic.map.Entry;
import io.totemic.map.EntryCodec;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Tells a listener on a client what has changed under a prefix, by reading from the place of its copy. */
abstract class PrefixWatch<K, V> extends RemoteWatch<Listing> {
    private final EntryCodec<K, V> codec;
    private final K prefix;
    private final Bytes bytes;
    private final AtomicReference<Answer.Quiet> lastQuiet = new AtomicReference<>();

    // Used only by the one read that is under way.
    private Place since;
    private boolean wasTold;

    private PrefixWatch(final ClientMap<K, V> store, final K prefix, final Place since) {
        super(store);
        this.prefix = prefix;
        this.since = since;
        codec = store.codec();
        bytes = codec.bytesOfPrefix(prefix);
    }

    /** If this throws, the next call has these changes again. */
    abstract void accept(Changes<K, V> changes);

    static <K, V> Subscription ofChanges(
            final ClientMap<K, V> store, final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
        final PrefixWatch<K, V> watch = new PrefixWatch<>(store, prefix, since) {
            @Override
            void accept(final Changes<K, V> changes) {
                listener.accept(changes);
            }
        };
        return watch.start(Stream.of(watch.bytes), true);
    }

    /** For a listener that is told of one key at a time, and only if its version is new. */
    static <K, V> Subscription ofEachKey(
            final ClientMap<K, V> store, final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        final EntryCodec<K, V> codec = store.codec();
        final Map<K, Place> told = new LinkedHashMap<>();
        final PrefixWatch<K, V> watch = new PrefixWatch<>(store, prefix, Place.NONE) {
            @Override
            void accept(final Changes<K, V> changes) {
                for (final K key : changes.isWhole() ? List.copyOf(told.keySet()) : changes.removed()) {
                    if (!changes.stored().containsKey(key) && told.remove(key) != null) {
                        guarded(() -> listener.accept(key, Optional.empty()));
                    }
                }
                changes.stored().forEach((key, stored) -> {
                    if (!stored.version().equals(told.put(key, stored.version()))) {
                        guarded(() -> listener.accept(key, Optional.of(codec.entry(stored))));
                    }
                });
            }
        };
        return watch.start(Stream.of(watch.bytes), true);
    }

    @Override
    public final void onQuiet(final Answer.Quiet time) {
        lastQuiet.set(time);
    }

    @Override
    final CompletionStage<Listing> read(final Terms terms) {
        final Answer.Quiet quiet = lastQuiet.get();
        if (quiet != null && quiet.from().compareTo(since) <= 0 && since.compareTo(quiet.until()) < 0) {
            since = quiet.until();
        }
        return store.list(bytes, since, terms);
    }

    @Override
    final void tell(final Listing listing) {
        final Changes<K, V> changes =
                new Changes<>(listing.difference(), listing.entries, listing.place(), prefix, codec);
        // A node that is too old to resume answers with all entries, even if the map is where it was.
        if (!wasTold || !(changes.isEmpty() || changes.place().equals(since))) {
            // A listener that throws may have cleared its copy.
            since = changes.isWhole() ? Place.NONE : since;
            accept(changes);
        }
        wasTold = true;
        since = changes.place();
    }
}
