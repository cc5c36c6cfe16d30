/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Shown;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The timeline of a run: what the test has done, what the nodes have decided, and what their code has printed. */
@InternalApi
public final class RunLog {

    /** What a line is about. */
    public enum Kind {
        FAULT,
        RING,
        HOLDER,
        /** Writes, jobs, events and terms. They are too many for a diagram. */
        DATA,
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

    /** Most runs pass, and nobody reads their lines. */
    private record Unwritten(long number, long atNs, String who, int node, Kind kind, Supplier<String> text) {
        Line written() {
            final String whole = text.get();
            final String cut =
                    whole.length() > LINE_LENGTH_MAX ? Shown.beginning(whole, LINE_LENGTH_MAX) + "..." : whole;
            final String oneLine = cut.replace("\n", "\\n").replace("\r", "\\r");
            // Stack traces have tabs.
            return new Line(number, atNs, who, node, kind, kind == Kind.OUTPUT ? oneLine : Shown.json(oneLine));
        }
    }

    /** Calls that the timeline lists among the faults, but that disturb nothing. */
    private static final Pattern HARMLESS = Pattern.compile("(start|heal|runToCall)\\(");

    /** Of each of the three sorts, only so many of the latest lines are kept. */
    private static final int LINES_MAX = 100_000;

    private static final int LINE_LENGTH_MAX = 500;

    private final LongSupplier nowNs;
    private final ArrayDeque<Unwritten> rare = new ArrayDeque<>();
    private final ArrayDeque<Unwritten> frequent = new ArrayDeque<>();
    private final ArrayDeque<Unwritten> data = new ArrayDeque<>();
    private boolean hasFault;
    private long added;
    private boolean isClosed;

    RunLog(final LongSupplier nowNs) {
        this.nowNs = nowNs;
    }

    /** Adds a line of this process, or of the test if {@code owner} is null. */
    public void add(final Owner owner, final Kind kind, final String text) {
        hasFault |= kind == Kind.FAULT && !HARMLESS.matcher(text).lookingAt();
        add(owner, kind, () -> text);
    }

    /** The text is made when the lines are read, so it must not depend on anything that changes. */
    void add(final Owner owner, final Kind kind, final Supplier<String> text) {
        add(owner == null ? "test" : owner.name(), owner == null ? 0 : owner.node(), kind, text);
    }

    void add(final String who, final int node, final Kind kind, final Supplier<String> text) {
        if (isClosed) {
            return;
        }
        final ArrayDeque<Unwritten> lines = switch (kind) {
            case FAULT, RING -> rare;
            case HOLDER, OUTPUT -> frequent;
            case DATA -> data;
        };
        if (lines.size() == LINES_MAX) {
            lines.removeFirst();
        }
        lines.add(new Unwritten(added++, nowNs.getAsLong(), who, node, kind, text));
    }

    /** Whether a fault has struck a node or client so far. */
    boolean hasFault() {
        return hasFault;
    }

    long nowNs() {
        return nowNs.getAsLong();
    }

    /** Ignores later lines. */
    public void close() {
        isClosed = true;
    }

    /** All lines that are kept, in their order. */
    public List<Line> lines() {
        return Stream.of(rare, frequent, data)
                .flatMap(ArrayDeque::stream)
                .sorted(Comparator.comparingLong(Unwritten::number))
                .map(Unwritten::written)
                .toList();
    }
}
