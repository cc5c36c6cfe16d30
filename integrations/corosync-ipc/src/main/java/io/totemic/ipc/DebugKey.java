/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import io.totemic.cmap.core.WritableKeys;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Makes the log of this node follow the key {@code logging.debug}. */
final class DebugKey {
    private DebugKey() {}

    static Behavior<Cmap.Changed> create(final NodeControl control, final ActorRef<Cmap.Command> cmap) {
        return Behaviors.setup(context -> {
            cmap.tell(new Cmap.Track(
                    Cmap.Name.CONFIGURATION,
                    new CmapTracker(WritableKeys.DEBUG, CmapTracker.ADD | CmapTracker.MODIFY | CmapTracker.DELETE),
                    context.getSelf(),
                    context.getSystem().ignoreRef()));
            return Behaviors.receiveMessage(changed -> {
                final CmapValue value = changed.change().value();
                control.logDebugLines(
                        value != null && Set.of("on", "yes", "trace").contains(value.text()));
                return Behaviors.same();
            });
        });
    }
}
