/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Change;
import io.totemic.map.data.Fence;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.engine.core.Demanding;
import java.util.List;

/** A command of the replicated state machine. */
public sealed interface MapCommand {

    /**
     * Makes all changes if all their conditions hold, otherwise none.
     *
     * @param limitBytes the map may not grow beyond it. It is part of the command so that replicas with different
     *     settings, as in a rolling update, decide the same
     * @param fence null if the write carries no fencing token
     * @param testimony about that token
     */
    record Write(List<Change> changes, long limitBytes, Hints hints, Fence fence, Testimony testimony)
            implements MapCommand, Demanding {

        @Override
        @MixedWith(Level.V0_6)
        public boolean isReadableAt(final Level level) {
            return level.addsToNumbers() || !Change.isAnyAddition(changes);
        }
    }

    /**
     * Some time has passed since the previous tick.
     *
     * @param number counts only if it is the next one, so that time does not run faster if several replicas send it
     */
    record Tick(long number) implements MapCommand {}
}
