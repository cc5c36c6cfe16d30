/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import io.totemic.management.ManagementSettings;
import io.totemic.node.Loopback;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The nodes of the demonstration and their addresses: node N has the address 127.0.0.N, and serves HTTP on port
 * {@code httpPort + N - 1}. On a host that has only 127.0.0.1, the UDP ports count up in the same way.
 *
 * @param nodeCount number of nodes, 2..9
 * @param port UDP port of node 1
 * @param httpPort TCP port of node 1
 * @param messages number of messages that each writer sends in one round
 * @param hasKeepers whether the nodes are keepers that admit clients
 * @param sharesAddress whether all nodes are on 127.0.0.1
 */
record DemoPlan(int nodeCount, int port, int httpPort, int messages, boolean hasKeepers, boolean sharesAddress) {

    static final int MIN_NODES = 2;
    static final int MAX_NODES = 9;
    private static final int MIN_KEEPERS = 3;

    private static final int MAX_PORT = 65_535;
    private static final int MAX_MESSAGES = 100_000;
    private static final int MAX_WRITERS = 3;

    DemoPlan {
        require("--nodes", nodeCount, hasKeepers ? MIN_KEEPERS : MIN_NODES, MAX_NODES);
        require("--port", port, 1, sharesAddress ? MAX_PORT - nodeCount + 1 : MAX_PORT);
        require("--http-port", httpPort, 1, MAX_PORT - nodeCount + 1);
        require("--messages", messages, 1, MAX_MESSAGES);
    }

    private static void require(final String option, final int value, final int min, final int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(option + " is " + value + ", must be " + min + ".." + max);
        }
    }

    List<Integer> nodes() {
        return IntStream.rangeClosed(1, nodeCount).boxed().toList();
    }

    /** The nodes that send messages: three, or all if there are fewer. */
    List<Integer> writers() {
        return nodes().subList(0, Math.min(MAX_WRITERS, nodeCount));
    }

    /** The node that is killed: the last writer. */
    int victim() {
        return Math.min(MAX_WRITERS, nodeCount);
    }

    private InetSocketAddress udp(final int node) {
        return sharesAddress
                ? new InetSocketAddress(Loopback.FIRST, port + node - 1)
                : new InetSocketAddress(Loopback.address(node), port);
    }

    /** As the nodelist has it. */
    private String address(final int node) {
        return udp(node).getHostString() + (sharesAddress ? ":" + udp(node).getPort() : "");
    }

    /** Where the nodes are, for the title. */
    String places() {
        return address(1) + " to " + address(nodeCount) + (sharesAddress ? "" : ", UDP port " + port);
    }

    ManagementSettings http(final int node) {
        return ManagementSettings.at("127.0.0.1", httpPort + node - 1);
    }

    /** The configuration for all nodes. The key is in {@code keyFile}. */
    String corosyncConf(final Path keyFile) {
        final StringBuilder text = new StringBuilder();
        text.append("totem {\n    version: 2\n    cluster_name: demo\n    keyfile: ")
                .append(keyFile)
                .append('\n');
        text.append("    token: 1000\n    token_coefficient: 0\n");
        text.append("    interface {\n        linknumber: 0\n        mcastport: ")
                .append(port)
                .append("\n    }\n}\n\n");
        if (hasKeepers) {
            text.append("totemic {\n    keep: yes\n    silence: 900\n}\n\n");
        }
        text.append("quorum {\n    provider: corosync_votequorum\n");
        if (nodeCount == 2) {
            text.append("    two_node: 1\n");
        }
        text.append("}\n\nlogging {\n    to_stderr: on\n    to_syslog: off\n}\n\nnodelist {\n");
        for (final int node : nodes()) {
            text.append("    node {\n        nodeid: ").append(node);
            text.append("\n        name: node-").append(node);
            text.append("\n        ring0_addr: ").append(address(node)).append("\n    }\n");
        }
        return text.append("}\n").toString();
    }

    /** What prevents a start: one sentence for each address that cannot be bound. */
    List<String> obstacles() {
        final List<String> obstacles = new ArrayList<>();
        for (final int node : nodes()) {
            final InetSocketAddress udp = udp(node);
            try (DatagramSocket socket = new DatagramSocket(null)) {
                socket.setReuseAddress(false);
                socket.bind(udp);
            } catch (final IOException notFree) {
                obstacles.add("UDP " + udp.getHostString() + ":" + udp.getPort() + " of node " + node
                        + " cannot be used: " + notFree.getMessage());
            }
        }
        for (final int node : nodes()) {
            final ManagementSettings http = http(node);
            try (ServerSocket socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getByName(http.host()), http.port()));
            } catch (final IOException notFree) {
                obstacles.add(
                        "HTTP " + http.address() + " of node " + node + " cannot be used: " + notFree.getMessage());
            }
        }
        return obstacles;
    }
}
