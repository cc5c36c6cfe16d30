/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.harness.Baseline;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.RivalTable;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.RingOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.UDP;
import org.jgroups.protocols.raft.RAFT;

/** The sections of {@code bench all} that call a replicated map. Each adds its rows to the table. */
public record MapSections(Turns turns, Entrants entrants, RivalTable table, RingOptions options, int nodes) {
    private static final String TOTEMIC = "Totemic, direct callbacks";
    private static final String DEFAULTS = "Totemic, default settings";
    private static final String MAJORITY = "Totemic, confirmed by a majority";
    private static final String LEASED = "Totemic, leased reads";
    private static final String TCP = "Raft, TCP";
    private static final String UDP = "Raft, UDP";
    private static final List<String> RAFT = List.of(TCP, UDP);
    private static final int CLIENTS = 64;
    private static final Figure<MapEntrant.Result> THOUSANDS = Figure.rate(result -> result.perSecond() / 1e3);

    private static final Load WRITES = new Load(Workload.WRITE, Load.Placement.SPREAD, CLIENTS);
    private static final Load LEADER_WRITES = new Load(Workload.WRITE, Load.Placement.LEADER, CLIENTS);
    private static final Load SINGLE_WRITES = new Load(Workload.WRITE, Load.Placement.SPREAD, 1);
    private static final Load READS = new Load(Workload.READ, Load.Placement.SPREAD, CLIENTS);
    private static final Load LOCAL_READS = new Load(Workload.LOCAL_READ, Load.Placement.SPREAD, CLIENTS);
    private static final Load MIXED = new Load(Workload.MIXED, Load.Placement.SPREAD, CLIENTS);

    /** Writes and reads of a map in memory. */
    public void inMemory() throws IOException, InterruptedException {
        final List<MapEntrant> raft = raft(Network.DIRECT, false);
        majorityWrites(Network.DIRECT, raft);
        final MapEntrant direct = start(TOTEMIC, Network.DIRECT, false);
        writes("writes to all", direct, raft);
        row("linearizable reads", direct.side(READS), raft, READS);
        entrants.stop(direct);
        final MapEntrant leased = start(LEASED, Network.DIRECT, false);
        row("leased reads, against linearizable ones", leased.side(READS), raft, READS);
        row("leased reads, against local ones that may be stale", leased.side(READS), raft, LOCAL_READS);
        row("writes and leased reads in turn", leased.side(MIXED), raft, MIXED);
        row("writes, with callbacks that may block", leased.side(WRITES), raft, WRITES);
    }

    /** Writes that are answered when a majority has synced them, as those of an embedded node are by default. */
    public void durable(final Network network) throws IOException, InterruptedException {
        writes("durable writes", start(DEFAULTS, network, true), raft(network, true));
    }

    /** The writes of this build, beside those of the build in that directory. */
    public void writesBeside(final Path home, final boolean isDurable) throws IOException, InterruptedException {
        final MapEntrant own = start(TOTEMIC, Network.DIRECT, isDurable);
        final MapEntrant other = entrants.start(new MapEntrant(
                Baseline.NAME,
                plan(Network.DIRECT),
                hosts -> cluster(TOTEMIC, hosts, isDurable).ofBuild(home)));
        writes(isDurable ? "durable writes" : "writes", own, List.of(other));
    }

    /** Only the writes of a map in memory. */
    public void writesOver(final Network network) throws IOException, InterruptedException {
        final List<MapEntrant> raft = raft(network, false);
        majorityWrites(network, raft);
        writes("writes to all", start(TOTEMIC, network, false), raft);
    }

    private void majorityWrites(final Network network, final List<MapEntrant> raft)
            throws IOException, InterruptedException {
        final MapEntrant majority = start(MAJORITY, network, false);
        writes("writes to a majority", majority, raft);
        entrants.stop(majority);
    }

    private void writes(final String label, final MapEntrant own, final List<MapEntrant> peers)
            throws InterruptedException {
        row(label + ", 64 clients spread", own.side(WRITES), peers, WRITES);
        row(label + ", all on the leader", own.side(LEADER_WRITES), peers, LEADER_WRITES);
        row(label + ", one client on a follower", own.side(SINGLE_WRITES), peers, SINGLE_WRITES);
    }

    private void row(
            final String label, final Side<MapEntrant.Result> own, final List<MapEntrant> peers, final Load ofPeers)
            throws InterruptedException {
        final List<Side<MapEntrant.Result>> sides = new ArrayList<>(List.of(own));
        peers.forEach(peer -> sides.add(peer.side(ofPeers)));
        table.row(label, turns.take(label, sides), THOUSANDS);
    }

    private List<MapEntrant> raft(final Network network, final boolean isDurable)
            throws IOException, InterruptedException {
        return List.of(start(TCP, network, isDurable), start(UDP, network, isDurable));
    }

    private MapEntrant start(final String name, final Network network, final boolean isDurable)
            throws IOException, InterruptedException {
        return entrants.start(new MapEntrant(name, plan(network), hosts -> cluster(name, hosts, isDurable)));
    }

    private MapEntrant.Plan plan(final Network network) {
        return new MapEntrant.Plan(Optional.of(network), nodes, turns.report());
    }

    private MapCluster cluster(final String name, final Hosts hosts, final boolean isDurable) {
        final boolean isRaft = RAFT.contains(name);
        final List<String> arguments = new ArrayList<>(List.of("--port=" + options.port(), "--durable=" + isDurable));
        arguments.addAll(
                isRaft
                        ? List.of("--udp=" + name.equals(UDP))
                        : List.of(
                                "--leased=" + name.equals(LEASED),
                                "--direct=" + !(name.equals(LEASED) || name.equals(DEFAULTS)),
                                "--majority=" + name.equals(MAJORITY)));
        return new MapCluster(hosts, nodes, isRaft ? "raft" : "totemic", arguments, options.isKept());
    }
}
