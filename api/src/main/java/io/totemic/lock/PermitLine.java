/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.async.Grant;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.Locks.NotHeld;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The callers of one process that want a permit of one semaphore. A caller first tries the permits one by one, so that
 * it never takes two. If all are taken it waits in this line. While anybody waits, the process stands in the queue of
 * each permit, and gives whichever it is granted to the first in the line.
 *
 * <pre>
 * state    event                                  next     result
 * (none)   others wait in this process            WAITING
 * (none)   otherwise                              TRYING
 * TRYING   a permit is free                       (none)   Held
 * TRYING   none is, or the table does not serve   WAITING  or NotHeld, if the timeout is over
 * WAITING  a permit is granted, and it is first   (none)   Held
 * WAITING  the timeout, or a refusal for good     (none)   NotHeld
 * </pre>
 *
 * <p>Not thread-safe; called only by the steps of {@link Semaphores}.
 */
final class PermitLine {

    private static final NotHeld BUSY = new NotHeld(LockTable.Reason.BUSY, "others hold all permits");

    static final class Caller {
        Runnable cancelTimer = () -> {};
        private final Grant<Attempt> reply;
        private boolean isPatient;
        private NotHeld obstacle = BUSY;

        Caller(final Grant<Attempt> reply, final boolean isPatient) {
            this.reply = reply;
            this.isPatient = isPatient;
        }
    }

    private final Semaphores.Name name;
    private final Semaphores.Host host;
    private final Consumer<Consumer<PermitLine>> later;
    private final Set<Caller> waiting = new LinkedHashSet<>();
    private final Map<Integer, CompletableFuture<Attempt>> requests = new TreeMap<>();
    private int trying;

    /** The permit to try first, so that callers do not all begin with the same one. */
    private int first;

    /** {@code later} runs a step on the line of this semaphore, which may be a new one by then. */
    PermitLine(
            final Semaphores.Name name,
            final Semaphores.Host host,
            final int first,
            final Consumer<Consumer<PermitLine>> later) {
        this.name = name;
        this.host = host;
        this.later = later;
        this.first = first;
    }

    boolean isIdle() {
        return waiting.isEmpty() && trying == 0;
    }

    void add(final Caller caller) {
        if (waiting.isEmpty()) {
            trying++;
            tryPermit(caller, first++, name.permits());
        } else {
            await(caller);
        }
    }

    private void tryPermit(final Caller caller, final int permit, final int left) {
        final var _ = acquire(Math.floorMod(permit, name.permits()), Duration.ZERO)
                .whenComplete((attempt, failure) ->
                        later.accept(line -> line.onTried(caller, permit, left - 1, attempt, failure)));
    }

    /** A step must not throw, but the prefix can make a key too long. */
    private CompletableFuture<Attempt> acquire(final int permit, final Duration timeout) {
        try {
            return host.acquire().apply(name.keyOf(permit), timeout).toCompletableFuture();
        } catch (final IllegalArgumentException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    private void onTried(
            final Caller caller, final int permit, final int left, final Attempt attempt, final Throwable failure) {
        if (!(attempt instanceof NotHeld refused)) {
            trying--;
            answer(caller, attempt, failure);
            return;
        }
        final boolean isTaken = refused.reason() == LockTable.Reason.BUSY || refused.isTakeoverPending();
        if (isTaken && left > 0 && !caller.reply.isDone()) {
            tryPermit(caller, permit + 1, left);
        } else {
            trying--;
            caller.obstacle = isTaken ? BUSY : refused;
            await(caller);
        }
    }

    private void await(final Caller caller) {
        if (caller.isPatient) {
            waiting.add(caller);
            adjustRequests();
        } else {
            answer(caller, caller.obstacle, null);
        }
    }

    void onTimeout(final Caller caller) {
        caller.isPatient = false;
        if (waiting.remove(caller)) {
            answer(caller, caller.obstacle, null);
            adjustRequests();
        }
    }

    private void adjustRequests() {
        if (waiting.isEmpty()) {
            List.copyOf(requests.values()).forEach(request -> request.cancel(false));
            requests.clear();
            return;
        }
        for (int permit = 0; requests.size() < name.permits(); permit++) {
            if (!requests.containsKey(permit)) {
                request(permit);
            }
        }
    }

    private void request(final int permit) {
        final CompletableFuture<Attempt> request = acquire(permit, null);
        requests.put(permit, request);
        final var _ = request.whenComplete(
                (attempt, failure) -> later.accept(line -> line.onAnswered(permit, request, attempt, failure)));
    }

    private void onAnswered(
            final int permit,
            final CompletableFuture<Attempt> request,
            final Attempt attempt,
            final Throwable failure) {
        final boolean isCurrent = requests.remove(permit, request);
        if (attempt instanceof Held held) {
            if (waiting.isEmpty()) {
                held.close();
            } else {
                final Caller next = waiting.iterator().next();
                waiting.remove(next);
                answer(next, held, null);
            }
        } else if (isCurrent) {
            // A request without a timeout is refused only for good.
            waiting.forEach(caller -> answer(caller, attempt, failure));
            waiting.clear();
        }
        adjustRequests();
    }

    /** The callbacks of the caller may block, so they do not run in a step. */
    private void answer(final Caller caller, final Attempt attempt, final Throwable failure) {
        caller.cancelTimer.run();
        host.callbacks().execute(() -> {
            if (failure != null) {
                caller.reply.fail(failure);
            } else if (!caller.reply.deliver(attempt) && attempt instanceof Held held) {
                held.close();
            }
        });
    }
}
