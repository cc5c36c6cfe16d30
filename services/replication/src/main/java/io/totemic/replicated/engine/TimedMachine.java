/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.core.Timed;

/** A state machine for which the {@link ReplicaClient} proposes ticks. */
public interface TimedMachine<S, C, R> extends StateMachine<S, C, R> {
    Timed timeOf(S state);

    /** The command for this tick. Several nodes may send it, so it must count only if it follows the last tick. */
    C tick(long number);

    /** Whether a tick with this result has counted. */
    boolean hasCounted(R result);
}
