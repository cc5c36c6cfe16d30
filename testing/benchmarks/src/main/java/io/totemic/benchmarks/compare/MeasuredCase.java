/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import java.util.ArrayList;
import java.util.List;

/**
 * What is done with a ring.
 *
 * @param kind of measurement
 * @param bytes of a message
 * @param parameter THROUGHPUT: how many nodes write; BACK_TO_BACK and IDLE: which node probes; PACED: messages a second
 *     of each node; else 0
 */
record MeasuredCase(Kind kind, int bytes, int parameter) {

    /** Kinds of measurement. */
    enum Kind {
        /** Writers as fast as the system takes it. */
        THROUGHPUT(0, 0),
        /** A message when the last one was delivered to its sender. */
        BACK_TO_BACK(1, 0),
        /** A message every 20 ms, and nothing else. */
        IDLE(2, 20_000),
        /** So many messages a second of every node, all of them timed. */
        PACED(2, 0),
        /** A message every 10 ms of node 1 while all others write as fast as the system takes it. */
        SATURATED(2, 10_000);

        private final int probeSeconds;
        private final int intervalMicros;

        Kind(final int probeSeconds, final int intervalMicros) {
            this.probeSeconds = probeSeconds;
            this.intervalMicros = intervalMicros;
        }

        boolean isLatency() {
            return this != THROUGHPUT;
        }

        /** How long it is probed at most. */
        int probeSeconds() {
            return probeSeconds;
        }
    }

    private static final int PROBE_BYTES = 64;
    private static final int PACED_BYTES = 1024;
    private static final int MICROS_PER_SECOND = 1_000_000;

    /** From probe to probe; 0 if each waits for the last. */
    int intervalMicros() {
        return kind == Kind.PACED ? MICROS_PER_SECOND / parameter : kind.intervalMicros;
    }

    /** Writers 1 to each of {@code writers}, of messages of each of {@code sizes}. */
    static List<MeasuredCase> throughput(final List<Integer> sizes, final List<Integer> writers) {
        return sizes.stream()
                .flatMap(bytes -> writers.stream().map(count -> new MeasuredCase(Kind.THROUGHPUT, bytes, count)))
                .toList();
    }

    /** At the first and at the last node where it may matter, and with each of {@code rates} a second. */
    static List<MeasuredCase> latency(final int nodes, final List<Integer> rates) {
        final List<MeasuredCase> cases = new ArrayList<>();
        for (final Kind kind : List.of(Kind.BACK_TO_BACK, Kind.IDLE)) {
            cases.add(new MeasuredCase(kind, PROBE_BYTES, 1));
            cases.add(new MeasuredCase(kind, PROBE_BYTES, nodes));
        }
        rates.forEach(rate -> cases.add(new MeasuredCase(Kind.PACED, PACED_BYTES, rate)));
        cases.add(new MeasuredCase(Kind.SATURATED, PROBE_BYTES, 0));
        return cases;
    }

    @Override
    public String toString() {
        return switch (kind) {
            case THROUGHPUT -> bytes + " B, " + parameter + (parameter == 1 ? " writer" : " writers");
            case BACK_TO_BACK -> "back to back, node " + parameter + ", " + bytes + " B";
            case IDLE -> "20 ms apart, node " + parameter + ", " + bytes + " B";
            case PACED -> parameter + "/s of each node, " + bytes + " B";
            case SATURATED -> "others flood 1 KB, node 1, " + bytes + " B";
        };
    }
}
