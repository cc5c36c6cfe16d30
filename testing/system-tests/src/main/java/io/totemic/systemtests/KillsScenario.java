/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.daemon.recorder.Recording;
import io.totemic.simulation.trace.RecordedRun;
import io.totemic.simulation.trace.TraceCheck;
import io.totemic.simulation.trace.TraceReader;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingKeys;
import io.totemic.systemtests.harness.RingLog;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * SIGKILL at random moments: while the node starts, while the ring changes, under load, and while the key is changed.
 * Each life must go on where the last one ended.
 */
@Command(
        name = "kills",
        description = "Kills one of three nodes at random moments, and checks what it has stored and recorded.")
final class KillsScenario extends Scenario {

    private static final int NODES = 3;
    private static final int VICTIM = 3;
    private static final List<Integer> WRITERS = List.of(1, 2);
    private static final int RATE = 200;
    private static final int BYTES = 100;
    private static final int ON_RING_MAX_MS = 1_500;

    /** One of so many kills comes while the key is changed. */
    private static final int KEY_CHANGE_EVERY = 5;

    /** Between two frames of the load, and until the thread of the recorder gets a core. */
    private static final long SLACK_MS = 50;

    @Mixin
    private RingOptions options;

    @Option(names = "--kills", defaultValue = "50", description = "By default ${DEFAULT-VALUE}.")
    private int kills;

    @Option(
            names = "--seed",
            defaultValue = "1",
            description = "Of the moments of the kills; by default ${DEFAULT-VALUE}.")
    private long seed;

    private final List<String> victimLives = new ArrayList<>();
    private final List<Long> agesMs = new ArrayList<>();
    private final TreeSet<String> readFiles = new TreeSet<>();
    private Ring ring;
    private RingKeys keys;
    private StoredPromises promised = StoredPromises.NONE;
    private int forgotten;
    private int inStart;

    @Override
    protected String title() {
        return kills + " kills of node " + VICTIM + " of " + NODES + ", " + WRITERS.size() + " x " + RATE
                + " messages/s, seed " + seed;
    }

    @Override
    protected void run() throws Exception {
        final SplittableRandom random = new SplittableRandom(seed);
        try (Ring opened = new Ring(options, NODES)) {
            ring = opened;
            final CorosyncConf configuration = options.configuration(Hosts.LOOPBACK, NODES, List.of())
                    .with("quorum", "expected_votes_tracking: 1");
            keys = RingKeys.configure(ring, configuration, 1);
            WRITERS.forEach(ring::startMember);
            final long startedNs = System.nanoTime();
            ring.startNode(VICTIM);
            ring.awaitRing();
            final long startMs = Duration.ofNanos(System.nanoTime() - startedNs).toMillis();
            keys.writeNext(3);
            for (final int node : ring.nodes()) {
                report().claim(keys.rekey(node, "load").status() == 0, "node %d has loaded a second key", node);
            }
            new Traffic(ring, report()).write(WRITERS, RATE, BYTES);
            for (int kill = 1; kill <= kills; kill++) {
                // Some lives end before the node is on the ring, at the latest when it should be.
                final boolean isWithChange = isWithVotes(kill) || kill % KEY_CHANGE_EVERY == 0;
                final boolean isInStart = random.nextInt(3) == 0 && kill > 1 && !isWithChange;
                if (isInStart) {
                    Thread.sleep(random.nextLong(startMs));
                } else {
                    ring.awaitRing();
                }
                kill(kill, isInStart, random);
                ring.startNode(VICTIM);
            }
            ring.awaitRing();
            claimAll();
        }
    }

    /** Whether the expected votes are changed just before this kill. */
    private boolean isWithVotes(final int kill) {
        return kill == kills / 3 || kill == 2 * kills / 3;
    }

    private void kill(final int kill, final boolean isInStart, final SplittableRandom random) throws Exception {
        final CompletableFuture<Commands.Output> change = kill % KEY_CHANGE_EVERY == 0 ? changeKey(kill) : null;
        if (!isInStart) {
            if (isWithVotes(kill)) {
                ring.process(1).send("EXPECTED " + (kill == kills / 3 ? NODES + 1 : NODES + 2));
            }
            Thread.sleep(random.nextInt(ON_RING_MAX_MS));
        }
        final NodeProcess victim = ring.process(VICTIM);
        final boolean isOnRing = RingLog.of(victim)
                .installed()
                .filter(installed -> installed.members().size() == NODES)
                .isPresent();
        final Instant killed = Instant.now();
        ring.kill(VICTIM);
        inStart += isOnRing ? 0 : 1;
        final StoredPromises now = StoredPromises.read(ring.stateDirectory(VICTIM), VICTIM);
        if (!now.includes(promised)) {
            forgotten++;
            report().claim(false, "kill %d: had stored %s, now has %s", kill, promised, now);
        }
        promised = now;
        readRecord(kill, killed, isOnRing);
        if (change != null) {
            change.get();
        }
    }

    /** Both keys are loaded everywhere, so the ring can change between them at any time. */
    private CompletableFuture<Commands.Output> changeKey(final int kill) {
        final String step = kill / KEY_CHANGE_EVERY % 2 == 1 ? "activate" : "rollback";
        return CompletableFuture.supplyAsync(() -> {
            try {
                return keys.rekey(1, step);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return new Commands.Output(-1, "interrupted");
            }
        });
    }

    private void readRecord(final int kill, final Instant killed, final boolean isOnRing) throws IOException {
        final List<Path> files = Recording.filesIn(ring.stateDirectory(VICTIM));
        final Path last = files.isEmpty() ? null : files.get(files.size() - 1);
        if (last == null || !readFiles.add(last.toString())) {
            report().claim(!isOnRing, "kill %d: the life ended before its record began", kill);
            return;
        }
        if (Files.size(last) < 1024 && !isOnRing) {
            // Killed while the file was created.
            return;
        }
        final Recording recording = Recording.read(last);
        victimLives.addAll(recording.trace());
        if (isOnRing) {
            final List<Recording.Entry> entries = recording.entries();
            agesMs.add(Duration.between(recording.timeOf(entries.get(entries.size() - 1)), killed)
                    .toMillis());
        }
    }

    private void claimAll() throws Exception {
        report().claim(forgotten == 0, "nothing that was stored is forgotten; last %s", promised);
        report().claim(
                        promised.expectedVotes() == NODES + 2
                                && (promised.activation() > 0 || kills < 2 * KEY_CHANGE_EVERY),
                        "expected votes and key have changed meanwhile");
        agesMs.sort(null);
        final long medianMs = agesMs.get(agesMs.size() / 2);
        report().claim(
                        medianMs <= FlightRecorder.INTERVAL_MS + SLACK_MS,
                        "%d lives ended on the ring, %d before; the last event was %d ms before the kill at the median,"
                                + " %d ms at most",
                        agesMs.size(),
                        inStart,
                        medianMs,
                        agesMs.get(agesMs.size() - 1));
        final TreeMap<String, String> texts = new TreeMap<>();
        texts.put("node " + VICTIM, String.join("\n", victimLives) + "\n");
        for (final int node : WRITERS) {
            for (final Path file : Recording.filesIn(ring.stateDirectory(node))) {
                texts.put("node " + node, String.join("\n", Recording.read(file).trace()) + "\n");
            }
        }
        final RecordedRun run = TraceReader.parse(texts);
        final List<String> violations = TraceCheck.violations(run);
        report().claim(
                        violations.isEmpty() && run.ringEvents() > 0,
                        "records of %d lives with %d events: no ring id was used twice, no other violations: %s",
                        run.ring().lives().size(),
                        run.ringEvents(),
                        violations);
    }
}
