/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.Reason;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** What the callers were told about their writes, jobs or events, each of which has a name of its own. */
final class Outcomes {
    private final String kind;
    private final SimulatedCluster cluster;
    private final Findings findings;
    private final Map<String, Duration> confirmed = new LinkedHashMap<>();
    private final Set<String> refused = new HashSet<>();
    private final Set<String> seen = new HashSet<>();
    private Duration lastConfirmed = Duration.ZERO;
    private long calls;

    /** {@code kind} begins each name, such as {@code job}. */
    Outcomes(final String kind, final SimulatedCluster cluster, final Findings findings) {
        this.kind = kind;
        this.cluster = cluster;
        this.findings = findings;
    }

    String nextName() {
        return kind + " " + ++calls;
    }

    /** How many names have been given out. */
    long calls() {
        return calls;
    }

    static long numberOf(final String name) {
        return Long.parseLong(name.substring(name.lastIndexOf(' ') + 1));
    }

    void onConfirmed(final String name) {
        findings.count("confirmed " + kind + "s");
        lastConfirmed = cluster.now();
        confirmed.put(name, lastConfirmed);
    }

    void onNotDone(final String name, final Reason reason) {
        if (reason != Reason.UNKNOWN) {
            refused.add(name);
            checkNotRefused(name);
        }
    }

    /** The cluster has shown this to somebody. */
    void onSeen(final String name) {
        seen.add(name);
        checkNotRefused(name);
    }

    private void checkNotRefused(final String name) {
        findings.check(
                !(refused.contains(name) && seen.contains(name)),
                () -> "Refusals: " + name + " exists, although its caller was told that it was not done");
    }

    Duration lastConfirmed() {
        return lastConfirmed;
    }

    /** What must still exist, oldest first, with the time of its confirmation. */
    Map<String, Duration> owed() {
        return Collections.unmodifiableMap(confirmed);
    }

    /** This need not exist any longer, like a job that is done. */
    void settle(final String name) {
        confirmed.remove(name);
    }

    void mayHaveLost(final Duration since) {
        confirmed.values().removeIf(time -> time.compareTo(since) >= 0);
    }

    /** Checks a listing that was requested at this moment. */
    void checkSurvival(final Set<String> listed, final Duration requested, final Instance reader) {
        confirmed.forEach((name, time) -> findings.check(
                time.compareTo(requested) >= 0 || listed.contains(name),
                () -> "Survival: " + reader + " misses " + name + ", which was confirmed at "
                        + Findings.seconds(time)));
    }
}
