/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Change;
import io.totemic.map.data.Fence;
import io.totemic.protocol.Capability;
import io.totemic.replicated.engine.core.Demanding;
import java.util.List;
import java.util.function.Predicate;

/** A command of the replicated state machine. */
public sealed interface MapCommand {

    /**
     * Makes all changes if all their conditions hold, otherwise none.
     *
     * @param limitBytes the map may not grow beyond it. It is part of the command so that replicas with different
     *     settings, as in a rolling update, decide the same
     * @param fence null if the write carries no fencing token. Needs capability 37
     * @param testimony about that token. Any but {@link Testimony#NONE} needs capability 42
     */
    record Write(List<Change> changes, long limitBytes, Hints hints, Fence fence, Testimony testimony)
            implements MapCommand, Demanding {

        /** Whether all members of a ring can read a testimony, and keep what a map knows of its sweeps. */
        public static boolean canTestifyWith(final Predicate<Capability> ringHas) {
            return ringHas.test(Capability.THIRD_EDITION)
                    && ringHas.test(Capability.CONTAINED_FAILURES)
                    && ringHas.test(Capability.LASTING_SESSIONS);
        }

        @Override
        public boolean isReadableWith(final Predicate<Capability> ringHas) {
            return testimony.equals(Testimony.NONE) || canTestifyWith(ringHas);
        }

        /** Without a testimony. */
        public Write(final List<Change> changes, final long limitBytes, final Hints hints, final Fence fence) {
            this(changes, limitBytes, hints, fence, Testimony.NONE);
        }
        /** Without a fence. */
        public Write(final List<Change> changes, final long limitBytes, final Hints hints) {
            this(changes, limitBytes, hints, null);
        }

        /** Without hints. */
        public Write(final List<Change> changes, final long limitBytes) {
            this(changes, limitBytes, Hints.NONE);
        }
    }

    /**
     * Some time has passed since the previous tick.
     *
     * @param number counts only if it is the next one, so that time does not run faster if several replicas send it
     */
    record Tick(long number) implements MapCommand {}
}
