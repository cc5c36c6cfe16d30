/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.roles;

import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** How soon a standby is active. All processes share one monotonic clock, so their times can be compared. */
@Command(
        name = "roles",
        description = "Kills, cuts off and drains three applications with roles in turn; cuts need root.")
public final class RolesScenario extends Scenario {

    /** A node that has just joined waits for the takeover delay, and its JVM is still compiling. */
    private static final long CALM_MS = 4_000;

    private record Tenure(int node, String token, long fromNs, long untilNs) {}

    @Option(names = "--kills", defaultValue = "6", description = "By default ${DEFAULT-VALUE}.")
    private int kills;

    @Option(names = "--cuts", defaultValue = "6", description = "By default ${DEFAULT-VALUE}.")
    private int cuts;

    @Option(names = "--from", paramLabel = "COMMIT", description = "Begin with a rolling deploy from this commit.")
    private String commit;

    @Option(names = "--builds", description = "Where that commit is built.")
    private Path builds;

    @Option(names = "--keep", description = "Keep the directory with configuration and logs.")
    private boolean isKept;

    private final Map<NodeProcess, Long> killedNs = new HashMap<>();
    private RoleSite site;

    @Override
    protected String title() {
        return "Six workloads with a standby each, on three applications with the builder's silence";
    }

    @Override
    protected void run() throws IOException, InterruptedException {
        if (cuts > 0) {
            Namespaces.requirePossible();
        }
        try (Hosts hosts = cuts > 0 ? new Namespaces("totemic-roles", RoleSite.ALL.size()) : Hosts.LOOPBACK;
                RoleSite started = new RoleSite(hosts, isKept)) {
            site = started;
            if (commit == null) {
                RoleSite.ALL.forEach(site::startNode);
            } else {
                deployOver(Build.homeOf(commit, builds == null ? site.directory() : builds.toAbsolutePath()));
            }
            for (int each = 0; each < kills; each++) {
                kill(1 + each % RoleSite.ALL.size());
            }
            for (int each = 0; each < cuts; each++) {
                cut((Namespaces) hosts, 1 + each % RoleSite.ALL.size());
            }
            site.awaitBalance(RoleSite.ALL);
            site.process(1).ask("DRAIN", "DRAINED");
            site.awaitBalance(othersThan(1));
            RoleApplication.WORKLOADS.forEach(this::claimExclusion);
        }
    }

    private void deployOver(final Path home) throws InterruptedException {
        RoleSite.ALL.forEach(node -> site.startEarlier(node, home));
        site.awaitRing();
        for (final int node : RoleSite.ALL) {
            site.stop(node, RoleSite.LIMIT_S);
            site.startNode(node);
            site.awaitBalance(RoleSite.ALL.subList(0, node));
            report().say("all workloads are active beside %d nodes of %s", RoleSite.ALL.size() - node, commit);
        }
    }

    private void kill(final int node) throws InterruptedException {
        // Without the last will, the roles would wait for the whole takeover delay.
        claimTakeover(node, "killed", site.deadlines().exclusionS(), () -> {
            killedNs.put(site.process(node), System.nanoTime());
            site.process(node).beginToKill();
        });
        site.kill(node);
        site.startNode(node);
    }

    private void cut(final Namespaces hosts, final int node) throws InterruptedException {
        claimTakeover(
                node,
                "cut off",
                site.deadlines().takeoverS(),
                () -> hosts.setCut(0, node, Namespaces.Cut.SILENT, true));
        hosts.setCut(0, node, Namespaces.Cut.SILENT, false);
    }

    private void claimTakeover(final int node, final String what, final double limitS, final Runnable fault)
            throws InterruptedException {
        site.awaitBalance(RoleSite.ALL);
        Thread.sleep(CALM_MS);
        final List<String> lost = site.workOf(node, RoleApplication.ACTIVE);
        final Map<String, String> before = tokens();
        fault.run();
        // The cut is made by a program, and holds from when that has ended.
        final long beganNs = killedNs.getOrDefault(site.process(node), System.nanoTime());
        site.awaitBalance(othersThan(node));
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(lost.stream()
                .mapToLong(work -> lastTenureOf(work).fromNs - beganNs)
                .max()
                .orElseThrow());
        final Map<String, String> after = tokens();
        final List<String> moved = RoleApplication.WORKLOADS.stream()
                .filter(work -> !before.get(work).equals(after.get(work)))
                .toList();
        report().claim(moved.equals(lost), "node %d with %s %s: %s are active elsewhere", node, lost, what, moved);
        report().claim(tookMs / 1e3 <= limitS, "that took %.2f s of at most %.2f", tookMs / 1e3, limitS);
    }

    private Map<String, String> tokens() {
        return RoleApplication.WORKLOADS.stream()
                .collect(Collectors.toMap(work -> work, work -> lastTenureOf(work).token));
    }

    private Tenure lastTenureOf(final String work) {
        final List<Tenure> tenures = tenuresOf(work);
        return tenures.get(tenures.size() - 1);
    }

    private List<Tenure> tenuresOf(final String work) {
        final List<Tenure> tenures = new ArrayList<>();
        for (final NodeProcess process : site.lives()) {
            final List<NodeProcess.Line> calls = process.reported(work);
            for (int i = 0; i < calls.size(); i++) {
                if (calls.get(i).text(0).equals(RoleApplication.ACTIVE)) {
                    final long untilNs = i + 1 < calls.size()
                            ? calls.get(i + 1).number(1)
                            : killedNs.getOrDefault(process, Long.MAX_VALUE);
                    tenures.add(new Tenure(
                            process.node(), calls.get(i).text(2), calls.get(i).number(1), untilNs));
                }
            }
        }
        tenures.sort(Comparator.comparingLong(Tenure::fromNs));
        return tenures;
    }

    private void claimExclusion(final String work) {
        final List<Tenure> tenures = tenuresOf(work);
        final List<Tenure> wrong = IntStream.range(1, tenures.size())
                .filter(i -> !follows(tenures.get(i - 1), tenures.get(i)))
                .mapToObj(tenures::get)
                .toList();
        report().claim(
                        wrong.isEmpty(),
                        "%s was active %d times; overlapping or with a stale token: %s",
                        work,
                        tenures.size(),
                        wrong);
    }

    private static boolean follows(final Tenure earlier, final Tenure later) {
        final int order = later.token.compareTo(earlier.token);
        return earlier.untilNs <= later.fromNs && (order > 0 || (order == 0 && earlier.node == later.node));
    }

    private static List<Integer> othersThan(final int node) {
        return RoleSite.ALL.stream().filter(other -> other != node).toList();
    }
}
