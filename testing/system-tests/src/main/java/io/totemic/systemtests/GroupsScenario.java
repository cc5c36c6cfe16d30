/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.NodeProcess.Line;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Many groups with members that come and go, on nodes that are killed and started again. */
@Command(
        name = "groups",
        description =
                "Members join and leave many groups at random under load while nodes are killed and started again:"
                        + " all that saw two views must have received the same in between, and in the end nobody sees"
                        + " a member that is gone.")
final class GroupsScenario extends Scenario {

    private static final long LIFE_MIN_MS = 4_000;
    private static final int LIFE_SPREAD_MS = 8_000;
    private static final long SETTLE_MS = 3_000;

    @Mixin
    private RingOptions options;

    @Option(names = "--nodes", defaultValue = "5", description = "By default ${DEFAULT-VALUE}.")
    private int nodeCount;

    @Option(names = "--groups", defaultValue = "50", description = "By default ${DEFAULT-VALUE}.")
    private int groups;

    @Option(
            names = "--rate",
            defaultValue = "2000",
            description = "Messages a second of all nodes; by default ${DEFAULT-VALUE}.")
    private int rate;

    @Option(names = "--seconds", defaultValue = "180", description = "By default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Of who joins, leaves and is killed; by default ${DEFAULT-VALUE}.")
    private long seed;

    @Override
    protected String title() {
        ScenarioFailure.unless(
                nodeCount >= 3 && groups >= 1 && rate >= 1 && seconds >= 1,
                "--nodes must be at least 3, --groups, --rate and --seconds at least 1");
        return "Groups: " + nodeCount + " nodes, " + groups + " groups, " + rate + " messages/s, seed " + seed;
    }

    @Override
    protected void run() throws Exception {
        final SplittableRandom random = new SplittableRandom(seed);
        try (Ring ring = new Ring(options, nodeCount)) {
            ring.nodes().forEach(node -> begin(ring, node, random));
            ring.awaitRing();
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
            while (System.nanoTime() - endNs < 0) {
                Thread.sleep(LIFE_MIN_MS + random.nextInt(LIFE_SPREAD_MS));
                final int victim = 1 + random.nextInt(nodeCount);
                ring.kill(victim);
                Thread.sleep(random.nextInt(LIFE_SPREAD_MS / 2));
                begin(ring, victim, random);
            }
            ring.awaitRing();
            report().say("%d nodes were killed and started again", ring.lives().size() - nodeCount);
            claimOnlyPresentMembers(ring);
            claimSameBetweenViews(ring.lives());
        }
    }

    private void begin(final Ring ring, final int node, final SplittableRandom random) {
        ring.startMember(node).send("CHURN " + groups + " " + Math.max(1, rate / nodeCount) + " " + random.nextLong());
    }

    private void claimSameBetweenViews(final List<NodeProcess> lives) {
        final Map<String, String> known = new HashMap<>();
        final List<String> differing = new ArrayList<>();
        final List<String> faults = new ArrayList<>();
        long compared = 0;
        long refused = 0;
        for (final NodeProcess process : lives) {
            for (final Line line : process.reported("BETWEEN")) {
                final String views = String.join(" ", line.fields().subList(0, 3));
                final String received = line.text(3) + " messages, hash " + line.text(4);
                final String other = known.putIfAbsent(views, received);
                compared += other == null ? 0 : 1;
                if (other != null && !other.equals(received)) {
                    differing.add(views + ": node " + process.node() + " " + received + ", another " + other);
                }
            }
            process.reported("FAULT").forEach(line -> faults.add("node " + process.node() + " " + line.fields()));
            refused += process.count("REFUSED");
        }
        report().claim(
                        differing.isEmpty() && compared > 0,
                        "the same between two views: %d intervals, %d comparisons, %d differ %s",
                        known.size(),
                        compared,
                        differing.size(),
                        differing.stream().findFirst().orElse(""));
        report().claim(
                        faults.isEmpty(),
                        "messages of one member that were lost, repeated or out of order: %d %s",
                        faults.size(),
                        faults.stream().findFirst().orElse(""));
        report().say("messages that were refused: %d", refused);
    }

    /** In the end all nodes see the same groups, and each member in them exists. */
    private void claimOnlyPresentMembers(final Ring ring) throws InterruptedException {
        final Map<String, TreeSet<String>> present = new TreeMap<>();
        for (final NodeProcess process : ring.processes()) {
            groups(process.ask("END-CHURN", "MEMBER-OF"), ",")
                    .forEach((group, members) -> present.computeIfAbsent(group, each -> new TreeSet<>())
                            .addAll(members));
        }
        Thread.sleep(SETTLE_MS);
        for (final NodeProcess process : ring.processes()) {
            final Map<String, TreeSet<String>> seen = groups(process.ask("GROUPS", "GROUPS"), ";");
            report().claim(
                            seen.equals(present),
                            "node %d sees the members of %d groups that exist%s",
                            process.node(),
                            seen.size(),
                            seen.equals(present) ? "" : ": " + seen + " instead of " + present);
        }
    }

    /** Reads {@code group-1=member,member;group-2=...}. */
    private static Map<String, TreeSet<String>> groups(final Line line, final String separator) {
        final Map<String, TreeSet<String>> groups = new TreeMap<>();
        for (final String entry : line.text(0).split(separator, -1)) {
            final String[] parts = entry.split("=", 2);
            if (parts.length == 2 && parts[0].startsWith("group-")) {
                groups.put(parts[0], new TreeSet<>(List.of(parts[1].split(",", -1))));
            }
        }
        return groups;
    }
}
