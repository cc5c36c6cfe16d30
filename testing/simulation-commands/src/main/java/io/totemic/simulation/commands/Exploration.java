/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Hands out fresh seeds to the threads of {@code totemic explore}, and reports what becomes of them. Each subject gets
 * a share of the time by its weight. Safe from any thread.
 */
final class Exploration {
    /** Lower seeds are those of tests. */
    private static final long SEED_MIN = 1_000_000L;

    private static final long SEED_LIMIT = 1_000_000_000_000L;
    private static final int TEXT_MAX = 4_000;
    private static final double NS_PER_SECOND = 1e9;

    /** A seed that is being run. */
    record Trial(Subject subject, long seed, long beganNs) {}

    private static final class Account {
        private final int weight;
        private long seeds;
        private long failed;
        private long spentNs;

        private Account(final int weight) {
            this.weight = weight;
        }
    }

    private final Map<Subject, Account> accounts = new LinkedHashMap<>();
    private final List<Trial> running = new ArrayList<>();
    private final List<String> replays = new ArrayList<>();
    private final SplittableRandom random;
    private final LongSupplier nowNs;
    private final PrintWriter out;
    private final Consumer<OpenSeed> onFailed;
    private final long beganNs;
    private final long lengthNs;

    Exploration(
            final Map<Subject, Integer> weights,
            final Duration length,
            final SplittableRandom random,
            final LongSupplier nowNs,
            final PrintWriter out,
            final Consumer<OpenSeed> onFailed) {
        weights.forEach((subject, weight) -> accounts.put(subject, new Account(weight)));
        this.random = random;
        this.nowNs = nowNs;
        this.out = out;
        this.onFailed = onFailed;
        beganNs = nowNs.getAsLong();
        lengthNs = length.toNanos();
    }

    /** The next seed of the subject that is furthest behind its share; empty if there is nothing more to do. */
    synchronized Optional<Trial> next() {
        final long now = nowNs.getAsLong();
        // The heap has room for one large state.
        final boolean isLargeRunning = running.stream().anyMatch(trial -> trial.subject.isLarge());
        final Optional<Trial> next = accounts.keySet().stream()
                .filter(subject -> now - beganNs < lengthNs && !(isLargeRunning && subject.isLarge()))
                .min(Comparator.comparingDouble(
                        subject -> spentNs(subject, now) / (double) accounts.get(subject).weight))
                .map(subject -> new Trial(subject, random.nextLong(SEED_MIN, SEED_LIMIT), now));
        next.ifPresent(running::add);
        return next;
    }

    private long spentNs(final Subject subject, final long now) {
        return accounts.get(subject).spentNs
                + running.stream()
                        .filter(trial -> trial.subject.equals(subject))
                        .mapToLong(trial -> now - trial.beganNs + 1)
                        .sum();
    }

    /**
     * A failure is printed and passed on at once, so that it is not lost if the command is interrupted.
     *
     * @param isRepeatable whether a replay ends with the same violations
     */
    synchronized void onEnded(final Trial trial, final List<String> violations, final boolean isRepeatable) {
        if (!running.remove(trial)) {
            return;
        }
        final Account account = accounts.get(trial.subject);
        account.seeds++;
        account.spentNs += nowNs.getAsLong() - trial.beganNs;
        if (!violations.isEmpty()) {
            account.failed++;
            replays.add(trial.subject.replayCommand(trial.seed));
            final String text = violations.get(0).replace("\n", "\n  ");
            out.printf(
                    "FAILED %s, seed %d: %s%n  replay: %s%n",
                    trial.subject.name(),
                    trial.seed,
                    text.substring(0, Math.min(text.length(), TEXT_MAX)),
                    trial.subject.replayCommand(trial.seed));
            onFailed.accept(new OpenSeed(
                    trial.subject.name(), trial.seed, isRepeatable ? OpenSeed.checkOf(text) : OpenSeed.UNSTEADY));
            out.flush();
        }
    }

    /** Fails the seeds that have been running for this long. Returns whether any other is still running. */
    synchronized boolean giveUpAfter(final Duration longest) {
        for (final Trial trial : List.copyOf(running)) {
            if (nowNs.getAsLong() - trial.beganNs >= longest.toNanos()) {
                onEnded(trial, List.of("Hang: the seed did not end in " + longest.toSeconds() + " s"), false);
            }
        }
        return !running.isEmpty();
    }

    synchronized boolean isOver() {
        return nowNs.getAsLong() - beganNs >= lengthNs;
    }

    synchronized boolean hasFailures() {
        return !replays.isEmpty();
    }

    synchronized void printProgress() {
        out.printf(
                "%.0f of %.0f s: %d seeds, %d failed%n",
                (nowNs.getAsLong() - beganNs) / NS_PER_SECOND,
                lengthNs / NS_PER_SECOND,
                accounts.values().stream().mapToLong(account -> account.seeds).sum(),
                replays.size());
        out.flush();
    }

    synchronized void printSummary() {
        out.printf("%n%-24s %8s %7s %8s%n", "kind", "seeds", "failed", "s");
        accounts.forEach((subject, account) -> out.printf(
                "%-24s %8d %7d %8.0f%n",
                subject.name(), account.seeds, account.failed, account.spentNs / NS_PER_SECOND));
        out.println();
        printProgress();
        replays.forEach(out::println);
        out.flush();
    }
}
