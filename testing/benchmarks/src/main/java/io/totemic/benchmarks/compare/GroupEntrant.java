/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.compare.RunResult.Planned;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Entrant;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** A group on three nodes. Between their turns JVMs are frozen, and Corosync, which needs no warm-up, is ended. */
final class GroupEntrant implements Entrant {
    static final Setting SETTING = new Setting(true, Setting.ETHERNET_MTU_BYTES, LabOptions.NODES);
    static final String IDLE_PERCENT = "idle, % of a core";
    static final String RESIDENT_MIB = "resident MiB";
    static final String PSS_MIB = "Pss MiB";
    static final String START_S = "start, s";

    /** Longer than a case, since processor time is counted in ticks of 10 ms. */
    private static final int IDLE_CASES = 4;

    /** What all entrants of a section do. */
    record Plan(
            Network network,
            Setting setting,
            List<MeasuredCase> cases,
            boolean hasIdleTime,
            Timing timing,
            Report report) {}

    private final String name;
    private final Contender kind;
    private final Function<Hosts, Cluster> nodes;
    private final Plan plan;
    private RingUnderTest ring;
    private double startS;
    private int round;
    private Predicate<Planned> isDue = run -> true;
    private Consumer<RunResult> results = result -> {};

    GroupEntrant(final String name, final Contender kind, final Plan plan, final Function<Hosts, Cluster> nodes) {
        this.name = name;
        this.kind = kind;
        this.plan = plan;
        this.nodes = nodes;
    }

    /** Makes only the runs that are due, and passes on their whole results. */
    GroupEntrant making(final Predicate<Planned> due, final Consumer<RunResult> made) {
        isDue = due;
        results = made;
        return this;
    }

    static String p50(final MeasuredCase measured) {
        return measured + ", p50 ms";
    }

    static String p99(final MeasuredCase measured) {
        return measured + ", p99 ms";
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        if (!kind.isJvm()) {
            return;
        }
        start();
        measureAll();
        ring.setFrozen(true);
    }

    private void measureAll() throws InterruptedException {
        for (final MeasuredCase measured : plan.cases) {
            measurement().run(measured);
        }
    }

    private void start() throws IOException, InterruptedException {
        final Namespaces hosts = plan.network.open(name, plan.setting.nodes(), plan.setting.mtuBytes());
        final Cluster cluster = nodes.apply(hosts);
        final long beganNs = System.nanoTime();
        ring = new RingUnderTest(kind, plan.setting, hosts, cluster);
        startS = (System.nanoTime() - beganNs) / 1e9;
    }

    @Override
    public void takeTurn(final BiConsumer<String, Double> figures) throws IOException, InterruptedException {
        round++;
        final List<Planned> runs = plan.cases.stream()
                .map(measured -> new Planned(plan.setting, round, measured, kind))
                .filter(isDue)
                .toList();
        if (runs.isEmpty()) {
            return;
        }
        if (kind.isJvm()) {
            ring.setFrozen(false);
            ring.settle();
            plan.report.say("warmed up for %.0f s", plan.timing.warmUp(ring.daemons(), this::measureAll));
        } else {
            start();
        }
        figures.accept(START_S, startS);
        for (final Planned run : runs) {
            ring.settle();
            final RunResult result = measurement().run(run);
            results.accept(result);
            record(run.measured(), result, figures);
        }
        if (plan.hasIdleTime) {
            measureIdle(figures);
        }
        if (kind.isJvm()) {
            ring.setFrozen(true);
        } else {
            close();
        }
    }

    private Measurement measurement() {
        return new Measurement(ring, plan.timing.seconds(), false);
    }

    private void record(final MeasuredCase measured, final RunResult result, final BiConsumer<String, Double> figures) {
        if (kind.isTotemic() && !result.isOneOrder()) {
            plan.report.claim(false, "%s, %s: one order and nothing missing; %s", name, measured, result.note());
        } else if (!result.note().isEmpty()) {
            plan.report.say("%s, %s: %s", name, measured, result.note());
        }
        figures.accept(measured.toString(), result.messagesPerSecond() / 1e3);
        if (measured.kind().isLatency()) {
            figures.accept(p50(measured), result.due().p50() / 1e3);
            figures.accept(p99(measured), result.due().p99() / 1e3);
        }
    }

    private void measureIdle(final BiConsumer<String, Double> figures) throws InterruptedException {
        final List<List<ProcessFigures>> before = ring.processorTimes();
        Thread.sleep((long) (IDLE_CASES * plan.timing.seconds() * 1e3));
        figures.accept(
                IDLE_PERCENT,
                Median.of(ring.cpuPercentSince(before), percent -> percent).middle());
        figures.accept(
                RESIDENT_MIB,
                Median.of(ring.daemons(), pid -> ProcessFigures.mebibytes(pid, "VmRSS"))
                        .middle());
        figures.accept(
                PSS_MIB, Median.of(ring.daemons(), ProcessFigures::pssMebibytes).middle());
    }

    @Override
    public void close() {
        if (ring != null) {
            ring.close();
            ring = null;
        }
    }
}
