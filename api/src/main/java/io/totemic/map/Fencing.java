/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.map.data.Condition;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Gives each call of a {@link BlockingMap} a fencing token. Safe from any thread. */
final class Fencing<K, V> {

    private final class Call implements BlockingCall<K, V> {
        private final BlockingCall<K, V> plain;
        private final Fence fence;

        private Call(final BlockingCall<K, V> plain, final Fence fence) {
            this.plain = plain;
            this.fence = fence;
        }

        /** No earlier holder may change what is read. One write for each grant sees to that. */
        private BlockingCall<K, V> fenced() {
            if (!fence.equals(noted)) {
                write(codec().encode(List.of()));
            }
            return plain;
        }

        @Override
        public EntryCodec<K, V> codec() {
            return plain.codec();
        }

        @Override
        public Optional<Stored> find(final EncodedKey key) {
            return fenced().find(key);
        }

        @Override
        public int size() {
            return fenced().size();
        }

        @Override
        public Snapshot<K, V> readInOrder() {
            return fenced().readInOrder();
        }

        @Override
        public MapResult write(final EncodedWrites writes) {
            final EncodedWrites fenced = writes.fencedBy(fence);
            // A put under a lock often writes back what was read. A change with a condition has seen its entry.
            final boolean isBlind = writes.changes().stream()
                    .allMatch(change -> change.condition().equals(Condition.ANY));
            return admitted(plain.write(isBlind ? completed(codec().checked(fenced, true)) : fenced));
        }

        @Override
        public List<MapResult> writeEach(final List<EncodedWrites> all) {
            return plain
                    .writeEach(
                            all.stream().map(writes -> writes.fencedBy(fence)).toList())
                    .stream()
                    .map(this::admitted)
                    .toList();
        }

        /** The lock keeps other writers away, so this needs no turn at the key. The deadline of the call ends it. */
        @Override
        public <T> T update(final EncodedKey key, final Function<Stored, Decision<T>> function) {
            Stored current = find(key).orElse(null);
            while (true) {
                final Decision<T> decision = function.apply(current);
                if (decision.change() == null) {
                    return decision.result().apply(null);
                }
                final MapResult result =
                        write(EncodedWrites.of(key, decision.change().ifStill(current)));
                if (!(result instanceof MapResult.Unmet unmet)) {
                    return decision.result().apply(((MapResult.Written) result).version());
                }
                current = unmet.current();
            }
        }

        private MapResult admitted(final MapResult result) {
            if (result instanceof MapResult.Stale stale) {
                throw new StaleTokenException(fence, stale.latest());
            }
            noted = fence;
            return result;
        }
    }

    private final Supplier<Fence> ofCaller;

    /** The fence that the map has last admitted; null before that. */
    private volatile Fence noted;

    Fencing(final Supplier<Fence> ofCaller) {
        this.ofCaller = ofCaller;
    }

    /** Takes the token of the caller, and throws if it has none. Returns what puts that token on a call. */
    UnaryOperator<BlockingCall<K, V>> begin() {
        final Fence fence = ofCaller.get();
        return plain -> new Call(plain, fence);
    }
}
