/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.protocol.Level;
import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Upgrades a ring node by node under load, and takes that back. The lowest node is first both times, so each build is
 * the representative of rings with members of both.
 */
@Command(
        name = "upgrade",
        description =
                "Runs a commit and the current build in one ring under load: upgrades node by node, and goes back.")
final class UpgradeScenario extends Scenario {

    private static final int NODES = 3;
    private static final long END_LIMIT_S = 10;

    @Mixin
    private RingOptions options;

    @Option(names = "--from", required = true, paramLabel = "COMMIT", description = "The previous release.")
    private String commit;

    @Option(
            names = "--builds",
            description = "Where the other build is made and kept; by default in a temporary directory.")
    private Path builds;

    @Option(names = "--rate", defaultValue = "500", description = "Messages a second of each node.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "200", description = "Length of a message.")
    private int bytes;

    @Option(names = "--seconds", defaultValue = "3", description = "How long each mix of builds is under load.")
    private int seconds;

    private final SortedMap<Integer, Build> buildOf = new TreeMap<>();

    @Override
    protected String title() {
        return "Upgrade of " + NODES + " nodes from " + commit + " to the current build and back, " + NODES + " x "
                + rate + " messages/s of " + bytes + " bytes";
    }

    @Override
    protected void run() throws Exception {
        final Path directory = builds == null
                ? Files.createTempDirectory("totemic-builds-")
                : Files.createDirectories(builds).toAbsolutePath();
        try (Ring ring = new Ring(options, NODES)) {
            final Build other = Build.of(commit, directory);
            final Traffic traffic = new Traffic(ring, report());
            ring.nodes().forEach(node -> start(ring, node, other));
            ring.awaitMembers();
            traffic.write(rate, bytes);
            TimeUnit.SECONDS.sleep(seconds);
            for (final Build next : List.of(Build.current(), other)) {
                for (final int node : ring.nodes()) {
                    replace(ring, traffic, node, next);
                }
            }
            traffic.claimDelivered();
            traffic.claimNoFaults();
            traffic.claimSameBetweenRings();
        } finally {
            if (builds == null) {
                Cluster.delete(directory);
            }
        }
    }

    private void start(final Ring ring, final int node, final Build build) {
        buildOf.put(node, build);
        ring.startMember(node, List.of(), build.member(), List.of());
    }

    private void replace(final Ring ring, final Traffic traffic, final int node, final Build next) throws Exception {
        traffic.claimDelivered(List.of(node), ring.running());
        ring.stop(node, END_LIMIT_S);
        ring.awaitMembers();
        start(ring, node, next);
        final String ringId = ring.awaitMembers().ringId();
        traffic.write(List.of(node), rate, bytes);
        report().say("node %d is of %s: ring %s", node, next.name(), ringId);
        claimLevel(ring);
        TimeUnit.SECONDS.sleep(seconds);
    }

    /** The ring has the current level when all nodes are of the current build, and at no other time. */
    private void claimLevel(final Ring ring) throws IOException {
        final Set<String> others = new TreeSet<>();
        buildOf.forEach((node, build) -> {
            if (!build.isCurrent()) {
                others.add(String.valueOf(node));
            }
        });
        final Level level = others.isEmpty() ? Level.CURRENT : Level.OLDEST;
        for (int node = 1; node <= NODES; node++) {
            if (buildOf.get(node).isCurrent()) {
                final JsonNode answer = ring.get(node, "/cluster/capabilities");
                final Set<String> lackedBy = new HashSet<>();
                answer.path("lackedBy").fieldNames().forEachRemaining(lackedBy::add);
                report().claim(
                                answer.path("ownLevel").asText().equals(Level.CURRENT.toString())
                                        && answer.path("ringLevel").asText().equals(level.toString())
                                        && lackedBy.equals(others),
                                "node %d of the current build: %s",
                                node,
                                answer);
            }
        }
    }
}
