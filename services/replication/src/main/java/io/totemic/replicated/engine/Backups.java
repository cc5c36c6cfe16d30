/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.async.Deadline;
import io.totemic.spi.NodeResources;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Takes a backup from a running node: all durable states, as they are at one position of the order. */
public final class Backups {

    private static final int NAMED_MAX = 20;

    /** An attempt that lacks a state is repeated for longer than a ring takes to change, or a keeper to follow. */
    public static final Duration REPEATED_FOR = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private Backups() {}

    /**
     * Begins a backup with all commands that were answered before this call, on whatever node. Blocks until it has read
     * the states; they are encoded later, while the replicas continue.
     *
     * @param mayBePartial whether to leave out the states that cannot be had, instead of failing
     * @throws IOException if a member has a durable state that cannot be read here in time; the message names them
     */
    public static BackupWriter take(final NodeResources resources, final Duration timeout, final boolean mayBePartial)
            throws IOException, InterruptedException {
        final Deadline end = Deadline.after(timeout);
        final Deadline lastCut = Deadline.after(timeout.minus(timeout.dividedBy(4)));
        final Deadline lastAttempt = Deadline.after(Collections.min(List.of(REPEATED_FOR, timeout.dividedBy(2))));
        while (true) {
            final long takenAtMs = System.currentTimeMillis();
            try (BackupAttempt attempt = new BackupAttempt(resources)) {
                if (!lastCut.await(attempt.whenAnswered())) {
                    attempt.cutNow();
                    final var _ = end.await(attempt.whenAnswered());
                }
                final BackupAttempt.Outcome outcome = attempt.conclude();
                if (outcome.lacking().isEmpty() || lastAttempt.isOver()) {
                    checkWhole(outcome, mayBePartial);
                    attempt.keep(outcome);
                    return new BackupWriter(takenAtMs, outcome.states(), outcome.leftOut());
                }
            }
            Thread.sleep(PAUSE.toMillis());
        }
    }

    private static void checkWhole(final BackupAttempt.Outcome outcome, final boolean mayBePartial) throws IOException {
        final boolean isEmpty = outcome.states().isEmpty();
        if (isEmpty ? !outcome.leftOut().isEmpty() : !outcome.lacking().isEmpty() && !mayBePartial) {
            throw new IOException("the backup would be incomplete: " + summaryOf(outcome.leftOut())
                    + ". Ask a node that is ready and has all durable states open"
                    + (isEmpty ? "" : ", or allow a partial backup with --partial"));
        }
    }

    /** These findings as one text, of which only the first few are given in full. */
    public static String summaryOf(final List<String> lacking) {
        final int more = lacking.size() - NAMED_MAX;
        return String.join("; ", lacking.subList(0, Math.min(NAMED_MAX, lacking.size())))
                + (more > 0 ? "; and " + more + " more" : "");
    }
}
