/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.List;

/** What a call of {@code corosync-cmapctl} requests. Source: corosync-cmapctl(8). */
public sealed interface CmapRequest {

    /** Nothing that concerns a node: the help, or a mistake in the command line. */
    record Answered(ToolAnswer answer) implements CmapRequest {}

    /**
     * A request for a node.
     *
     * @param isStatistics whether it is for the statistics, not for the configuration
     * @param operands keys, prefixes, the file for {@link Action#LOAD}, or the parts of a key that is set
     */
    record Call(Action action, boolean isStatistics, CmapFormat format, List<String> operands) implements CmapRequest {

        /** Whether changes are to be printed as they happen. */
        public boolean isForTracking() {
            return action == Action.TRACK || action == Action.TRACK_PREFIX;
        }

        /** Whether {@code ToolClient} has to read a file or print more than one answer. */
        public boolean isForClient() {
            return isForTracking()
                    || action == Action.LOAD
                    || (action == Action.SET
                            && operands.size() > 2
                            && operands.get(1).equals("bin"));
        }
    }

    /** What is done with the operands. */
    enum Action {
        LIST,
        GET,
        SET,
        DELETE,
        DELETE_PREFIX,
        TRACK,
        TRACK_PREFIX,
        LOAD,
        CLEAR
    }

    /** Name of the tool. */
    String TOOL = "corosync-cmapctl";

    /** The request with these arguments. As in Corosync, the last of several actions counts. */
    static CmapRequest parse(final List<String> arguments) {
        return new CmapArguments().parse(arguments);
    }
}
