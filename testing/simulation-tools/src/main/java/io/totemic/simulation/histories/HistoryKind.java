/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.application.ApplicationRun;
import io.totemic.simulation.kit.SimulatedCluster;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a history uses, which determines what is checked. */
public enum HistoryKind {
    /** A replicated state machine with numbers, whose commands and ordered reads must be linearizable. */
    MAP(cluster -> new MapHistory(cluster, false)),

    /** A {@code ReplicatedMap}, with everything that its clients and watchers can do. */
    SHARED_MAP(cluster -> new SharedMapHistory(cluster, false)),

    /** A map with leased reads, which must be linearizable. */
    LEASED_READS(LeasedReadHistory::new),

    /**
     * A cluster singleton on nodes that are never late by more than the takeover delay covers: there must never be two
     * instances at once.
     */
    SINGLETON(cluster -> new SingletonHistory(cluster, false)),

    /**
     * A cluster singleton on nodes with long pauses: tokens must grow, and the time with two instances at once is
     * measured.
     */
    SINGLETON_PAUSED(cluster -> new SingletonHistory(cluster, true)),

    /**
     * A lock table on nodes that are never late by more than the takeover delay covers: no lock may have two holders
     * that exclude each other, and at the end all locks must be free.
     */
    LOCK_TABLE(cluster -> new LockHistory(cluster, false)),

    /** A lock table on nodes with long pauses: tokens must grow, and the time with two holders is measured. */
    LOCK_TABLE_PAUSED(cluster -> new LockHistory(cluster, true)),

    /** Leases and a lock on nodes with timers and clocks of their own, which are cut off, paused and restarted. */
    LEASES(LeaseHistory::new),

    /** Locks and a map in the hands of code that blocks, throws, gives up and closes. */
    CALLERS(CallerHistory::new),
    /** A durable state through power failures and damaged files: nothing that a client has seen may be lost. */
    DURABLE(cluster -> new DurableHistory(cluster)),

    /** A durable map and a lock, while an operator reuses, wipes and clones hosts, edits files and changes nodes. */
    PEOPLE((simulation, settings) -> {
        final OtherClusters others = new OtherClusters(simulation, settings, Operator.NAME);
        return cluster -> new PeopleHistory(cluster, others);
    }),

    /** A {@code ReplicatedMap} of 64 MiB, which is sent to a node while clients use it and a fault happens. */
    LARGE_MAP(cluster -> new LargeMapHistory(cluster)),

    /** A lock table of 64 MiB, which is sent to a node while clients use it and a fault happens. */
    LARGE_LOCK_TABLE(cluster -> new LargeLockHistory(cluster)),

    /** A map on a healthy majority, which must serve while the other nodes stay sick. */
    SICK(cluster -> new SickHistory(cluster, false)),
    /** The same with two nodes whose faults are mild, so that each of them alone might stay a member. */
    SICK_PAIRS(cluster -> new SickHistory(cluster, true)),
    /** A replicated state on nodes that are restarted one after another: what was answered as done must not be lost. */
    ROLLING_RESTARTS(cluster -> new RollingRestarts(cluster)),

    /** Hosts that are dead, or only seem so, are replaced as pcs, pvecm or a playbook does it. */
    REPLACEMENTS(cluster -> new ReplacementHistory(cluster)),

    /** A group on many nodes with {@code silence}, which must get over a cut host, a cut rack and restarts quickly. */
    MANY_NODES(ManyNodesHistory::new),

    /** {@link #SHARED_MAP} with one node as keeper. */
    KEPT_MAP(cluster -> new SharedMapHistory(cluster, false).withKeeper()),

    /** The same with a durable map, under the faults of {@link #DURABLE}. */
    KEPT_DURABLE(cluster -> new SharedMapHistory(cluster, false).withKeeper().withBlackouts()),

    /** {@link #PEOPLE} with one host as keeper. */
    KEPT_PEOPLE((simulation, settings) -> {
        final OtherClusters others = new OtherClusters(simulation, settings, Operator.NAME);
        return cluster -> new PeopleHistory(cluster, others).withKeeper();
    }),

    /** A work queue with timers, wrong wall clocks, and handlers that fail or hang. */
    QUEUE(QueueHistory::new),

    /** A topic on nodes, a keeper and clients: each subscriber must see the one log, with declared gaps. */
    TOPIC(TopicHistory::new),

    /**
     * Long TTLs, delays and ages in states that are mostly idle, and stored limits: nothing ends early or very late.
     */
    WAITING(WaitingHistory::new),

    /** Roles in each model, with listeners that are slow and throw, and nodes that drain. */
    ROLES(RoleHistory::new),
    /** Clients of keepers that pause, drift, are cut off and lose their nodes, with locks, an election and a map. */
    CLIENTS(ClientHistory::new),
    /** A client of the protocol moves at the last moment, leaves a write behind, or returns after a loss of quorum. */
    MOVES(MovesHistory::new),

    /** A busy map, confirmed by all nodes, a majority or the disks, while its sequencer or a follower fails. */
    SEQUENCER(SequencerHistory::new),

    /** Transactions with ranges, jobs and events, through power failures and restores: they must be serialisable. */
    BANK(BankHistory::new),

    /** All services together, on nodes, keepers and clients, through every fault and the procedures of the manual. */
    APPLICATION(cluster -> new ApplicationHistory(cluster, ApplicationRun.Scope.EVERYTHING)),

    /** Releases and rollbacks that add and drop states, with a readiness probe, backups, and old instances. */
    ROLLOUTS(cluster -> new ApplicationHistory(cluster, ApplicationRun.Scope.ROLLOUTS));

    @SuppressWarnings("ImmutableEnumChecker") // lambdas without state
    private final BiFunction<DrivenSimulation, ClusterSettings, Function<SimulatedCluster, History>> preparation;

    HistoryKind(final Function<SimulatedCluster, History> begin) {
        this((simulation, settings) -> begin);
    }

    HistoryKind(final BiFunction<DrivenSimulation, ClusterSettings, Function<SimulatedCluster, History>> preparation) {
        this.preparation = preparation;
    }

    /** Does what all seeds share. The result makes the history to run in a cluster in which all nodes are down. */
    Function<SimulatedCluster, History> prepare(final DrivenSimulation simulation, final ClusterSettings settings) {
        return preparation.apply(simulation, settings);
    }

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
