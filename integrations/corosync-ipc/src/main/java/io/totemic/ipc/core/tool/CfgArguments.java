/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import java.util.List;

/** Parses the command line of {@code corosync-cfgtool}. */
final class CfgArguments {

    private static final String LETTERS = "i:snbrRLk:a:hH";
    private static final char FORCE = 'f';
    private static final char JSON = 'j';
    private static final List<Options.LongName> LONG_NAMES = List.of(
            new Options.LongName("if", 'i'),
            new Options.LongName("status", 's'),
            new Options.LongName("nodes", 'n'),
            new Options.LongName("brief", 'b'),
            new Options.LongName("reload", 'R'),
            new Options.LongName("reopen", 'L'),
            new Options.LongName("kill", 'k'),
            new Options.LongName("address", 'a'),
            new Options.LongName("shutdown", 'H'),
            new Options.LongName("force", FORCE),
            new Options.LongName("json", JSON));

    private static final String USAGE = """
            corosync-cfgtool [[-i <interface ip>] [-b] -s] [-R] [-L] [-k nodeid] [-a nodeid] [-h] [-H]

            A tool for displaying and configuring active parameters within corosync.
            options:
            \t-i\tFinds only information about the specified interface IP address or link id when used with -s..
            \t-s\tDisplays the status of the current links on this node.
            \t-n\tDisplays the status of the connected nodes and their links.
            \t-b\tDisplays the brief status of the current links on this node when used with -s.
            \t-R\tTell all instances of corosync in this cluster to reload corosync.conf.
            \t-L\tTell corosync to reopen all logging files.
            \t-k\tKill a node identified by node id.
            \t-a\tDisplay the IP address(es) of a node
            \t-h\tPrint basic usage.
            \t-H\tShutdown corosync cleanly on this node.
            \t\t--force will shut down corosync regardless of daemon vetos
            \t\t--json generates JSON when used with -s, -n or -a
            """;

    private char action = 'h';
    private int nodeId;
    private boolean isBrief;
    private boolean isForced;
    private boolean isJson;

    CfgRequest parse(final List<String> arguments) {
        for (final Options.Option option : Options.parse(CfgRequest.TOOL, LETTERS, LONG_NAMES, arguments)) {
            final String mistake = take(option);
            if (!mistake.isEmpty()) {
                return new CfgRequest.Answered(ToolAnswer.failed(mistake));
            }
        }
        return switch (action) {
            case 's' -> new CfgRequest.ShowLinks(isBrief, isJson);
            case 'n' -> new CfgRequest.ShowNodes(isJson);
            case 'a' -> new CfgRequest.ShowAddress(nodeId, isJson);
            case 'R' -> new CfgRequest.Reload();
            case 'L' -> new CfgRequest.ReopenLogs();
            case 'k' -> new CfgRequest.Kill(nodeId);
            case 'H' -> new CfgRequest.ShutDown(isForced);
            default -> new CfgRequest.Answered(ToolAnswer.of(USAGE));
        };
    }

    /** Applies an option. Returns what is wrong with it; empty if nothing is. */
    private String take(final Options.Option option) {
        switch (option.letter()) {
            case 's', 'n', 'R', 'L', 'H' -> action = option.letter();
            case 'k', 'a' -> {
                action = option.letter();
                final long unsigned = Numbers.within(option.value(), 1, NodeId.MAX);
                if (unsigned < 0) {
                    return "The nodeid was not valid, try a positive number\n";
                }
                nodeId = (int) unsigned;
            }
            case 'b' -> isBrief = true;
            case FORCE -> isForced = true;
            case JSON -> isJson = true;
            case Options.INVALID -> {
                return option.value();
            }
            default -> {
                // Corosync also ignores the interface, and -h beside an action.
            }
        }
        return "";
    }
}
