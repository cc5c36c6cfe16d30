/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.shrink;

import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.PortConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Shrinks the faults that were injected into the test of an application. The nodes and the duration stay, since the
 * test depends on them.
 *
 * <p>Such a test usually fails because one fault has hit a short window. Without the faults before it, that fault hits
 * another moment, so it is tried alone, on each node and with many seeds, before faults are removed
 * one by one.
 */
public final class FaultShrinker {

    private static final int SEEDS_FOR_LAST = 40;
    private static final int SEEDS_FOR_OTHERS = 15;
    private static final long MS = 1_000_000L;

    private final Attempts attempts;

    private FaultShrinker(final Attempts attempts) {
        this.attempts = attempts;
    }

    /**
     * Returns the scenario with the fewest faults found that fails like {@code failing}.
     *
     * @param run returns how a scenario fails, before a colon; nothing if it passes
     * @throws IllegalArgumentException if {@code failing} does not fail
     */
    public static Shrunk shrink(final Scenario failing, final Function<Scenario, List<String>> run, final int runsMax) {
        final Attempts attempts = new Attempts(run, runsMax, failing);
        final FaultShrinker shrinker = new FaultShrinker(attempts);
        if (!attempts.isKeptAsIs(calm(failing.with(new Schedule(List.of()))))) {
            shrinker.dropLaterFaults();
            shrinker.tryLastFaultsAlone();
            shrinker.dropFaults();
            shrinker.dropAims();
            shrinker.tidy();
        }
        return new Shrunk(attempts.best(), attempts.runs(), attempts.violations(), !attempts.isOver());
    }

    /** The steps that break something. The step that repairs it does not count. */
    public static List<Step> faultsOf(final Scenario scenario) {
        return scenario.schedule().steps().stream()
                .filter(step -> !step.action().isWork() && !isRepair(step.action()) && !isAim(step))
                .toList();
    }

    private static boolean isAim(final Step step) {
        return step.action() instanceof Action.Await;
    }

    private static boolean isRepair(final Action action) {
        return action instanceof Action.Start
                || action instanceof Action.Join
                || action instanceof Action.Mend
                || action instanceof Action.Restore
                || (action instanceof Action.Slow slow && slow.factor() == 1)
                || (action instanceof Action.SlowDisk disk && disk.writeNs() == 0)
                || (action instanceof Action.Congest congest && congest.port().equals(PortConditions.CLEAR));
    }

    private static boolean repairs(final Action repair, final Action fault) {
        return switch (repair) {
            case Action.Start start ->
                fault.equals(new Action.Crash(start.node()))
                        || fault.equals(new Action.Kill(start.node()))
                        || fault.equals(new Action.Leave(start.node()))
                        || fault.equals(new Action.HandOver(start.node()))
                        || fault instanceof Action.Throw;
            case Action.Restore restore ->
                fault instanceof Action.Degrade degrade
                        && !degrade.from().and(restore.from()).isEmpty()
                        && !degrade.to().and(restore.to()).isEmpty();
            case Action.Mend mend ->
                fault instanceof Action.Cut cut
                        && !cut.from().and(mend.from()).isEmpty()
                        && !cut.to().and(mend.to()).isEmpty();
            default ->
                repair instanceof Action.Join
                        ? fault instanceof Action.Partition
                        : repair.getClass() == fault.getClass();
        };
    }

    /** Keeps these faults with their aims and the repairs that may concern them, and the traffic. */
    private static Scenario keeping(final Scenario scenario, final List<Step> faults) {
        final List<Step> all = scenario.schedule().steps();
        final List<Step> kept = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            final Step step = all.get(i);
            final boolean isNeeded = isRepair(step.action())
                    ? kept.stream()
                            .anyMatch(earlier -> faults.contains(earlier) && repairs(step.action(), earlier.action()))
                    : all.subList(i, all.size()).stream()
                            .filter(next -> !isAim(next))
                            .findFirst()
                            .map(faults::contains)
                            .orElse(true);
            if (isNeeded || step.action().isWork()) {
                kept.add(step);
            }
        }
        return scenario.with(new Schedule(kept));
    }

    /** Without the simulation's own traffic, on a network that loses nothing. */
    private static Scenario calm(final Scenario scenario) {
        final List<Step> steps = scenario.schedule().steps().stream()
                .filter(step -> !step.action().isWork())
                .toList();
        return new Scenario(
                scenario.seed(),
                scenario.nodes(),
                scenario.durationNs(),
                LinkConditions.CALM,
                scenario.totem(),
                0,
                new Schedule(steps));
    }

    /** A run is the same up to the first fault that is left out, so a bisection finds the last one that is needed. */
    private void dropLaterFaults() {
        final Scenario whole = attempts.best();
        final List<Step> faults = faultsOf(whole);
        int tooFew = -1;
        int enough = faults.size();
        while (enough - tooFew > 1) {
            final int count = (tooFew + enough) / 2;
            final List<Step> later = faults.subList(count, faults.size());
            final List<Step> steps = new ArrayList<>(whole.schedule().steps());
            steps.removeIf(step -> later.contains(step)
                    || (isAim(step) && step.atNs() >= later.get(0).atNs()));
            if (attempts.isKeptAsIs(whole.with(new Schedule(steps)))) {
                enough = count;
            } else {
                tooFew = count;
            }
        }
    }

    private void tryLastFaultsAlone() {
        final List<Step> faults = faultsOf(attempts.best());
        final int count = faults.size();
        if (count == 0 || failsAlone(faults.subList(count - 1, count), SEEDS_FOR_LAST) || count == 1) {
            return;
        }
        for (int first = count - 2; first >= Math.max(0, count - 3); first--) {
            if (failsAlone(faults.subList(first, count), SEEDS_FOR_OTHERS)) {
                return;
            }
        }
    }

    private boolean failsAlone(final List<Step> faults, final int seeds) {
        final Scenario candidate = calm(keeping(attempts.best(), faults));
        for (int i = 0; i < seeds; i++) {
            // Without the earlier faults, another node may be the one that leads.
            final Scenario moved = NodeRotation.of(candidate, i % candidate.nodes());
            if (attempts.isKeptAsIs(moved.withSeed(candidate.seed() + i / candidate.nodes()))) {
                return true;
            }
        }
        return false;
    }

    /** First removes large parts of the faults, then smaller ones, and finally single faults. */
    private void dropFaults() {
        attempts.isKept(calm(attempts.best()));
        for (int part = faultsOf(attempts.best()).size() / 2; part > 0; part /= 2) {
            int from = 0;
            while (from < faultsOf(attempts.best()).size() && !attempts.isOver()) {
                final List<Step> faults = new ArrayList<>(faultsOf(attempts.best()));
                faults.subList(from, Math.min(from + part, faults.size())).clear();
                if (!attempts.isKept(keeping(attempts.best(), faults))) {
                    from += part;
                }
            }
        }
    }

    /** Of the code that a fault has caught between two statements, most has no part in the failure. */
    private void dropAims() {
        for (final Step aim : attempts.best().schedule().steps()) {
            if (aim.action() instanceof Action.Await await && await.isCall()) {
                final List<Step> steps =
                        new ArrayList<>(attempts.best().schedule().steps());
                steps.remove(aim);
                attempts.isKeptAsIs(attempts.best().with(new Schedule(steps)));
            }
        }
    }

    /** Removes the repairs that repair nothing, and rounds what is left. */
    private void tidy() {
        attempts.isKept(calm(attempts.best()));
        attempts.isKeptAsIs(keeping(attempts.best(), faultsOf(attempts.best())));
        attempts.isKeptAsIs(withoutIdleRepairs(attempts.best()));
        for (final long unitNs : List.of(100 * MS, MS)) {
            final List<Step> rounded = attempts.best().schedule().steps().stream()
                    .map(step -> new Step(step.atNs() / unitNs * unitNs, rounded(step.action(), unitNs)))
                    .toList();
            if (attempts.isKept(attempts.best().with(new Schedule(rounded)))) {
                return;
            }
        }
    }

    private static Action rounded(final Action action, final long unitNs) {
        return action instanceof Action.Pause pause
                ? new Action.Pause(pause.node(), (pause.durationNs() / unitNs + 1) * unitNs)
                : action;
    }

    /** Leaves one repair after each fault. */
    private static Scenario withoutIdleRepairs(final Scenario scenario) {
        final List<Step> kept = new ArrayList<>();
        final List<Action> open = new ArrayList<>();
        for (final Step step : scenario.schedule().steps()) {
            if (!isRepair(step.action())) {
                open.add(step.action());
                kept.add(step);
            } else if (open.removeIf(fault -> repairs(step.action(), fault))) {
                kept.add(step);
            }
        }
        return scenario.with(new Schedule(kept));
    }
}
