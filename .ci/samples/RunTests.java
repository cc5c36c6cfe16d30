/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package samples;

import io.totemic.simulation.kit.Seeds;
import java.io.PrintWriter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the given test classes. A class fails unless it has a test, and all its tests run and pass. */
public final class RunTests {
    private static final int TRACE_LINES = 12;

    public static void main(String[] classes) {
        var launcher = LauncherFactory.create();
        int status = 0;
        for (String name : classes) {
            var listener = new OneSeed();
            launcher.execute(
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(name))
                            .build(),
                    listener);
            var summary = listener.getSummary();
            boolean hasPassed = summary.getTotalFailureCount() == 0
                    && summary.getTestsFoundCount() > 0
                    && summary.getTestsSucceededCount() == summary.getTestsFoundCount();
            summary.printFailuresTo(new PrintWriter(System.out), TRACE_LINES);
            System.out.printf(
                    "%n== %s %s after %d ms%n",
                    name, hasPassed ? "passed" : "FAILED", summary.getTimeFinished() - summary.getTimeStarted());
            status |= hasPassed ? 0 : 1;
        }
        System.exit(status);
    }

    /** One seed shows a changed behaviour. Only the example that searches its seeds for a bug needs them all. */
    private static final class OneSeed extends SummaryGeneratingListener {
        @Override
        public void executionStarted(TestIdentifier test) {
            super.executionStarted(test);
            if (test.getUniqueId().contains("shouldFindThePlantedBug")) {
                System.clearProperty(Seeds.PROPERTY);
            } else {
                System.setProperty(Seeds.PROPERTY, "1");
            }
        }
    }
}
