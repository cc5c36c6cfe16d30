/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.simulation.user.RunLog;
import java.util.List;

/** Finds where the timelines of two runs of one seed part. */
final class RunDifference {

    private RunDifference() {}

    /** Lines for a message, each with a line feed; none if the timelines are the same. */
    static String inTimelines(final List<RunLog.Line> first, final List<RunLog.Line> second) {
        final String ofAll = firstDifference(first, second);
        // What is printed may differ harmlessly, and must not hide the call that differs.
        final String ofEvents = firstDifference(events(first), events(second));
        return (ofAll.isEmpty() ? "" : "The first line of the timeline that differs:\n" + ofAll)
                + (ofEvents.isEmpty() || ofEvents.equals(ofAll) ? "" : "The first that is no output:\n" + ofEvents);
    }

    private static List<RunLog.Line> events(final List<RunLog.Line> lines) {
        return lines.stream().filter(line -> line.kind() != RunLog.Kind.OUTPUT).toList();
    }

    private static String firstDifference(final List<RunLog.Line> first, final List<RunLog.Line> second) {
        for (int at = 0; at < Math.max(first.size(), second.size()); at++) {
            if (!textOf(first, at).equals(textOf(second, at))) {
                return "  in the first run:  " + textOf(first, at) + "\n  in the second run: " + textOf(second, at)
                        + "\n";
            }
        }
        return "";
    }

    private static String textOf(final List<RunLog.Line> lines, final int at) {
        return at < lines.size() ? lines.get(at).toString().strip() : "none, since the run was over";
    }
}
