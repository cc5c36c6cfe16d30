/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.protocol.Level;
import io.totemic.systemtests.harness.Build;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** An operator skips a release: a real node that is too old meets the current build, as minority and as majority. */
@Command(
        name = "too-old",
        description = "Checks that a release before the previous one is refused, and that the majority goes on.")
final class TooOldScenario extends Scenario {

    private static final int NODES = 3;
    private static final int RATE = 200;
    private static final int BYTES = 200;

    @Mixin
    private RingOptions options;

    @Option(names = "--from", required = true, paramLabel = "COMMIT", description = "The release that is too old.")
    private String commit;

    @Option(
            names = "--builds",
            description = "Where that release is built and kept; by default with the files of the nodes.")
    private Path builds;

    @Option(names = "--seconds", defaultValue = "15", description = "How long the single node runs beside the others.")
    private int seconds;

    @Override
    protected String title() {
        return "Nodes of " + commit + " beside the current build";
    }

    @Override
    protected void run() throws Exception {
        for (final boolean isSingleOld : List.of(true, false)) {
            try (Ring ring = new Ring(options, NODES)) {
                final Build old = Build.of(
                        commit,
                        builds == null
                                ? ring.directory()
                                : Files.createDirectories(builds).toAbsolutePath());
                meet(ring, isSingleOld ? Build.current() : old, isSingleOld ? old : Build.current());
            }
        }
    }

    /** The single node has the lowest id, so it would be the representative of a common ring. */
    private void meet(final Ring ring, final Build ofMajority, final Build ofSingle) throws Exception {
        final List<Integer> majority = ring.nodesBut(1);
        majority.forEach(node -> ring.startMember(node, List.of(), ofMajority.member(), List.of()));
        ring.awaitMembers();
        ring.awaitRing();
        final long before = RingLog.of(ring.process(2)).formations();
        final Traffic traffic = new Traffic(ring, report());
        traffic.write(RATE, BYTES);

        ring.startMember(1, List.of(), ofSingle.member(), List.of());
        ring.awaitRing(List.of(1));
        TimeUnit.SECONDS.sleep(seconds);

        if (ofSingle.isCurrent()) {
            claimRefused(ring, 1, majority);
        } else {
            majority.forEach(node -> claimRefused(ring, node, List.of(1)));
        }
        ring.awaitRing(majority);
        final long changes = RingLog.of(ring.process(2)).formations() - before;
        // A node learns whom it calls only from the answer, so its first JOIN costs an old ring one change (0176).
        final int allowed = ofMajority.isCurrent() ? 0 : 1;
        report().claim(
                        changes <= allowed,
                        "the majority of %s keeps its members, with %d changes of the ring, at most %d",
                        ofMajority.name(),
                        changes,
                        allowed);
        traffic.claimDelivered(majority, majority);
        report().claim(ring.exceptions().isEmpty(), "no exceptions: %s", ring.exceptions());
    }

    /** Of an old ring, only the representative calls other nodes, so the log need not name every member. */
    private void claimRefused(final Ring ring, final int node, final List<Integer> old) {
        final List<String> refusals = ring.process(node).log().stream()
                .filter(line -> old.stream()
                        .anyMatch(each -> line.contains("node " + each + " is refused")
                                && line.contains("Upgrade node " + each + " to " + Level.OLDEST + " first")))
                .toList();
        report().claim(!refusals.isEmpty(), "node %d refuses nodes %s, with the remedy: %s", node, old, refusals);
    }
}
