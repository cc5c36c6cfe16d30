/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.tool;

import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.ToolProtocol;
import io.totemic.ipc.core.tool.WithoutNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;

/** Prints a stream of answers until the node ends; for cmapctl, also until the user enters q or input ends. */
final class WatchClient {

    private final NodeCall call;
    private volatile boolean isOver;

    private WatchClient(final NodeCall call) {
        this.call = call;
    }

    /** Runs a tool that prints what happens. Returns its exit status. */
    static int run(final String tool, final List<String> arguments) throws IOException {
        final List<String> words = new ArrayList<>(List.of(tool));
        words.addAll(arguments);
        try (NodeCall call = NodeCall.open(ToolProtocol.WATCH, words)) {
            final ToolAnswer first = call.next();
            if (first != null) {
                final WatchClient client = new WatchClient(call);
                return tool.equals(ToolProtocol.QUORUMTOOL) ? client.monitor(first) : client.print(first);
            }
        } catch (final IOException noNode) {
            // Answered below.
        }
        return ToolClient.print(WithoutNode.answer(tool, arguments));
    }

    private int monitor(final ToolAnswer first) throws IOException {
        for (ToolAnswer next = first; next != null; next = call.next()) {
            ToolClient.print(next);
            // The JVM ignores SIGPIPE.
            if (System.out.checkError()) {
                return 1;
            }
        }
        return ToolClient.print(ToolAnswer.failed("Unable to dispatch quorum status: CS_ERR_LIBRARY\n"));
    }

    private int print(final ToolAnswer first) throws IOException {
        int status = ToolClient.print(first);
        if (status == 0) {
            final Thread input = new Thread(this::awaitUser, "input");
            input.setDaemon(true);
            input.start();
        }
        try {
            for (ToolAnswer next = call.next(); next != null; next = call.next()) {
                status = ToolClient.print(next);
            }
        } catch (final IOException closed) {
            // By the user, or because the node has ended.
        }
        return isOver || status != 0
                ? status
                : ToolClient.print(new ToolAnswer("", "Dispatch error CS_ERR_LIBRARY\n", 0));
    }

    private void awaitUser() {
        try {
            final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
            String line = input.readLine();
            while (line != null && !line.startsWith("q")) {
                line = input.readLine();
            }
            isOver = true;
            call.close();
        } catch (final IOException unreadable) {
            isOver = true;
        }
    }
}
