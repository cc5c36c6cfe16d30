/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.Niceness;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;

/**
 * Lowers the priority of all threads but the ring's once the daemon has reached the processor limit of its control
 * group. Otherwise clients and compilers use up that time before the ring has its turn, and the other nodes exclude
 * this one. Priorities count only within that group, so the daemon as a whole gets no less time.
 */
final class RingFirst {

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final Duration LOOKS_APART = Duration.ofSeconds(2);
    private static final Path THREADS = Path.of("/proc/self/task");

    private static final String RING = "totemic-ring-";

    /** All threads wait for this one while it collects garbage. */
    private static final String COLLECTOR = "VM Thread";

    /** It can keep busy for minutes, and nothing waits for it. */
    private static final String OPTIMISING_COMPILER = "C2 Compiler";

    /** Ten steps give a thread about a ninth of the weight. */
    private static final int NICER_BY = 10;

    private final ProcessorLimit limit = new ProcessorLimit(Path.of("/"));

    private long throttledPeriods;
    private boolean hasWarned;

    private RingFirst() {}

    /** Keeps watch until the system ends. */
    static void watch(final ActorSystem<?> system) {
        final var _ = system.scheduler()
                .scheduleWithFixedDelay(Duration.ZERO, LOOKS_APART, new RingFirst()::look, system.executionContext());
    }

    /** A new thread inherits the priority of its creator, so each shortage is a reason to look at all again. */
    private synchronized void look() {
        final long before = throttledPeriods;
        throttledPeriods = limit.throttledPeriods();
        if (throttledPeriods <= before) {
            return;
        }
        final boolean canLower = Host.missing().isEmpty();
        if (canLower) {
            lowerOthers(threads());
        }
        if (!hasWarned) {
            hasWarned = true;
            MAIN.warn(
                    "This node has reached the processor limit of its control group, and holds up the others"
                            + " whenever it does. {}: raise or remove the limit",
                    canLower ? "Its ring comes before its clients until it restarts" : "The others may exclude it");
        }
    }

    /** {@code threads} has the names by the ids of the kernel. */
    static void lowerOthers(final Map<Integer, String> threads) {
        threads.keySet().stream()
                .filter(id -> threads.get(id).startsWith(RING))
                .map(Niceness::of)
                .max(Integer::compare)
                .ifPresent(ofRing -> threads.forEach((id, name) -> Niceness.raiseTo(id, ofRing + stepsOf(name))));
    }

    private static int stepsOf(final String thread) {
        if (thread.startsWith(RING) || thread.startsWith(COLLECTOR)) {
            return 0;
        }
        return thread.startsWith(OPTIMISING_COMPILER) ? 2 * NICER_BY : NICER_BY;
    }

    static Map<Integer, String> threads() {
        final Map<Integer, String> names = new HashMap<>();
        for (final String id : Objects.requireNonNullElse(THREADS.toFile().list(), new String[0])) {
            try {
                // The kernel cuts a name after 15 bytes, perhaps within a character.
                names.put(
                        Integer.valueOf(id),
                        Files.readString(THREADS.resolve(id).resolve("comm"), StandardCharsets.ISO_8859_1));
            } catch (final IOException ended) {
                // Then it needs no priority.
            }
        }
        return names;
    }
}
