/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Counts with iptables where the multicast datagrams of a node go, and with which time to live. */
@Command(
        name = "multicast",
        description = "Checks group and ttl of multicast data, also after an interface is created again."
                + " Needs root, ip and iptables.")
public final class MulticastScenario extends SickScenario {

    private static final int NODES = 3;
    private static final String GROUP = "239.255.100.2";
    private static final int TTL = 45;

    /** Bytes that a node has sent to groups. */
    private record Sent(long toGroup, long otherwise) {}

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Multicast: " + NODES + " members with the group " + GROUP + " and ttl " + TTL;
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces hosts = new Namespaces("totemic-multicast", NODES);
                Ring ring = ring(
                        hosts,
                        NODES,
                        configuration(hosts, NODES)
                                .with("totem", "interface {", "mcastaddr: " + GROUP, "ttl: " + TTL, "}")
                                .with("totemic", "data_destination: multicast"))) {
            hosts.run(1, "iptables -A OUTPUT -p udp -d " + GROUP + " -m ttl --ttl-eq " + TTL + " -j ACCEPT");
            hosts.run(1, "iptables -A OUTPUT -p udp -d 224.0.0.0/4 -j ACCEPT");
            ring.withMembers();
            claimLogged(ring, 1, "Data goes to the multicast group " + GROUP + ", UDP port 5404, with ttl " + TTL);
            claimOnlyTheGroup(hosts, ring);

            hosts.createAgain(0, 1, Duration.ofSeconds(1));
            claimLogged(ring, 1, "eth0, the interface of link 0, is back or new");
            claimOnlyTheGroup(hosts, ring);

            ring.stop(3, 30);
            ring.startMember(3);
            claimOnlyTheGroup(hosts, ring);
        }
    }

    private void claimOnlyTheGroup(final Namespaces hosts, final Ring ring) throws Exception {
        final Sent sent = send(hosts, ring);
        report().claim(
                        sent.toGroup() > 0 && sent.otherwise() == 0,
                        "all goes to the group of the file, with its ttl: %s",
                        sent);
        report().claim(
                        !output(hosts, ring, "ip maddress").matches("(?s).*239\\.255\\.100\\.[34].*"),
                        "no other group is joined");
    }

    /** Lets all members send for longer than it takes to report a node that does not receive the group. */
    private Sent send(final Namespaces hosts, final Ring ring) throws Exception {
        ring.awaitMembers();
        hosts.run(1, "iptables -Z OUTPUT");
        final Traffic traffic = new Traffic(ring, report());
        traffic.write(20, 4000);
        TimeUnit.SECONDS.sleep(6);
        traffic.claimDelivered();
        for (final int node : List.of(1, 2)) {
            report().claim(
                            !status(ring, node).contains("does not receive"),
                            "all receive the group from node %d",
                            node);
        }
        final List<Long> bytes = output(hosts, ring, "iptables -L OUTPUT -v -n -x")
                .lines()
                .filter(line -> line.contains("ACCEPT") && !line.startsWith("Chain"))
                .map(line -> Long.valueOf(line.strip().split(" +")[1]))
                .toList();
        return new Sent(bytes.get(0), bytes.get(1));
    }

    private static String output(final Namespaces hosts, final Ring ring, final String command)
            throws InterruptedException {
        final Commands.Output output = Commands.run(
                Stream.concat(hosts.in(1).stream(), Stream.of(command.split(" ")))
                        .toList(),
                ring.directory());
        ScenarioFailure.unless(output.status() == 0, command + " failed: " + output.text());
        return output.text();
    }
}
