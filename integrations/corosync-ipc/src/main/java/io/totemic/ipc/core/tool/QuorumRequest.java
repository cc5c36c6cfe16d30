/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.List;

/** What a call of {@code corosync-quorumtool} requests. Source: corosync-quorumtool(8). */
public sealed interface QuorumRequest {

    /** Nothing that concerns a node: the help, or a mistake in the command line. */
    record Answered(ToolAnswer answer) implements QuorumRequest {}

    /**
     * The state of the cluster.
     *
     * @param isWhole whether everything is wanted, not only the members
     * @param format how it is printed
     */
    record Show(boolean isWhole, QuorumFormat format) implements QuorumRequest {}

    /** The state of the cluster now, and after each change. */
    record Monitor(Show show) implements QuorumRequest {}

    /** Other votes for a node, where 0 stands for the node that is asked. */
    record SetVotes(int nodeId, int votes) implements QuorumRequest {}

    /** Another number of expected votes. */
    record SetExpectedVotes(int votes) implements QuorumRequest {}

    /** The removal of a quorum device that no longer works. */
    record UnregisterDevice() implements QuorumRequest {}

    /** Name of the tool. */
    String TOOL = "corosync-quorumtool";

    /** The request with these arguments. As in Corosync, the last of several actions counts. */
    static QuorumRequest parse(final List<String> arguments) {
        return new QuorumArguments().parse(arguments);
    }
}
