/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.benchmarks.clients.CompareClientsCommand;
import io.totemic.benchmarks.compare.CompareCommand;
import io.totemic.benchmarks.compare.CompareCongestionCommand;
import io.totemic.benchmarks.compare.CompareLinksCommand;
import io.totemic.benchmarks.compare.CompareManyCommand;
import io.totemic.benchmarks.compare.LatencyCommand;
import io.totemic.benchmarks.compare.member.JGroupsMemberCommand;
import io.totemic.benchmarks.compare.member.TotemicMemberCommand;
import io.totemic.benchmarks.everyday.EverydayCommand;
import io.totemic.benchmarks.maps.CompareMapsCommand;
import io.totemic.benchmarks.maps.MapRestartCommand;
import io.totemic.benchmarks.maps.RaftMapCommand;
import io.totemic.benchmarks.maps.TotemicMapCommand;
import io.totemic.benchmarks.micro.CipherCommand;
import io.totemic.benchmarks.micro.MicroCommand;
import io.totemic.benchmarks.states.ManyStatesCommand;
import io.totemic.benchmarks.transfers.CompareTransfersCommand;
import io.totemic.benchmarks.vqsim.VqsimCommand;
import io.totemic.benchmarks.ways.WaysCommand;
import io.totemic.daemon.CommandProvider;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.systemtests.SystemTests;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;

/** Main class of {@code totemic bench}: all benchmarks, and the scenarios of the module system-tests. */
public final class Bench implements CommandProvider {

    @Override
    public Set<String> names() {
        return Set.of("bench");
    }

    @Override
    public int run(final String name, final String... arguments) {
        main(arguments);
        return ExitStatus.OK;
    }

    /** Runs a command and ends the process: with 0 if every claim held, else with 1. */
    public static void main(final String[] arguments) {
        final CommandLine commands = SystemTests.commandLine();
        List.of(
                        new AllCommand(),
                        new CompareCommand(),
                        new CompareClientsCommand(),
                        new CompareLinksCommand(),
                        new CompareCongestionCommand(),
                        new CompareManyCommand(),
                        new CompareMapsCommand(),
                        new CompareTransfersCommand(),
                        new EverydayCommand(),
                        new FailoverCommand(),
                        new FootprintCommand(),
                        new FormationCommand(),
                        new LatencyCommand(),
                        new LocksCommand(),
                        new ManyStatesCommand(),
                        new MapCommand(),
                        new MapRestartCommand(),
                        new MessagingCommand(),
                        new MicroCommand(),
                        new CipherCommand(),
                        new PagesCommand(),
                        new RotationCommand(),
                        new ScaleCommand(),
                        new ThroughputCommand(),
                        new TtlCommand(),
                        new VqsimCommand(),
                        new WaitersCommand(),
                        new WatchersCommand(),
                        new WaysCommand(),
                        new TotemicMapCommand(),
                        new RaftMapCommand(),
                        new TotemicMemberCommand(),
                        new JGroupsMemberCommand())
                .forEach(commands::addSubcommand);
        System.exit(SystemTests.execute(commands, arguments));
    }
}
