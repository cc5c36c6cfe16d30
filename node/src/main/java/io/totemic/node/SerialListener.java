/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.async.CallbackFailures;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.MemberListener;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;

/**
 * Receives events on the ring loop and passes them to a listener on an executor, one batch after the other, with one
 * task for all waiting batches. A listener that throws, or whose executor rejects the task, receives nothing more.
 */
final class SerialListener implements MemberListener {

    private static final Logger CPG = NodeLoggers.get("totemic.CPG");

    private final String group;
    private final MemberListener listener;
    private final Executor executor;
    private final Runnable onFailure;
    private final Runnable task = this::notifyEach;
    private final Queue<List<MemberEvent>> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger batches = new AtomicInteger();
    private final AtomicBoolean isReported = new AtomicBoolean();
    private volatile boolean hasFailed;

    /**
     * For {@code listener}, which is a member of {@code group}.
     *
     * @param onFailure called by any thread when the listener has thrown; called again if it throws itself, as it may
     *     when memory is exhausted
     */
    SerialListener(
            final String group, final MemberListener listener, final Executor executor, final Runnable onFailure) {
        this.group = group;
        this.listener = listener;
        this.executor = executor;
        this.onFailure = onFailure;
    }

    @Override
    public void onEvents(final List<MemberEvent> events) {
        if (hasFailed) {
            // On the ring loop: if the failure cannot be reported here either, the node terminates.
            report();
            return;
        }
        waiting.add(events);
        if (batches.getAndIncrement() == 0) {
            try {
                executor.execute(task);
            } catch (final RuntimeException refused) {
                fail(refused);
            }
        }
    }

    private void notifyEach() {
        int left;
        do {
            int received = 0;
            for (List<MemberEvent> events = waiting.poll(); events != null; events = waiting.poll()) {
                tell(events);
                received++;
            }
            // A batch that is added after the last poll is either counted here, or starts a task of its own.
            left = batches.addAndGet(-received);
        } while (left > 0);
    }

    private void tell(final List<MemberEvent> events) {
        if (hasFailed) {
            return;
        }
        try {
            listener.onEvents(events);
        } catch (final RuntimeException | Error failure) {
            // Errors too: otherwise later batches would wait for a task that no longer runs.
            fail(failure);
        }
    }

    private void fail(final Throwable failure) {
        hasFailed = true;
        report();
        CallbackFailures.error(CPG, failure, "The listener of a member of group {} failed; the member leaves", group);
    }

    private void report() {
        if (isReported.compareAndSet(false, true)) {
            try {
                onFailure.run();
            } catch (final RuntimeException | Error unsaid) {
                isReported.set(false);
                throw unsaid;
            }
        }
    }
}
