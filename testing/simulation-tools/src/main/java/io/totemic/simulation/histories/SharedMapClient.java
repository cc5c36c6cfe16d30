/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Changed;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.Whole;
import io.totemic.map.Snapshot;
import io.totemic.map.Write;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * A client and watcher of the map on its node. It calls one operation after another, and now and then several functions
 * for one key, which share their rounds.
 */
final class SharedMapClient extends AbstractBehavior<Object> {

    private static final int REST_MAX_MS = 60;
    private static final int TIMED = 10;
    private static final int ACCOMPANIED = 8;

    private static final int RUSH_EVERY_MS = 3_000;
    private static final int RUSH_MS = 60;
    private static final int COUNTS_AT_ONCE = 3;

    private static final int SHARING = 12;
    private static final int SHARING_FUNCTIONS = 5;
    private static final int LATE_OR_CANCELLED = 8;
    private static final int LATE_MAX_MS = 1_500;
    private static final int CANCELLED_MAX_US = 3_000;

    /** What a function throws that has seen this value. */
    @SuppressWarnings("serial")
    private static final class Objection extends RuntimeException {
        private final long seen;

        private Objection(final long seen) {
            super(null, null, false, false);
            this.seen = seen;
        }
    }

    private record Next() {}

    private record NextFunction(int key, int left) {}

    private record Cancel(CompletionStage<?> function) {}

    private record FunctionAnswered(SharedMapHistory.Call call, Object output, Throwable failure) {}

    private record Counted(Entry<Long> entry, int attempts) {}

    private record Answered(SharedMapHistory.Call call, Object output, Throwable failure) {}

    private record TimedWritten(String key, Duration called, Place version) {}

    private final NodeId node;
    private final ReplicatedMap<String, Long> map;
    private final SharedMapHistory history;
    private final TimerScheduler<Object> timers;

    static Behavior<Object> create(
            final NodeId node, final ReplicatedMap<String, Long> map, final SharedMapHistory history) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new SharedMapClient(context, timers, node, map, history)));
    }

    @SuppressWarnings("unchecked") // adapters need a class, which has no type parameters
    private SharedMapClient(
            final ActorContext<Object> context,
            final TimerScheduler<Object> timers,
            final NodeId node,
            final ReplicatedMap<String, Long> map,
            final SharedMapHistory history) {
        super(context);
        this.timers = timers;
        this.node = node;
        this.map = map;
        this.history = history;
        map.watch(context.messageAdapter((Class<Event<String, Long>>) (Class<?>) Event.class, event -> event));
        map.put(SharedMapHistory.HERE + node, history.started(node), Lifetime.EPHEMERAL);
        rest();
    }

    private void rest() {
        timers.startSingleTimer(
                new Next(), Duration.ofMillis(1 + history.random().nextInt(REST_MAX_MS)));
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(Next.class, next -> onNext())
                .onMessage(Answered.class, answered -> {
                    history.answered(answered.call, answered.output, answered.failure);
                    rest();
                    return this;
                })
                .onMessage(NextFunction.class, next -> {
                    callFunctions(next.key, next.left);
                    return this;
                })
                .onMessage(Cancel.class, cancel -> {
                    cancel.function.toCompletableFuture().cancel(false);
                    return this;
                })
                .onMessage(FunctionAnswered.class, answered -> {
                    history.answered(answered.call, answered.output, answered.failure);
                    return this;
                })
                .onMessage(TimedWritten.class, written -> {
                    history.timedWritten(written.key, written.called, written.version);
                    return this;
                })
                .onMessage(Counted.class, counted -> {
                    history.counted(counted.entry, counted.attempts);
                    return this;
                })
                .onMessage(Event.class, event -> {
                    if (event instanceof Whole<?, ?> whole) {
                        history.whole(node, numbers(whole.map()));
                    } else if (event instanceof Changed<?, ?> changed) {
                        history.changed(node, changed.keys(), numbers(changed.map()));
                    }
                    return this;
                })
                .build();
    }

    @SuppressWarnings("unchecked") // the map that this client watches has this type
    private static Snapshot<String, Long> numbers(final Snapshot<?, ?> watched) {
        return (Snapshot<String, Long>) watched;
    }

    private Behavior<Object> onNext() {
        if (history.isClosed()) {
            return this;
        }
        if (history.random().nextInt(ACCOMPANIED) == 0) {
            // The next operation begins while this read is in progress.
            map.read();
            timers.startSingleTimer(
                    new Next(), Duration.ofMillis(history.random().nextInt(ACCOMPANIED)));
            return this;
        }
        if (history.now().toMillis() % RUSH_EVERY_MS < RUSH_MS) {
            count();
        }
        if (history.random().nextInt(SHARING) == 0) {
            callFunctions(history.random().nextInt(SharedMapAct.KEYS), SHARING_FUNCTIONS);
        }
        if (history.random().nextInt(TIMED) == 0) {
            final String key = history.nextTimedKey();
            final Duration called = history.now();
            getContext()
                    .pipeToSelf(
                            map.put(key, 1L, Lifetime.ttl(SharedMapHistory.LIFETIME)),
                            (version, failure) -> new TimedWritten(key, called, version));
        }
        final SharedMapHistory.Call call = history.called("client " + node, history.nextAct());
        getContext().pipeToSelf(outputOf(call.act()), (output, failure) -> new Answered(call, output, failure));
        return this;
    }

    /** Some come late, so that under faults their time ends later than that of the others in their round. */
    private void callFunctions(final int key, final int left) {
        if (left == 0 || history.isClosed()) {
            return;
        }
        final SharedMapHistory.Call call = history.called("client " + node, history.nextFunction(key));
        getContext().pipeToSelf(outputOf(call.act()), (output, failure) -> new FunctionAnswered(call, output, failure));
        if (history.random().nextInt(LATE_OR_CANCELLED) == 0) {
            timers.startSingleTimer(
                    call,
                    new NextFunction(key, left - 1),
                    Duration.ofMillis(history.random().nextInt(LATE_MAX_MS)));
        } else {
            callFunctions(key, left - 1);
        }
    }

    private CompletionStage<Object> update(final SharedMapAct act) {
        final AtomicLong seen = new AtomicLong();
        final CompletionStage<Entry<Long>> call = map.update(String.valueOf(act.key()), before -> {
            seen.set(before.orElse(0L));
            if (act.kind() == SharedMapAct.Kind.THROW) {
                throw new Objection(seen.get());
            }
            return act.value();
        });
        if (history.random().nextInt(LATE_OR_CANCELLED * SHARING_FUNCTIONS) == 0) {
            timers.startSingleTimer(
                    call,
                    new Cancel(call),
                    Duration.ofNanos(1_000L * history.random().nextInt(CANCELLED_MAX_US)));
        }
        return call.handle((entry, failure) -> {
            final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof Objection objection) {
                return objection.seen;
            } else if (cause != null) {
                throw new CompletionException(cause);
            }
            history.known(act.value(), entry.version());
            return seen.get();
        });
    }

    /** All clients do this at about the same time, so that their functions must claim the key. */
    private void count() {
        for (int i = 0; i < COUNTS_AT_ONCE; i++) {
            final AtomicInteger attempts = new AtomicInteger();
            getContext()
                    .pipeToSelf(
                            map.update(SharedMapHistory.COUNTER, count -> {
                                attempts.incrementAndGet();
                                return count.orElse(0L) + 1;
                            }),
                            (entry, failure) -> new Counted(entry, attempts.get()));
        }
    }

    private CompletionStage<Object> outputOf(final SharedMapAct act) {
        final String key = String.valueOf(act.key());
        final Place expected = history.versionOf(act.expected());
        return switch (act.kind()) {
            case PUT -> map.put(key, act.value()).thenApply(version -> written(act, Optional.of(version)));
            case SWAP -> map.getAndPut(key, act.value()).thenApply(former -> former.orElse(0L));
            case UPDATE, THROW -> update(act);
            case PUT_IF_ABSENT -> map.putIfAbsent(key, act.value()).thenApply(this::valueOf);
            case REPLACE -> map.replace(key, expected, act.value()).thenApply(version -> written(act, version));
            case REMOVE -> map.remove(key).thenApply(isRemoved -> isRemoved);
            case MOVE ->
                map.write(List.of(
                                Write.<String, Long>remove(key).ifVersion(expected),
                                Write.put(String.valueOf(act.otherKey()), act.value())
                                        .ifAbsent()))
                        .thenApply(version -> written(act, version));
            case GET ->
                (history.isReadLocally()
                                ? CompletableFuture.completedFuture(map.local().get(key))
                                : map.get(key))
                        .thenApply(this::valueOf);
            case READ ->
                map.read()
                        .thenApply(all -> IntStream.range(0, SharedMapAct.KEYS)
                                .mapToObj(each -> valueOf(all.get(String.valueOf(each))))
                                .toList());
        };
    }

    private Object written(final SharedMapAct act, final Optional<Place> version) {
        version.ifPresent(place -> history.known(act.value(), place));
        return version.isPresent();
    }

    private Long valueOf(final Optional<Entry<Long>> entry) {
        entry.ifPresent(each -> history.known(each.value(), each.version()));
        return entry.map(Entry::value).orElse(0L);
    }
}
