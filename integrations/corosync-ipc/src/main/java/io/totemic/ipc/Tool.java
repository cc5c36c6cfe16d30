/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.tool.ToolAnswer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/** Answers calls of a tool. */
interface Tool {

    /**
     * The answer to a call with these arguments; null if {@code ToolClient} has to do more than to print an answer.
     * Called only on the client loop.
     */
    CompletionStage<ToolAnswer> answer(List<String> arguments);

    /**
     * An actor that passes an answer to {@code printer} each time there is something to print, until it stops or is
     * stopped; null if these arguments do not request that.
     */
    default Behavior<?> watch(final List<String> arguments, final Consumer<ToolAnswer> printer) {
        return null;
    }
}
