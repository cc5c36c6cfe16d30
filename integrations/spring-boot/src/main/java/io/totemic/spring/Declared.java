/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Hindrance;
import io.totemic.log.NodeLoggers;
import io.totemic.map.Subscription;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** What one annotation declares: a consumer or a subscriber on a handle of its own. Safe from any thread. */
final class Declared {

    /** A handle, and the subscription on it. */
    record Running(Subscription subscription, Supplier<Optional<Hindrance>> hindrance, Runnable closeHandle) {

        /** Closes the handle if {@code subscribe} fails. */
        static Running of(
                final Supplier<Subscription> subscribe,
                final Supplier<Optional<Hindrance>> hindrance,
                final Runnable closeHandle) {
            try {
                return new Running(subscribe.get(), hindrance, closeHandle);
            } catch (final RuntimeException refused) {
                closeHandle.run();
                throw refused;
            }
        }
    }

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    /**
     * A state that is gone again and again, such as a topic that the token may not create, is opened ever more rarely.
     */
    private static final int REVIEWS_BETWEEN_OPENINGS_MAX = 16;

    private final Map<String, String> tasks;
    private final Supplier<Running> opener;

    /** Null while the context is stopped, and after a failed attempt to open it again. */
    private Running running;

    private boolean isStarted;
    private long reviewsSinceOpening;
    private int reviewsBetweenOpenings = 1;
    private volatile Optional<Hindrance> trouble = Optional.empty();

    /** {@code tasks} says what each method does, such as "handles queue mails". */
    Declared(final Map<String, String> tasks, final Supplier<Running> opener) {
        this.tasks = new TreeMap<>(tasks);
        this.opener = opener;
    }

    /** False for the consumer that only suspends the schedules of an earlier release. */
    boolean hasMethods() {
        return !tasks.isEmpty();
    }

    synchronized void start() {
        running = opener.get();
        isStarted = true;
        tasks.forEach((method, task) -> MAIN.info("{} {}", method, task));
    }

    /** Opens the state again if it was destroyed, and notes what else is wrong. */
    synchronized void review() {
        if (!isStarted || !hasMethods()) {
            return;
        }
        reviewsSinceOpening++;
        final Optional<Hindrance> hindrance = running == null ? trouble : running.hindrance.get();
        trouble = hindrance;
        if (hindrance.filter(Hindrance::isGone).isPresent() && reviewsSinceOpening >= reviewsBetweenOpenings) {
            openAgain(hindrance.get().reason());
        }
    }

    private void openAgain(final String reason) {
        final boolean hasRunForLong = reviewsSinceOpening > 2 * REVIEWS_BETWEEN_OPENINGS_MAX;
        if (hasRunForLong || reviewsBetweenOpenings == 1) {
            MAIN.warn("Starting {} again: {}", String.join(", ", tasks.keySet()), reason);
        }
        reviewsBetweenOpenings = hasRunForLong ? 2 : Math.min(REVIEWS_BETWEEN_OPENINGS_MAX, 2 * reviewsBetweenOpenings);
        reviewsSinceOpening = 0;
        final var _ = end();
        try {
            running = opener.get();
        } catch (final RuntimeException refused) {
            trouble = Optional.of(new Hindrance(String.valueOf(refused.getMessage()), Hindrance.Kind.GONE));
        }
    }

    /** Why each of the methods does not run; empty if they do. Never waits. */
    Map<String, Hindrance> stopped() {
        final Map<String, Hindrance> reasons = new TreeMap<>();
        trouble.ifPresent(reason -> tasks.keySet().forEach(method -> reasons.put(method, reason)));
        return reasons;
    }

    /** Completes when the methods have returned. */
    synchronized CompletionStage<Void> stop() {
        isStarted = false;
        trouble = Optional.empty();
        return end();
    }

    private CompletionStage<Void> end() {
        final Running last = running;
        running = null;
        return last == null
                ? CompletableFuture.completedFuture(null)
                : last.subscription.closeAsync().whenComplete((done, failure) -> last.closeHandle.run());
    }
}
