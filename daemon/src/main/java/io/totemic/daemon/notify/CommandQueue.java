/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify;

import io.totemic.async.DaemonThreads;
import io.totemic.daemon.notify.core.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a command for each report, one after the other. Reports wait in their order. If too many wait, further ones are
 * counted, and the command is told how many.
 */
final class CommandQueue {

    /** Reports that may wait. */
    static final int WAITING_MAX = 1_000;

    private final int waitingMax;
    private final String command;
    private final Duration limit;
    private final Consumer<String> log;
    private final ArrayDeque<Report> waiting = new ArrayDeque<>();
    private final Thread thread = new DaemonThreads("totemic-notify-command").newThread(this::run);
    private long missed;
    private long missedAtMs;
    private boolean isEnding;

    /**
     * Starts to wait for reports.
     *
     * @param command line for {@code sh -c}
     * @param limit a command that runs longer is killed
     * @param waitingMax how many reports may wait
     * @param log receives a line about each command that fails
     */
    static CommandQueue start(
            final String command, final Duration limit, final int waitingMax, final Consumer<String> log) {
        final CommandQueue queue = new CommandQueue(command, limit, waitingMax, log);
        queue.thread.start();
        return queue;
    }

    private CommandQueue(final String command, final Duration limit, final int waitingMax, final Consumer<String> log) {
        this.command = command;
        this.limit = limit;
        this.waitingMax = waitingMax;
        this.log = log;
    }

    synchronized void add(final Report report, final long nowMs) {
        if (waiting.size() < waitingMax && missed == 0) {
            waiting.addLast(report);
            notifyAll();
        } else {
            missed++;
            missedAtMs = nowMs;
        }
    }

    /** Runs the command for all reports that wait, and then ends. */
    void finish() throws InterruptedException {
        synchronized (this) {
            isEnding = true;
            notifyAll();
        }
        thread.join();
    }

    /** Runs no further command. Returns how many reports waited. */
    synchronized long abandon() {
        final long left = waiting.size() + missed;
        waiting.clear();
        missed = 0;
        isEnding = true;
        notifyAll();
        return left;
    }

    private void run() {
        try {
            for (Report report = next(); report != null; report = next()) {
                run(report);
            }
        } catch (final InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the next report; null if there will be none. */
    private synchronized Report next() throws InterruptedException {
        while (waiting.isEmpty() && missed == 0 && !isEnding) {
            wait();
        }
        if (waiting.isEmpty() && missed > 0) {
            final Report lost = Report.ofMissed(missed, missedAtMs, "the command is too slow");
            missed = 0;
            return lost;
        }
        return waiting.pollFirst();
    }

    private void run(final Report report) throws InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(report.facts());
        try {
            final Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                // The shell last: without it, its children could no longer be found.
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly().waitFor();
                log.accept("the command for '" + report.text() + "' was killed after " + limit.toMillis() + " ms");
            } else if (process.exitValue() != 0) {
                log.accept("the command for '" + report.text() + "' ended with status " + process.exitValue());
            }
        } catch (final IOException failure) {
            log.accept("the command for '" + report.text() + "' cannot be run: " + failure.getMessage());
        }
    }
}
