/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.budget.BudgetScenario;
import io.totemic.systemtests.clients.ClientsScenario;
import io.totemic.systemtests.clients.CrowdScenario;
import io.totemic.systemtests.clients.GreedyClientsScenario;
import io.totemic.systemtests.clients.SessionsScenario;
import io.totemic.systemtests.clients.StampedeScenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.http.HttpLoadScenario;
import io.totemic.systemtests.keepers.CatchUpScenario;
import io.totemic.systemtests.keepers.KeepersScenario;
import io.totemic.systemtests.member.CountingMemberCommand;
import io.totemic.systemtests.member.MapMemberCommand;
import io.totemic.systemtests.member.MemberCommand;
import io.totemic.systemtests.outages.OutageMemberCommand;
import io.totemic.systemtests.outages.OutagesScenario;
import io.totemic.systemtests.outages.SteadyScenario;
import io.totemic.systemtests.people.BackupScenario;
import io.totemic.systemtests.people.PeopleScenario;
import io.totemic.systemtests.people.StateUpgradeScenario;
import io.totemic.systemtests.queues.QueueWorkerCommand;
import io.totemic.systemtests.queues.QueuesScenario;
import io.totemic.systemtests.roles.RolesScenario;
import io.totemic.systemtests.shortages.ShortagesScenario;
import io.totemic.systemtests.sick.ClockStepScenario;
import io.totemic.systemtests.sick.DisksScenario;
import io.totemic.systemtests.sick.IdleLinksScenario;
import io.totemic.systemtests.sick.InterfacesScenario;
import io.totemic.systemtests.sick.LostGroupScenario;
import io.totemic.systemtests.sick.MulticastScenario;
import io.totemic.systemtests.sick.OneWayScenario;
import io.totemic.systemtests.sick.SpareLinkScenario;
import io.totemic.systemtests.sick.WrongLinkScenario;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** All scenarios, and the child processes that they start. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Checks and measures clusters of real processes on this host.",
        subcommands = {
            BackupScenario.class,
            BlackoutScenario.class,
            BudgetScenario.class,
            CatchUpScenario.class,
            ClientsScenario.class,
            SessionsScenario.class,
            CrowdScenario.class,
            StampedeScenario.class,
            ClockStepScenario.class,
            DisksScenario.class,
            DnsScenario.class,
            FirstMessageScenario.class,
            FloodScenario.class,
            FullHeapScenario.class,
            GreedyClientsScenario.class,
            GroupsScenario.class,
            HostileScenario.class,
            HttpLoadScenario.class,
            IdleLinksScenario.class,
            IdleScenario.class,
            InterfacesScenario.class,
            KeepersScenario.class,
            KillsScenario.class,
            LinksScenario.class,
            LossScenario.class,
            LostGroupScenario.class,
            MapFaultsScenario.class,
            MulticastScenario.class,
            NetworksScenario.class,
            OneWayScenario.class,
            OutagesScenario.class,
            PauseScenario.class,
            PeopleScenario.class,
            QueuesScenario.class,
            QuorumScenario.class,
            RekeyingScenario.class,
            ReloadScenario.class,
            RestartScenario.class,
            RolesScenario.class,
            RollingScenario.class,
            ShortagesScenario.class,
            SoakScenario.class,
            SpareLinkScenario.class,
            StallScenario.class,
            StateUpgradeScenario.class,
            SteadyScenario.class,
            SubscriberScenario.class,
            TakeoverScenario.class,
            TooOldScenario.class,
            UpgradeScenario.class,
            WrongLinkScenario.class,
            MemberCommand.class,
            MapMemberCommand.class,
            OutageMemberCommand.class,
            QueueWorkerCommand.class,
            CountingMemberCommand.class
        })
public final class SystemTests implements Runnable {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    private SystemTests() {}

    /** Knows all commands of this module. */
    public static CommandLine commandLine() {
        return new CommandLine(new SystemTests());
    }

    /** Runs a command and ends the process: with 0 if every claim held, else with 1. */
    public static void main(final String[] arguments) {
        System.exit(execute(commandLine(), arguments));
    }

    /** Runs a command, and prints why it failed if it did. */
    public static int execute(final CommandLine commands, final String... arguments) {
        return commands.setExecutionExceptionHandler((failure, failed, parsed) -> {
                    failed.getErr().println("bench: " + failure.getMessage());
                    if (!(failure instanceof ScenarioFailure)) {
                        failure.printStackTrace(failed.getErr());
                    }
                    return 1;
                })
                .execute(arguments);
    }

    @Override
    public void run() {
        specification.commandLine().usage(System.out);
    }
}
