/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs a task after each request, one run at a time. Requests that come during a run share the next one. */
@InternalApi
public final class Refresh {
    private final Executor executor;
    private final Runnable task;
    private final AtomicInteger requests = new AtomicInteger();

    /** For a task that does not throw. */
    public Refresh(final Executor executor, final Runnable task) {
        this.executor = executor;
        this.task = task;
    }

    /** Called by any thread. */
    public void request() {
        if (requests.getAndIncrement() == 0) {
            executor.execute(() -> {
                for (int seen = requests.get(); seen > 0; seen = requests.addAndGet(-seen)) {
                    task.run();
                }
            });
        }
    }
}
