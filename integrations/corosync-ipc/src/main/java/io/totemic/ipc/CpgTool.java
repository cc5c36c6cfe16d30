/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.ipc.core.tool.CpgReport;
import io.totemic.ipc.core.tool.CpgRequest;
import io.totemic.ipc.core.tool.ToolAnswer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Answers calls of {@code corosync-cpgtool}. */
record CpgTool(TotemicNode node, ServedConfiguration configuration) implements Tool {

    @Override
    public CompletionStage<ToolAnswer> answer(final List<String> arguments) {
        final CpgRequest request = CpgRequest.parse(arguments);
        return request instanceof CpgRequest.Show wanted
                ? node.groups()
                        .thenApply(groups -> CpgReport.of(
                                CpgConnection.withoutOwn(groups),
                                configuration.addresses().texts(),
                                wanted))
                : CompletableFuture.completedFuture(((CpgRequest.Answered) request).answer());
    }
}
