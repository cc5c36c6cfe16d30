/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Pairs;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A group whose nodes have network namespaces of their own. */
final class GroupEntrant implements Entrant {
    static final Figure<RunResult> THOUSANDS = Figure.rate(run -> run.messagesPerSecond() / 1e3);
    static final Figure<RunResult> P50_MS = Figure.cost(run -> run.due().p50() / 1e3);
    static final Figure<RunResult> P99_MS = Figure.cost(run -> run.due().p99() / 1e3);

    /** Much longer than a turn, since processor time is counted in ticks of 10 ms. */
    private static final long IDLE_MS = 6_000;

    /** What all entrants of a comparison have in common. */
    record Plan(Network network, Setting setting, Report report) {}

    /** The medians of the nodes, and the time that all took to start. */
    record Needs(double idlePercent, double residentMib, double pssMib, double startS) {}

    private final String name;
    private final Contender kind;
    private final Function<Hosts, Cluster> nodes;
    private final Plan plan;
    private RingUnderTest ring;
    private double startS;
    private long formationsAtStart;

    GroupEntrant(final String name, final Contender kind, final Plan plan, final Function<Hosts, Cluster> nodes) {
        this.name = name;
        this.kind = kind;
        this.plan = plan;
        this.nodes = nodes;
    }

    /** Compares the first entrant with the others in one case. */
    static Samples<RunResult> compare(final Turns turns, final List<GroupEntrant> all, final MeasuredCase measured)
            throws InterruptedException {
        return turns.take(
                measured.toString(),
                all.stream().map(each -> each.side(measured)).toList());
    }

    /** Measures the needs of all entrants once, in the same idle period. */
    static Samples<Needs> compareNeeds(final List<GroupEntrant> all) throws InterruptedException {
        final var before = all.stream().map(each -> each.ring.processorTimes()).toList();
        Thread.sleep(IDLE_MS);
        final List<Needs> ours = List.of(all.get(0).needsSince(before.get(0)));
        return new Samples<>(
                ours,
                IntStream.range(1, all.size())
                        .mapToObj(i -> new Pairs<>(
                                all.get(i).name, ours, List.of(all.get(i).needsSince(before.get(i)))))
                        .toList());
    }

    @Override
    public void start() throws IOException, InterruptedException {
        final Namespaces hosts = plan.network.open(name, plan.setting.nodes(), plan.setting.mtuBytes());
        final Cluster cluster = nodes.apply(hosts);
        final long beganNs = System.nanoTime();
        ring = new RingUnderTest(kind, plan.setting, hosts, cluster);
        startS = (System.nanoTime() - beganNs) / 1e9;
        ring.settle();
        formationsAtStart = ring.formations();
    }

    private Side<RunResult> side(final MeasuredCase measured) {
        return new Side<>(name, ring.daemons(), seconds -> {
            ring.settle();
            final RunResult result = new Measurement(ring, seconds, false).run(measured);
            if (kind.isTotemic() && !result.isOneOrder()) {
                plan.report.claim(false, "%s, %s: one order and nothing missing; %s", name, measured, result.note());
            } else if (!result.note().isEmpty()) {
                plan.report.say("%s, %s: %s", name, measured, result.note());
                // It must not work off its backlog in the turn of its rival.
                ring.settle();
            }
            return result;
        });
    }

    private Needs needsSince(final List<List<ProcessFigures>> before) {
        return new Needs(
                Median.of(ring.cpuPercentSince(before), percent -> percent).middle(),
                Median.of(ring.daemons(), pid -> ProcessFigures.mebibytes(pid, "VmRSS"))
                        .middle(),
                Median.of(ring.daemons(), ProcessFigures::pssMebibytes).middle(),
                startS);
    }

    @Override
    public void stop() {
        if (ring != null) {
            final long formed = ring.formations() - formationsAtStart;
            if (formed > 0) {
                plan.report.say("%s: the ring has changed; its nodes installed %d configurations", name, formed);
            }
            ring.close();
        }
    }
}
