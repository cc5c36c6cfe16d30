/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/** The timeline of a run: what the test has done, what the nodes have decided, and what their code has printed. */
@InternalApi
public final class RunLog {

    /** What a line is about. */
    public enum Kind {
        FAULT,
        RING,
        HOLDER,
        OUTPUT
    }

    /** One line. {@code who} is a process or the test, and {@code node} is 0 unless that is a node. */
    public record Line(long number, long atNs, String who, int node, Kind kind, String text) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%9.4f s  %-9s %s%s", atNs / 1e9, who, kind == Kind.OUTPUT ? "| " : "", text);
        }
    }

    /** Of holders and output, only so many of the latest lines are kept. */
    private static final int LINES_MAX = 100_000;

    private static final int LINE_LENGTH_MAX = 500;

    private final LongSupplier nowNs;
    private final ArrayDeque<Line> rare = new ArrayDeque<>();
    private final ArrayDeque<Line> frequent = new ArrayDeque<>();
    private long added;
    private boolean isClosed;

    RunLog(final LongSupplier nowNs) {
        this.nowNs = nowNs;
    }

    /** Adds a line of this process, or of the test if {@code owner} is null. */
    public void add(final Owner owner, final Kind kind, final String text) {
        add(owner == null ? "test" : owner.name(), owner == null ? 0 : owner.node(), kind, text);
    }

    void add(final String who, final int node, final Kind kind, final String text) {
        if (isClosed) {
            return;
        }
        final ArrayDeque<Line> lines = kind == Kind.FAULT || kind == Kind.RING ? rare : frequent;
        if (lines.size() == LINES_MAX) {
            lines.removeFirst();
        }
        final String cut = text.length() > LINE_LENGTH_MAX ? text.substring(0, LINE_LENGTH_MAX) + "..." : text;
        lines.add(new Line(added++, nowNs.getAsLong(), who, node, kind, cut));
    }

    /** Ignores later lines. */
    public void close() {
        isClosed = true;
    }

    /** All lines that are kept, in their order. */
    public List<Line> lines() {
        final List<Line> all = new ArrayList<>(rare);
        all.addAll(frequent);
        all.sort(Comparator.comparingLong(Line::number));
        return all;
    }
}
