/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A replacement of hosts: the cluster, what happens to it, and how its operator goes about it.
 *
 * @param survivors the nodes that stay
 * @param lost the nodes that are replaced
 * @param added the nodes that come instead
 * @param hasState whether {@link Tenants} use a durable map and a lock
 */
record Replacement(
        Options options,
        List<Integer> survivors,
        List<Integer> lost,
        List<Integer> added,
        Loss loss,
        Tool tool,
        boolean hasState) {

    /** The quorum options of all files. */
    enum Options {
        PLAIN(""),
        /** Set while there are two nodes, as pcs does. */
        TWO_NODE("two_node: 1"),
        WAIT_FOR_ALL("wait_for_all: 1"),
        TIE_BREAKER("auto_tie_breaker: 1"),
        FFSPLIT("device {\nmodel: net\nvotes: 1\n}"),
        LMS("device {\nmodel: net\n}");

        private final String lines;

        Options(final String lines) {
            this.lines = lines;
        }

        String linesFor(final int nodes) {
            return this == TWO_NODE && nodes != 2 ? "" : lines;
        }

        boolean hasDevice() {
            return this == FFSPLIT || this == LMS;
        }
    }

    /** What has become of the lost nodes. */
    enum Loss {
        DEAD,
        /** The server of the quorum device, if there is one, has died with them. */
        DEAD_WITH_DEVICE,
        /** They still run with the old file, restart, reach the quorum device now and then, and come back. */
        CUT_OFF
    }

    /** The steps of the operator. */
    enum Tool {
        /** Removes the nodes and reloads; then adds, reloads and starts each new one. */
        PCS,
        /** The same, but first sets the expected votes if no majority is left. */
        PVECM,
        /** Stops the survivors, writes the new file, and starts all. */
        PLAYBOOK
    }

    /** Any replacement among this number of hosts, which must be three or more. */
    static Replacement drawn(final int hosts, final SplittableRandom random) {
        final List<Integer> unused =
                new ArrayList<>(IntStream.rangeClosed(1, hosts).boxed().toList());
        final int lost = 1 + random.nextInt((hosts - 1) / 2);
        final int nodes = lost + 1 + random.nextInt(hosts - 2 * lost);
        final List<Options> sensible = Stream.of(Options.values())
                .filter(options -> options != Options.TWO_NODE || nodes == 2)
                .toList();
        final Options options = sensible.get(random.nextInt(sensible.size()));
        // A majority that is given up takes its last writes along.
        final boolean isMajorityLost = 2 * lost > nodes;
        // Unlike corosync-qnetd with ffsplit, its model also votes for less than half of the nodes.
        final boolean mayBeCutOff = !isMajorityLost && (options != Options.FFSPLIT || nodes % 2 == 0);
        final Loss dead = random.nextBoolean() ? Loss.DEAD : Loss.DEAD_WITH_DEVICE;
        return new Replacement(
                options,
                take(nodes - lost, unused, random),
                take(lost, unused, random),
                take(random.nextInt(6) == 0 ? lost - 1 : lost, unused, random),
                mayBeCutOff && random.nextInt(3) > 0 ? Loss.CUT_OFF : dead,
                Tool.values()[random.nextInt(Tool.values().length)],
                !isMajorityLost && random.nextBoolean());
    }

    private static List<Integer> take(final int count, final List<Integer> unused, final SplittableRandom random) {
        return IntStream.range(0, count)
                .mapToObj(each -> unused.remove(/* index */ random.nextInt(unused.size())))
                .sorted()
                .toList();
    }

    List<Integer> before() {
        return Stream.concat(survivors.stream(), lost.stream()).toList();
    }

    List<Integer> after() {
        return Stream.concat(survivors.stream(), added.stream()).toList();
    }

    boolean isMajorityLeft() {
        return survivors.size() > lost.size();
    }

    /** The file of these nodes, with one vote each. */
    static ClusterFile fileOf(final List<Integer> nodes) {
        final TreeMap<Integer, Integer> votes = new TreeMap<>();
        nodes.forEach(node -> votes.put(node, 1));
        return new ClusterFile("production", votes);
    }
}
