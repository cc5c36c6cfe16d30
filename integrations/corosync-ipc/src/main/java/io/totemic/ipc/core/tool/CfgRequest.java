/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.List;

/** What a call of {@code corosync-cfgtool} requests. Source: corosync-cfgtool(8). */
public sealed interface CfgRequest {

    /** Nothing that concerns a node: the help, or a mistake in the command line. */
    record Answered(ToolAnswer answer) implements CfgRequest {}

    /** The link of this node, and which nodes are connected through it. */
    record ShowLinks(boolean isBrief, boolean isJson) implements CfgRequest {}

    /** The nodes that are connected. */
    record ShowNodes(boolean isJson) implements CfgRequest {}

    /** The address of a node. */
    record ShowAddress(int nodeId, boolean isJson) implements CfgRequest {}

    /** Reading the configuration again, on all nodes. */
    record Reload() implements CfgRequest {
        @Override
        public String announcement() {
            return "Reloading corosync.conf...\n";
        }
    }

    /** Opening the log files of this node again. */
    record ReopenLogs() implements CfgRequest {}

    /** The end of a node. */
    record Kill(int nodeId) implements CfgRequest {
        @Override
        public String announcement() {
            return "Killing node " + Integer.toUnsignedString(nodeId) + "\n";
        }
    }

    /** The orderly end of this node, {@code isForced} even if its clients are against it. */
    record ShutDown(boolean isForced) implements CfgRequest {
        @Override
        public String announcement() {
            return "Shutting down corosync\n";
        }
    }

    /** Name of the tool. */
    String TOOL = "corosync-cfgtool";

    /** The request with these arguments. As in Corosync, the last of several actions counts. */
    static CfgRequest parse(final List<String> arguments) {
        return new CfgArguments().parse(arguments);
    }

    /** What the tool prints before it does what is requested. */
    default String announcement() {
        return "";
    }
}
