/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What the loss of a link costs, beside Corosync, and what a second link costs. */
@Command(
        name = "compare-links",
        description = "Cuts the two links of three encrypted nodes in turn, of Totemic and of Corosync, and measures"
                + " the longest delay of a message; then the throughput with one link and with two."
                + " Needs root.")
public final class CompareLinksCommand extends Scenario {
    private static final Setting SETTING = new Setting(true, Setting.ETHERNET_MTU_BYTES, 3);
    private static final List<String> MODES = List.of("passive", "active");

    /** Each node sends 1 000 messages of 1 kB a second, for three seconds. */
    private static final String PROBES = "PROBE 1000 1000 3";

    /** Longer than the token timeout. */
    private static final long CUT_MS = 1300;

    private static final int FLAPS = 3;
    private static final int WARM_UP_RUNS = 5;
    private static final double WARM_UP_S = 40;
    private static final double PASSIVE_RATIO_MIN = 0.95;

    /** knet multiplies its timeout for ten seconds after a failure. */
    private static final long KNET_REST_S = 5;

    @Option(names = "--modes", split = ",", defaultValue = "passive,active", description = "By default both.")
    private List<String> modes;

    @Option(names = "--cuts", defaultValue = "20", description = "Cuts of each link; by default ${DEFAULT-VALUE}.")
    private int cuts;

    @Option(
            names = "--corosync-cuts",
            defaultValue = "5",
            description = "The same for Corosync; by default ${DEFAULT-VALUE}.")
    private int corosyncCuts;

    @Option(
            names = "--pairs",
            defaultValue = "40",
            description = "Pairs of turns for the throughput; by default ${DEFAULT-VALUE}.")
    private int pairs;

    @Option(names = "--totem", description = "A further line for section totem; may be repeated.")
    private List<String> totem = List.of();

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Links: three nodes in namespaces, two networks, " + SETTING;
    }

    @Override
    protected void run() throws Exception {
        for (final String mode : modes) {
            ScenarioFailure.unless(MODES.contains(mode), mode + " is no mode, must be passive or active");
            if (cuts > 0) {
                measureCuts(Contender.TOTEMIC, mode, cuts);
                if (corosyncCuts > 0) {
                    CorosyncPackages.require();
                    measureCuts(Contender.COROSYNC_KNET, mode, corosyncCuts);
                }
            }
            if (pairs > 0) {
                compareThroughput(mode);
            }
        }
    }

    private RingUnderTest ring(final Contender contender, final String mode, final int links)
            throws InterruptedException {
        final List<String> lines = new ArrayList<>(totem);
        lines.add("link_mode: " + mode);
        final Namespaces hosts = new Namespaces("compare-links-" + links, SETTING.nodes());
        return new RingUnderTest(
                contender,
                SETTING,
                RingOptions.of("--port", "5405"),
                new Contender.Lines(lines, lines),
                links == 1 ? hosts : hosts.withNetwork());
    }

    private void measureCuts(final Contender contender, final String mode, final int count) throws Exception {
        try (RingUnderTest ring = ring(contender, mode, 2)) {
            final List<Long> calmMs = new ArrayList<>();
            for (int run = 0; run < WARM_UP_RUNS; run++) {
                calmMs.add(delayMs(ring, () -> {}));
            }
            final long before = ring.formations();
            final List<List<Long>> delaysMs = List.of(new ArrayList<>(), new ArrayList<>());
            for (int each = 0; each < 2 * count; each++) {
                final int round = each / 2;
                final int link = each % 2;
                delaysMs.get(link).add(delayMs(ring, () -> cut(ring.hosts(), link, round)));
                TimeUnit.SECONDS.sleep(contender.isCorosync() ? KNET_REST_S : 0);
            }
            final long formed = ring.formations() - before;
            report().row(
                            "%s, %s: %d configurations installed, load %s",
                            contender.label(), mode, formed, ProcessFigures.load());
            report().row(
                            "    longest delays in ms: warm-up %s, link 0 %s, link 1 %s",
                            calmMs, delaysMs.get(0), delaysMs.get(1));
            if (contender.isTotemic()) {
                report().claim(formed == 0, "%s: the ring has not changed", mode);
            }
            final long longestMs = Math.max(Collections.max(delaysMs.get(0)), Collections.max(delaysMs.get(1)));
            report().figure("%s, %s: the longest delay was %d ms", contender.label(), mode, longestMs);
        }
    }

    /** Each kind of cut in turn, and then flapping. */
    private static void cut(final Namespaces hosts, final int link, final int round) throws InterruptedException {
        final Namespaces.Cut[] kinds = Namespaces.Cut.values();
        final int kind = round % (kinds.length + 1);
        final int steps = kind == kinds.length ? 2 * FLAPS : 2;
        for (int step = 0; step < steps; step++) {
            TimeUnit.MILLISECONDS.sleep(step == 0 ? 200 : CUT_MS / (steps - 1));
            hosts.setCut(link, 1 + round % SETTING.nodes(), kinds[kind % kinds.length], step % 2 == 0);
        }
    }

    /** The longest time from when a message was due until its delivery. Fails if one of ours is lost or doubled. */
    private static long delayMs(final RingUnderTest ring, final Traffic.Action fault) throws Exception {
        ring.beginRun();
        ring.members().forEach(member -> member.send(PROBES));
        fault.run();
        final Histogram delays = Histograms.create();
        for (final NodeProcess member : ring.members()) {
            Histograms.add(delays, member.await("PROBED", 0).text(2));
        }
        final long sent = ring.stop(ring.members());
        if (ring.contender().isTotemic()) {
            requireDelivered(ring, sent);
        }
        return TimeUnit.NANOSECONDS.toMillis(delays.getMaxValue());
    }

    private static void requireDelivered(final RingUnderTest ring, final long sent) throws InterruptedException {
        final long limitNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (ring.count().stream().anyMatch(each -> each.messages() < sent) && System.nanoTime() - limitNs < 0) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        final List<RingUnderTest.Counted> all = ring.count();
        ScenarioFailure.unless(
                all.stream()
                        .allMatch(each -> each.messages() == sent
                                && each.gaps() == 0
                                && each.hash().equals(all.get(0).hash())),
                sent + " messages were sent, but delivered were " + all);
    }

    private void compareThroughput(final String mode) throws InterruptedException {
        try (RingUnderTest one = ring(Contender.TOTEMIC, mode, 1);
                RingUnderTest two = ring(Contender.TOTEMIC, mode, 2)) {
            final Turns turns = new Turns(pairs, Turns.SECONDS, WARM_UP_S, report());
            final Samples<Double> samples = turns.take(mode, List.of(flood("two links", two), flood("one link", one)));
            final Figure<Double> rate = Figure.rate(Double::doubleValue);
            report().figure(
                            "%s: %s messages/s of 1 kB with two links, and %s with one",
                            mode, Median.of(samples.of(0), rate.value()), Median.of(samples.of(1), rate.value()));
            final String what = mode + ", throughput of two links relative to one";
            if (mode.equals("passive")) {
                turns.claimAtLeast(PASSIVE_RATIO_MIN, samples.ratios(rate), what);
            } else {
                report().figure("%s: %s", what, samples.ratios(rate));
            }
        }
    }

    private static Side<Double> flood(final String name, final RingUnderTest ring) {
        final MeasuredCase flood = new MeasuredCase(MeasuredCase.Kind.THROUGHPUT, 1000, SETTING.nodes());
        return new Side<>(name, ring.daemons(), seconds -> {
            final RunResult result = new Measurement(ring, seconds, false).run(flood);
            ScenarioFailure.unless(
                    result.isOneOrder(), name + ": a message is missing or out of order; " + result.note());
            return result.messagesPerSecond();
        });
    }
}
