/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess.Line;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The configuration of a ring under load is changed as an operator does it: with new files and reloads. */
@Command(
        name = "reload",
        description = "Changes timers, votes and an address of three nodes under load, adds a fourth and removes it.")
final class ReloadScenario extends Scenario {

    private static final List<Integer> WRITERS = List.of(1, 2, 3);
    private static final int ADDED = 4;
    private static final String MOVED_TO = "127.0.0.33";

    @Mixin
    private RingOptions options;

    @Option(names = "--rate", defaultValue = "1000", description = "Messages a second of each of three writers.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "100", description = "Length of a message.")
    private int bytes;

    private Ring ring;

    @Override
    protected String title() {
        return "Reloads: " + WRITERS.size() + " members, each " + rate + " messages/s of " + bytes + " bytes";
    }

    @Override
    protected void run() throws Exception {
        try (Ring opened = new Ring(options, ADDED)) {
            ring = opened;
            write(configuration(3));
            for (final int node : WRITERS) {
                ring.startMember(node);
            }
            ring.awaitMembers();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(WRITERS, rate, bytes);
            changeInPlace();
            addAndRemove();
            traffic.claimDelivered();
            traffic.claimNoFaults();
            traffic.claimSameBetweenRings();
        }
    }

    private void changeInPlace() throws Exception {
        final long formations = ring.formations();
        report().say("the token timeout is longer, node 1 has 2 votes, and node 3 another address");
        final String changed = changed(configuration(3));
        write(changed);
        claimReload(2, "Made");
        claimVotes(4);
        report().say("the file of node 2 has a mistake");
        write(configuration(3));
        ring.configure(2, configuration(3).replace("token: 1000", "token: -5"));
        final String refusal = claimReload(1, "Refused");
        report().claim(refusal.contains("node 2") && refusal.contains("totem.token is -5"), "the mistake is named");
        report().claim(!refusal.contains("node 3"), "node 3 could go back to its former address");
        claimVotes(4);
        write(changed);
        Thread.sleep(2_000);
        report().claim(ring.formations() == formations, "the ring has stayed through all of this");
    }

    private void addAndRemove() throws Exception {
        report().say("node 4 is added");
        write(changed(configuration(ADDED)));
        claimReload(3, "Made");
        claimVotes(5);
        ring.startMember(ADDED);
        ring.awaitMembers();
        report().say("a file without it is refused while it runs");
        write(changed(configuration(3)));
        final String refusal = claimReload(1, "Refused");
        report().claim(refusal.contains("stop them before you remove them"), "the rule is named");
        report().say("node 4 is stopped, and removed");
        ring.stop(ADDED, 30);
        ring.awaitMembers();
        claimReload(1, "Made");
        claimVotes(4);
    }

    private String configuration(final int nodes) {
        return options.configuration(Hosts.LOOPBACK, nodes, List.of()).toString();
    }

    private static String changed(final String configuration) {
        return configuration
                .replace("token: 1000", "token: 1500")
                .replace("name: n1\n", "name: n1\n        quorum_votes: 2\n")
                .replace("ring0_addr: " + Hosts.LOOPBACK.address(3) + "\n", "ring0_addr: " + MOVED_TO + "\n");
    }

    private void write(final String configuration) {
        ring.nodes().forEach(node -> ring.configure(node, configuration));
    }

    private String claimReload(final int node, final String expected) throws InterruptedException {
        final Line result = ring.process(node).ask("RELOAD", "RELOADED");
        final String text = String.join(" ", result.fields());
        report().claim(text.startsWith(expected), "a reload at node %d: %s", node, text);
        return text;
    }

    private void claimVotes(final int expected) throws Exception {
        for (final int node : ring.running()) {
            JsonNode verdict = verdict(node);
            // Members agree on votes a few rotations after they have reloaded.
            for (int attempt = 0; attempt < 20 && verdict.get("expectedVotes").asInt() != expected; attempt++) {
                Thread.sleep(50);
                verdict = verdict(node);
            }
            report().claim(
                            verdict.get("quorate").asBoolean()
                                    && verdict.get("expectedVotes").asInt() == expected,
                            "node %d: %s",
                            node,
                            verdict.get("explanation").asText());
        }
    }

    private JsonNode verdict(final int node) throws Exception {
        return ring.get(node, "/cluster/quorum").get("verdict");
    }
}
