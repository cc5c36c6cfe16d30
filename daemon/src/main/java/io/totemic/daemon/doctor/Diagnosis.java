/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.Shown;
import java.io.PrintWriter;
import java.util.List;

/** Prints what {@code totemic doctor} finds, and counts it. */
final class Diagnosis {
    private final PrintWriter out;
    private int obstacles;
    private int warnings;

    Diagnosis(final PrintWriter out) {
        this.out = out;
    }

    void fine(final String topic, final String finding) {
        print("ok", topic, finding);
    }

    /** The node would run, but not as its operator may expect. */
    void warning(final String topic, final String finding, final String remedy) {
        warnings++;
        print("WARNING", topic, finding);
        print("", "", "remedy: " + remedy);
    }

    /** The node would not run, or the switch would interrupt services. */
    void obstacle(final String topic, final String finding, final String remedy) {
        obstacles++;
        print("OBSTACLE", topic, finding);
        print("", "", "remedy: " + remedy);
    }

    /** Prints lines that are to be copied, so without a margin. */
    void quote(final List<String> lines) {
        lines.forEach(line -> out.println(Shown.text(line)));
    }

    private void print(final String verdict, final String topic, final String text) {
        out.printf("%-9s %-10s %s%n", verdict, topic, Shown.text(text));
    }

    /** Prints the sum. Returns the exit status. */
    int conclude() {
        out.printf("%nObstacles: %d, warnings: %d%n", obstacles, warnings);
        out.flush();
        return obstacles == 0 ? ExitStatus.OK : ExitStatus.FAILED;
    }
}
