/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.watchdog.core;

import io.totemic.config.ResourcesConfig.Recovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Judges the programs that have registered below {@code resources.process.} in the configuration map, as libsam does.
 * A program has failed if its key {@code state} says so, or if its key {@code last_updated} has not changed for one and
 * a half of its {@code poll_period}. Source: cmap_keys(7).
 */
final class Heartbeats {
    private static final String STATE = ".state";
    private static final long DEFAULT_PERIOD_MS = 6_000;
    private static final long SHORTEST_PERIOD_MS = 500;

    /** What was last seen of a running program, and the time that it has left for its next heartbeat. */
    private record Program(String heartbeat, long leftMs, boolean hasFailed) {}

    private SortedMap<String, Program> programs = new TreeMap<>();

    /** libsam leaves the keys of a failed program behind. Those that are older than the service cause nothing. */
    private boolean isFirstLook = true;

    /**
     * Returns the programs that have newly failed.
     *
     * @param elapsedMs the time since the last call in which programs could have written to the map
     * @param keys all keys below {@code resources.process.}
     */
    List<ResourceWatch.Failed> look(final long elapsedMs, final SortedMap<String, String> keys) {
        final List<ResourceWatch.Failed> failures = new ArrayList<>();
        final SortedMap<String, Program> next = new TreeMap<>();
        for (final Map.Entry<String, String> key : keys.entrySet()) {
            final String state = key.getValue();
            if (!key.getKey().endsWith(STATE) || !(state.equals("running") || state.equals("failed"))) {
                continue;
            }
            final String name = key.getKey().substring(0, key.getKey().length() - STATE.length());
            final long periodMs = periodOf(keys.get(name + ".poll_period"));
            final String heartbeat = keys.getOrDefault(name + ".last_updated", "");
            final Program before = programs.get(name);
            final long leftMs = timeLeft(before, heartbeat, periodMs, elapsedMs);
            final boolean hasFailed = state.equals("failed") || (periodMs > 0 && leftMs < 0);
            if (hasFailed && !isFirstLook && (before == null || !before.hasFailed)) {
                failures.add(new ResourceWatch.Failed(
                        name,
                        state.equals("failed")
                                ? "its state is failed"
                                : "it has sent no heartbeat in time; its poll_period is " + periodMs + " ms",
                        Recovery.of(keys.getOrDefault(name + ".recovery", ""))));
            }
            next.put(name, new Program(heartbeat, leftMs, hasFailed));
        }
        programs = next;
        isFirstLook = false;
        return failures;
    }

    private static long timeLeft(
            final Program before, final String heartbeat, final long periodMs, final long elapsedMs) {
        if (before == null || periodMs == 0) {
            // A program that has just started gets longer for its first heartbeat.
            return Math.max(2 * periodMs, DEFAULT_PERIOD_MS);
        }
        final long remainingMs = before.leftMs - elapsedMs;
        return heartbeat.equals(before.heartbeat) ? remainingMs : Math.max(remainingMs, periodMs * 3 / 2);
    }

    /** 0 for a program that sends no heartbeats. */
    private static long periodOf(final String text) {
        if (text == null || !text.matches("[0-9]{1,12}")) {
            return DEFAULT_PERIOD_MS;
        }
        final long periodMs = Long.parseLong(text);
        return periodMs == 0 ? 0 : Math.max(periodMs, SHORTEST_PERIOD_MS);
    }
}
