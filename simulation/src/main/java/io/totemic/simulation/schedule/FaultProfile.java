/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.annotation.InternalApi;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Which faults are generated, and how often.
 *
 * @param name name on the command line
 * @param network conditions of links that no fault affects
 * @param meanFaultIntervalNs mean time between faults; 0 for no faults
 * @param weights how often each kind is chosen, relative to the others
 * @param isVaried whether some runs have fewer faults or none, and protocol settings other than the defaults
 * @param hasMissingLinks whether some directions between two nodes never carry anything
 */
public record FaultProfile(
        String name,
        LinkConditions network,
        long meanFaultIntervalNs,
        Map<FaultKind, Integer> weights,
        boolean isVaried,
        boolean hasMissingLinks) {

    private static final long SECOND_NS = 1_000_000_000L;

    /** Nothing goes wrong. */
    public static final FaultProfile CALM = new FaultProfile("calm", LinkConditions.CALM, 0, Map.of(), false);

    /** Frames are lost, duplicated, reordered and damaged; nothing else goes wrong. */
    public static final FaultProfile LOSS = new FaultProfile("loss", LinkConditions.ROUGH, 0, Map.of(), false);

    /** A mix of most faults, one per second on average. */
    public static final FaultProfile DEFAULT = new FaultProfile(
            "default",
            LinkConditions.ROUGH,
            SECOND_NS,
            weigh().with(FaultKind.CRASH, 8)
                    .with(FaultKind.LEAVE, 4)
                    .with(FaultKind.PAUSE, 5)
                    .with(FaultKind.SLOW, 2)
                    .with(FaultKind.CLOCK, 1)
                    .with(FaultKind.PARTITION, 11)
                    .with(FaultKind.ONE_WAY_CUT, 4)
                    .with(FaultKind.FLAP, 1)
                    .with(FaultKind.DEAF, 4)
                    .with(FaultKind.DATA_DEAF, 4)
                    .with(FaultKind.DELAY, 2)
                    .with(FaultKind.NARROW, 1)
                    .with(FaultKind.SLOW_DISK, 1)
                    .with(FaultKind.BROKEN_RECOVERY, 4)
                    .map,
            true);

    /** Nodes crash or leave, and start again. */
    public static final FaultProfile CRASHES = new FaultProfile(
            "crashes",
            LinkConditions.ROUGH,
            SECOND_NS / 2,
            weigh().with(FaultKind.CRASH, 3).with(FaultKind.LEAVE, 2).with(FaultKind.SLOW_DISK, 1).map,
            false);

    /** The network splits and heals. */
    public static final FaultProfile PARTITIONS = new FaultProfile(
            "partitions",
            LinkConditions.ROUGH,
            SECOND_NS / 2,
            weigh().with(FaultKind.PARTITION, 4).with(FaultKind.ONE_WAY_CUT, 2).with(FaultKind.FLAP, 1).map,
            false);

    /** Links are bad in many ways, and sometimes flap. */
    public static final FaultProfile LINKS = new FaultProfile(
            "links",
            LinkConditions.ROUGH.losing(50),
            SECOND_NS / 2,
            weigh().with(FaultKind.DEAF, 3)
                    .with(FaultKind.DATA_DEAF, 3)
                    .with(FaultKind.DELAY, 3)
                    .with(FaultKind.NARROW, 2)
                    .with(FaultKind.FLAP, 1)
                    .map,
            true);

    /** Nodes are suspended or slow, or their clocks jump. */
    public static final FaultProfile PAUSES = new FaultProfile(
            "pauses",
            LinkConditions.ROUGH,
            SECOND_NS,
            weigh().with(FaultKind.PAUSE, 4).with(FaultKind.SLOW, 2).with(FaultKind.CLOCK, 1).map,
            false);

    /** Some directions between two nodes are missing from start to end; nothing else goes wrong. */
    public static final FaultProfile MISSING_LINKS =
            new FaultProfile("missing-links", LinkConditions.CALM, 0, Map.of(), false, true);

    /**
     * Options of votequorum, changes of votes, and partitions. The number of nodes is drawn from 2 up to the requested
     * one.
     */
    public static final FaultProfile QUORUM = new FaultProfile(
            "quorum",
            LinkConditions.ROUGH,
            SECOND_NS,
            weigh().with(FaultKind.PARTITION, 12)
                    .with(FaultKind.CRASH, 6)
                    .with(FaultKind.LEAVE, 4)
                    .with(FaultKind.PAUSE, 2)
                    .with(FaultKind.ONE_WAY_CUT, 2)
                    .map,
            false);

    /**
     * The key of the cluster is changed, changed back and dropped, while nodes come and go and an attacker is active.
     */
    public static final FaultProfile REKEY = new FaultProfile(
            "rekey",
            LinkConditions.ROUGH,
            SECOND_NS,
            weigh().with(FaultKind.PARTITION, 10)
                    .with(FaultKind.CRASH, 10)
                    .with(FaultKind.LEAVE, 4)
                    .with(FaultKind.PAUSE, 3)
                    .with(FaultKind.ONE_WAY_CUT, 2)
                    .with(FaultKind.DEAF, 2)
                    .with(FaultKind.DATA_DEAF, 2)
                    .with(FaultKind.SLOW, 1)
                    .map,
            true);

    /** Operators reload the configuration files, while the network splits and nodes crash. */
    public static final FaultProfile RELOAD = new FaultProfile(
            "reload",
            LinkConditions.ROUGH,
            SECOND_NS,
            weigh().with(FaultKind.PARTITION, 10)
                    .with(FaultKind.CRASH, 6)
                    .with(FaultKind.LEAVE, 4)
                    .with(FaultKind.PAUSE, 3)
                    .with(FaultKind.ONE_WAY_CUT, 2)
                    .with(FaultKind.DEAF, 2)
                    .with(FaultKind.DATA_DEAF, 4)
                    .with(FaultKind.BROKEN_RECOVERY, 6)
                    .map,
            true);

    /** Operators add and remove nodes and change votes by reloads, while the network splits and nodes crash. */
    public static final FaultProfile ROSTERS = new FaultProfile(
            "rosters",
            LinkConditions.ROUGH,
            4 * SECOND_NS,
            weigh().with(FaultKind.PARTITION, 12)
                    .with(FaultKind.CRASH, 8)
                    .with(FaultKind.LEAVE, 4)
                    .with(FaultKind.PAUSE, 3)
                    .with(FaultKind.ONE_WAY_CUT, 2)
                    .with(FaultKind.DATA_DEAF, 4)
                    .with(FaultKind.SLOW_DISK, 1)
                    .with(FaultKind.BROKEN_RECOVERY, 6)
                    .map,
            true);

    /** Like {@link #ROSTERS}, but the nodes have no files: applications propose the changes. */
    public static final FaultProfile PROPOSALS =
            new FaultProfile("proposals", ROSTERS.network, ROSTERS.meanFaultIntervalNs, ROSTERS.weights, true);

    /** Nodes are of different builds, and restart as others, with a partition from time to time. */
    public static final FaultProfile UPGRADE = new FaultProfile(
            "upgrade",
            LinkConditions.ROUGH,
            SECOND_NS / 2,
            weigh().with(FaultKind.LEAVE, 8)
                    .with(FaultKind.CRASH, 4)
                    .with(FaultKind.PARTITION, 2)
                    .with(FaultKind.BROKEN_RECOVERY, 1)
                    .map,
            true);

    /** The end of processes is reported at once, late, and falsely, while nodes come and go and are partitioned. */
    public static final FaultProfile WILLS = new FaultProfile(
            "wills",
            LinkConditions.ROUGH,
            SECOND_NS / 2,
            weigh().with(FaultKind.WILL, 12)
                    .with(FaultKind.PARTITION, 4)
                    .with(FaultKind.CRASH, 2)
                    .with(FaultKind.LEAVE, 2)
                    .with(FaultKind.PAUSE, 1)
                    .with(FaultKind.BROKEN_RECOVERY, 1)
                    .map,
            true);

    /** Errors are thrown in the middle of steps and end the node, while nodes come and go and are partitioned. */
    public static final FaultProfile ERRORS = new FaultProfile(
            "errors",
            LinkConditions.ROUGH,
            SECOND_NS,
            weigh().with(FaultKind.ERROR, 12)
                    .with(FaultKind.PARTITION, 5)
                    .with(FaultKind.CRASH, 2)
                    .with(FaultKind.LEAVE, 2)
                    .with(FaultKind.ONE_WAY_CUT, 1)
                    .with(FaultKind.DATA_DEAF, 2)
                    .with(FaultKind.PAUSE, 1)
                    .map,
            true);

    /** The faults of {@link #DEFAULT}, on nodes that exclude each other for silence. */
    public static final FaultProfile SILENCE =
            new FaultProfile("silence", DEFAULT.network, DEFAULT.meanFaultIntervalNs, DEFAULT.weights, true);

    /** The faults of {@link #MISSING_LINKS}, on nodes that exclude each other for silence. */
    public static final FaultProfile SILENT_LINKS =
            new FaultProfile("silent-links", LinkConditions.CALM, 0, Map.of(), false, true);

    /** Slow nodes leave and are killed several times a second, so that rings end while they are still being formed. */
    public static final FaultProfile OVERLAPS = new FaultProfile(
            "overlaps",
            LinkConditions.ROUGH,
            SECOND_NS / 7,
            weigh().with(FaultKind.SLOW, 8)
                    .with(FaultKind.LEAVE, 3)
                    .with(FaultKind.WILL, 2)
                    .with(FaultKind.DATA_DEAF, 1)
                    .with(FaultKind.BROKEN_RECOVERY, 1)
                    .with(FaultKind.OVERTAKEN_RECOVERY, 2)
                    .map,
            true);

    /** Switch ports lose bursts of packets, while nodes come and go and the network splits. */
    public static final FaultProfile CONGESTION = new FaultProfile(
            "congestion",
            LinkConditions.ROUGH,
            SECOND_NS / 2,
            weigh().with(FaultKind.CONGESTION, 12)
                    .with(FaultKind.WILL, 3)
                    .with(FaultKind.LEAVE, 2)
                    .with(FaultKind.PARTITION, 2)
                    .with(FaultKind.DATA_DEAF, 1)
                    .with(FaultKind.BROKEN_RECOVERY, 1)
                    .map,
            true);

    /** All profiles. */
    public static final List<FaultProfile> ALL = List.of(
            DEFAULT,
            CALM,
            LOSS,
            CRASHES,
            PARTITIONS,
            LINKS,
            PAUSES,
            MISSING_LINKS,
            QUORUM,
            REKEY,
            RELOAD,
            ROSTERS,
            PROPOSALS,
            UPGRADE,
            ERRORS,
            WILLS,
            SILENCE,
            SILENT_LINKS,
            OVERLAPS,
            CONGESTION);

    private FaultProfile(
            final String name,
            final LinkConditions network,
            final long meanFaultIntervalNs,
            final Map<FaultKind, Integer> weights,
            final boolean isVaried) {
        this(name, network, meanFaultIntervalNs, weights, isVaried, false);
    }

    public FaultProfile {
        final Map<FaultKind, Integer> sorted = new EnumMap<>(FaultKind.class);
        sorted.putAll(weights);
        weights = Collections.unmodifiableMap(sorted);
        if (meanFaultIntervalNs > 0 && weights.isEmpty()) {
            throw new IllegalArgumentException("profile " + name + " has no kind of fault");
        }
    }

    /**
     * The profile with this name, in upper or lower case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static FaultProfile named(final String name) {
        return ALL.stream()
                .filter(profile -> profile.name.equals(name.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("fault profile is " + name + ", must be one of "
                        + ALL.stream().map(FaultProfile::name).collect(Collectors.joining(", "))));
    }

    /** The scenario that this profile draws from a seed. */
    @InternalApi
    public Scenario scenario(final long seed, final int nodes, final long durationNs) {
        return new ScenarioGenerator(this, seed, nodes, durationNs).generate();
    }

    /** Whether its runs draw options of votequorum. */
    boolean isAboutVotes() {
        return name.equals(QUORUM.name);
    }

    /** Whether its runs set {@code totemic.silence}. */
    boolean isAboutSilence() {
        return name.equals(SILENCE.name) || name.equals(SILENT_LINKS.name);
    }

    /** Whether its runs change keys. */
    boolean isAboutKeys() {
        return name.equals(REKEY.name);
    }

    /** Whether its runs reload configuration files. */
    boolean isAboutFiles() {
        return name.equals(RELOAD.name) || isAboutRosters();
    }

    /** Whether its runs change the roster of the cluster. */
    boolean isAboutRosters() {
        return name.equals(ROSTERS.name) || isAboutProposals();
    }

    /** Whether the nodes of its runs have no configuration files. */
    boolean isAboutProposals() {
        return name.equals(PROPOSALS.name);
    }

    /** Whether all its runs have nodes of different builds. */
    boolean isAboutBuilds() {
        return name.equals(UPGRADE.name);
    }

    private static Weights weigh() {
        return new Weights();
    }

    private static final class Weights {
        private final Map<FaultKind, Integer> map = new EnumMap<>(FaultKind.class);

        private Weights with(final FaultKind kind, final int weight) {
            map.put(kind, weight);
            return this;
        }
    }
}
