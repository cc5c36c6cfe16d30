/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.function.BooleanSupplier;

/**
 * Counts the callers to whom a node or client has returned the same handle. One of them may close it, as linters ask
 * for, while the calls and listeners of another go on. Safe from any thread.
 */
@InternalApi
public final class SharedHandle {

    private long holders;
    private BooleanSupplier isUseless = () -> false;

    /** While this is true, nobody has any use for the handle, so a caller who closes it gets a new one next. */
    public synchronized void closeAtOnceIf(final BooleanSupplier condition) {
        isUseless = condition;
    }

    public synchronized void onGivenOut() {
        holders++;
    }

    /** One caller is done with the handle. {@code close} runs if that was the last one. */
    public synchronized void release(final Runnable close) {
        if (--holders <= 0 || isUseless.getAsBoolean()) {
            close.run();
        }
    }
}
