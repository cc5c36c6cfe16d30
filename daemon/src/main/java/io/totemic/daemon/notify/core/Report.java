/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify.core;

import io.totemic.protocol.Shown;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * One thing that an operator is told.
 *
 * @param text a line for the log
 * @param facts environment variables for a command
 */
public record Report(String text, Map<String, String> facts) {

    /** Begins the names of all variables. */
    private static final String PREFIX = "TOTEMIC_";

    public Report {
        text = Shown.text(text);
        facts = Collections.unmodifiableMap(new TreeMap<>(facts));
    }

    /** A report about an event of that name. */
    static Report of(final String event, final long atMs, final String text) {
        return new Report(text, Map.of())
                .with("EVENT", event)
                .with("TIME", Long.toString(atMs / 1_000))
                .with("TEXT", text);
    }

    Report with(final String name, final String value) {
        final TreeMap<String, String> more = new TreeMap<>(facts);
        more.put(PREFIX + name, Shown.text(value));
        return new Report(text, more);
    }

    /**
     * Tells that events were lost.
     *
     * @param count how many, at least
     * @param reason why, as a sentence without a full stop
     */
    public static Report ofMissed(final long count, final long atMs, final String reason) {
        return of("events-missed", atMs, count + (count == 1 ? " event was" : " events were") + " missed: " + reason)
                .with("COUNT", Long.toString(count))
                .with("REASON", reason);
    }
}
