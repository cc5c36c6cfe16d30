/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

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
import java.util.stream.Stream;

/** The sections of {@code bench all} that multicast to a group. */
public record GroupSections(Timing timing, Report report, RingOptions options) {
    private static final String TOTEMIC = "Totemic";
    private static final String BASELINE = "the other build";
    private static final List<String> COROSYNC =
            List.of("default", "large window", "normal priority", "normal priority, large window");
    private static final List<String> JGROUPS = List.of("JGroups, default", "JGroups, tuned");
    private static final List<String> DEFAULT_TOKEN = List.of("token: 3000", "token_coefficient: 650");
    private static final List<String> LARGE_WINDOW = List.of("window_size: 300", "max_messages: 100");

    private static final MeasuredCase SMALL = flood(64);
    private static final MeasuredCase MEDIUM = flood(1024);
    private static final MeasuredCase LARGE = flood(65_536);
    private static final MeasuredCase SINGLE = new MeasuredCase(MeasuredCase.Kind.BACK_TO_BACK, 64, LabOptions.NODES);
    private static final List<MeasuredCase> USUAL = List.of(SMALL, MEDIUM, LARGE, SINGLE);
    private static final List<MeasuredCase> PACED = Stream.of(300, 1_000, 3_000, 10_000)
            .map(rate -> new MeasuredCase(MeasuredCase.Kind.PACED, 1024, rate))
            .toList();

    private static MeasuredCase flood(final int bytes) {
        return new MeasuredCase(MeasuredCase.Kind.THROUGHPUT, bytes, LabOptions.NODES);
    }

    /** The same C program on Totemic and on Corosync. */
    public Section clients() {
        final List<MeasuredCase> cases = new ArrayList<>(USUAL);
        cases.addAll(PACED);
        return new Section(
                daemons(direct(cases, true)), samples -> allRows(new RivalTable().of(samples, TOTEMIC, COROSYNC))
                        .cost("start of three nodes, s", GroupEntrant.START_S));
    }

    /** The same C program on this build and on the build in {@code home}. */
    public Section clientsBeside(final Path home) {
        final GroupEntrant.Plan plan = direct(USUAL, true);
        return beside(daemon(plan), new GroupEntrant(BASELINE, Contender.TOTEMIC_CPG, plan, hosts -> corosync(
                        hosts, List.of())
                .servedBy(home)));
    }

    /** The same C program on Totemic and on Corosync, over slow links. */
    public Section delayedClients() {
        return new Section(
                daemons(new GroupEntrant.Plan(
                        Network.DELAYED, GroupEntrant.SETTING, List.of(SMALL, MEDIUM, SINGLE), false, timing, report)),
                samples -> latencies(rates(new RivalTable().of(samples, TOTEMIC, COROSYNC))));
    }

    /** Applications in the JVMs of their nodes. */
    public Section embedded() {
        final GroupEntrant.Plan peer = direct(USUAL, false);
        return new Section(
                List.of(
                        new GroupEntrant(TOTEMIC, Contender.TOTEMIC, direct(USUAL, true), this::members),
                        new GroupEntrant(JGROUPS.get(0), Contender.JGROUPS_TCP, peer, this::jgroups),
                        new GroupEntrant(JGROUPS.get(1), Contender.JGROUPS_TCP, peer, hosts -> jgroups(hosts)
                                .tuned())),
                samples -> messageRows(new RivalTable().of(samples, TOTEMIC, JGROUPS)));
    }

    /** The same applications on this build and on the build in {@code home}. */
    public Section embeddedBeside(final Path home) {
        final GroupEntrant.Plan plan = direct(USUAL, true);
        return beside(
                new GroupEntrant(TOTEMIC, Contender.TOTEMIC, plan, this::members),
                new GroupEntrant(BASELINE, Contender.TOTEMIC, plan, hosts -> members(hosts)
                        .ofBuild(home)));
    }

    private static Section beside(final Entrant own, final Entrant baseline) {
        return new Section(
                List.of(own, baseline), samples -> allRows(new RivalTable().of(samples, TOTEMIC, List.of(BASELINE))));
    }

    private GroupEntrant.Plan direct(final List<MeasuredCase> cases, final boolean hasIdleTime) {
        return new GroupEntrant.Plan(Network.DIRECT, GroupEntrant.SETTING, cases, hasIdleTime, timing, report);
    }

    /**
     * For each load of {@link #clients}: messages a second, p50 of Totemic and of Corosync at its best, and both p99.
     */
    public static String latencyByLoad(final Samples samples) {
        final StringBuilder lines = new StringBuilder();
        for (final MeasuredCase paced : PACED) {
            lines.append(paced.parameter() * LabOptions.NODES);
            for (final String figure : List.of(GroupEntrant.p50(paced), GroupEntrant.p99(paced))) {
                for (final String entrant : List.of(TOTEMIC, samples.best(COROSYNC, figure, false))) {
                    lines.append(' ').append(samples.of(entrant, figure).middle());
                }
            }
            lines.append('\n');
        }
        return lines.toString();
    }

    private Entrant daemon(final GroupEntrant.Plan plan) {
        return new GroupEntrant(TOTEMIC, Contender.TOTEMIC_CPG, plan, hosts -> corosync(hosts, List.of())
                .servedByTotemic());
    }

    private List<Entrant> daemons(final GroupEntrant.Plan plan) {
        return List.of(
                daemon(plan),
                new GroupEntrant(COROSYNC.get(0), Contender.COROSYNC_KNET, plan, hosts -> corosync(hosts, List.of())),
                new GroupEntrant(
                        COROSYNC.get(1), Contender.COROSYNC_KNET, plan, hosts -> corosync(hosts, LARGE_WINDOW)),
                new GroupEntrant(COROSYNC.get(2), Contender.COROSYNC_KNET, plan, hosts -> corosync(hosts, List.of())
                        .atNormalPriority()),
                new GroupEntrant(COROSYNC.get(3), Contender.COROSYNC_KNET, plan, hosts -> corosync(hosts, LARGE_WINDOW)
                        .atNormalPriority()));
    }

    private CorosyncNodes corosync(final Hosts hosts, final List<String> lines) {
        CorosyncPackages.require();
        return new CorosyncNodes(
                hosts,
                GroupEntrant.SETTING,
                options.isKept(),
                "knet",
                Stream.concat(DEFAULT_TOKEN.stream(), lines.stream()).toList(),
                true);
    }

    private TotemicMembers members(final Hosts hosts) {
        return new TotemicMembers(hosts, GroupEntrant.SETTING, options, DEFAULT_TOKEN, "thread");
    }

    private JGroupsMembers jgroups(final Hosts hosts) {
        return new JGroupsMembers(hosts, GroupEntrant.SETTING, options.isKept(), "tcp.xml");
    }

    private static RivalTable rates(final RivalTable table) {
        return table.rate("three writers of 64 B", SMALL.toString()).rate("three writers of 1 KB", MEDIUM.toString());
    }

    private static RivalTable latencies(final RivalTable table) {
        return table.cost("one message at a time, p50 in ms", GroupEntrant.p50(SINGLE))
                .cost("the same, p99", GroupEntrant.p99(SINGLE));
    }

    private static RivalTable messageRows(final RivalTable table) {
        return latencies(rates(table).rate("three writers of 64 KB", LARGE.toString()));
    }

    private static RivalTable allRows(final RivalTable table) {
        return messageRows(table)
                .cost("an idle node, % of a core", GroupEntrant.IDLE_PERCENT)
                .cost("its resident memory after the load, MiB", GroupEntrant.RESIDENT_MIB)
                .cost("the same as Pss", GroupEntrant.PSS_MIB);
    }
}
