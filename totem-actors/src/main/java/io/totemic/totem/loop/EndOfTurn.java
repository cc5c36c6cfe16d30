/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.loop;

import io.totemic.log.NodeLoggers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * Passes tasks from the loop to another executor, at the end of the turn. Waking its thread takes time, and the thread
 * takes a core; both come after the frames and messages of the turn.
 *
 * <p>Tasks from other threads go to the executor at once.
 */
final class EndOfTurn implements Executor {

    private static final Logger LOG = NodeLoggers.get(EndOfTurn.class);

    private final RingLoop loop;
    private final Executor executor;
    private final List<Runnable> waiting = new ArrayList<>();
    private int handedOver;

    EndOfTurn(final RingLoop loop, final Executor executor) {
        this.loop = loop;
        this.executor = executor;
    }

    @Override
    public void execute(final Runnable task) {
        if (loop.isOnLoop()) {
            waiting.add(task);
        } else {
            executor.execute(task);
        }
    }

    /**
     * Passes on the waiting tasks, in order; returns how many the executor refused. A refusal does not stop the others.
     * After an error the next call continues with the rest, because someone may wait for it. Called by the loop.
     */
    int handOver() {
        if (waiting.isEmpty()) {
            return 0;
        }
        int refused = 0;
        while (handedOver < waiting.size()) {
            try {
                executor.execute(waiting.get(handedOver));
            } catch (final RuntimeException refusal) {
                // The executor belongs to the application, which may have shut it down.
                if (refused++ == 0) {
                    LOG.warn("An executor rejected a task from ring loop {}: {}", loop.name(), refusal.toString());
                }
            }
            handedOver++;
        }
        waiting.clear();
        handedOver = 0;
        return refused;
    }
}
