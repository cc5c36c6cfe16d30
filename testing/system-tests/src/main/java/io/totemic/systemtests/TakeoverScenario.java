/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.DutyHistory.Change;
import io.totemic.systemtests.DutyHistory.Span;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.NodeProcess.Line;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.member.CountHistory;
import io.totemic.systemtests.member.Duties;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How long a singleton, a lock and a replicated state are interrupted when nodes are killed, restarted and cut off. */
@Command(
        name = "takeover",
        description =
                "Kills, restarts and cuts off nodes of three at default settings, and measures how long nobody ran a"
                        + " singleton, held a lock, or was answered that a write to a replicated state is done. Needs"
                        + " root and ip.")
final class TakeoverScenario extends Scenario {

    private static final int NODES = 3;
    private static final long LIMIT_S = 60;
    private static final long CALM_MS = 1_500;

    /** Longer than the token timeout and the time for consensus. */
    private static final long CUT_OFF_MS = 8_500;

    private static final long POLL_MS = 2;

    @Mixin
    private RingOptions options;

    @Option(names = "--kills", defaultValue = "30", description = "By default ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--silent",
            defaultValue = "4",
            description =
                    "How often the node with the singleton is lost without notice: its cable is cut, or it is stopped,"
                            + " in turn; by default ${DEFAULT-VALUE}.")
    private int silent;

    @Option(names = "--restarts", defaultValue = "9", description = "By default ${DEFAULT-VALUE}.")
    private int restarts;

    @Option(names = "--short", description = "With the shorter timeouts for nodes on one switch.")
    private boolean isShort;

    @Option(names = "--partitions", defaultValue = "30", description = "By default ${DEFAULT-VALUE}.")
    private int partitions;

    private final List<Change> deaths = new ArrayList<>();
    private final List<Span> killed = new ArrayList<>();
    private final List<Span> restarted = new ArrayList<>();
    private final List<Span> stopped = new ArrayList<>();
    private final List<Span> healed = new ArrayList<>();
    private final Map<String, Histogram> rows = new TreeMap<>();
    private Namespaces hosts;
    private Ring ring;

    @Override
    protected String title() {
        Namespaces.requirePossible();
        return "Interruptions on " + NODES + " nodes " + (isShort ? "with short timeouts" : "at default settings");
    }

    @Override
    protected void run() throws Exception {
        try (Namespaces opened = new Namespaces("totemic-takeover", NODES);
                Ring members = new Ring(options, opened, NODES, configuration(opened))) {
            hosts = opened;
            ring = members;
            ring.nodes().forEach(this::start);
            awaitCalm();
            for (int each = 0; each < kills; each++) {
                kill(each % 2 == 0 ? Duties.SINGLETON : Duties.LOCK);
            }
            for (int each = 0; each < silent; each++) {
                loseWithoutNotice(each % 2 == 0);
            }
            for (int each = 0; each < restarts; each++) {
                restart(1 + each % NODES);
            }
            for (int each = 0; each < partitions; each++) {
                partition(1 + each % NODES);
            }
            conclude();
        }
    }

    private CorosyncConf configuration(final Namespaces on) {
        final CorosyncConf text = new CorosyncConf(NODES, on::address).with("totem", "key: " + CorosyncConf.KEY);
        return isShort ? text.with("totemic", "timeouts: short") : text;
    }

    private void start(final int node) {
        ring.startChild(
                "counting-member",
                node,
                List.of(
                        "--rest-ms",
                        "2",
                        "--duties",
                        "--answers",
                        answersOf(node).toString()));
    }

    private Path answersOf(final int node) {
        return ring.directory().resolve("answers-" + node + ".txt");
    }

    /** All are on one ring, each duty has a holder, and the start of the last JVM is over. */
    private void awaitCalm() throws InterruptedException {
        ring.awaitRing();
        awaitHolder(Duties.SINGLETON, 0);
        awaitHolder(Duties.LOCK, 0);
        Thread.sleep(CALM_MS);
    }

    /** Waits until a running node has that duty, and got it after {@code sinceNs}. */
    private Change awaitHolder(final String duty, final long sinceNs) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        while (true) {
            for (final NodeProcess process : ring.processes()) {
                final Optional<Line> last = process.last(duty);
                if (last.isPresent()) {
                    final Change change = Change.of(process, last.get());
                    if (change.isHere() && change.atNs() > sinceNs) {
                        return change;
                    }
                }
            }
            ScenarioFailure.unless(
                    System.nanoTime() - endNs < 0, "nobody has taken over the " + duty + " within " + LIMIT_S + " s");
            Thread.sleep(POLL_MS);
        }
    }

    private void record(final String row, final long ns) {
        Histograms.record(rows.computeIfAbsent(row, each -> Histograms.create()), ns);
    }

    private void kill(final String duty) throws InterruptedException {
        final int victim = awaitHolder(duty, 0).node();
        final List<String> lost = new ArrayList<>();
        for (final String each : List.of(Duties.SINGLETON, Duties.LOCK)) {
            if (awaitHolder(each, 0).node() == victim) {
                lost.add(each);
            }
        }
        final long killedMs = System.currentTimeMillis();
        final long killedNs = System.nanoTime();
        ring.kill(victim);
        deaths.add(new Change(victim, false, killedNs));
        for (final String each : lost) {
            record("killed: nobody has the " + each, awaitHolder(each, killedNs).atNs() - killedNs);
        }
        final long quorateMs = ring.awaitChange(ring.running(), ring.running(), killedMs).stream()
                .mapToLong(RingLog.Change::decisionMs)
                .max()
                .orElseThrow();
        record("killed: no quorate ring of the survivors", TimeUnit.MILLISECONDS.toNanos(quorateMs - killedMs));
        report().say("node %d with %s killed, quorate after %d ms", victim, lost, quorateMs - killedMs);
        Thread.sleep(CALM_MS);
        killed.add(new Span(killedNs, System.nanoTime()));
        start(victim);
        awaitCalm();
    }

    /** No host reports the end of a process, so the others have to find out, and to wait as long as that may take. */
    private void loseWithoutNotice(final boolean isCut) throws InterruptedException {
        final int victim = awaitHolder(Duties.SINGLETON, 0).node();
        final long beganNs = System.nanoTime();
        if (isCut) {
            hosts.cutOff(List.of(victim));
        } else {
            ring.process(victim).signal("STOP");
        }
        final long tookNs = awaitHolder(Duties.SINGLETON, beganNs).atNs() - beganNs;
        record("cut off or stopped: nobody else has the SINGLETON", tookNs);
        if (isCut) {
            hosts.heal();
        } else {
            ring.process(victim).signal("CONT");
        }
        awaitCalm();
        if (!isCut) {
            stopped.add(new Span(beganNs, System.nanoTime()));
        }
        report().say(
                        "node %d %s: the singleton ran elsewhere after %.1f s",
                        victim, isCut ? "cut off" : "stopped", tookNs / 1e9);
    }

    private void restart(final int node) throws InterruptedException {
        final long askedNs = System.nanoTime();
        ring.stop(node, LIMIT_S);
        start(node);
        awaitCalm();
        restarted.add(new Span(askedNs, System.nanoTime()));
        report().say("node %d restarted", node);
    }

    private void partition(final int node) throws InterruptedException {
        hosts.cutOff(List.of(node));
        Thread.sleep(CUT_OFF_MS);
        final long healedNs = System.nanoTime();
        hosts.heal();
        ring.awaitRing();
        report().say("node %d connected again: one ring after %.0f ms", node, (System.nanoTime() - healedNs) / 1e6);
        Thread.sleep(CALM_MS);
        healed.add(new Span(healedNs, System.nanoTime()));
    }

    private void conclude() throws Exception {
        final CountHistory history =
                CountHistory.read(ring.nodes().stream().map(this::answersOf).toList());
        final List<CountHistory.Silence> silences = history.silencesLongerThan(0);
        Map.of("killed", killed, "restarted", restarted, "connected again", healed)
                .forEach((what, spans) -> spans.forEach(span -> silences.stream()
                        // One that ends later belongs to the next disturbance.
                        .filter(silence -> span.overlaps(silence.toNs(), silence.toNs()))
                        .mapToLong(CountHistory.Silence::lengthNs)
                        .max()
                        .ifPresent(longest -> record(what + ": nobody writes", longest))));
        for (final String duty : List.of(Duties.SINGLETON, Duties.LOCK)) {
            new DutyHistory(duty, ring.lives(), deaths)
                    .gaps().stream()
                            .filter(gap -> restarted.stream().anyMatch(span -> span.overlaps(gap.fromNs(), gap.toNs())))
                            .forEach(gap -> record("restarted: nobody has the " + duty, gap.toNs() - gap.fromNs()));
        }
        rows.forEach((row, histogram) -> report().row("%-52s %s", row, Histograms.summary(histogram)));
        report().claim(
                        history.mistakes().isEmpty(),
                        "nothing was counted twice or out of order: %s",
                        history.mistakes());
        final List<Change> doubles = new DutyHistory(Duties.SINGLETON, ring.lives(), deaths).doubles(stopped);
        report().claim(doubles.isEmpty(), "never two singletons: %s", doubles);
    }
}
