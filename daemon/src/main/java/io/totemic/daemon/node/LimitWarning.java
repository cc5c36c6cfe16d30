/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.log.NodeLoggers;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;

/** Warns once that the daemon has used up the processor time of its control group. */
final class LimitWarning {
    private static final Duration LOOKS_APART = Duration.ofSeconds(2);

    private LimitWarning() {}

    /** Keeps watch until then, or until the system ends. */
    static void watch(final ActorSystem<?> system) {
        final Runnable look = () -> {
            if (new ProcessorLimit(Path.of("/")).throttledPeriods() == 0) {
                watch(system);
            } else {
                NodeLoggers.get("totemic.MAIN")
                        .warn("This node has reached the processor limit of its control group, and holds up the others"
                                + " whenever it does. The others may exclude it: raise or remove the limit");
            }
        };
        system.scheduler().scheduleOnce(LOOKS_APART, look, system.executionContext());
    }
}
