/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Change;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Fence;
import io.totemic.map.data.Serial;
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
     * @param carrier the node that passes the messages on; 0 if there are no extras
     */
    record Write(
            List<Change> changes,
            long limitBytes,
            Hints hints,
            Fence fence,
            Testimony testimony,
            Extras extras,
            int carrier)
            implements MapCommand, Demanding {

        /** Without extras. */
        public Write(
                final List<Change> changes,
                final long limitBytes,
                final Hints hints,
                final Fence fence,
                final Testimony testimony) {
            this(changes, limitBytes, hints, fence, testimony, Extras.NONE, 0);
        }

        @Override
        @MixedWith(Level.V0_6)
        public boolean isReadableAt(final Level level) {
            return (level.addsToNumbers() || !Change.isAnyAddition(changes))
                    && (level.hasTransactions() || !extras.needTransactions(changes));
        }
    }

    /** The queue or topic of this group has the messages of the {@link Outbox} up to this one. */
    record Delivered(String group, Serial last) implements MapCommand, Demanding {
        @Override
        @MixedWith(Level.V0_6)
        public boolean isReadableAt(final Level level) {
            return level.hasTransactions();
        }
    }

    /**
     * Some time has passed since the previous tick.
     *
     * @param number counts only if it is the next one, so that time does not run faster if several replicas send it
     */
    record Tick(long number) implements MapCommand {}
}
