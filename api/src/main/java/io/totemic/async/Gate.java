/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Admits the calls of one listener until it is closed, and tells when the last has returned. Safe from any thread. */
@InternalApi
public final class Gate {

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private int calls;
    private boolean isClosed;

    /** Whether a call may begin. If so, {@link #leave} must follow. */
    public synchronized boolean enter() {
        calls += isClosed ? 0 : 1;
        return !isClosed;
    }

    public void leave() {
        final boolean isLast;
        synchronized (this) {
            isLast = --calls == 0 && isClosed;
        }
        if (isLast) {
            over.complete(null);
        }
    }

    /** Makes the call, unless this is closed. */
    public void pass(final Runnable call) {
        if (enter()) {
            try {
                call.run();
            } finally {
                leave();
            }
        }
    }

    /** Completes when no call is under way. */
    public CompletionStage<Void> close() {
        final boolean isIdle;
        synchronized (this) {
            isClosed = true;
            isIdle = calls == 0;
        }
        if (isIdle) {
            over.complete(null);
        }
        return over.copy();
    }

    synchronized boolean isOpen() {
        return !isClosed;
    }

    /** Completes when this is closed, and no call is under way. */
    CompletionStage<Void> whenOver() {
        return over;
    }

    /** Whether no call is under way, and none will begin because this or the source of the calls is closed. */
    public synchronized boolean isOver(final boolean isSourceClosed) {
        return calls == 0 && (isClosed || isSourceClosed);
    }
}
