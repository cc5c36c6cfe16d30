/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.compare.RingUnderTest.Counted;
import io.totemic.benchmarks.compare.RunResult.Latencies;
import io.totemic.benchmarks.compare.RunResult.Planned;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ProcessFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * Makes runs on a ring.
 *
 * @param ring that is measured
 * @param seconds that a run is measured
 * @param isWatchingToken whether the rotation is measured too
 */
record Measurement(RingUnderTest ring, double seconds, boolean isWatchingToken) {

    private static final int FLOOD_BYTES = 1024;

    /** Until writers run at their pace, before anything is counted. */
    private static final long SETTLE_MS = 100;

    private static final long DRAIN_LIMIT_S = 10;
    private static final int SMALL_RING_NODES = 3;
    private static final long POLL_MS = 20;

    /** A run that belongs to no round yet. */
    RunResult run(final MeasuredCase measured) throws InterruptedException {
        return run(new Planned(ring.setting(), 0, measured, ring.contender()));
    }

    RunResult run(final Planned planned) throws InterruptedException {
        final MeasuredCase measured = planned.measured();
        ring.beginRun();
        final List<NodeProcess> probers = probers(measured);
        final List<NodeProcess> writers = writers(measured);
        final int writtenBytes = measured.kind().isLatency() ? FLOOD_BYTES : measured.bytes();
        writers.forEach(member -> member.send("WRITE " + writtenBytes));
        TimeUnit.MILLISECONDS.sleep(writers.isEmpty() ? 0 : SETTLE_MS);
        final List<List<ProcessFigures>> processorBefore = ring.processorTimes();
        final MachineTime machineBefore = MachineTime.now();
        if (isWatchingToken) {
            ring.beginRotation();
        }
        final List<Counted> before = ring.count();
        final Histogram fromSent = Histograms.create();
        final Histogram fromDue = Histograms.create();
        long lost = 0;
        if (probers.isEmpty()) {
            TimeUnit.MILLISECONDS.sleep((long) (seconds * 1e3));
        } else {
            final double probeS = Math.min(measured.kind().probeSeconds(), seconds);
            final String probe = "PROBE " + measured.bytes() + " " + measured.intervalMicros() + " "
                    + (int) Math.ceil(probeS) + " " + (int) Math.ceil(probeS * 1e3);
            lost = ring.probe(probers, probe, fromSent, fromDue);
        }
        final List<Counted> after = ring.count();
        final RunResult.Rotation rotation = isWatchingToken ? ring.endRotation() : null;
        final List<Double> cpu = ring.cpuPercentSince(processorBefore);
        final double busy = MachineTime.now().busyPercentSince(machineBefore);
        final List<NodeProcess> senders = new ArrayList<>(writers);
        senders.addAll(probers);
        final long sent = ring.stop(senders);
        final List<Counted> end = drain(sent);
        final List<Double> rates = new ArrayList<>();
        for (int node = 0; node < after.size(); node++) {
            rates.add((after.get(node).messages() - before.get(node).messages())
                    * 1e9
                    / (after.get(node).atNs() - before.get(node).atNs()));
        }
        return new RunResult(
                planned.contender().label(),
                planned.setting().isEncrypted(),
                planned.setting().mtuBytes(),
                measured.kind(),
                measured.bytes(),
                measured.parameter(),
                planned.round(),
                null,
                rates.stream().mapToDouble(rate -> rate).average().orElse(0),
                rates,
                cpu,
                Math.max(0, busy - cpu.stream().mapToDouble(each -> each).sum()),
                fromDue.getTotalCount(),
                lost,
                Latencies.of(fromDue),
                Latencies.of(fromSent),
                isOneOrder(end, sent),
                rotation,
                Double.parseDouble(ProcessFigures.load()),
                note(end, sent, MachineTime.now().stolenMsSince(machineBefore)));
    }

    private List<NodeProcess> writers(final MeasuredCase measured) {
        return switch (measured.kind()) {
            case THROUGHPUT -> ring.members().subList(0, measured.parameter());
            case SATURATED -> ring.members().subList(1, ring.members().size());
            default -> List.of();
        };
    }

    private List<NodeProcess> probers(final MeasuredCase measured) {
        return switch (measured.kind()) {
            case THROUGHPUT -> List.of();
            case PACED -> ring.members();
            case SATURATED -> ring.members().subList(0, 1);
            default -> List.of(ring.members().get(measured.parameter() - 1));
        };
    }

    /** Waits until everything sent is delivered everywhere, so that it does not disturb the next run; not for ever. */
    private List<Counted> drain(final long sent) throws InterruptedException {
        // Each writer may have as much undelivered as another.
        final long limitS =
                Math.max(DRAIN_LIMIT_S, DRAIN_LIMIT_S * ring.setting().nodes() / SMALL_RING_NODES);
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitS);
        List<Counted> now = ring.count();
        while (!isDrained(now, sent) && System.nanoTime() - endNs < 0) {
            Thread.sleep(POLL_MS);
            now = ring.count();
        }
        return now;
    }

    private static boolean isDrained(final List<Counted> end, final long sent) {
        return end.stream().allMatch(node -> node.messages() >= sent);
    }

    private static boolean isOneOrder(final List<Counted> end, final long sent) {
        return end.stream().allMatch(node -> node.messages() == sent && node.gaps() == 0)
                && end.stream().map(Counted::hash).distinct().count() == 1;
    }

    private String note(final List<Counted> end, final long sent, final double stolenMs) {
        final String disturbances = ring.disturbances();
        if (!disturbances.isEmpty()) {
            return "the group changed, or a message was refused: " + disturbances
                    + String.format(Locale.ROOT, "; stolen by the host: %.0f ms", stolenMs);
        }
        return isDrained(end, sent)
                ? ""
                : "of " + sent + " messages "
                        + end.stream().map(Counted::messages).toList() + " were delivered in time";
    }
}
