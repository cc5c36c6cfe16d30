/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare.member;

import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.Histograms;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Executes the commands of the parent until standard input ends.
 *
 * <ul>
 *   <li>{@code RUN n}: forgets all before it; {@code RUNNING n}.
 *   <li>{@code WRITE bytes}: sends as fast as the system takes it, until {@code STOP}.
 *   <li>{@code PROBE bytes interval-µs seconds [ms]}: sends a message each interval, or each when the one before was
 *       delivered if the interval is 0; then {@code PROBED lost from-sent from-due}, each of the last as
 *       {@code ns:count,...}. The milliseconds replace the seconds, which are all that a baseline of 0.5 reads.
 *   <li>{@code STOP}: ends either; {@code SENT n}.
 *   <li>{@code COUNT}: {@code COUNTED messages at-ns hash gaps}.
 *   <li>{@code QUIT}.
 * </ul>
 *
 * What it says unasked is {@code PID n} and {@code GROUP members}.
 */
final class MemberLoop {

    private static final long LATE_PROBES_S = 3;
    private static final long MICRO_NS = 1_000;

    private final int self;
    private volatile DeliveryTally tally;
    private volatile boolean isEnding;
    private OrderedGroup group;
    private Map<String, Runnable> own = Map.of();
    private Thread sender;
    private long sent;

    /** For node {@code self}. */
    MemberLoop(final int self) {
        this.self = self;
        this.tally = new DeliveryTally(0, self);
    }

    /** Of the run that is on; the deliverer gives each message to it. */
    DeliveryTally tally() {
        return tally;
    }

    /** Executes commands about a group until there are no more; some, of one word, only this system has. */
    void obey(final OrderedGroup joined, final Map<String, Runnable> ownCommands) throws Exception {
        group = joined;
        own = Map.copyOf(ownCommands);
        Child.report("PID " + ProcessHandle.current().pid());
        Child.obey(this::execute);
    }

    private void execute(final String[] words) throws InterruptedException {
        switch (words[0]) {
            case "RUN" -> {
                sent = 0;
                tally = new DeliveryTally(Integer.parseInt(words[1]), self);
                Child.report("RUNNING " + words[1]);
            }
            case "WRITE" -> {
                final int bytes = Integer.parseInt(words[1]);
                start(() -> flood(bytes));
            }
            case "PROBE" -> {
                final int bytes = Integer.parseInt(words[1]);
                final long intervalNs = Long.parseLong(words[2]) * MICRO_NS;
                final long ms = words.length > 4 ? Long.parseLong(words[4]) : 1000 * Long.parseLong(words[3]);
                start(() -> probe(bytes, intervalNs, TimeUnit.MILLISECONDS.toNanos(ms)));
            }
            case "STOP" -> {
                isEnding = true;
                sender.join();
                Child.report("SENT " + sent);
            }
            case "COUNT" -> {
                final DeliveryTally now = tally;
                final long count = now.count();
                final long atNs = System.nanoTime();
                Child.report(
                        "COUNTED " + count + " " + atNs + " " + Long.toUnsignedString(now.hash()) + " " + now.gaps());
            }
            default -> {
                if (!own.containsKey(words[0])) {
                    throw Child.unknown(words);
                }
                own.get(words[0]).run();
            }
        }
    }

    /** What a sender does. */
    private interface Sending {
        void run() throws InterruptedException;
    }

    private void start(final Sending sending) {
        isEnding = false;
        sender = new Thread(
                () -> {
                    try {
                        sending.run();
                    } catch (final InterruptedException ended) {
                        Thread.currentThread().interrupt();
                    }
                },
                "sender");
        sender.setDaemon(true);
        sender.start();
    }

    private void flood(final int bytes) throws InterruptedException {
        final int run = tally.run();
        while (!isEnding) {
            sent++;
            group.send(new MessageHeader(run, self, sent, 0, 0).message(bytes));
        }
    }

    private void probe(final int bytes, final long intervalNs, final long durationNs) throws InterruptedException {
        final DeliveryTally probed = tally;
        TimerSlack.least();
        final long beganNs = System.nanoTime();
        long arrived = 0;
        long dueNs = beganNs;
        boolean isLost = false;
        while (dueNs - beganNs < durationNs && !isLost) {
            awaitNs(dueNs);
            sent++;
            group.send(new MessageHeader(probed.run(), self, sent, System.nanoTime(), dueNs).message(bytes));
            if (intervalNs > 0) {
                dueNs += intervalNs;
            } else if (probed.probes().tryAcquire(LATE_PROBES_S, TimeUnit.SECONDS)) {
                arrived++;
                dueNs = System.nanoTime();
            } else {
                isLost = true;
            }
        }
        while (arrived < sent && probed.probes().tryAcquire(LATE_PROBES_S, TimeUnit.SECONDS)) {
            arrived++;
        }
        Child.report("PROBED " + (sent - arrived) + " " + Histograms.word(probed.fromSent()) + " "
                + Histograms.word(probed.fromDue()));
    }

    private static void awaitNs(final long dueNs) {
        for (long leftNs = dueNs - System.nanoTime(); leftNs > 0; leftNs = dueNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }
}
