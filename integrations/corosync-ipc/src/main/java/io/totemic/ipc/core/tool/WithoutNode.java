/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.List;

/**
 * What tools print if no node runs on this host. Like Corosync's, they check their arguments first, and announce some
 * actions before they fail.
 */
public final class WithoutNode {

    private WithoutNode() {}

    /** The answer to a call of {@code tool}. */
    public static ToolAnswer answer(final String tool, final List<String> arguments) {
        return switch (tool) {
            case ToolProtocol.QUORUMTOOL ->
                QuorumRequest.parse(arguments) instanceof QuorumRequest.Answered answered
                        ? answered.answer()
                        : ToolAnswer.failed("Cannot initialize CMAP service\n");
            case ToolProtocol.CFGTOOL -> cfgtool(CfgRequest.parse(arguments));
            case ToolProtocol.CMAPCTL ->
                CmapRequest.parse(arguments) instanceof CmapRequest.Answered answered
                        ? answered.answer()
                        : ToolAnswer.failed("Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n");
            case ToolProtocol.CPGTOOL ->
                CpgRequest.parse(arguments) instanceof CpgRequest.Answered answered
                        ? answered.answer()
                        : ToolAnswer.failed("Could not initialize corosync cpg API error 2\n");
            default -> ToolAnswer.failed("There is no tool " + tool + "\n");
        };
    }

    private static ToolAnswer cfgtool(final CfgRequest request) {
        if (request instanceof CfgRequest.Answered answered) {
            return answered.answer();
        }
        final boolean isNamed = request instanceof CfgRequest.Reload || request instanceof CfgRequest.ReopenLogs;
        return new ToolAnswer(
                request instanceof CfgRequest.ShutDown ? "" : request.announcement(),
                "Could not initialize corosync configuration API error " + (isNamed ? "CS_ERR_LIBRARY" : "2") + "\n",
                1);
    }
}
