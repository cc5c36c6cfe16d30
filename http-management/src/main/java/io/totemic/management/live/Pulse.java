/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Wakes all listeners when the journal has a new event, and once a second. One timer looks for all of them, and only
 * while somebody waits; the ring loop, which writes the journal, wakes nobody. Safe from any thread.
 */
public final class Pulse {

    private static final Duration LOOK = Duration.ofMillis(50);

    private record Moment(long event, long second) {}

    private final ActorSystem<?> system;
    private final LongSupplier lastEvent;

    /** Null while nobody waits. */
    private CompletableFuture<Moment> next;

    /** Follows the number of the last event. */
    public Pulse(final ActorSystem<?> system, final LongSupplier lastEvent) {
        this.system = system;
        this.lastEvent = lastEvent;
    }

    /** Beats for one listener, the first at once. Those that it misses become one. */
    public Source<Object, NotUsed> beats() {
        return Source.unfoldAsync(
                new Moment(-1, 0), seen -> after(seen).thenApply(now -> Optional.of(Pair.create(now, (Object) now))));
    }

    private synchronized CompletionStage<Moment> after(final Moment seen) {
        final Moment now = now();
        if (!now.equals(seen)) {
            return CompletableFuture.completedFuture(now);
        }
        if (next == null) {
            next = new CompletableFuture<>();
            lookLater(seen);
        }
        return next;
    }

    private void lookLater(final Moment seen) {
        system.scheduler().scheduleOnce(LOOK, () -> look(seen), system.executionContext());
    }

    private void look(final Moment seen) {
        final Moment now = now();
        if (now.equals(seen)) {
            lookLater(seen);
        } else {
            takeWaiting().complete(now);
        }
    }

    private synchronized CompletableFuture<Moment> takeWaiting() {
        final CompletableFuture<Moment> waiting = next;
        next = null;
        return waiting;
    }

    private Moment now() {
        return new Moment(lastEvent.getAsLong(), TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()));
    }
}
