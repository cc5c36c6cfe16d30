/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.daemon.setup.HostFolder;
import io.totemic.management.ManagementSettings;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs one node in the foreground, until a signal stops it or it fails. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        description = "Run one node in the foreground; SIGINT and SIGTERM make it leave the ring.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            " 0:shut down by a signal",
            " 3:the heap is full",
            " 7:the log file or the trace cannot be written",
            " 8:the configuration is invalid or the memory too small, nothing was started",
            "15:the node cannot start, for instance because a port is taken, or cannot go on",
            "16:the state directory cannot be used",
            "255:killed by an operator with corosync-cfgtool"
        })
public final class NodeCommand implements Callable<Integer> {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(
            names = {"--config", "-c"},
            paramLabel = "FILE",
            description = "Configuration file in the format of corosync.conf.")
    private Path configFile;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "Folder of this host from totemic setup. Its files stand in for options that are not given.")
    private Path folder;

    @Option(
            names = "--node-id",
            paramLabel = "N",
            description = "Id of this node in the nodelist; by default, the one with an address of this host.")
    private Long nodeId;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            defaultValue = NodeStart.DEFAULT_HTTP,
            description = "Address of the HTTP server; ${DEFAULT-VALUE} by default.")
    private String http;

    @CommandLine.Mixin
    private AccessOptions access;

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Append a trace of this node to the file, for totemic check-trace.")
    private Path traceFile;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "Run as a service of this host: take this process name, and lock the memory.")
    private String service;

    @Option(
            names = "--check",
            description = "Check the configuration and this host as a start does, and start nothing.")
    private boolean isCheck;

    @Override
    public Integer call() throws InterruptedException {
        if (isCheck) {
            final CommandLine commandLine = specification.commandLine();
            return new NodeCheck(start()).run(commandLine.getOut(), commandLine.getErr());
        }
        return start().run();
    }

    /** The settings from the command line. */
    NodeStart start() {
        if (configFile == null && folder == null) {
            throw new CommandLine.ParameterException(
                    specification.commandLine(), "Missing required option: '--config=FILE' or '--folder=DIR'");
        }
        final ManagementSettings httpSettings;
        try {
            if (folder != null) {
                access.completeFrom(new HostFolder(folder));
            }
            httpSettings = ManagementSettings.parse(http).withAccess(access.settings());
        } catch (final IllegalArgumentException mistake) {
            throw new CommandLine.ParameterException(specification.commandLine(), mistake.getMessage());
        }
        return new NodeStart(
                configFile == null ? new HostFolder(folder).config() : configFile,
                nodeId,
                httpSettings,
                traceFile,
                service);
    }
}
