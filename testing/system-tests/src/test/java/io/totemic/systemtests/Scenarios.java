/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.Scenario;
import java.util.List;
import picocli.CommandLine;

/** Runs scenarios by their command lines. */
final class Scenarios {

    private Scenarios() {}

    /** Throws, with the broken claims, unless all of them held. */
    static void run(final String command) throws Exception {
        ((Scenario) parse(command)).call();
    }

    /** The subcommand that this line names, with its options set. */
    static Object parse(final String command) {
        final List<CommandLine> parsed =
                SystemTests.commandLine().parseArgs(command.split(" ", -1)).asCommandLineList();
        return parsed.get(parsed.size() - 1).getCommand();
    }
}
