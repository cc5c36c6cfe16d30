/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import io.totemic.daemon.examination.Finding;
import io.totemic.daemon.examination.Findings;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.Shown;
import java.io.PrintWriter;

/** Prints what {@code totemic doctor} finds, and counts it. */
final class Diagnosis implements Findings {
    private final PrintWriter out;
    private int obstacles;
    private int warnings;

    Diagnosis(final PrintWriter out) {
        this.out = out;
    }

    @Override
    public void add(final Finding finding) {
        final String verdict = switch (finding.weight()) {
            case FINE, NOTE -> "ok";
            case WARNING -> {
                warnings++;
                yield "WARNING";
            }
            case OBSTACLE, REFUSAL -> {
                obstacles++;
                yield "OBSTACLE";
            }
        };
        print(verdict, finding.topic(), finding.lines().getFirst());
        // Without a margin, because some are to be copied.
        finding.lines().stream().skip(1).forEach(line -> out.println(Shown.text(line)));
        if (!finding.remedy().isEmpty()) {
            print("", "", "remedy: " + finding.remedy());
        }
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
