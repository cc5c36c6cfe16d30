/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import io.totemic.ipc.tool.ToolClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs a tool with the arguments of Corosync's tool. The launcher starts it directly, which is faster. */
abstract class ToolCommand implements Callable<Integer> {

    /** Runs {@code corosync-quorumtool}. */
    @Command(name = "quorumtool", description = "Show or change votes; see totemic quorumtool -h.")
    static final class Quorumtool extends ToolCommand {}

    /** Runs {@code corosync-cfgtool}. */
    @Command(name = "cfgtool", description = "Show connections, or stop a node; see totemic cfgtool -h.")
    static final class Cfgtool extends ToolCommand {}

    /** Runs {@code corosync-cmapctl}. */
    @Command(name = "cmapctl", description = "Show, set or track keys; see totemic cmapctl -h.")
    static final class Cmapctl extends ToolCommand {}

    /** Runs {@code corosync-cpgtool}. */
    @Command(name = "cpgtool", description = "Show process groups; see totemic cpgtool -h.")
    static final class Cpgtool extends ToolCommand {}

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Parameters(arity = "0..*", paramLabel = "ARGUMENT", description = "Passed on unchanged.")
    private List<String> arguments = List.of();

    @Override
    public Integer call() throws IOException {
        return ToolClient.run(specification.name(), arguments);
    }
}
