/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads for handlers of jobs, which may block for hours. The slots of the consumers bound their number. */
@InternalApi
public final class HandlerThreads {

    private static final long IDLE_S = 5;

    /** Needs no closing, because its threads end when they are idle. */
    public static final Executor POOL = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_S,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            life -> new DaemonThreads("totemic-handler").newThread(() -> ExitWatch.during(life)));

    private HandlerThreads() {}
}
