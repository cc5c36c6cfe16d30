/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.lock.Office;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Gives the active workloads of a node to what receives their messages, once that is known. Safe from any thread. */
final class WorkloadHosts {

    /** Receives the messages for a workload during one term. */
    interface Host {
        /** Must not block. The result completes when the term is over, and nothing of it runs any more. */
        CompletionStage<?> serve(String work, Office office);
    }

    private static final CompletionStage<?> IDLE = CompletableFuture.completedStage(null);

    private final Map<String, Office> unserved = new LinkedHashMap<>();
    private final Map<String, CompletionStage<?>> served = new LinkedHashMap<>();
    private Host host;

    synchronized boolean isSet() {
        return host != null;
    }

    synchronized void set(final Host receiver) {
        host = receiver;
        unserved.forEach((work, office) -> served.put(work, host.serve(work, office)));
        unserved.clear();
    }

    synchronized void onActive(final String work, final Office office) {
        if (host == null) {
            unserved.put(work, office);
        } else {
            served.put(work, host.serve(work, office));
        }
    }

    /** The term of this workload is over. Completes when its messages are too. */
    synchronized CompletionStage<?> onEnded(final String work) {
        unserved.remove(work);
        final CompletionStage<?> running = served.remove(work);
        return running == null ? IDLE : running;
    }
}
