/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.states;

import io.totemic.benchmarks.harness.Site;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.clients.KeeperRing;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.List;

/** Three nodes on the loopback interface, and the process with the {@link Tenants} that calls their maps. */
interface Deployment extends AutoCloseable {
    int NODES = 3;
    long LIMIT_S = 900;

    /** Its budget has room for about 8 000 empty maps. */
    int HEAP_MIB = 2_048;

    Cluster cluster();

    /** Starts all nodes, and waits until they are ready. */
    void start() throws InterruptedException;

    NodeProcess caller();

    /** Goes through all states as an operator does. */
    void survey() throws InterruptedException;

    @Override
    void close();

    /** Has a child execute a command, and waits for that. */
    static void execute(final NodeProcess tenants, final String command) throws InterruptedException {
        final int done = tenants.count("DONE");
        tenants.send(command);
        tenants.await("DONE", done, LIMIT_S);
    }

    /** The application of node 1 opens the maps, and the other nodes keep them. */
    final class Applications extends Cluster implements Deployment {

        Applications(final RingOptions options) throws IOException {
            super(options.isKept(), LIMIT_S);
            Site.createKey(directory());
        }

        @Override
        public NodeProcess startNode(final int node) {
            final List<String> command = Commands.java(
                    "-Xmx" + HEAP_MIB + "m",
                    Tenants.class.getName(),
                    String.valueOf(node),
                    directory().toString());
            nodes(NODES).forEach(each -> command.add("127.0.0." + each));
            return start(node, command);
        }

        @Override
        public Cluster cluster() {
            return this;
        }

        @Override
        public void start() throws InterruptedException {
            nodes(NODES).forEach(this::startNode);
            for (final NodeProcess node : processes()) {
                execute(node, "READY");
            }
        }

        @Override
        public NodeProcess caller() {
            return process(1);
        }

        @Override
        public void survey() throws InterruptedException {
            execute(caller(), "BACKUP");
        }
    }

    /** Clients of node 1 open the maps. */
    final class Keepers implements Deployment {
        private final KeeperRing ring;

        /** Null until it is needed after a start. */
        private NodeProcess client;

        Keepers(final RingOptions options) throws IOException, InterruptedException {
            ring = new KeeperRing(options).withHeap(HEAP_MIB);
            Credentials.create(ring.directory());
        }

        @Override
        public Cluster cluster() {
            return ring;
        }

        @Override
        public void start() throws InterruptedException {
            endClient();
            ring.nodes().forEach(ring::startNode);
            ring.awaitReady();
        }

        @Override
        public NodeProcess caller() {
            if (client == null) {
                final List<String> command = Commands.java(Tenants.class.getName(), Tenants.CLIENT);
                command.add(KeeperRing.servers(ring.options()).getFirst());
                client = new NodeProcess(NODES + 1, command, ring.directory());
            }
            return client;
        }

        @Override
        public void survey() throws InterruptedException {
            final Commands.Output list = ring.tool(
                    1, "data", "list", "--node=127.0.0.1:" + ring.options().httpPort(1));
            ScenarioFailure.unless(list.status() == 0, "totemic data list has failed: " + list.text());
        }

        private void endClient() {
            if (client != null) {
                client.beginToKill();
                client = null;
            }
        }

        @Override
        public void close() {
            endClient();
            ring.close();
        }
    }
}
