/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import com.typesafe.config.ConfigFactory;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.node.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Today's nodes on the directories {@code 1}, {@code 2} and so on of a cluster, with the key beside that cluster. */
final class ThawedCluster implements AutoCloseable {

    private static final String SETTINGS = "totemic { last-will = off, replicas.hand-over = 100 ms }\n";

    private final List<EmbeddedNode> nodes = new ArrayList<>();

    ThawedCluster(final Path cluster, final int size, final String settings) throws IOException {
        // Two clusters that start at once could be given the same free port.
        synchronized (ThawedCluster.class) {
            start(cluster, size, settings);
        }
    }

    private void start(final Path cluster, final int size, final String settings) throws IOException {
        final String[] peers = Loopback.freePorts(size).stream()
                .map(port -> Loopback.FIRST + ":" + port)
                .toArray(String[]::new);
        try {
            IntStream.rangeClosed(1, size)
                    .mapToObj(id -> EmbeddedNode.builder("frozen")
                            .peers(peers)
                            .self(peers[id - 1])
                            .keyFile(cluster.resolveSibling("authkey"))
                            .stateDirectory(cluster.resolve(Integer.toString(id)))
                            .config(ConfigFactory.parseString(SETTINGS + settings))
                            .start())
                    .forEach(nodes::add);
        } catch (final RuntimeException failure) {
            close();
            throw failure;
        }
    }

    List<EmbeddedNode> nodes() {
        return nodes;
    }

    EmbeddedNode first() {
        return nodes.get(0);
    }

    @Override
    public void close() {
        // Together, so that the last ones wait only once for a hand-over.
        nodes.forEach(node -> node.totemic().system().terminate());
        nodes.forEach(EmbeddedNode::close);
    }
}
