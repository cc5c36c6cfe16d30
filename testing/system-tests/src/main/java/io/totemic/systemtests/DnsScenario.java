/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.ClusterView;
import io.totemic.config.ClusterConfig;
import io.totemic.config.LoggingConfig;
import io.totemic.config.NodeConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.NameServer;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A cluster whose nodes come from DNS grows and shrinks while its members send messages. */
@Command(
        name = "dns",
        description = "Adds nodes to DNS and removes them again, one after the other, under load; all in one process.")
final class DnsScenario extends Scenario {

    private static final String SERVICE = "ring.test";
    private static final String ADDRESSES = "127.0.21.";
    private static final long SETTLED_WITHIN_S = 90;
    private static final long DELIVERED_WITHIN_S = 10;

    @Option(names = "--from", defaultValue = "3", description = "Nodes at the beginning and at the end.")
    private int least;

    @Option(names = "--to", defaultValue = "9", description = "Nodes in between, 9 at most.")
    private int most;

    @Option(names = "--pace", defaultValue = "1000", description = "Time from node to node in ms.")
    private long paceMs;

    @Option(names = "--interval", defaultValue = "300", description = "How often each node asks, in ms.")
    private long intervalMs;

    @Option(names = "--port", defaultValue = "5421", description = "UDP port of all nodes.")
    private int port;

    @Option(names = "--log", defaultValue = "", description = "Log file of all nodes; by default it is removed.")
    private String log;

    private final TreeMap<Integer, DiscoveredMember> running = new TreeMap<>();
    private final List<DiscoveredMember> ended = new ArrayList<>();
    private NameServer names;
    private Path directory;

    @Override
    protected String title() {
        ScenarioFailure.unless(least >= 1 && least <= most && most <= 9, "--from and --to must be 1..9, in this order");
        return "From " + least + " to " + most + " nodes and back by DNS, one each " + paceMs + " ms";
    }

    @Override
    protected void run() throws Exception {
        directory = Files.createTempDirectory("totemic-dns");
        NodeLogging.configure(logging(), System.err);
        try (NameServer opened = new NameServer(ADDRESSES + "100", SERVICE)) {
            names = opened;
            for (int node = 1; node <= least; node++) {
                add(node);
            }
            awaitNodes("the first nodes form a ring");
            for (int node = least + 1; node <= most; node++) {
                add(node);
                Thread.sleep(paceMs);
            }
            awaitNodes("all have joined, with a vote each");
            for (int node = most; node > least; node--) {
                remove(node);
                Thread.sleep(paceMs);
            }
            awaitNodes("all that left are removed");
            for (final DiscoveredMember member : running.values()) {
                member.finish();
            }
            awaitLastMessages();
            claimOrder();
        } finally {
            for (final DiscoveredMember member : running.values()) {
                member.leave();
            }
            Cluster.delete(directory);
        }
    }

    private LoggingConfig logging() {
        return ClusterConfig.fromText("""
                totem {
                  version: 2
                }
                nodelist {
                  node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                  }
                }
                logging {
                  to_stderr: no
                  to_syslog: no
                  to_logfile: yes
                  logfile: %s
                }
                """.formatted(log.isEmpty() ? directory.resolve("log") : log))
                .logging();
    }

    private void add(final int node) {
        names.add(host(node), ADDRESSES + node);
        running.put(node, new DiscoveredMember(node, """
                totemic {
                  discovery.dns {
                    name = %s
                    server = "%s"
                    interval = %d ms
                    initial-nodes = %d
                  }
                  cluster {
                    totem { cluster_name = dns, secauth = off, interface { mcastport = %d } }
                    system.state_dir = "%s"
                  }
                }
                """.formatted(
                        SERVICE, names.address(), intervalMs, least, port, directory)));
        report().say("node %d is started and listed", node);
    }

    private void remove(final int node) throws InterruptedException {
        final DiscoveredMember member = running.remove(node);
        names.remove(host(node));
        member.finish();
        member.leave();
        ended.add(member);
        report().say("node %d is no longer listed, and has left", node);
    }

    private static String host(final int node) {
        return "node-" + (node - 1);
    }

    /** Until the nodes that run are the members, the nodelist and the voters, on each of them. */
    private void awaitNodes(final String what) throws InterruptedException {
        final long startNs = System.nanoTime();
        final NodeSet nodes =
                NodeSet.copyOf(running.keySet().stream().map(NodeId::of).toList());
        for (final DiscoveredMember member : running.values()) {
            ClusterView view = member.view();
            while (!isSettled(view, nodes)) {
                ScenarioFailure.unless(
                        System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(SETTLED_WITHIN_S),
                        "not reached: " + what + "; node " + member.node() + " knows " + view);
                Thread.sleep(20);
                view = member.view();
            }
        }
        report().say("%s: %s, %.2f s later", what, nodes, (System.nanoTime() - startNs) / 1e9);
    }

    private static boolean isSettled(final ClusterView view, final NodeSet nodes) {
        return view.membership().members().equals(nodes)
                && view.verdict().isQuorate()
                && view.quorum().explanation().expectedVotes() == nodes.size()
                && view.configured().size() == nodes.size()
                && view.configured().stream().mapToInt(NodeConfig::quorumVotes).sum() == nodes.size();
    }

    /**
     * A sender is done when it has received its own last message, which may still be on its way to the others. A
     * message that never arrives is reported by the claims.
     */
    private void awaitLastMessages() throws InterruptedException {
        final List<Long> last = new ArrayList<>();
        for (final DiscoveredMember member : running.values()) {
            member.sent().stream().max(Long::compare).ifPresent(last::add);
        }
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DELIVERED_WITHIN_S);
        for (final DiscoveredMember member : running.values()) {
            while (!member.received().containsAll(last) && System.nanoTime() - endNs < 0) {
                Thread.sleep(20);
            }
        }
    }

    private void claimOrder() throws InterruptedException {
        final List<DiscoveredMember> all = new ArrayList<>(running.values());
        all.addAll(ended);
        final Set<Long> sent = new HashSet<>();
        all.forEach(member -> sent.addAll(member.sent()));
        final List<Long> order = running.get(1).received();
        final Set<Long> lost = new HashSet<>(sent);
        order.forEach(lost::remove);
        final int losses =
                all.stream().mapToInt(DiscoveredMember::lossesOfQuorum).sum();
        report().claim(losses == 0, "the members were quorate all the time: %d rings without quorum", losses);
        report().claim(
                        lost.isEmpty(),
                        "node 1 has received all %d messages; lost: %s",
                        sent.size(),
                        lost.stream().sorted().map(DiscoveredMember::describe).toList());
        int different = 0;
        for (final DiscoveredMember member : all) {
            different += Collections.indexOfSubList(order, member.received()) < 0 ? 1 : 0;
        }
        report().claim(
                        different == 0,
                        "each of %d nodes has received the same messages in the same order while it was a member: %d"
                                + " differ",
                        all.size(),
                        different);
    }
}
