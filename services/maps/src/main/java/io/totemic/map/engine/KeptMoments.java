/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.Snapshot;
import io.totemic.map.core.MapState;
import io.totemic.memory.StateCopies;
import io.totemic.replicated.engine.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The earlier states of a map that long scans still read. What only such a moment keeps in memory counts among the
 * {@link StateCopies} of the node, which give up the most outdated one when room is short. Safe from any thread.
 */
final class KeptMoments {

    /** One earlier state. */
    final class Moment implements AutoCloseable {
        private final StateCopies.Copy copy = copies.dispensable(this::drop);
        private final long heapBytes;
        private final long droppedBytesThen;
        private final long replacementsThen = replacements;
        private volatile Snapshot<?, ?> map;

        private Moment(final Snapshot<?, ?> map) {
            this.map = map;
            final MapState state = (MapState) map.state();
            heapBytes = sizes.applyAsLong(state);
            droppedBytesThen = state.droppedBytes();
        }

        /** Empty once it has been given up. */
        Optional<Snapshot<?, ?>> map() {
            return Optional.ofNullable(map);
        }

        private void drop() {
            map = null;
        }

        private void count(final MapState now) {
            final long droppedBytes =
                    replacements == replacementsThen ? now.droppedBytes() - droppedBytesThen : heapBytes;
            copy.set(map == null ? 0 : Math.max(0, Math.min(heapBytes, droppedBytes)));
        }

        @Override
        public void close() {
            synchronized (KeptMoments.this) {
                drop();
                copy.set(0);
                kept.remove(this);
            }
        }
    }

    private final StateCopies copies;
    private final ToLongFunction<MapState> sizes;
    private final List<Moment> kept = new ArrayList<>();
    private long replacements;

    KeptMoments(final StateCopies copies, final ToLongFunction<MapState> sizes) {
        this.copies = copies;
        this.sizes = sizes;
    }

    /** The caller must close the result. */
    synchronized Moment keep(final Snapshot<?, ?> map) {
        final Moment moment = new Moment(map);
        kept.add(moment);
        return moment;
    }

    synchronized void onObserved(final Observation<MapState> observation) {
        replacements = observation.replacements();
        kept.forEach(moment -> moment.count(observation.view().state()));
    }

    /** The map has ended. */
    synchronized void dropAll() {
        List.copyOf(kept).forEach(Moment::close);
    }
}
