/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import io.totemic.daemon.CommandProvider;
import io.totemic.daemon.Daemon;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;

/** The commands of the simulator and its checkers. */
public final class SimulationCommands implements CommandProvider {
    private static final Map<String, Supplier<Callable<Integer>>> COMMANDS = Map.of(
            "simulate",
            SimulateCommand::new,
            "histories",
            HistoriesCommand::new,
            "explore",
            ExploreCommand::new,
            "mutants",
            MutantsCommand::new,
            "check-trace",
            CheckTraceCommand::new);

    static CommandLine commandLine(final String name) {
        return Daemon.withFailures(new CommandLine(COMMANDS.get(name).get()).setCommandName("totemic " + name));
    }

    @Override
    public Set<String> names() {
        return COMMANDS.keySet();
    }

    @Override
    public int run(final String name, final String... arguments) {
        return commandLine(name).execute(arguments);
    }
}
