/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.Ratios;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Lets running systems take short turns in pairs. Both turns of a pair meet the host at nearly the same speed, so their
 * ratio hardly depends on it. The order within the pairs alternates, so that going first favours neither side.
 *
 * @param rounds pairs of turns with each peer
 * @param seconds of load in a turn
 * @param warmUpS of load on each side with JVMs before its turns count, at most
 */
public record Turns(int rounds, double seconds, double warmUpS, Report report) {

    /** The default length of a turn. */
    public static final double SECONDS = 0.5;

    /** With fewer pairs, even their whole range holds the true median with less than 95 % confidence. */
    private static final int PAIRS_FOR_VERDICT = 6;

    public Turns {
        ScenarioFailure.unless(rounds > 0 && seconds > 0, "--rounds and --seconds must be above 0");
    }

    /** Compares the first side with each of the others. If there are none, it takes its turns alone. */
    public <R> Samples<R> take(final String title, final List<Side<R>> sides) throws InterruptedException {
        warmUp(title, sides);
        return takeCounted(sides);
    }

    /** The same for sides whose JVMs are warm already. */
    public <R> Samples<R> takeWarm(final String title, final List<Side<R>> sides) throws InterruptedException {
        takeUncounted(sides);
        report.say("%s: %d rounds begin", title, rounds);
        return takeCounted(sides);
    }

    private <R> Samples<R> takeCounted(final List<Side<R>> sides) throws InterruptedException {
        final List<WatchedSide<R>> watched =
                sides.stream().map(WatchedSide::new).toList();
        final List<R> ours = new ArrayList<>();
        final List<Pairs<R>> pairs = sides.stream()
                .skip(1)
                .map(peer -> new Pairs<R>(peer.name(), new ArrayList<>(), new ArrayList<>()))
                .toList();
        for (int round = 0; round < rounds; round++) {
            if (pairs.isEmpty()) {
                ours.add(watched.get(0).takeTurn(seconds));
            }
            for (int peer = 1; peer < sides.size(); peer++) {
                takePair(watched.get(0), watched.get(peer), round % 2 == 0, pairs.get(peer - 1));
            }
        }
        pairs.forEach(each -> ours.addAll(each.ours()));
        // The processor time of sides in one process cannot be told apart.
        if (sides.stream().map(Side::pids).distinct().count() > 1) {
            report.figure(
                    "share of a core used between turns: %s",
                    watched.stream().map(WatchedSide::idleShare).collect(Collectors.joining("; ")));
        }
        return new Samples<>(ours, pairs);
    }

    private <R> void takePair(
            final WatchedSide<R> own, final WatchedSide<R> peer, final boolean isOwnFirst, final Pairs<R> results)
            throws InterruptedException {
        if (isOwnFirst) {
            results.ours().add(own.takeTurn(seconds));
            results.theirs().add(peer.takeTurn(seconds));
        } else {
            results.theirs().add(peer.takeTurn(seconds));
            results.ours().add(own.takeTurn(seconds));
        }
    }

    /** All JVMs go on until the last is warm, since a side that had more load would have better code. */
    private <R> void warmUp(final String title, final List<Side<R>> sides) throws InterruptedException {
        takeUncounted(sides);
        final List<Side<R>> jvms = sides.stream()
                .filter(side -> WarmUp.compilingNs(side.pids()) > 0)
                .toList();
        final List<Long> pids =
                jvms.stream().flatMap(side -> side.pids().stream()).toList();
        final boolean isWarm = jvms.isEmpty() || WarmUp.run(pids, warmUpS * jvms.size(), () -> takeUncounted(jvms));
        report.say("%s: %d rounds begin%s", title, rounds, isWarm ? "" : ", although the JVMs are still compiling");
    }

    private <R> void takeUncounted(final List<Side<R>> sides) throws InterruptedException {
        for (final Side<R> side : sides) {
            side.turn().take(seconds);
        }
    }

    /** Fails only if the whole spread is below {@code least}. Too few pairs give a figure instead. */
    public void claimAtLeast(final double least, final Ratios ratios, final String what) {
        if (ratios.pairs() < PAIRS_FOR_VERDICT) {
            report.figure("%s: %s; a check needs %d pairs", what, ratios, PAIRS_FOR_VERDICT);
        } else {
            report.claim(ratios.high() >= least, "%s: %s, must not be clearly below %.2f", what, ratios, least);
        }
    }
}
