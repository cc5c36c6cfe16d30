/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.daemon.process.DurationConverter;
import io.totemic.daemon.process.ShutdownSignal;
import io.totemic.supervision.core.RestartPolicy;
import io.totemic.supervision.core.SupervisionSettings;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs any command with what Corosync's SAM does for programs that link it. */
@Command(
        name = "supervise",
        mixinStandardHelpOptions = true,
        description = "Runs a command, restarts it when it fails or is unhealthy, and stops it while the node has no"
                + " quorum. To stop it, all its processes get SIGTERM, and SIGKILL after the grace time.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            " 0:ended by a signal, after the command was stopped",
            " 2:an option is wrong, or there is no such command",
            "15:the command failed and may not be restarted again, or was unhealthy and may not be restarted",
            "69:this is not Linux, or no temporary folder is writable",
            " *:that of the command, if it has ended and is not restarted"
        })
public final class SuperviseCommand implements Callable<Integer> {

    private static final Pattern NODE = Pattern.compile("([\\w.-]+|\\[[0-9A-Fa-f:.]+]):[0-9]{1,5}");

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(
            names = "--restart",
            paramLabel = "WHEN",
            defaultValue = "on-failure",
            description = "When the command is restarted after it has ended: always, on-failure or never; by default"
                    + " ${DEFAULT-VALUE}.")
    private RestartPolicy policy;

    @Option(
            names = "--max-restarts",
            paramLabel = "N",
            defaultValue = "5",
            description = "Give up instead of restarting it more often within the window, by default ${DEFAULT-VALUE}.")
    private int maxRestarts;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            defaultValue = "1m",
            converter = DurationConverter.class,
            description = "The time in which restarts are counted, by default ${DEFAULT-VALUE}.")
    private Duration window;

    @Option(
            names = "--back-off",
            paramLabel = "TIME",
            defaultValue = "1s",
            converter = DurationConverter.class,
            description =
                    "Wait before a restart, by default ${DEFAULT-VALUE}. Each restart within the window doubles it.")
    private Duration backOff;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description = "Time between SIGTERM and SIGKILL, by default ${DEFAULT-VALUE}; less if a quorum lease ends.")
    private Duration grace;

    @Option(
            names = "--heartbeat",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "The command is unhealthy if it writes nothing to the pipe $TOTEMIC_HEARTBEAT for this time.")
    private Duration heartbeat;

    @Option(
            names = "--probe",
            paramLabel = "SCRIPT",
            description = "The command is unhealthy if this script of sh fails.")
    private String probe;

    @Option(
            names = "--probe-interval",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = DurationConverter.class,
            description = "Time between probes, by default ${DEFAULT-VALUE}.")
    private Duration probeInterval;

    @Option(
            names = "--probe-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = DurationConverter.class,
            description = "A probe that takes longer has failed, by default ${DEFAULT-VALUE}.")
    private Duration probeTimeout;

    @Option(names = "--while-quorate", description = "Run the command only while the node is quorate.")
    private boolean isQuorumRequired;

    @Option(
            names = "--node",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:7626",
            description = "HTTP address of the node on this host, by default ${DEFAULT-VALUE}.")
    private String node;

    @Parameters(
            paramLabel = "COMMAND",
            arity = "1..*",
            description = "The command and its arguments, after --. Its standard input is empty.")
    private List<String> command;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Supervisor supervisor = new Supervisor(
                settings(),
                command,
                probe,
                isQuorumRequired ? new QuorumClient(node) : null,
                specification.commandLine().getErr());
        final ShutdownSignal signal = ShutdownSignal.watch(supervisor::stop);
        final int status = supervisor.run();
        signal.disarmOrAwaitEnd();
        return status;
    }

    private SupervisionSettings settings() {
        if (maxRestarts < 0) {
            throw refused("--max-restarts is " + maxRestarts + ", must be at least 0");
        }
        if (!NODE.matcher(node).matches()) {
            throw refused("--node is " + node + ", must be HOST:PORT");
        }
        if (!isFound(command.get(0))) {
            throw refused("the command is " + command.get(0) + ", must be a program on PATH or the path of one");
        }
        return new SupervisionSettings(
                "command",
                policy,
                maxRestarts,
                positiveNs("--window", window),
                positiveNs("--back-off", backOff),
                grace.toNanos(),
                heartbeat == null ? 0 : positiveNs("--heartbeat", heartbeat),
                probe == null ? 0 : positiveNs("--probe-interval", probeInterval),
                positiveNs("--probe-timeout", probeTimeout),
                isQuorumRequired);
    }

    private long positiveNs(final String option, final Duration time) {
        if (time.isZero()) {
            throw refused(option + " is 0, must be longer");
        }
        return time.toNanos();
    }

    private CommandLine.ParameterException refused(final String reason) {
        return new CommandLine.ParameterException(specification.commandLine(), reason);
    }

    private static boolean isFound(final String program) {
        if (program.contains("/")) {
            return isProgram(new File(program));
        }
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> isProgram(new File(directory, program)));
    }

    private static boolean isProgram(final File file) {
        return file.isFile() && file.canExecute();
    }
}
