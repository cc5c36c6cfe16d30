/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Baseline;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Pairs;
import io.totemic.benchmarks.turns.RivalTable;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.RingOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The sections of {@code bench all} that multicast to a group. Each adds its rows to the table. */
public record GroupSections(Turns turns, Entrants entrants, RivalTable table, RingOptions options) {
    private static final Setting SETTING = new Setting(true, Setting.ETHERNET_MTU_BYTES, LabOptions.NODES);
    private static final String TOTEMIC = "Totemic";
    private static final List<String> LARGE_WINDOW = List.of("window_size: 300", "max_messages: 100");

    private static final MeasuredCase SMALL = flood(64);
    private static final MeasuredCase MEDIUM = flood(1024);
    private static final MeasuredCase LARGE = flood(65_536);
    private static final MeasuredCase SINGLE = new MeasuredCase(MeasuredCase.Kind.BACK_TO_BACK, 64, LabOptions.NODES);
    private static final List<MeasuredCase> PACED = Stream.of(300, 1_000, 3_000, 10_000)
            .map(rate -> new MeasuredCase(MeasuredCase.Kind.PACED, 1024, rate))
            .toList();

    private static MeasuredCase flood(final int bytes) {
        return new MeasuredCase(MeasuredCase.Kind.THROUGHPUT, bytes, LabOptions.NODES);
    }

    /**
     * The same C program on Totemic and on Corosync. Returns a line for each paced load: messages a second, p50 of
     * Totemic and of Corosync at its best, and both p99.
     */
    public String clients() throws IOException, InterruptedException {
        final List<GroupEntrant> all = daemons(Network.DIRECT);
        messageRows(all, SMALL, MEDIUM, LARGE);
        final StringBuilder lines = new StringBuilder();
        for (final MeasuredCase paced : PACED) {
            final Samples<RunResult> samples = GroupEntrant.compare(turns, all, paced);
            lines.append(paced.parameter() * LabOptions.NODES);
            for (final Figure<RunResult> figure : List.of(GroupEntrant.P50_MS, GroupEntrant.P99_MS)) {
                final Pairs<RunResult> best = samples.bestPeer(figure);
                lines.append(' ').append(Median.of(best.ours(), figure.value()).middle());
                lines.append(' ')
                        .append(Median.of(best.theirs(), figure.value()).middle());
            }
            lines.append('\n');
        }
        final Samples<GroupEntrant.Needs> needs = GroupEntrant.compareNeeds(all);
        idleRows(needs);
        table.row("start of three nodes, s", needs, Figure.cost(GroupEntrant.Needs::startS));
        return lines.toString();
    }

    /** The same C program on this build and on the build in {@code home}. */
    public void clientsBeside(final Path home) throws IOException, InterruptedException {
        beside(
                Contender.TOTEMIC_CPG,
                this::daemon,
                hosts -> corosync(hosts, List.of()).servedBy(home));
    }

    /** The same C program on Totemic and on Corosync, over slow links. */
    public void delayedClients() throws IOException, InterruptedException {
        messageRows(daemons(Network.DELAYED), SMALL, MEDIUM);
    }

    /** Applications in the JVMs of their nodes. */
    public void embedded() throws IOException, InterruptedException {
        final List<GroupEntrant> all = List.of(
                start(TOTEMIC, Contender.TOTEMIC, Network.DIRECT, this::members),
                start("JGroups, default", Contender.JGROUPS_TCP, Network.DIRECT, this::jgroups),
                start(
                        "JGroups, tuned",
                        Contender.JGROUPS_TCP,
                        Network.DIRECT,
                        hosts -> jgroups(hosts).tuned()));
        messageRows(all, SMALL, MEDIUM, LARGE);
    }

    /** The same applications on this build and on the build in {@code home}. */
    public void embeddedBeside(final Path home) throws IOException, InterruptedException {
        beside(Contender.TOTEMIC, this::members, hosts -> members(hosts).ofBuild(home));
    }

    private void beside(final Contender kind, final Function<Hosts, Cluster> own, final Function<Hosts, Cluster> other)
            throws IOException, InterruptedException {
        final List<GroupEntrant> both =
                List.of(start(TOTEMIC, kind, Network.DIRECT, own), start(Baseline.NAME, kind, Network.DIRECT, other));
        messageRows(both, SMALL, MEDIUM, LARGE);
        idleRows(GroupEntrant.compareNeeds(both));
    }

    private List<GroupEntrant> daemons(final Network network) throws IOException, InterruptedException {
        final Contender knet = Contender.COROSYNC_KNET;
        return List.of(
                start(TOTEMIC, Contender.TOTEMIC_CPG, network, this::daemon),
                start("default", knet, network, hosts -> corosync(hosts, List.of())),
                start("large window", knet, network, hosts -> corosync(hosts, LARGE_WINDOW)),
                start(
                        "normal priority",
                        knet,
                        network,
                        hosts -> corosync(hosts, List.of()).atNormalPriority()),
                start(
                        "normal priority, large window",
                        knet,
                        network,
                        hosts -> corosync(hosts, LARGE_WINDOW).atNormalPriority()));
    }

    private GroupEntrant start(
            final String name, final Contender kind, final Network network, final Function<Hosts, Cluster> nodes)
            throws IOException, InterruptedException {
        return entrants.start(
                new GroupEntrant(name, kind, new GroupEntrant.Plan(network, SETTING, turns.report()), nodes));
    }

    private CorosyncNodes daemon(final Hosts hosts) {
        return corosync(hosts, List.of()).servedByTotemic();
    }

    private CorosyncNodes corosync(final Hosts hosts, final List<String> lines) {
        CorosyncPackages.require();
        return new CorosyncNodes(
                hosts,
                SETTING,
                options.isKept(),
                "knet",
                Stream.concat(Setting.DEFAULT_TOKEN.stream(), lines.stream()).toList(),
                true);
    }

    private TotemicMembers members(final Hosts hosts) {
        return new TotemicMembers(hosts, SETTING, options, Setting.DEFAULT_TOKEN, "thread");
    }

    private JGroupsMembers jgroups(final Hosts hosts) {
        return new JGroupsMembers(hosts, SETTING, options.isKept(), "tcp.xml");
    }

    private void messageRows(final List<GroupEntrant> all, final MeasuredCase... floods) throws InterruptedException {
        for (final MeasuredCase flood : floods) {
            final String size = flood.bytes() < 1024 ? flood.bytes() + " B" : flood.bytes() / 1024 + " KB";
            table.row("three writers of " + size, GroupEntrant.compare(turns, all, flood), GroupEntrant.THOUSANDS);
        }
        final Samples<RunResult> single = GroupEntrant.compare(turns, all, SINGLE);
        table.row("one message at a time, p50 in ms", single, GroupEntrant.P50_MS);
        table.row("one message at a time, p99 in ms", single, GroupEntrant.P99_MS);
    }

    private void idleRows(final Samples<GroupEntrant.Needs> needs) {
        table.row("an idle node, % of a core", needs, Figure.cost(GroupEntrant.Needs::idlePercent));
        table.row("its resident memory after the load, MiB", needs, Figure.cost(GroupEntrant.Needs::residentMib));
        table.row("the same as Pss", needs, Figure.cost(GroupEntrant.Needs::pssMib));
    }
}
