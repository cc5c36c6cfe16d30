/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import java.io.IOException;
import java.util.function.BiConsumer;

/** A system in one setting, which has the machine to itself during its turns. */
public interface Entrant extends AutoCloseable {
    /** The system and its setting, as a table names them. */
    String name();

    /** Starts it and warms it up, if it needs that. Takes no processor time afterwards. */
    void prepare() throws IOException, InterruptedException;

    /** Measures each case once, and passes on the figures by name. Takes no processor time afterwards. */
    void takeTurn(BiConsumer<String, Double> figures) throws IOException, InterruptedException;

    @Override
    void close();
}
