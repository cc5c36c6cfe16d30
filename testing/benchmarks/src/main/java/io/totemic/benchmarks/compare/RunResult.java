/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.totemic.systemtests.harness.Histograms;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * What was measured in one run, as it stands in a line of the result file. Latencies are in µs, and 0 in a run of
 * throughput.
 *
 * @param system label of the contender
 * @param encrypted whether frames were encrypted
 * @param mtuBytes of the links
 * @param kind of the case
 * @param bytes of a message
 * @param parameter see {@link MeasuredCase}
 * @param round from 1 on
 * @param rival label of the contender that had the other turn of the pair; null if there was none
 * @param messagesPerSecond delivered to the application of a node, mean of the nodes
 * @param messagesPerSecondOfNodes the same for each node of the ring
 * @param cpuPercentOfNodes of one core, daemon and client together
 * @param restCpuPercent of one core, of all that no node is charged with: other processes, and the kernel's network
 * @param samples latencies that were taken
 * @param lost probes that were not delivered within three seconds
 * @param due from when the send was due to the delivery to the sender's application
 * @param sent from the call of send to that delivery
 * @param isOneOrder all nodes received the same messages in the same order, each sender's in its own, none missing
 * @param rotation of the token at node 1, if it was watched
 * @param load of the machine over the last minute
 * @param note what is to be known about it, or empty
 */
record RunResult(
        String system,
        boolean encrypted,
        int mtuBytes,
        MeasuredCase.Kind kind,
        int bytes,
        int parameter,
        int round,
        String rival,
        double messagesPerSecond,
        List<Double> messagesPerSecondOfNodes,
        List<Double> cpuPercentOfNodes,
        double restCpuPercent,
        long samples,
        long lost,
        Latencies due,
        Latencies sent,
        boolean isOneOrder,
        Rotation rotation,
        double load,
        String note) {

    RunResult {
        messagesPerSecondOfNodes = List.copyOf(messagesPerSecondOfNodes);
        cpuPercentOfNodes = List.copyOf(cpuPercentOfNodes);
    }

    /** Percentiles in µs. */
    record Latencies(double p50, double p90, double p99, double p999, double max) {

        static Latencies of(final Histogram histogram) {
            return new Latencies(
                    Histograms.micros(histogram, 50),
                    Histograms.micros(histogram, 90),
                    Histograms.micros(histogram, 99),
                    Histograms.micros(histogram, 99.9),
                    Histograms.micros(histogram, 100));
        }
    }

    /** How long the token took to go around, in µs; percentiles are 0 if the system reports no more than a count. */
    record Rotation(long count, double meanMicros, double p50Micros, double p99Micros) {}

    /** A measurement that is to be made; equal to another one if it need not be made again. */
    record Planned(Setting setting, int round, MeasuredCase measured, Contender contender) {}

    /** The same result as a turn of this round, against this rival. */
    RunResult inRound(final int number, final String against) {
        return new RunResult(
                system,
                encrypted,
                mtuBytes,
                kind,
                bytes,
                parameter,
                number,
                against,
                messagesPerSecond,
                messagesPerSecondOfNodes,
                cpuPercentOfNodes,
                restCpuPercent,
                samples,
                lost,
                due,
                sent,
                isOneOrder,
                rotation,
                load,
                note);
    }

    /** The measurement that this is the result of. */
    @JsonIgnore
    Planned planned() {
        return new Planned(
                new Setting(encrypted, mtuBytes, messagesPerSecondOfNodes.size()),
                round,
                new MeasuredCase(kind, bytes, parameter),
                Contender.ofLabel(system));
    }
}
