/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Sets the time of day of one process, as NTP does on a host that has started with a wrong clock. */
@Command(
        name = "clock-step",
        description = "Steps the clock of one member forward by 24 years and back by 2 h. Needs libfaketime.")
public final class ClockStepScenario extends SickScenario {

    private static final int NODES = 2;

    @Override
    protected String title() {
        return "Clock step: " + NODES + " members, of which the first starts 24 years behind";
    }

    @Override
    protected void run() throws Exception {
        try (Ring ring = ring(Hosts.LOOPBACK, NODES, configuration(Hosts.LOOPBACK, NODES))) {
            final Path offset = ring.directory().resolve("offset");
            set(offset, Duration.ofDays(-24 * 365));
            ring.startMember(
                    1,
                    List.of(
                            "env",
                            "LD_PRELOAD=" + library(),
                            "FAKETIME_TIMESTAMP_FILE=" + offset,
                            "FAKETIME_CACHE_DURATION=1",
                            "FAKETIME_DONT_FAKE_MONOTONIC=1",
                            "FAKETIME_FORCE_MONOTONIC_FIX=0"),
                    List.of());
            ring.startMember(2);
            ring.awaitGroup();
            final long formations = ring.formations();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(100, 200);
            for (final Duration next : List.of(Duration.ZERO, Duration.ofHours(2), Duration.ZERO)) {
                set(offset, next);
                TimeUnit.SECONDS.sleep(4);
                claimClockAndAges(ring, next);
            }
            claimAeronUntroubled(ring);
            claimNotLogged(ring, 1, "FATAL");
            traffic.claimDelivered();
            report().claim(ring.formations() == formations, "the ring has stayed");
        }
    }

    private void claimClockAndAges(final Ring ring, final Duration offset) throws IOException, InterruptedException {
        final Instant shown =
                Instant.ofEpochMilli(ring.get(1, "/cluster/status").path("atMs").asLong());
        report().claim(
                        Duration.between(Instant.now().plus(offset), shown)
                                        .abs()
                                        .toMinutes()
                                == 0,
                        "the clock of node 1 shows %s",
                        shown);
        final String status = status(ring, 1);
        final boolean holds = status.matches(".* up for [1-9][0-9]? (s|min), this node.*");
        report().claim(holds, "node 1 is up for seconds or minutes%s", holds ? "" : ", but: " + status);
    }

    private void claimAeronUntroubled(final Ring ring) {
        final List<String> complaints = ring.process(1).log().stream()
                .filter(line -> line.contains("Aeron") && !line.endsWith("Initializing transport (Aeron UDP)."))
                .toList();
        report().claim(complaints.isEmpty(), "node 1 logs no trouble with Aeron: %s", complaints);
    }

    private static void set(final Path file, final Duration offset) throws IOException {
        final Path next = Files.writeString(
                file.resolveSibling("next-offset"), String.format(Locale.ROOT, "%+d%n", offset.toSeconds()));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path library() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return folders.map(folder -> folder.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow(() -> new ScenarioFailure("install libfaketime first"));
        }
    }
}
