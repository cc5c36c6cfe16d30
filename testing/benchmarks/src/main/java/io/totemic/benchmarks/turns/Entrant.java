/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import java.io.IOException;

/** A system in one setting. It keeps running between its turns, so that it keeps its members and its compiled code. */
public interface Entrant {
    /** Returns when it serves. */
    void start() throws IOException, InterruptedException;

    /** Ends whatever it has started, also after a start that failed. */
    void stop();
}
