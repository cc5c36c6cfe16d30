/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.lock.LockLostException;
import io.totemic.map.NotDoneException;
import io.totemic.map.StaleTokenException;
import io.totemic.queue.Failures;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Tells the failures that sound code meets in a cluster from those that a mistake causes. */
final class Excuses {

    private static final int EXPLANATIONS_MAX = 10_000;

    private final RunLog log;

    /** A refusal reaches its caller as text, so that tells which kind it was. */
    private final Map<String, Boolean> isLapsed = new LinkedHashMap<>();

    private boolean hasAnyClosed;

    Excuses(final RunLog log) {
        this.log = log;
    }

    /** Without the exceptions that only carry another one out of a future. */
    static Throwable unwrapped(final Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** A write was refused, either because its lock, term or job is over, or because it cannot be encoded. */
    void onRefused(final String explanation, final boolean hasLapsed) {
        isLapsed.put(explanation, hasLapsed);
        if (isLapsed.size() > EXPLANATIONS_MAX) {
            isLapsed.remove(isLapsed.keySet().iterator().next());
        }
    }

    void onClosing() {
        hasAnyClosed = true;
    }

    /** Whether this failure, or one of its causes, is no mistake of the code that has just met it. */
    boolean explain(final Context context, final Throwable thrown) {
        if (context.hasReached(Owner.Phase.LEAVING)) {
            return true;
        }
        return Failures.find(thrown, NotDoneException.class)
                        .filter(found -> explain((NotDoneException) found))
                        .isPresent()
                || Failures.find(
                                thrown,
                                LockLostException.class,
                                InterruptedException.class,
                                CancellationException.class)
                        .isPresent()
                || (log.hasFault()
                        && Failures.find(thrown, TimeoutException.class).isPresent());
    }

    private boolean explain(final NotDoneException notDone) {
        return switch (notDone.reason()) {
            // A node that is starting gives these too.
            case UNKNOWN, NOT_QUORATE, NOT_READY, FORGOTTEN -> true;
            case FULL -> log.hasFault();
            // A fault or a shutdown can end a state or a session, whose calls are then refused.
            case REFUSED ->
                notDone instanceof StaleTokenException
                        || isLapsed.getOrDefault(notDone.explanation(), log.hasFault() || hasAnyClosed);
        };
    }
}
