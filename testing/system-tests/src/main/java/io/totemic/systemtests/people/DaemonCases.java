/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.protocol.ClusterId;
import io.totemic.systemtests.harness.Namespaces;
import java.io.IOException;
import java.util.List;

/** What operators and their tools do to daemons. Each case ends where it ends with Corosync. */
record DaemonCases(Site site, Namespaces network) {
    private void awaitQuorum(final int node, final String nodes, final String answer) throws InterruptedException {
        site.await(site.log(node), "]: " + nodes + "\n");
        site.await(site.tool(node, "quorumtool -s"), "Quorate: " + answer);
    }

    /** A host that ran alone under this name is cut off in its next cluster. */
    void trialRun(final String name) throws IOException, InterruptedException {
        site.configure(name, 1);
        site.startDaemons(1);
        awaitQuorum(1, "1", "Yes");
        site.killAll();
        site.configure("production", 1, 1, 1);
        network.cutOff(List.of(1));
        site.startDaemons(1, 2, 3);
        awaitQuorum(2, "2 3", "Yes");
        awaitQuorum(1, "1", "No");
        site.expect(site.tool(1, "quorumtool -s"), "Expected votes: 3");
        network.heal();
        awaitQuorum(1, "1 2 3", "Yes");
        site.await(
                new Site.Question("identity of node 1", () -> site.identityOf(1).toString()),
                site.identityOf(2).toString());
    }

    /** Under another name it is a new cluster. Under the same one, the operator must say that the others are gone. */
    void takenOut() throws IOException, InterruptedException {
        site.configure("production", 1, 1, 1);
        site.startDaemons(1, 2, 3);
        awaitQuorum(1, "1 2 3", "Yes");
        site.killAll();
        site.configure("solo", 1);
        site.configure("production", -1, 1);
        site.startDaemons(1, 2);
        awaitQuorum(1, "1", "Yes");
        awaitQuorum(2, "2", "No");
        site.expect(site.log(2), "run corosync-quorumtool -e 1");
        site.await(site.tool(2, "status"), "run corosync-quorumtool -e 1");
        site.expect(site.tool(2, "quorumtool -e 1"), "(status 0)");
        site.await(site.tool(2, "state " + site.stateOf(2)), "intact: nodes 2, 1 expected votes");
        site.killAll();
        site.startDaemons(2);
        awaitQuorum(2, "2", "Yes");
    }

    void growAndShrink() throws IOException, InterruptedException {
        site.configure("pve", 1);
        site.startDaemons(1);
        awaitQuorum(1, "1", "Yes");
        site.configure("pve", 1, 1);
        site.expect(site.tool(1, "cfgtool -R"), "Done");
        awaitQuorum(1, "1", "No");
        site.startDaemons(2);
        awaitQuorum(2, "1 2", "Yes");
        site.kill(2);
        site.configure("pve", 1);
        site.expect(site.tool(1, "cfgtool -R"), "Done");
        awaitQuorum(1, "1", "Yes");
    }

    void configVersion() throws IOException, InterruptedException {
        site.configure("pve", 1, 1);
        site.startDaemons(1, 2);
        awaitQuorum(1, "1 2", "Yes");
        site.await(site.tool(1, "cmapctl runtime.members"), "runtime.members.2.config_version (u64) = 3");
        site.kill(2);
        site.edit(1, "config_version: 3", "config_version: 4");
        site.expect(site.tool(1, "cfgtool -R"), "Done");
        site.await(site.tool(1, "cmapctl runtime.members"), "runtime.members.1.config_version (u64) = 4");
        site.startDaemons(2);
        site.await(site.log(2), "Received config version (4) is different than my config version (3)! Exiting");
        site.await(
                new Site.Question(
                        "nodes 1 and 2",
                        () -> "alive: " + site.process(1).isAlive() + " "
                                + site.process(2).isAlive()),
                "alive: true false");
    }

    void rename() throws IOException, InterruptedException {
        site.configure("before", 1, 1, 1);
        site.startDaemons(1, 2, 3);
        awaitQuorum(1, "1 2 3", "Yes");
        site.configure("after", 1, 1, 1);
        site.expect(site.tool(1, "cfgtool -R"), "needs a restart of all nodes: stop them together");
        final ClusterId identity = site.identityOf(1);
        site.killAll();
        site.startDaemons(1, 2, 3);
        awaitQuorum(1, "1 2 3", "Yes");
        site.await(site.tool(3, "state verify " + site.stateOf(3)), identity + ", named 'after'");
    }
}
