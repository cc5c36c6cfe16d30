/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Tokens that a daemon of Corosync has received, one in each rotation and those that were sent again.
 *
 * @param count since its start
 * @param atNs when it was read
 */
record CorosyncTokens(long count, long atNs) {

    /** Without a real-time priority the daemons would leave the tool no processor for seconds. */
    private static final List<String> REAL_TIME = List.of("chrt", "--rr", "1");

    private static final String KEY = "stats.srp.orf_token_rx";
    private static final double NANOS_PER_MICRO = 1e3;

    /** Asks the daemon with this process id, by a process in its namespaces. */
    static CorosyncTokens read(final long daemonPid) throws InterruptedException {
        final List<String> probe = new ArrayList<>(REAL_TIME);
        probe.add("true");
        final List<String> command = new ArrayList<>(Commands.status(probe) == 0 ? REAL_TIME : List.of());
        command.addAll(List.of("nsenter", "-m", "-n", "-t", String.valueOf(daemonPid)));
        command.addAll(List.of("corosync-cmapctl", "-m", "stats", "-g", KEY));
        final Commands.Output output = Commands.run(command, Path.of("."));
        final long atNs = System.nanoTime();
        ScenarioFailure.unless(output.status() == 0, "corosync-cmapctl does not answer: " + output.text());
        return new CorosyncTokens(countIn(output.text()), atNs);
    }

    /** The number in what the tool prints: {@code stats.srp.orf_token_rx (u64) = 1234}. */
    static long countIn(final String text) {
        return Long.parseLong(text.substring(text.lastIndexOf('=') + 1).strip());
    }

    /** The mean rotation since {@code earlier}: Corosync reports no distribution. */
    RunResult.Rotation since(final CorosyncTokens earlier) {
        final long rotations = count - earlier.count;
        return new RunResult.Rotation(
                rotations, (atNs - earlier.atNs) / NANOS_PER_MICRO / Math.max(1, rotations), 0, 0);
    }
}
