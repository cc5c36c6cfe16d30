/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.simulation.kit.SimulatedCluster;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** What a history uses, which determines what is checked. */
public enum HistoryKind {
    /** A replicated state machine with numbers, whose commands and ordered reads must be linearizable. */
    MAP {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new MapHistory(cluster, false);
        }
    },

    /** A {@code ReplicatedMap}, with everything that its clients and watchers can do. */
    SHARED_MAP {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new SharedMapHistory(cluster, false);
        }
    },

    /**
     * A cluster singleton on nodes that are never late by more than the takeover delay covers: there must never be two
     * instances at once.
     */
    SINGLETON {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new SingletonHistory(cluster, false);
        }
    },

    /**
     * A cluster singleton on nodes with long pauses: tokens must grow, and the time with two instances at once is
     * measured.
     */
    SINGLETON_PAUSED {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new SingletonHistory(cluster, true);
        }
    },

    /**
     * A lock table on nodes that are never late by more than the takeover delay covers: no lock may have two holders
     * that exclude each other, and at the end all locks must be free.
     */
    LOCK_TABLE {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new LockHistory(cluster, false);
        }
    },

    /** A lock table on nodes with long pauses: tokens must grow, and the time with two holders is measured. */
    LOCK_TABLE_PAUSED {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new LockHistory(cluster, true);
        }
    },

    /** A durable state through power failures and damaged files: nothing that a client has seen may be lost. */
    DURABLE {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new DurableHistory(cluster);
        }
    },

    /** A {@code ReplicatedMap} of 64 MiB, which is sent to a node while clients use it and a fault happens. */
    LARGE_MAP {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new LargeMapHistory(cluster);
        }
    },

    /** A lock table of 64 MiB, which is sent to a node while clients use it and a fault happens. */
    LARGE_LOCK_TABLE {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new LargeLockHistory(cluster);
        }
    },

    /** A replicated state on nodes that are restarted one after another: what was answered as done must not be lost. */
    ROLLING_RESTARTS {
        @Override
        History begin(final SimulatedCluster cluster) {
            return new RollingRestarts(cluster);
        }
    };

    /** The history to run in this cluster, in which all nodes are down. */
    abstract History begin(SimulatedCluster cluster);

    /**
     * The kind with this name, in upper or lower case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static HistoryKind named(final String name) {
        return Arrays.stream(values())
                .filter(kind -> kind.toString().equals(name.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("history is " + name + ", must be one of "
                        + Arrays.stream(values()).map(HistoryKind::toString).collect(Collectors.joining(", "))));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
