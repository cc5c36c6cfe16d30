/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.calls.PendingCalls;
import io.totemic.roles.core.Beat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/** The calls of {@link Roles#drain} that wait. Part of the actor. */
final class Drains {

    /** A successor may time out, the next one may need as long, and then the holder has to stop. */
    private static final int TIMEOUTS = 3;

    private final Duration patience;
    private final List<PendingCalls.Call<Done>> calls = new ArrayList<>();
    private int left;
    private long idleTicks;

    Drains(final Duration listenerTimeout) {
        patience = listenerTimeout.multipliedBy(TIMEOUTS);
    }

    void add(final PendingCalls.Call<Done> call) {
        calls.add(call);
    }

    /** This node still has so many roles. */
    void onLeft(final int roles) {
        idleTicks = roles < left ? 0 : idleTicks;
        left = roles;
        if (left == 0) {
            answer(Done::getInstance);
        }
    }

    void onTick() {
        if (!calls.isEmpty() && ++idleTicks >= Beat.ticksOf(patience.toMillis())) {
            final String explanation =
                    "none of the last " + left + " roles has been handed over for " + patience.toSeconds()
                            + " s: look for a listener that hangs, here or on a successor, or close the roles";
            answer(() -> {
                throw new IllegalStateException(explanation);
            });
        }
    }

    private void answer(final Supplier<Done> answer) {
        calls.forEach(call -> call.answer(answer));
        calls.clear();
        idleTicks = 0;
    }
}
