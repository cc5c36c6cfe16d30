/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What a scenario prints, and which of its claims did not hold. */
public final class Report {

    private final long startNs = System.nanoTime();
    private final List<String> broken = new ArrayList<>();

    /** Begins with what the figures depend on. */
    public Report(final String title) {
        System.out.println(title);
        System.out.printf(
                Locale.ROOT,
                "%s, %d cores, Java %s, load %s before the start%n%n",
                LocalDateTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MINUTES),
                Runtime.getRuntime().availableProcessors(),
                Runtime.version().feature(),
                ProcessFigures.load());
    }

    /** A line with the time since the start. */
    public void say(final String format, final Object... arguments) {
        final double seconds = (System.nanoTime() - startNs) / 1e9;
        System.out.println(
                String.format(Locale.ROOT, "%7.2f s  ", seconds) + String.format(Locale.ROOT, format, arguments));
        System.out.flush();
    }

    /** A line of a table. */
    public void row(final String format, final Object... arguments) {
        System.out.println("    " + String.format(Locale.ROOT, format, arguments));
        System.out.flush();
    }

    /** Prints a measurement. It depends on the speed of the host, so it has no part in the verdict. */
    public void figure(final String format, final Object... arguments) {
        say("figure  " + format, arguments);
    }

    /**
     * Prints a check, and whether it held. A check finds a wrong result, a lost member or a hang. Its deadlines follow
     * from the configuration, and it compares speed only with a peer or a baseline of the same run.
     */
    public void claim(final boolean holds, final String format, final Object... arguments) {
        say((holds ? "ok      " : "BROKEN  ") + format, arguments);
        if (!holds) {
            broken.add(String.format(Locale.ROOT, format, arguments));
        }
    }

    /**
     * Prints that every claim held.
     *
     * @return the exit status for that
     * @throws ScenarioFailure with the claims that did not hold
     */
    public int end() {
        if (!broken.isEmpty()) {
            throw new ScenarioFailure(broken.size() + " claims did not hold:\n    " + String.join("\n    ", broken));
        }
        System.out.println("\nevery claim held");
        return 0;
    }
}
