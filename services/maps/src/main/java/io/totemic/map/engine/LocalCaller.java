/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.calls.PendingCalls;
import io.totemic.map.FunctionCall;
import java.util.function.Supplier;

/** The caller of a function on this node. */
record LocalCaller<T>(PendingCalls.Call<T> call) implements FunctionCall.Caller<T> {

    @Override
    public boolean hasGivenUp() {
        return call.reply().isDone();
    }

    @Override
    public void answer(final Supplier<T> result) {
        call.answer(result);
    }
}
