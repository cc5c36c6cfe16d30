/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The entrants that are running. Closing stops them all. */
public final class Entrants implements AutoCloseable {
    private final List<Entrant> started = new ArrayList<>();

    /** Starts an entrant, and returns it. */
    public <E extends Entrant> E start(final E entrant) throws IOException, InterruptedException {
        started.add(entrant);
        entrant.start();
        return entrant;
    }

    /** Stops one that has had all its turns, so that it costs the others nothing. */
    public void stop(final Entrant entrant) {
        started.remove(entrant);
        entrant.stop();
    }

    @Override
    public void close() {
        List.copyOf(started).forEach(this::stop);
    }
}
