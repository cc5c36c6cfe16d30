/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import io.totemic.systemtests.harness.NodeProcess.Line;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** What the members of a ring send to their group and what is delivered to them: load, measurements, and claims. */
public final class Traffic {

    /** As a rate: as many messages as are delivered. */
    public static final int SATURATING = 0;

    private static final long DRAIN_LIMIT_S = 60;
    private static final int CATCH_UP_LIMIT_S = 30;
    private static final double CAUGHT_UP_MICROS = 50_000;

    /** Something that takes a while. */
    @FunctionalInterface
    public interface Action {
        /** Does it. */
        void run() throws Exception;
    }

    /**
     * What was measured at all members together.
     *
     * @param messagesPerSecond delivered to each member, by node
     * @param latencies from when a message was due to each of its deliveries
     * @param rotation of the token at the first node
     */
    public record Measured(Map<Integer, Double> messagesPerSecond, Histogram latencies, Histogram rotation) {

        /** Mean of the members. */
        public double meanPerSecond() {
            return messagesPerSecond.values().stream()
                    .mapToDouble(each -> each)
                    .average()
                    .orElse(0);
        }
    }

    private final Cluster ring;
    private final Report report;
    private final Map<Integer, NodeProcess> writers = new TreeMap<>();

    /** Of the members of {@code ring}, which need not be started yet. */
    public Traffic(final Cluster ring, final Report report) {
        this.ring = ring;
        this.report = report;
    }

    /** Has all members send {@code rate} messages of {@code bytes} a second each, or as many as are delivered. */
    public void write(final int rate, final int bytes) {
        write(ring.running(), rate, bytes);
    }

    /** Has these members send. */
    public void write(final Collection<Integer> nodes, final int rate, final int bytes) {
        write(nodes, rate, bytes, "AGREED");
    }

    /** Has these members send with a guarantee. */
    public void write(final Collection<Integer> nodes, final int rate, final int bytes, final String guarantee) {
        for (final int node : nodes) {
            writers.put(node, ring.process(node));
            ring.process(node).send("WRITE " + rate + " " + bytes + " " + guarantee);
        }
    }

    /**
     * Waits until messages are delivered soon after they are due: latencies would be those of a backlog otherwise,
     * which grew while the processes were still compiling. Gives up after half a minute, and reports that.
     */
    public void awaitCaughtUp() throws Exception {
        for (int second = 0; second < CATCH_UP_LIMIT_S; second++) {
            if (Histograms.micros(measure(() -> TimeUnit.SECONDS.sleep(1)).latencies(), 50) < CAUGHT_UP_MICROS) {
                return;
            }
        }
        report.say("a backlog remains after %d s: latencies are those of the backlog", CATCH_UP_LIMIT_S);
    }

    /** Measures for so many seconds, and prints it. */
    public Measured measure(final String what, final double seconds) throws Exception {
        return measure(what, () -> TimeUnit.MILLISECONDS.sleep((long) (seconds * 1e3)));
    }

    /** Measures while something is done, and prints it. */
    public Measured measure(final String what, final Action action) throws Exception {
        final Measured measured = measure(action);
        report.row("%s: %.0f messages/s at each node, load %s", what, measured.meanPerSecond(), ProcessFigures.load());
        report.row("    delivery %s", Histograms.summary(measured.latencies()));
        report.row("    rotation %s", Histograms.summary(measured.rotation()));
        return measured;
    }

    private Measured measure(final Action action) throws Exception {
        final NodeProcess first = ring.processes().iterator().next();
        for (final NodeProcess process : ring.processes()) {
            process.ask("MEASURE", "MEASURING");
        }
        first.send("BEGIN");
        action.run();
        final Histogram rotation = Histograms.create();
        Histograms.add(rotation, first.ask("END", "ROTATION").text(0));
        final Map<Integer, Double> rates = new TreeMap<>();
        final Histogram latencies = Histograms.create();
        for (final NodeProcess process : ring.processes()) {
            final Line measured = process.ask("END-MEASURE", "MEASURED");
            rates.put(process.node(), measured.number(0) * 1e9 / measured.number(1));
            Histograms.add(latencies, measured.text(2));
        }
        return new Measured(rates, latencies, rotation);
    }

    /** Ends the writers among these nodes; returns the number of the last message of each. */
    public Map<Integer, Long> stop(final Collection<Integer> nodes) throws InterruptedException {
        final Map<Integer, Long> sent = new TreeMap<>();
        for (final int node : nodes) {
            final NodeProcess writer = writers.remove(node);
            // One that was killed has taken its last message with it.
            if (writer != null && writer == ring.process(node)) {
                sent.put(node, writer.ask("STOP", "SENT").number(0));
            }
        }
        return sent;
    }

    /** Ends all writers, and claims that each member received all that they sent, in order. */
    public void claimDelivered() throws InterruptedException {
        claimDelivered(ring.running(), ring.running());
    }

    /** Ends these writers, and claims that these members received all that they sent. */
    public void claimDelivered(final Collection<Integer> ofWriters, final Collection<Integer> members)
            throws InterruptedException {
        final Map<Integer, Long> sent = stop(ofWriters);
        if (sent.isEmpty()) {
            // None of these nodes was writing, so a claim could not fail.
            return;
        }
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DRAIN_LIMIT_S);
        String missing = missing(sent, members);
        while (!missing.isEmpty() && System.nanoTime() - endNs < 0) {
            TimeUnit.MILLISECONDS.sleep(20);
            missing = missing(sent, members);
        }
        report.claim(missing.isEmpty(), "nodes %s received all of %s%s", members, sent, missing);
    }

    private String missing(final Map<Integer, Long> sent, final Collection<Integer> members)
            throws InterruptedException {
        final StringBuilder missing = new StringBuilder();
        for (final int member : members) {
            final Line delivered = ring.process(member).ask("REPORT", "DELIVERED");
            final Map<Integer, Long> last = new HashMap<>();
            if (delivered.fields().size() > 1) {
                for (final String sender : delivered.text(1).split(",", -1)) {
                    final String[] parts = sender.split(":", -1);
                    last.put(Integer.valueOf(parts[0]), Long.valueOf(parts[2]));
                }
            }
            sent.forEach((node, number) -> {
                if (!number.equals(last.get(node))) {
                    missing.append(String.format(", but %d of %d only up to %s", member, node, last.get(node)));
                }
            });
        }
        return missing.toString();
    }

    /** Claims that no life of any node lost a message, received one twice or too late, or had one refused. */
    public void claimNoFaults() {
        claimNoFaults(List.of());
    }

    /** The same, where the nodes of some processes have failed: they refuse messages from then on. */
    public void claimNoFaults(final List<NodeProcess> failed) {
        final List<String> faults = new ArrayList<>();
        for (final NodeProcess process : ring.lives()) {
            for (final String word : List.of("FAULT", "WRITER-FAILED")) {
                process.reported(word).stream()
                        .filter(line ->
                                !(failed.contains(process) && line.fields().contains("NotMember[]")))
                        .forEach(line -> faults.add("node " + process.node() + " " + line));
            }
        }
        report.claim(
                faults.isEmpty(),
                "no message was lost, repeated, out of order or refused%s",
                faults.isEmpty() ? "" : ": " + faults.subList(0, Math.min(faults.size(), 10)));
    }

    /** Claims that all members received one sequence since the ring was formed; nothing may be on its way. */
    public void claimOneSequence() {
        final Set<String> sequences = new LinkedHashSet<>();
        ring.processes()
                .forEach(process -> sequences.add(String.join(
                        " messages, hash ",
                        process.last("SEQUENCE").orElseThrow().fields())));
        report.claim(
                sequences.size() == 1 && !sequences.iterator().next().startsWith("0 "),
                "one sequence at all nodes: %s",
                String.join("; ", sequences));
    }

    /** Claims that nodes that went from one ring to the same next one received the same in between, in all lives. */
    public void claimSameBetweenRings() {
        final Map<String, String> known = new HashMap<>();
        final Set<String> differing = new HashSet<>();
        int compared = 0;
        for (final NodeProcess process : ring.lives()) {
            for (final Line segment : process.reported("SEGMENT")) {
                final String rings = segment.text(0) + " to " + segment.text(1);
                final String received = segment.text(2) + " messages, hash " + segment.text(3);
                final String other = known.putIfAbsent(rings, received);
                compared += other == null ? 0 : 1;
                if (other != null && !other.equals(received)) {
                    differing.add(String.format(
                            "%s: node %d received %s, another %s", rings, process.node(), received, other));
                }
            }
        }
        report.claim(
                differing.isEmpty() && compared > 0,
                "who went from one ring to the same next one received the same before: %d comparisons%s",
                compared,
                differing.isEmpty() ? "" : ", " + differing);
    }

    /** All that can be claimed of members that have been on one ring since before the first message. */
    public void claimAllInOneSequence() throws InterruptedException {
        claimDelivered();
        claimNoFaults();
        claimOneSequence();
    }
}
