/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** One thing that all instances of the application do, with the checks of what they see. */
interface Workload extends Served {
    /** The part of one instance. */
    interface Worker {
        /** Called every few milliseconds while the instance runs. */
        void step();

        /** The node of the instance is being paused. */
        default void onPause() {}
    }

    /** Whether this instance can take part. */
    default boolean suits(final Instance instance) {
        return true;
    }

    Worker open(Instance instance);

    /** Called after each step of all instances. */
    default void checkStep() {}

    /** Whether the work makes replicated state grow, and so stops while the budget is used up. */
    boolean needsRoom();

    /** The cluster is whole and serves. The reader checks that it has all that was confirmed. */
    CompletionStage<?> audit(Instance reader);

    /** A procedure is documented to lose what was confirmed since this moment. */
    void mayHaveLost(Duration since);
}
