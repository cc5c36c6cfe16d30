/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.ipc.linux.Affinity;
import io.totemic.ipc.linux.Host;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;

/**
 * Keeps all other threads off one core while the daemon reaches the processor limit of its control group. Otherwise
 * clients and compilers use up that time before the ring has its turn, and the other nodes exclude this one. Source:
 * {@code docs/decisions/0154-the-ring-keeps-its-core.md}.
 */
final class RingFirst {

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final Duration LOOKS_APART = Duration.ofSeconds(2);
    private static final Path THREADS = Path.of("/proc/self/task");

    /** A limit that is still set has passed after so many looks at which it was not reached. */
    static final int CALM_LOOKS = 30;

    private static final String RING = "totemic-ring-";

    /** All threads wait for this one while it collects garbage. */
    private static final String COLLECTOR = "VM Thread";

    /** The first thread of a JVM only waits. It is left alone, and so has the cores that the operator has given. */
    private static final int FIRST_THREAD = (int) ProcessHandle.current().pid();

    private final ProcessorLimit limit;
    private final Supplier<Map<Integer, String>> threads;

    /** Random, so that the daemons of one host do not all choose the same core. */
    private final int choice = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);

    private ProcessorLimit.Periods periods = ProcessorLimit.Periods.NONE;
    private int looksLeft;
    private boolean hasWarned;

    /** {@code threads} has the names by the ids of the kernel. */
    RingFirst(final ProcessorLimit limit, final Supplier<Map<Integer, String>> threads) {
        this.limit = limit;
        this.threads = threads;
    }

    /** Keeps watch until the system ends. */
    static void watch(final ActorSystem<?> system) {
        final RingFirst watch = new RingFirst(new ProcessorLimit(Path.of("/")), RingFirst::threads);
        final var _ = system.scheduler()
                .scheduleWithFixedDelay(Duration.ZERO, LOOKS_APART, watch::look, system.executionContext());
    }

    /** A new thread inherits the cores of its creator, so each shortage is a reason to look at all again. */
    synchronized void look() {
        final ProcessorLimit.Periods before = periods;
        periods = limit.periods();
        if (periods.throttled() > before.throttled()) {
            looksLeft = CALM_LOOKS;
            warnOnce();
            assignCores(true);
        } else if (looksLeft > 0) {
            looksLeft = periods.limited() > before.limited() ? looksLeft - 1 : 0;
            if (looksLeft == 0) {
                assignCores(false);
            }
        }
    }

    private void warnOnce() {
        if (!hasWarned) {
            hasWarned = true;
            MAIN.warn("This node has reached the processor limit of its control group, and holds up the others"
                    + " whenever it does. They may exclude it: raise or remove the limit");
        }
    }

    private void assignCores(final boolean isShort) {
        if (!Host.canCallLibrary()) {
            return;
        }
        final BitSet all = Affinity.of(FIRST_THREAD);
        final BitSet ofOthers = (BitSet) all.clone();
        if (isShort && all.cardinality() > 1) {
            ofOthers.clear(all.stream().toArray()[choice % all.cardinality()]);
        }
        threads.get().forEach((id, name) -> {
            if (id != FIRST_THREAD) {
                Affinity.set(id, name.startsWith(RING) || name.startsWith(COLLECTOR) ? all : ofOthers);
            }
        });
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
                // Then it needs no core.
            }
        }
        return names;
    }
}
