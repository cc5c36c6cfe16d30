/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.annotation.InternalApi;
import io.totemic.async.SharedHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The store of nodes and clients alike: typed maps on the sections of one map of bytes. */
@InternalApi
public final class TypedStore implements SharedStore {

    /** The codecs of a node or a client. */
    @FunctionalInterface
    public interface Codecs {
        PayloadCodec<?> of(PayloadType<?> type);
    }

    private record Section(List<?> types, SharedMap<?, ?> map) {}

    private final TypedMap<String, byte[]> whole;
    private final Codecs codecs;
    private final Map<String, Section> sections = new HashMap<>();

    /** {@code whole} has the values as they are stored. */
    public TypedStore(final TypedMap<String, byte[]> whole, final Codecs codecs) {
        this.whole = whole;
        this.codecs = codecs;
    }

    @Override
    @SuppressWarnings("unchecked") // the types are compared
    public synchronized <K, V> SharedMap<K, V> map(
            final String name, final Class<K> keys, final PayloadType<V> values) {
        final SectionKeys<K> ofKeys = SectionKeys.of(name, keys);
        final List<?> types = List.of(ofKeys.type(), values.type());
        final String title = name + " of " + whole.name;
        // All keys are text in the store, so each map can also be opened with strings, which have prefixes.
        final String view = keys == String.class ? ofKeys.prefix() : name;
        final Section section = sections.computeIfAbsent(view, same -> {
            final var store = new SectionStore<>(whole.store, ofKeys, (PayloadCodec<V>) codecs.of(values));
            return new Section(types, new TypedMap<>(title, store, whole.activities, whole.namePrefix));
        });
        if (!section.types.equals(types)) {
            throw new IllegalArgumentException("map " + title + " is open with " + section.types + ", not " + types);
        }
        return (SharedMap<K, V>) section.map;
    }

    @Override
    public <T> CompletionStage<T> transact(final Function<Transaction, T> function) {
        return whole.transact(function);
    }

    @Override
    public <T> T transactAndWait(final Function<Transaction, T> function) {
        return whole.transactAndWait(function);
    }

    @Override
    public CompletionStage<Void> setLimitBytes(final long bytes) {
        return whole.setLimitBytes(bytes);
    }

    @Override
    public CompletionStage<?> destroy() {
        return whole.destroy();
    }

    @Override
    public boolean isClosed() {
        return whole.isClosed();
    }

    @Override
    public void close() {
        whole.close();
    }

    public SharedHandle sharing() {
        return whole.sharing();
    }
}
