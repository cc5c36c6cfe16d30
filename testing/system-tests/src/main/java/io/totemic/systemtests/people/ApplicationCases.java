/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** What operators and disks do to applications with a durable map and locks. No confirmed write may be lost. */
record ApplicationCases(Site site, Namespaces network) {
    private static final int EXPECTED_VOTES_OFFSET = 28;
    private static final int FILE_HEADER_BYTES = 28;

    private void begin(final String name, final String key, final int... votes)
            throws IOException, InterruptedException {
        site.configure(name, votes);
        site.startApplications(IntStream.rangeClosed(1, votes.length).toArray());
        site.put(1, key);
        site.expectKeys(key);
    }

    private void cutOffOnly(final Integer... nodes) {
        network.heal();
        network.cutOff(List.of(nodes));
    }

    /** Node 3 gets the directory of a younger cluster with this name. */
    void wrongVolume(final String otherName) throws IOException, InterruptedException {
        begin("shop", "a", 1, 1, 1);
        site.killAll();
        for (int node = 1; node <= 3; node++) {
            Files.move(site.stateOf(node), site.directory().resolve("shop-" + node));
        }
        begin(otherName, "foreign", 1, 1, 1);
        site.killAll();
        for (int node = 1; node <= 2; node++) {
            Cluster.delete(site.stateOf(node));
            Files.move(site.directory().resolve("shop-" + node), site.stateOf(node));
        }
        final byte[] foreign = Files.readAllBytes(site.stateFileOf(3));
        site.configure("shop", 1, 1, 1);
        site.startApplications(1, 2, 3);
        site.put(1, "b");
        final String remedy = "state set-aside --foreign " + site.stateOf(3);
        site.await(site.call(3, "KEYS"), remedy);
        site.expect(site.call(1, "KEYS"), "keys [a b]");
        site.expect(site.tool(3, remedy), "is running");
        site.kill(3);
        ScenarioFailure.unless(
                Arrays.equals(foreign, Files.readAllBytes(site.stateFileOf(3))), "the foreign file was changed");
        site.expect(site.tool(3, "state verify " + site.stateOf(3)), "(status 1)");
        site.expect(site.tool(3, remedy), "(status 0)");
        site.startApplications(3);
        site.expectKeys("a b");
    }

    void damagedRingId() throws IOException, InterruptedException {
        begin("shop", "a", 1, 1, 1);
        cutOffOnly(3);
        site.kill(2);
        site.startApplications(2);
        site.put(2, "b");
        site.kill(1);
        site.damage(1, "ringid_1", 4, bits -> bits ^ Integer.highestOneBit(bits));
        // Node 3 must not hear of the rings of node 2.
        network.cutOff(List.of(1));
        site.startApplications(1);
        site.put(1, "c");
        site.expect(site.log(1), "ringid_1 is damaged");
        network.heal();
        site.expectKeys("a b c");
    }

    void nodeWithoutVote() throws IOException, InterruptedException {
        begin("shop", "a", 1, 1, 1, 0);
        cutOffOnly(3, 4);
        site.awaitMembers(1, "1 2");
        site.expect(site.call(1, "PUT b"), "more than half of the nodes");
        site.kill(1);
        Cluster.delete(site.stateOf(1));
        network.cutOff(List.of(1));
        site.startApplications(1);
        site.await(site.call(1, "KEYS"), "node 2 has no replica here but may have a more recent state");
        network.heal();
        site.expectKeys("a");
    }

    void reloadOfVotes() throws IOException, InterruptedException {
        begin("shop", "a", 1, 1, 1, 3);
        site.kill(2);
        reload(1, -1, 1, 3);
        site.put(1, "b");
        reload(2, -1, 1, 1);
        site.await(site.log(1), "The cluster has agreed on nodes 1 (2 votes) 3 4,");
        site.kill(4);
        site.put(1, "c");
        site.startApplications(4);
        site.expectKeys("a b c");
        reload(2, -1, 2, 2);
        site.put(1, "d");
    }

    private void reload(final int... votes) throws IOException, InterruptedException {
        site.configure("shop", votes);
        site.expect(site.call(1, "RELOAD"), "Made");
    }

    void damagedRoster() throws IOException, InterruptedException {
        begin("shop", "a", 1, 1, 1);
        site.kill(3);
        site.damage(3, "roster_3", EXPECTED_VOTES_OFFSET, votes -> 1);
        cutOffOnly(3);
        site.startApplications(3);
        site.await(site.call(3, "QUORUM"), "state=NOT_QUORATE, expectedVotes=3");
        site.expect(site.log(3), "roster_3 is damaged");
        site.await(site.call(1, "LOCK"), "granted");
        site.expect(site.call(3, "LOCK"), "refused");
        network.heal();
        site.expectKeys("a");
    }

    /** The header of the file is as a power failure leaves it: it does not know of the last record. */
    void truncatedLastRecord() throws IOException, InterruptedException {
        begin("shop", "a", 1, 1, 1);
        cutOffOnly(2);
        site.put(1, "b");
        final byte[] before = Files.readAllBytes(site.stateFileOf(3));
        site.put(1, "c");
        site.kill(3);
        final byte[] content = Files.readAllBytes(site.stateFileOf(3));
        System.arraycopy(before, 0, content, 0, FILE_HEADER_BYTES);
        Files.write(site.stateFileOf(3), Arrays.copyOf(content, Arrays.mismatch(before, content) + FILE_HEADER_BYTES));
        network.cutOff(List.of(3));
        site.startApplications(3);
        site.await(site.call(3, "KEYS"), "node 1 has no replica here but may have a more recent state");
        network.heal();
        site.expectKeys("a b c");
    }

    /** As when ids come from addresses, and all pods are made anew on their old volumes. */
    void otherNodeIds() throws IOException, InterruptedException {
        begin("shop", "a", 1, 1);
        site.killAll();
        site.configure("shop", -1, -1, 1, 1);
        Files.move(site.stateOf(1), site.stateOf(3));
        Files.move(site.stateOf(2), site.stateOf(4));
        site.startApplications(3, 4);
        site.await(site.call(3, "KEYS"), "totemic state adopt " + site.stateOf(3));
        site.killAll();
        for (final int node : List.of(3, 4)) {
            site.expect(site.tool(node, "state adopt " + site.stateOf(node)), "(status 0)");
        }
        site.startApplications(3, 4);
        site.expectKeys("a");
    }

    /** From one node to three, through the loss of two and a new name, to a copy that is a cluster of its own. */
    void wholeLife() throws IOException, InterruptedException {
        begin("shop", "a", 1);
        reload(1, 1, 1);
        site.startApplications(2, 3);
        site.put(3, "b");
        site.expectKeys("a b");
        site.killAll();
        site.configure("store", 1, 1, 1);
        site.startApplications(1, 2, 3);
        site.expectKeys("a b");
        site.killAll();
        site.configure("store", 1);
        site.startApplications(1);
        site.await(site.log(1), "setExpectedVotes(1)");
        site.expect(site.call(1, "EXPECT 1"), "Made");
        site.await(site.call(1, "KEYS"), "Replicas.forceRecovery");
        site.await(site.call(1, "BEGIN"), "true");
        site.expectKeys("a b");
        site.configure("copy", -1, 1);
        site.startApplications(2);
        site.await(site.log(2), "totemic state adopt " + site.stateOf(2));
        site.kill(2);
        site.expect(site.tool(2, "state adopt " + site.stateOf(2)), "(status 0)");
        site.startApplications(2);
        site.expectKeys("a b");
    }
}
