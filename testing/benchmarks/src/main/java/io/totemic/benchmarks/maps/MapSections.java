/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.RivalTable;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Section;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.RingOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.UDP;
import org.jgroups.protocols.raft.RAFT;

/** The sections of {@code bench all} that call a replicated map. */
public record MapSections(Timing timing, Report report, RingOptions options, int nodes) {
    private static final String TOTEMIC = "Totemic, direct callbacks";
    private static final String DEFAULTS = "Totemic, default settings";
    private static final String MAJORITY = "Totemic, confirmed by a majority";
    private static final String LEASED = "Totemic, leased reads";
    private static final String BASELINE = "the other build";
    private static final String TCP = "Raft, TCP";
    private static final String UDP = "Raft, UDP";
    private static final List<String> RAFT = List.of(TCP, UDP);
    private static final int CLIENTS = 64;

    private static final Load WRITES = new Load(Workload.WRITE, Load.Placement.SPREAD, CLIENTS);
    private static final Load LEADER_WRITES = new Load(Workload.WRITE, Load.Placement.LEADER, CLIENTS);
    private static final Load SINGLE_WRITES = new Load(Workload.WRITE, Load.Placement.SPREAD, 1);
    private static final Load READS = new Load(Workload.READ, Load.Placement.SPREAD, CLIENTS);
    private static final Load LOCAL_READS = new Load(Workload.LOCAL_READ, Load.Placement.SPREAD, CLIENTS);
    private static final Load MIXED = new Load(Workload.MIXED, Load.Placement.SPREAD, CLIENTS);

    /** Writes and reads of a map in memory. */
    public Section inMemory() {
        final MapEntrant.Plan raft =
                plan(Network.DIRECT, WRITES, LEADER_WRITES, SINGLE_WRITES, MIXED, READS, LOCAL_READS);
        return new Section(
                List.of(
                        entrant(TOTEMIC, plan(Network.DIRECT, WRITES, LEADER_WRITES, SINGLE_WRITES, READS), false),
                        entrant(TCP, raft, false),
                        entrant(MAJORITY, plan(Network.DIRECT, WRITES, LEADER_WRITES, SINGLE_WRITES), false),
                        entrant(LEASED, plan(Network.DIRECT, WRITES, MIXED, READS), false),
                        entrant(UDP, raft, false)),
                samples -> writesInMemory(samples)
                        .rate("linearizable reads", READS.toString())
                        .of(samples, LEASED, RAFT)
                        .rate("leased reads, against linearizable ones", READS.toString())
                        .rate(
                                "leased reads, against local ones that may be stale",
                                READS.toString(),
                                LOCAL_READS.toString())
                        .rate("writes and leased reads in turn", MIXED.toString())
                        .rate("writes, with callbacks that may block", WRITES.toString()));
    }

    /** Writes that are answered when a majority has synced them, as those of an embedded node are by default. */
    public Section durable(final Network network) {
        return new Section(
                entrants(plan(network, WRITES, LEADER_WRITES, SINGLE_WRITES), true, DEFAULTS, TCP, UDP),
                samples -> writes(new RivalTable().of(samples, DEFAULTS, RAFT), "durable writes"));
    }

    /** The writes of this build, beside those of the build in that directory. */
    public Section writesBeside(final Path home, final boolean isDurable) {
        final MapEntrant.Plan plan = plan(Network.DIRECT, WRITES, LEADER_WRITES, SINGLE_WRITES);
        return new Section(
                List.of(entrant(TOTEMIC, plan, isDurable), new MapEntrant(BASELINE, plan, hosts -> cluster(
                                TOTEMIC, hosts, isDurable)
                        .ofBuild(home))),
                samples -> writes(
                        new RivalTable().of(samples, TOTEMIC, List.of(BASELINE)),
                        isDurable ? "durable writes" : "writes"));
    }

    /** Only the writes of a map in memory. */
    public Section writesOver(final Network network) {
        return new Section(
                entrants(plan(network, WRITES, LEADER_WRITES, SINGLE_WRITES), false, TOTEMIC, TCP, MAJORITY, UDP),
                MapSections::writesInMemory);
    }

    private List<Entrant> entrants(final MapEntrant.Plan plan, final boolean isDurable, final String... names) {
        return Stream.of(names).map(name -> entrant(name, plan, isDurable)).toList();
    }

    private static RivalTable writesInMemory(final Samples samples) {
        final RivalTable table = writes(new RivalTable().of(samples, MAJORITY, RAFT), "writes to a majority");
        return writes(table.of(samples, TOTEMIC, RAFT), "writes to all");
    }

    private static RivalTable writes(final RivalTable table, final String label) {
        return table.rate(label + ", 64 clients spread", WRITES.toString())
                .rate("the same, all on the leader", LEADER_WRITES.toString())
                .rate("the same, one client on a follower", SINGLE_WRITES.toString());
    }

    private MapEntrant.Plan plan(final Network network, final Load... loads) {
        return new MapEntrant.Plan(Optional.of(network), nodes, List.of(loads), timing, report);
    }

    private Entrant entrant(final String name, final MapEntrant.Plan plan, final boolean isDurable) {
        return new MapEntrant(name, plan, hosts -> cluster(name, hosts, isDurable));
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
