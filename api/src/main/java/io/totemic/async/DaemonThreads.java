/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.ThreadFactory;

/** Creates threads with this name that do not keep the process alive. */
@InternalApi
public record DaemonThreads(String name) implements ThreadFactory {

    @Override
    public Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
