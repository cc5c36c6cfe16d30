/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.calls.Refresh;
import io.totemic.log.NodeLoggers;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.Stored;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Compares what a listener was told with the map as it is now, so that nothing queues up behind a slow one. */
final class EntryListener<K, V> implements Subscription {
    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** The calls of the listener between two states; the first is null at the beginning. */
    interface Step<K, V> {
        Stream<Runnable> calls(MapEvents.Seen<K, V> before, MapEvents.Seen<K, V> now);
    }

    private final MapCalls<K, V> map;
    private final Step<K, V> step;
    private final Refresh refresh;
    private volatile boolean isClosed;
    private MapEvents.Seen<K, V> told;

    EntryListener(final MapCalls<K, V> map, final Step<K, V> step) {
        this.map = map;
        this.step = step;
        refresh = new Refresh(map.pending()::callBack, () -> guarded(this::compare));
    }

    static <K, V> Step<K, V> ofKey(final Supplier<EntryCodec.Key> key, final Consumer<Optional<Entry<V>>> listener) {
        return (before, now) -> before == null || differ(key.get(), before, now)
                ? Stream.of(() -> listener.accept(now.map().find(key.get())))
                : Stream.empty();
    }

    static <K, V> Step<K, V> ofPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        final String text = Snapshot.textOf(prefix);
        return (before, now) -> {
            final Snapshot<K, V> map = now.map();
            final Stream<Bytes> keys = before == null
                    ? map.keysStartingWith(prefix)
                    : now.changedSince(before)
                            .map(changed -> changed.stream().filter(key -> Snapshot.textOf(map.keyOf(key))
                                    .startsWith(text)))
                            .orElseGet(() -> Stream.concat(
                                            before.map().keysStartingWith(prefix), map.keysStartingWith(prefix))
                                    .distinct())
                            .filter(key -> differ(new EntryCodec.Key(key, null), before, now));
            return keys.map(key -> () -> listener.accept(map.keyOf(key), map.entryAt(key)));
        };
    }

    private static boolean differ(
            final EntryCodec.Key key, final MapEvents.Seen<?, ?> one, final MapEvents.Seen<?, ?> other) {
        return !key.in(one.map().state())
                .map(Stored::version)
                .equals(key.in(other.map().state()).map(Stored::version));
    }

    void onChange() {
        refresh.request();
    }

    private void compare() {
        final MapEvents.Seen<K, V> before = told;
        final MapEvents.Seen<K, V> now = map.seen();
        if (now.map().isServing()) {
            told = now;
            step.calls(before, now)
                    .takeWhile(call -> !isClosed && !map.pending().isRefusing())
                    .forEach(EntryListener::guarded);
        }
    }

    private static void guarded(final Runnable task) {
        try {
            task.run();
        } catch (final Throwable thrown) {
            REPLICA.error("The listener of a map has failed, or an entry cannot be read for it", thrown);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        map.remove(this);
    }
}
