/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Keeps a function from writing its own key. It would lose against itself, and be called again until the timeout. */
final class RunningFunctions {
    /** The codec stands for the map, because all handles of an open map have the same one. */
    private record Running(EntryCodec<?, ?> map, Bytes key, Running outer) {}

    private static final ThreadLocal<Running> INNERMOST = new ThreadLocal<>();

    private RunningFunctions() {}

    /** The same function, during which its thread cannot write this key. */
    static <A, T> Function<A, T> on(final EntryCodec<?, ?> map, final Bytes key, final Function<A, T> function) {
        return argument -> {
            final Running outer = INNERMOST.get();
            INNERMOST.set(new Running(map, key, outer));
            try {
                return function.apply(argument);
            } finally {
                INNERMOST.set(outer);
            }
        };
    }

    /** Throws if this thread runs a function for a key of these writes. Outside of a function, nothing is encoded. */
    static <K, V> void requireNoneOn(
            final EntryCodec<K, V> map, final Function<EntryCodec<K, V>, EncodedWrites> writes) {
        if (INNERMOST.get() != null && map != null) {
            for (final Change change : Refusals.encoded(() -> writes.apply(map)).changes()) {
                if (change.action() != Change.Action.CHECK && change.action() != Change.Action.TOUCH) {
                    requireNoneOn(map, change.key());
                }
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // different maps may have equal codecs
    static void requireNoneOn(final EntryCodec<?, ?> map, final Bytes key) {
        for (Running each = INNERMOST.get(); each != null; each = each.outer) {
            if (each.map == map && each.key.equals(key)) {
                throw new IllegalStateException("a function for key " + RepeatedKeys.textOf(key)
                        + " must not write that key: return the new value instead");
            }
        }
    }

    /** A blocking call that follows this rule. */
    record Call<K, V>(BlockingCall<K, V> plain) implements BlockingCall<K, V> {
        @Override
        public EntryCodec<K, V> codec() {
            return plain.codec();
        }

        @Override
        public Optional<Stored> find(final EncodedKey key) {
            return plain.find(key);
        }

        @Override
        public int size() {
            return plain.size();
        }

        @Override
        public Snapshot<K, V> readInOrder() {
            return plain.readInOrder();
        }

        @Override
        public MapResult write(final EncodedWrites writes) {
            check(writes);
            return plain.write(writes);
        }

        @Override
        public List<MapResult> writeEach(final List<EncodedWrites> all) {
            all.forEach(this::check);
            return plain.writeEach(all);
        }

        @Override
        public <T> T update(final EncodedKey key, final Function<Stored, Decision<T>> function) {
            requireNoneOn(codec(), key.bytes());
            return plain.update(key, on(codec(), key.bytes(), function));
        }

        private void check(final EncodedWrites writes) {
            requireNoneOn(codec(), same -> writes);
        }
    }
}
