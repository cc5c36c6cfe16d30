/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import io.totemic.daemon.demo.DemoCommand;
import io.totemic.daemon.demo.DemoNodeCommand;
import io.totemic.daemon.doctor.DoctorCommand;
import io.totemic.daemon.keys.KeygenCommand;
import io.totemic.daemon.keys.RekeyCommand;
import io.totemic.daemon.node.NodeCommand;
import io.totemic.daemon.node.NodeStart;
import io.totemic.daemon.node.ShellWarmUpCommand;
import io.totemic.daemon.node.WarmUpCommand;
import io.totemic.daemon.notify.NotifydCommand;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.JavaProcess;
import io.totemic.daemon.recorder.BlackboxCommand;
import io.totemic.daemon.setup.RenewCommand;
import io.totemic.daemon.setup.SetupCommand;
import io.totemic.daemon.shell.LockCommand;
import io.totemic.daemon.shell.ShellCommands;
import io.totemic.daemon.state.DataCommand;
import io.totemic.daemon.state.StateCommand;
import io.totemic.daemon.supervise.SuperviseCommand;
import io.totemic.node.ThisBuild;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;

/** The main class: runs the command that the arguments name. */
@Command(
        name = "totemic",
        mixinStandardHelpOptions = true,
        versionProvider = Daemon.Version.class,
        description = "Corosync for the JVM: total order, membership, quorum and process groups.",
        footer = {
            "%nMore commands, each with its own --help:",
            "  simulate, histories   Run clusters in virtual time under faults.",
            "  explore               Run fresh seeds of all kinds of simulation for a given time.",
            "  check-trace           Check the traces of real nodes.",
            "  example, bench, mutants, tla, fuzz   Need the source tree."
        })
public final class Daemon implements Runnable {

    /** Lists the other commands. */
    private static final String HELP = "help";

    /** In the order of the usage text. */
    private static final List<String> COMMANDS = List.of(
            "node",
            "status",
            "state",
            "data",
            "lock",
            "setup",
            "renew",
            "keygen",
            "rekey",
            "supervise",
            "quorumtool",
            "cfgtool",
            "cmapctl",
            "cpgtool",
            "notifyd",
            "blackbox",
            "doctor",
            "demo",
            "demo-node",
            "warm-up",
            "warm-up-shell",
            HELP);

    /** All arguments of these commands, including options, are passed to another module. */
    private static final Set<String> FOR_ANOTHER_MODULE =
            Set.of("status", "quorumtool", "cfgtool", "cmapctl", "cpgtool");

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    private Daemon() {}

    /**
     * A switch instead of a table of constructors: linking all of them would take longer at each start than
     * linking the command itself.
     */
    private static Object command(final String name) {
        return switch (name) {
            case "node" -> new NodeCommand();
            case "status" -> new StatusCommand();
            case "state" -> new StateCommand();
            case "data" -> new DataCommand();
            case "lock" -> new LockCommand();
            case "setup" -> new SetupCommand();
            case "renew" -> new RenewCommand();
            case "keygen" -> new KeygenCommand();
            case "rekey" -> new RekeyCommand();
            case "supervise" -> new SuperviseCommand();
            case "quorumtool" -> new ToolCommand.Quorumtool();
            case "cfgtool" -> new ToolCommand.Cfgtool();
            case "cmapctl" -> new ToolCommand.Cmapctl();
            case "cpgtool" -> new ToolCommand.Cpgtool();
            case "notifyd" -> new NotifydCommand();
            case "blackbox" -> new BlackboxCommand();
            case "doctor" -> new DoctorCommand();
            case "demo" -> new DemoCommand();
            case "demo-node" -> new DemoNodeCommand();

            case "warm-up" -> new WarmUpCommand();
            case "warm-up-shell" -> new ShellWarmUpCommand();
            case HELP -> new HelpCommand();
            default -> throw new IllegalArgumentException("there is no command " + name);
        };
    }

    /** Runs the command and ends the process with its status. */
    public static void main(final String[] arguments) {
        JavaProcess.obeyNegativeTtl();
        try {
            System.exit(statusOf(arguments));
        } catch (final Error ofJvm) {
            try {
                ofJvm.printStackTrace();
            } finally {
                // Other threads would keep the process alive, although nothing in it works any longer.
                Runtime.getRuntime().halt(ExitStatus.FATAL);
            }
        }
    }

    private static int statusOf(final String[] arguments) {
        final Optional<CommandLine> ofScripts = ShellCommands.of(arguments);
        if (ofScripts.isPresent()) {
            return withFailures(ofScripts.get()).execute(arguments);
        }
        final NodeStart start = arguments.length == 0 ? null : NodeStart.ofPlain(arguments);
        if (start != null) {
            return statusOf(start);
        }
        if (arguments.length > 0 && !COMMANDS.contains(arguments[0])) {
            for (final CommandProvider provider : ServiceLoader.load(CommandProvider.class)) {
                if (provider.names().contains(arguments[0])) {
                    return provider.run(arguments[0], Arrays.copyOfRange(arguments, 1, arguments.length));
                }
            }
        }
        final CommandLine commandLine = arguments.length == 0 ? commandLine() : commandLine(arguments[0]);
        return commandLine.execute(arguments);
    }

    private static int statusOf(final NodeStart start) {
        try {
            return start.run();
        } catch (final Exception failure) {
            return fatal(failure, new PrintWriter(System.err, true, Charset.defaultCharset()));
        }
    }

    private static int fatal(final Exception failure, final PrintWriter to) {
        to.println("totemic: " + failure);
        failure.printStackTrace(to);
        return ExitStatus.FATAL;
    }

    /** A command line with all commands. */
    public static CommandLine commandLine() {
        final CommandLine commandLine = new CommandLine(new Daemon());
        for (final String name : COMMANDS) {
            add(commandLine, name);
        }
        return withFailures(commandLine);
    }

    /**
     * A command line with only this command, or with all if there is none of that name. The start of a node thus loads
     * no class of the other commands.
     */
    public static CommandLine commandLine(final String name) {
        if (!COMMANDS.contains(name) || name.equals(HELP)) {
            return commandLine();
        }
        final CommandLine commandLine = new CommandLine(new Daemon());
        add(commandLine, name);
        // A file must not replace @file in a key, a value or the arguments of another command.
        return withFailures(commandLine)
                .setExpandAtFiles(!List.of("supervise", "lock", "data").contains(name));
    }

    private static void add(final CommandLine commandLine, final String name) {
        commandLine.addSubcommand(name, command(name));
        if (FOR_ANOTHER_MODULE.contains(name)) {
            commandLine.getSubcommands().get(name).setUnmatchedOptionsArePositionalParams(true);
        }
    }

    /** Makes an exception of a command end the process with {@link ExitStatus#FATAL}. */
    public static CommandLine withFailures(final CommandLine commandLine) {
        return commandLine.setExecutionExceptionHandler((failure, failed, parsed) -> fatal(failure, failed.getErr()));
    }

    @Override
    public void run() {
        specification.commandLine().usage(System.out);
    }

    /** Provides the version to picocli. */
    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {"totemic " + ThisBuild.text()};
        }
    }
}
