/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.tool;

import io.totemic.ipc.core.tool.CmapRequest;
import io.totemic.ipc.core.tool.QuorumRequest;
import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.core.tool.WithoutNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Sends a call of a tool to the node on this host, and prints its answer. */
public final class ToolClient {

    private ToolClient() {}

    /** The first argument is the name of the tool. */
    public static void main(final String[] arguments) throws IOException {
        final List<String> all = Arrays.asList(arguments);
        System.exit(run(all.get(0), all.subList(1, all.size())));
    }

    /**
     * Runs a tool. Returns its exit status.
     *
     * @throws IOException if the answer cannot be printed
     */
    public static int run(final String tool, final List<String> arguments) throws IOException {
        if (tool.equals(ToolProtocol.CMAPCTL)
                && CmapRequest.parse(arguments) instanceof CmapRequest.Call call
                && call.isForClient()) {
            return run(call, arguments);
        }
        if (tool.equals(ToolProtocol.QUORUMTOOL) && QuorumRequest.parse(arguments) instanceof QuorumRequest.Monitor) {
            return WatchClient.run(tool, arguments);
        }
        return print(answer(tool, arguments));
    }

    private static int run(final CmapRequest.Call call, final List<String> arguments) throws IOException {
        if (call.isForTracking()) {
            return WatchClient.run(ToolProtocol.CMAPCTL, arguments);
        }
        try {
            NodeCall.open(ToolProtocol.CMAPCTL, arguments).close();
        } catch (final IOException noNode) {
            return print(WithoutNode.answer(ToolProtocol.CMAPCTL, arguments));
        }
        final List<String> operands = call.operands();
        final CmapClient files = new CmapClient(call.isStatistics());
        return call.action() == CmapRequest.Action.LOAD
                ? files.load(operands.get(0))
                : files.set(operands.get(0), operands.get(1), operands.get(2));
    }

    /** The answer of the node, or what the tool prints without one. */
    static ToolAnswer answer(final String tool, final List<String> arguments) {
        try (NodeCall call = NodeCall.open(tool, arguments)) {
            final ToolAnswer answer = call.next();
            if (answer != null) {
                return answer;
            }
        } catch (final IOException noNode) {
            // Answered below.
        }
        return WithoutNode.answer(tool, arguments);
    }

    /** Prints an answer. Returns its exit status. */
    static int print(final ToolAnswer answer) throws IOException {
        System.out.write(answer.output().getBytes(StandardCharsets.UTF_8));
        System.out.flush();
        System.err.write(answer.errors().getBytes(StandardCharsets.UTF_8));
        System.err.flush();
        return answer.status();
    }
}
