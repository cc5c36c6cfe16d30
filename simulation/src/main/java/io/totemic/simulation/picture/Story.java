/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.picture;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.RunRecord;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * What diagrams and timelines show of one run.
 *
 * @param title title of the run
 * @param trace everything that happened
 * @param steps what was done to the nodes, in ascending order; empty for real nodes
 * @param healedNs when everything was healed; negative if it never was
 * @param violations the violations that the checkers found
 * @param replayCommand command that runs it again; empty if there is none
 * @param remarks what an application has held and printed, in ascending order
 */
public record Story(
        String title,
        Trace trace,
        List<Step> steps,
        long healedNs,
        List<String> violations,
        String replayCommand,
        List<Remark> remarks) {

    /** A few words beside the line of a node. */
    public record Remark(long atNs, NodeId node, String text) {}

    private static final long SECOND_NS = 1_000_000_000L;

    public Story {
        steps = List.copyOf(steps);
        violations = List.copyOf(violations);
        remarks = List.copyOf(remarks);
    }

    /** The story of a simulated run, which {@code replayCommand} runs again. */
    public static Story of(final RunRecord run, final String replayCommand) {
        final Scenario scenario = run.scenario();
        final int violations = run.result().violations().size();
        return new Story(
                "seed " + scenario.seed() + ", " + scenario.nodes() + " nodes, "
                        + scenario.durationNs() / SECOND_NS + " s"
                        + (violations == 0 ? "" : ", " + violations + " violations"),
                run.trace(),
                scenario.schedule().steps(),
                scenario.durationNs(),
                run.result().violations(),
                replayCommand,
                List.of());
    }

    /** The story of real nodes, for which it is unknown what was done to them. */
    public static Story of(final String title, final Trace trace, final List<String> violations) {
        return new Story(title, trace, List.of(), -1, violations, "", List.of());
    }

    /** All nodes, in ascending order. */
    List<NodeId> nodes() {
        final TreeSet<NodeId> nodes = new TreeSet<>();
        processes().forEach(process -> nodes.add(process.node()));
        return List.copyOf(nodes);
    }

    /** All incarnations of nodes, in the order in which they started. */
    List<Trace.ProcessId> processes() {
        final List<Trace.ProcessId> all = new ArrayList<>(trace.lives().keySet());
        trace.ringProcesses().stream().filter(process -> !all.contains(process)).forEach(all::add);
        return all;
    }

    /** When the story begins: with a simulated run, or with the first start of a real node. */
    long beginNs() {
        return steps.isEmpty()
                ? trace.lives().values().stream()
                        .mapToLong(Trace.Life::fromNs)
                        .min()
                        .orElse(0)
                : 0;
    }

    /** When the last event happened. */
    long endNs() {
        long last = Math.max(healedNs, 0);
        for (final Trace.ProcessId process : trace.ringProcesses()) {
            final List<Trace.RingEvent> events = trace.ringEventsOf(process);
            last = Math.max(last, events.get(events.size() - 1).atNs());
        }
        for (final Trace.Life life : trace.lives().values()) {
            last = Math.max(last, life.toNs() == Trace.Life.FOR_EVER ? life.fromNs() : life.toNs());
        }
        for (final Step step : steps) {
            last = Math.max(last, step.atNs());
        }
        return last;
    }
}
