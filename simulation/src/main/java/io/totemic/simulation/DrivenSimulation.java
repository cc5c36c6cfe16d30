/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.annotation.InternalApi;
import io.totemic.async.ThreadStays;
import io.totemic.node.JvmFlags;
import io.totemic.simulation.agent.Agent;

/**
 * Begins runs that a test drives step by step, one after another. This object and its runs may be used only by the
 * thread that created it.
 */
@InternalApi
public final class DrivenSimulation implements AutoCloseable {

    private final boolean hasAgent;
    private SimulatedSystem system;
    private DrivenRun current;

    /** For Totemic's own histories, whose code neither blocks nor reads a clock. All runs share an actor system. */
    public DrivenSimulation() {
        this(false);
    }

    private DrivenSimulation(final boolean hasAgent) {
        this.hasAgent = hasAgent;
    }

    /** For tests with any code. Each run has an actor system of its own. */
    public static DrivenSimulation forUsers() {
        JvmFlags.check();
        return new DrivenSimulation(Agent.install());
    }

    /** Ends the previous run and begins another, in which all nodes are down. */
    public DrivenRun begin(final long seed, final ClusterSettings settings) {
        if (!endCurrent()) {
            // A system that cannot be used again has nothing to close.
            system = new SimulatedSystem(hasAgent ? SystemSettings.forUsers() : SystemSettings.plain());
        }
        current = new DrivenRun(system, seed, settings, hasAgent);
        return current;
    }

    /** Ends the threads of the current run, whose {@code finally} blocks must not disturb the next one. */
    public void endThreads() {
        if (current != null) {
            current.endThreads();
        }
    }

    private boolean endCurrent() {
        if (current == null) {
            return false;
        }
        // The terms in which the test has acted never end, and would keep the whole run in memory.
        ThreadStays.leaveAll();
        return current.end();
    }

    @Override
    public void close() {
        if (endCurrent()) {
            system.close();
        }
    }
}
