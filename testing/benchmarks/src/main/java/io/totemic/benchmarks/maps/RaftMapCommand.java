/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Cluster;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.UDP;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.FileBasedLog;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.stack.DiagnosticsHandler;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * A member of jgroups-raft. It has the protocols of the shipped {@code raft.xml}, but without
 *  the sockets for diagnostics, failure detection and remote clients.
 */
@Command(name = "compare-maps-raft", hidden = true, description = "A child of compare-maps.")
public final class RaftMapCommand implements Callable<Integer> {

    private static final long POLL_MS = 10;
    private static final long RETRANSMIT_MS = 500;

    /** No member fails in a comparison, so none is to be suspected. */
    private static final long SUSPECT_MS = 600_000;

    @Mixin
    private MemberOptions options;

    @Option(names = "--udp", description = "Over UDP with multicast, as shipped, and not over TCP with tcp_nodelay.")
    private boolean isUdp;

    @Override
    public Integer call() throws Exception {
        final List<Integer> nodes = Cluster.nodes(options.addresses.size());
        final TP transport = isUdp ? new UDP() : new TCP().tcpNodelay(true);
        transport
                .setBindAddress(address(options.node).getAddress())
                .setBindPort(options.port)
                .setPortRange(0);
        transport.setDiagnosticsHandler(new DiagnosticsHandler().setEnabled(false));
        final TCPPING discovery = new TCPPING();
        discovery.setInitialHosts(nodes.stream().map(this::address).toList());
        discovery.setPortRange(0);
        final REDIRECT redirect = new REDIRECT();
        final RaftMap map = new RaftMap(redirect);
        final RAFT raft = new RAFT()
                .members(nodes.stream().map(String::valueOf).toList())
                .raftId(String.valueOf(options.node))
                .logClass((options.isDurable ? FileBasedLog.class : InMemoryLog.class).getName())
                .logDir(options.stateDirectory().toString())
                .logUseFsync(options.isDurable)
                .stateMachine(map);
        try (JChannel channel = new JChannel(
                transport,
                discovery,
                new MERGE3(),
                new FD_ALL3().setTimeout(SUSPECT_MS),
                new VERIFY_SUSPECT2(),
                new NAKACK2().useMcastXmit(false).setXmitInterval(RETRANSMIT_MS),
                new UNICAST3().setXmitInterval(RETRANSMIT_MS),
                new STABLE(),
                new NO_DUPES(),
                new GMS(),
                new UFC(),
                new MFC(),
                new FRAG4(),
                new ELECTION(),
                raft,
                redirect)) {
            channel.name(raft.raftId()).connect("measured");
            Child.report("STARTED");
            while (raft.leader() == null || channel.view().size() < nodes.size()) {
                Thread.sleep(POLL_MS);
            }
            new MapClients(map, options.registers()).obey(raft::isLeader);
        }
        return 0;
    }

    private InetSocketAddress address(final int node) {
        return new InetSocketAddress(options.addresses.get(node - 1), options.port);
    }
}
