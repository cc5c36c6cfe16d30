/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.daemon.notify.core.NodeEvents;
import io.totemic.daemon.notify.core.Report;
import io.totemic.daemon.notify.core.Reporter;
import io.totemic.daemon.process.DurationConverter;
import io.totemic.daemon.process.JavaProcess;
import io.totemic.daemon.process.ShutdownSignal;
import io.totemic.ipc.linux.SystemLog;
import io.totemic.management.status.NodeQuestion;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Reports the events of a node, with the options of corosync-notifyd. */
@Command(
        name = "notifyd",
        mixinStandardHelpOptions = true,
        description = "Report nodes that join or leave, changes of quorum, links and connected programs.",
        sortOptions = false,
        exitCodeOnInvalidInput = 1,
        exitCodeOnUsageHelp = 1,
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:ended by a signal", "1:an option is wrong, or the node does not answer or has ended"})
public final class NotifydCommand implements Callable<Integer> {

    private static final long INTERVAL_MS = 500;
    private static final int DAEMON = 3;
    private static final int NOTICE = 5;
    private static final String NO_SNMP =
            "SNMP traps are not supported: run a program such as snmptrap with --exec, see"
                    + " /usr/share/doc/totemic/docs/operate/monitoring.md";

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(names = "-f", description = "Stay in the foreground.")
    private boolean isInForeground;

    @Option(names = "-l", description = "Write all events to syslog.")
    private boolean isLogging;

    @Option(names = "-o", description = "Print all events; implies -l and requires -f.")
    private boolean isPrinting;

    @Option(names = "-n", description = "Use the addresses of nodes, not their names.")
    private boolean isNumeric;

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            description = "Run this command of sh for each event, with the facts in environment variables TOTEMIC_*.")
    private String command;

    @Option(
            names = "--exec-timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = DurationConverter.class,
            description = "Kill a command that runs longer, by default ${DEFAULT-VALUE}.")
    private Duration commandLimit;

    @Option(
            names = "--node",
            paramLabel = "HOST:PORT",
            defaultValue = NodeQuestion.DEFAULT_NODE,
            description = "HTTP address of the node on this host, by default ${DEFAULT-VALUE}.")
    private String node;

    @Option(names = "-s", description = "Not supported: SNMP traps; use --exec.")
    private boolean isSnmp;

    @Option(names = "-m", paramLabel = "ADDRESS", description = "Not supported: the receiver of SNMP traps.")
    private String snmpManager;

    @Option(names = "-c", paramLabel = "COMMUNITY", description = "Not supported: the community of SNMP traps.")
    private String snmpCommunity;

    @Option(names = "-d", description = "Not supported: D-Bus signals; use --exec.")
    private boolean isDbus;

    private CommandQueue commands;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final PrintWriter errors = specification.commandLine().getErr();
        final String mistake = mistake();
        if (mistake != null) {
            errors.println("notifyd: " + mistake);
            return 1;
        }
        final EventFeed feed = new EventFeed(node);
        final JsonNode status;
        try {
            status = feed.begin();
        } catch (final IOException unreachable) {
            errors.println("notifyd: no node answers at " + node + ": " + unreachable.getMessage());
            return 1;
        }
        if (!isInForeground) {
            startInBackground();
            return 0;
        }
        return report(feed, status);
    }

    /** What is wrong with the options; null if they are right. */
    private String mistake() {
        if (isSnmp || snmpManager != null || snmpCommunity != null) {
            return NO_SNMP;
        }
        if (isDbus) {
            return "D-Bus signals are not supported: run a program such as dbus-send with --exec";
        }
        if (isPrinting && !isInForeground) {
            return "-o prints events and requires -f";
        }
        if (!isLogging && !isPrinting && command == null) {
            return "nothing would be reported: use -l, -o or --exec; see notifyd -h";
        }
        if (commandLimit.isZero()) {
            return "--exec-timeout is 0, must be longer";
        }
        return NodeQuestion.isAddress(node) ? null : "--node is " + node + ", must be HOST:PORT";
    }

    /** Starts the same command again, in the foreground of a session of its own. */
    private void startInBackground() throws IOException {
        final List<String> arguments = new ArrayList<>(List.of("notifyd", "-f"));
        if (isLogging) {
            arguments.add("-l");
        }
        if (isNumeric) {
            arguments.add("-n");
        }
        if (command != null) {
            arguments.addAll(List.of("--exec", command, "--exec-timeout", commandLimit.toMillis() + "ms"));
        }
        arguments.addAll(List.of("--node", node));
        final List<String> line = new ArrayList<>(List.of("setsid"));
        line.addAll(JavaProcess.command(arguments));
        new ProcessBuilder(line)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private int report(final EventFeed feed, final JsonNode status) throws InterruptedException {
        if (isLogging || isPrinting) {
            SystemLog.open("notifyd");
        }
        if (command != null) {
            commands = CommandQueue.start(command, commandLimit, CommandQueue.WAITING_MAX, this::log);
        }
        final ShutdownSignal signal = ShutdownSignal.watch(() -> {
            final long left = commands == null ? 0 : commands.abandon();
            if (left > 0) {
                log("ended by a signal; the command was not run for the last " + left + " events");
            }
            return 0;
        });
        ShutdownSignal.endLikeCorosync(this::log);
        final Reporter reporter = new Reporter(EventFeed.names(status, isNumeric));
        if (status.at("/quorum/state").asText().equals("quorate")) {
            tell(reporter.onQuorate(
                    status.path("atMs").asLong(),
                    status.at("/quorum/explanation").asText()));
        }
        try {
            follow(feed, reporter);
        } catch (final NodeEnded ended) {
            log(ended.getMessage() + ", and so does notifyd");
        }
        if (commands != null) {
            commands.finish();
        }
        signal.disarmOrAwaitEnd();
        return 1;
    }

    private void follow(final EventFeed feed, final Reporter reporter) throws NodeEnded, InterruptedException {
        boolean isSilent = false;
        while (true) {
            Thread.sleep(INTERVAL_MS);
            try {
                final NodeEvents news = feed.next();
                tell(reporter.on(news));
                isSilent = false;
            } catch (final IOException silence) {
                if (!isSilent) {
                    log("the node does not answer, still trying: " + silence.getMessage());
                }
                isSilent = true;
            }
        }
    }

    private void tell(final List<Report> reports) {
        for (final Report report : reports) {
            log(report.text());
            if (commands != null) {
                commands.add(report, System.currentTimeMillis());
            }
        }
    }

    private void log(final String line) {
        if (isPrinting) {
            final PrintWriter out = specification.commandLine().getOut();
            out.println("[notice] " + line);
            out.flush();
        }
        if (isLogging || isPrinting) {
            SystemLog.write(DAEMON, NOTICE, line);
        } else {
            specification.commandLine().getErr().println("notifyd: " + line);
        }
    }
}
