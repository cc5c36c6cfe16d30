/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.async.Reply;
import io.totemic.map.NotDoneException;
import io.totemic.map.StaleTokenException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Counts and times the calls that the application makes on its own node. The handles of the application do that, which
 * the calls of clients do not pass. Safe from any thread.
 */
@InternalApi
public final class LocalCalls {

    /** For handles that belong to no node. Nobody reads it. */
    public static final LocalCalls UNSEEN = new LocalCalls(_ -> _ -> {});

    /** What is called. */
    public enum Kind {
        MAP_READ,
        MAP_WRITE,
        MAP_UPDATE,
        TRANSACTION,
        /** Its time includes the wait for other holders. */
        LOCK_ACQUIRE,
        QUEUE_PUT,
        QUEUE_CANCEL,
        QUEUE_RETRY,
        TOPIC_PUBLISH
    }

    private record Counters(Map<Outcome, LongAdder> outcomes, LongConsumer times) {}

    private final Map<Kind, Counters> all = new EnumMap<>(Kind.class);

    /** {@code timers} gives what takes the times of a kind in ns, from any thread. */
    public LocalCalls(final Function<Kind, LongConsumer> timers) {
        for (final Kind kind : Kind.values()) {
            final Map<Outcome, LongAdder> outcomes = new EnumMap<>(Outcome.class);
            for (final Outcome outcome : Outcome.values()) {
                if (outcome != Outcome.SESSION_ENDED && outcome != Outcome.NOT_ALLOWED) {
                    outcomes.put(outcome, new LongAdder());
                }
            }
            all.put(kind, new Counters(outcomes, timers.apply(kind)));
        }
    }

    /** A read was answered from memory. It is not timed, because reading the clock would take as long again. */
    public void onLeasedRead() {
        all.get(Kind.MAP_READ).outcomes.get(Outcome.DONE).increment();
    }

    /** Makes a call that blocks. */
    public <T> T await(final Kind kind, final Supplier<T> call) {
        final Running running = new Running(kind);
        final T result = running.start(call);
        running.end(Outcome.DONE);
        return result;
    }

    /** Makes a call whose reply depends on no other stage, and returns that very reply. */
    public <T> Reply<T> send(final Kind kind, final Supplier<Reply<T>> call) {
        return send(kind, call, _ -> Outcome.DONE);
    }

    /** The same for a call whose answer may say that it was not done. */
    public <T> Reply<T> send(final Kind kind, final Supplier<Reply<T>> call, final Function<T, Outcome> ofAnswer) {
        final Running running = new Running(kind);
        final Reply<T> reply = running.start(call);
        reply.onOver((answer, failure) -> running.end(failure == null ? ofAnswer.apply(answer) : outcomeOf(failure)));
        return reply;
    }

    /** Makes a call whose stage depends on a reply. Its result must not need a release. */
    public <T> CompletionStage<T> follow(final Kind kind, final Supplier<CompletionStage<T>> call) {
        final Running running = new Running(kind);
        // The caller gets a further stage: if it cancelled the one that counts, that would not run.
        return running.start(call)
                .whenComplete((_, failure) -> running.end(failure == null ? Outcome.DONE : outcomeOf(failure)))
                .thenApply(Function.identity());
    }

    /** What the application's own function or codec throws is a refusal. */
    private static Outcome outcomeOf(final Throwable failure) {
        return switch (failure) {
            case CompletionException wrapped when wrapped.getCause() != null -> outcomeOf(wrapped.getCause());
            case CancellationException _ -> Outcome.ABANDONED;
            case StaleTokenException _ -> Outcome.UNMET;
            case NotDoneException notDone -> Outcome.of(notDone.reason());
            default -> Outcome.REFUSED;
        };
    }

    /** Of the kinds that have been called, a count for each outcome that a local call can have. */
    public Map<Kind, Map<Outcome, Long>> totals() {
        final Map<Kind, Map<Outcome, Long>> totals = new EnumMap<>(Kind.class);
        all.forEach((kind, counters) -> {
            final Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
            counters.outcomes.forEach((outcome, count) -> outcomes.put(outcome, count.sum()));
            if (outcomes.values().stream().anyMatch(count -> count > 0)) {
                totals.put(kind, outcomes);
            }
        });
        return totals;
    }

    /** One call. Only its first end counts. */
    private final class Running {
        private final Counters counters;
        private final long beganNs = System.nanoTime();
        private final AtomicBoolean isOver = new AtomicBoolean();

        Running(final Kind kind) {
            counters = all.get(kind);
        }

        <T> T start(final Supplier<T> call) {
            try {
                return call.get();
            } catch (final Throwable failure) {
                end(Thread.currentThread().isInterrupted() ? Outcome.ABANDONED : outcomeOf(failure));
                throw failure;
            }
        }

        void end(final Outcome outcome) {
            if (!isOver.getAndSet(true)) {
                counters.outcomes.get(outcome).increment();
                counters.times.accept(System.nanoTime() - beganNs);
            }
        }
    }
}
