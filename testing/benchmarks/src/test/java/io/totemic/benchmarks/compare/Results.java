/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Histograms;
import java.util.List;

/** Results for tests. */
final class Results {

    private Results() {}

    static RunResult throughput(
            final Contender contender, final Setting setting, final int round, final int bytes, final double rate) {
        return new RunResult(
                contender.label(),
                setting.isEncrypted(),
                setting.mtuBytes(),
                MeasuredCase.Kind.THROUGHPUT,
                bytes,
                3,
                round,
                null,
                rate,
                List.of(rate, rate, rate),
                List.of(60.0, 50.0, 40.0),
                12.5,
                0,
                0,
                RunResult.Latencies.of(Histograms.create()),
                RunResult.Latencies.of(Histograms.create()),
                true,
                null,
                1.5,
                "");
    }

    /** The same run, but without one order. */
    static RunResult wrong(final RunResult run) {
        return new RunResult(
                run.system(),
                run.encrypted(),
                run.mtuBytes(),
                run.kind(),
                run.bytes(),
                run.parameter(),
                run.round(),
                run.rival(),
                run.messagesPerSecond(),
                run.messagesPerSecondOfNodes(),
                run.cpuPercentOfNodes(),
                run.restCpuPercent(),
                0,
                0,
                run.due(),
                run.sent(),
                false,
                null,
                run.load(),
                "");
    }

    static RunResult latency(final Contender contender, final Setting setting, final int round, final double p50) {
        return new RunResult(
                contender.label(),
                setting.isEncrypted(),
                setting.mtuBytes(),
                MeasuredCase.Kind.BACK_TO_BACK,
                64,
                1,
                round,
                null,
                1000,
                List.of(1000.0, 1000.0, 1000.0),
                List.of(10.0, 10.0, 10.0),
                12.5,
                500,
                0,
                new RunResult.Latencies(p50, p50 * 2, p50 * 4, p50 * 8, p50 * 16),
                new RunResult.Latencies(p50 - 1, p50, p50, p50, p50),
                true,
                null,
                1.5,
                "");
    }
}
