/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Processes that are started, disturbed or measured, and claims about them. Each scenario is a command: its parameters
 * are options.
 */
@Command(mixinStandardHelpOptions = true)
public abstract class Scenario implements Callable<Integer> {

    private Report report;

    /** What the report begins with. */
    protected abstract String title();

    /** Makes the claims. */
    protected abstract void run() throws Exception;

    /** What is printed. */
    protected final Report report() {
        return report;
    }

    @Override
    public final Integer call() throws Exception {
        report = new Report(title());
        run();
        return report.end();
    }
}
