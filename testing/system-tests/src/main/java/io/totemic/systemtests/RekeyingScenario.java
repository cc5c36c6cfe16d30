/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingKeys;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The key of a ring under load is changed as an operator does it: with key files and the command rekey. */
@Command(
        name = "rekey",
        description = "Changes the key of five nodes under load: one is down meanwhile, one restarts in the middle, and"
                + " once it is rolled back.")
final class RekeyingScenario extends Scenario {

    private static final int NODES = 5;
    private static final List<Integer> WRITERS = List.of(1, 2, 3);

    @Mixin
    private RingOptions options;

    @Option(names = "--rate", defaultValue = "1000", description = "Messages a second of each of three writers.")
    private int rate;

    @Option(names = "--bytes", defaultValue = "100", description = "Length of a message.")
    private int bytes;

    private Ring ring;
    private RingKeys keys;

    @Override
    protected String title() {
        return "Another key: " + NODES + " members, " + WRITERS.size() + " x " + rate + " messages/s of " + bytes
                + " bytes, AES-256-GCM";
    }

    @Override
    protected void run() throws Exception {
        try (Ring opened = new Ring(options, NODES)) {
            ring = opened;
            keys = RingKeys.configure(ring, options.configuration(Hosts.LOOPBACK, NODES, List.of()), 1);
            ring.withMembers();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(WRITERS, rate, bytes);
            changeKey();
            traffic.claimDelivered();
            traffic.claimNoFaults();
        }
    }

    private void changeKey() throws Exception {
        report().say("node 5 is killed; the new key is copied to all hosts, and loaded at nodes 1, 2 and 3");
        ring.kill(5);
        ring.awaitMembers();
        keys.writeNext(3);
        for (final int node : WRITERS) {
            rekey(node, "load", 0, "frames are sealed with");
        }
        rekey(1, "activate", 1, "nodes 4 have not loaded");
        rekey(4, "load", 0, "frames are sealed with");
        final long formations = ring.formations();
        rekey(1, "activate", 0, "not heard: nodes 5");
        claimStatus("activation 1", 4);
        rekey(2, "rollback", 0, "activation 2");
        claimStatus("activation 2", 4);
        rekey(3, "activate", 0, "activation 3");
        Thread.sleep(1_000);
        report().claim(ring.formations() == formations, "the ring of nodes 1 to 4 has stayed");
        report().say("node 4 is restarted, with both keys in its files; then node 5, which was down");
        ring.kill(4);
        ring.awaitMembers();
        ring.startMember(4);
        ring.awaitMembers();
        claimStatus("activation 3", 4);
        ring.startMember(5);
        ring.awaitMembers();
        claimStatus("activation 3", 5);
        final long formationsOfAll = ring.formations();
        rekey(1, "retire", 0, "frames are sealed with");
        Thread.sleep(2_000);
        report().claim(
                        ring.formations() == formationsOfAll,
                        "the ring of all has stayed while the old key was dropped");
        for (final int node : ring.nodes()) {
            report().claim(
                            Arrays.equals(Files.readAllBytes(keys.file(node)), RingKeys.secret(3))
                                    && !Files.exists(keys.next(node)),
                            "node %d: the key file has the new key alone",
                            node);
        }
        report().say("node 5 is restarted, with the new key alone");
        ring.kill(5);
        ring.awaitMembers();
        ring.startMember(5);
        ring.awaitMembers();
    }

    private void claimStatus(final String activation, final int heard) throws InterruptedException {
        final String text = rekey(1, "status", 0, activation + "\n");
        final List<String> sealing = text.lines()
                .filter(line -> line.contains("seals with"))
                .map(line -> line.replaceFirst(".*seals with ([0-9a-f]{4}).*", "$1"))
                .toList();
        report().claim(
                        sealing.size() == heard && sealing.stream().distinct().count() == 1,
                        "%d nodes seal with one key: %s",
                        heard,
                        sealing);
    }

    /** Runs the command at a node, and claims its exit status and words of what it prints. */
    private String rekey(final int node, final String step, final int status, final String words)
            throws InterruptedException {
        final Commands.Output output = keys.rekey(node, step);
        report().claim(
                        output.status() == status && output.text().contains(words),
                        "rekey %s at node %d ends with %d: %s",
                        step,
                        node,
                        output.status(),
                        output.text().replace("\n", "; "));
        return output.text();
    }
}
