/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Networks as hosts have them: members must not notice what is narrow, late, filtered or renamed there. */
@Command(
        name = "networks",
        description = "Runs three nodes over IPv6, over a path that is narrower than its interfaces, with short receive"
                + " buffers and behind a firewall, each under load; then with addresses and routes that come late or"
                + " change. In network namespaces; needs root, ip, iptables and setpriv.")
final class NetworksScenario extends Scenario {

    private static final int NODES = 3;
    private static final int LAST = NODES;
    private static final int PATH_MTU_BYTES = 1_400;
    private static final int RECEIVE_BUFFER_BYTES = 212_992;
    private static final long WITHOUT_ADDRESS_S = 6;
    private static final int SMALL_BYTES = 100;
    private static final int PACKET_BYTES = 1_400;
    private static final int LARGE_BYTES = 20_000;

    @Option(
            names = "--seconds",
            defaultValue = "120",
            description = "How long there is load in each of the first four networks; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--only", defaultValue = "", description = "Only networks with this text in their names.")
    private String only;

    @Option(names = "--keep", description = "Keep the directories with configurations and logs.")
    private boolean isKept;

    private Namespaces hosts;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Networks: " + NODES + " members in namespaces, default configuration, " + seconds
                + " s of load in each";
    }

    @Override
    protected void run() throws Exception {
        in("IPv6", this::ipv6);
        in("a path of " + PATH_MTU_BYTES + " bytes to node 3, interfaces of 1500, no ICMP", this::narrowPath);
        in("receive buffers of at most " + RECEIVE_BUFFER_BYTES + " bytes", this::shortBuffers);
        in("a stateless firewall that passes UDP to the ports 5404 to 5412", this::firewall);
        in("link-local IPv6 addresses", this::linkLocal);
        in("no route to node 3, and node 3 without its address, at the start", this::lateAddress);
        in("node 3 comes back with another address under its name", this::changedAddress);
    }

    /** A failure does not keep the other networks from being tried. */
    private void in(final String network, final Traffic.Action claims) throws Exception {
        if (network.contains(only)) {
            report().say("%s", network);
            try (Namespaces opened = new Namespaces("totemic-networks", NODES)) {
                hosts = opened;
                claims.run();
            } catch (final ScenarioFailure failure) {
                report().claim(false, "%s: %s", network, failure.getMessage());
            }
        }
    }

    private Ring ring(final IntFunction<String> addresses) {
        final CorosyncConf configuration = new CorosyncConf(NODES, addresses).with("totem", "key: " + CorosyncConf.KEY);
        return new Ring(RingOptions.of(isKept ? new String[] {"--keep"} : new String[0]), hosts, NODES, configuration);
    }

    private void ipv6() throws Exception {
        for (int node = 1; node <= NODES; node++) {
            hosts.run(node, "ip addr add fd00:97::" + node + "/64 dev eth0 nodad");
        }
        underLoad(node -> "fd00:97::" + node);
    }

    private void narrowPath() throws Exception {
        hosts.narrowPath(LAST, PATH_MTU_BYTES);
        underLoad(hosts::address);
    }

    private void shortBuffers() throws Exception {
        try (ReceiveBufferLimit limit = new ReceiveBufferLimit(RECEIVE_BUFFER_BYTES)) {
            report().say("net.core.rmem_max of this host is %s again afterwards", limit.before());
            // A process that may administrate the network may exceed the limit.
            underLoad(hosts::address, "setpriv", "--bounding-set=-net_admin", "--inh-caps=-net_admin");
        }
    }

    private void firewall() throws Exception {
        for (int node = 1; node <= NODES; node++) {
            hosts.run(node, "iptables -A INPUT -i lo -j ACCEPT");
            hosts.run(node, "iptables -A INPUT -p udp --dport 5404:5412 -j ACCEPT");
            hosts.run(node, "iptables -P INPUT DROP");
        }
        underLoad(hosts::address);
    }

    /**
     * Nodes send short messages, long ones, and some that fill a packet; one node sends as fast as they are delivered.
     */
    private void underLoad(final IntFunction<String> addresses, final String... by) throws Exception {
        try (Ring ring = ring(addresses)) {
            ring.nodes().forEach(node -> ring.startMember(node, List.of(by), List.of()));
            final String before = ring.awaitMembers().ringId();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(List.of(1), 1_000, SMALL_BYTES);
            traffic.write(List.of(2), 500, PACKET_BYTES);
            traffic.write(List.of(3), Traffic.SATURATING, LARGE_BYTES);
            TimeUnit.SECONDS.sleep(seconds);
            traffic.claimAllInOneSequence();
            final String after = ring.awaitRing().ringId();
            report().claim(after.equals(before), "ring %s before, ring %s after %d s", before, after, seconds);
        }
    }

    private void linkLocal() throws Exception {
        for (int node = 1; node <= NODES; node++) {
            hosts.run(node, "ip addr add fe80::97:" + node + "/64 dev eth0 nodad");
        }
        try (Ring ring = ring(node -> "fe80::97:" + node + "%eth0").withMembers()) {
            claimMessages(ring);
        }
    }

    private void lateAddress() throws Exception {
        final String late = "10.98.0.3";
        hosts.run(LAST, "ip addr flush dev eth0 scope global");
        try (Ring ring = ring(node -> node == LAST ? late : hosts.address(node))) {
            ring.startMember(1);
            ring.startMember(2);
            claimMessages(ring);
            ring.startMember(LAST);
            // Long enough for it to have tried.
            TimeUnit.SECONDS.sleep(WITHOUT_ADDRESS_S);
            report().claim(ring.process(LAST).isAlive(), "node 3 waits for its address");
            hosts.run(LAST, "ip addr add " + late + "/24 dev eth0");
            hosts.run(LAST, "ip route add 10.97.0.0/24 dev eth0");
            hosts.run(1, "ip route add 10.98.0.0/24 dev eth0");
            hosts.run(2, "ip route add 10.98.0.0/24 dev eth0");
            claimMessages(ring);
        }
    }

    private void changedAddress() throws Exception {
        try (Ring ring = ring(node -> "lab-node-" + node)) {
            final Path names = ring.directory().resolve("hosts");
            writeNames(names, hosts.address(LAST));
            // Each namespace is entered with mounts of its own.
            final List<String> withNames =
                    List.of("sh", "-c", "mount --bind \"$0\" /etc/hosts && exec \"$@\"", names.toString());
            ring.nodes().forEach(node -> ring.startMember(node, withNames, List.of()));
            claimMessages(ring);
            ring.kill(LAST);
            final String other = "10.97.0.33";
            hosts.run(LAST, "ip addr flush dev eth0 scope global");
            hosts.run(LAST, "ip addr add " + other + "/24 dev eth0");
            writeNames(names, other);
            ring.startMember(LAST, withNames, List.of());
            claimMessages(ring);
        }
    }

    private void writeNames(final Path file, final String addressOfLast) throws IOException {
        Files.writeString(
                file,
                String.format(
                        Locale.ROOT,
                        "127.0.0.1 localhost%n%s lab-node-1%n%s lab-node-2%n%s lab-node-3%n",
                        hosts.address(1),
                        hosts.address(2),
                        addressOfLast));
    }

    /** Claims that the running nodes are one ring and one group, and that a message of each reaches all of them. */
    private void claimMessages(final Ring ring) throws InterruptedException {
        final String ringId = ring.awaitMembers().ringId();
        final int count = ring.running().size();
        ring.processes().forEach(NodeProcess::forget);
        ring.processes().forEach(process -> process.send("ONE " + LARGE_BYTES));
        for (final NodeProcess process : ring.processes()) {
            process.await("ONE", count - 1);
        }
        report().say("ring %s: a message of each of %d nodes reached all of them", ringId, count);
    }
}
