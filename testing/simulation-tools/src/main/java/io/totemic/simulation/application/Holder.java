/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.map.StaleTokenException;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The thread of one instance that reads a counter under its guard, works for a moment, and writes the counter plus one.
 * Without a fence, it writes only if it still has the guard. With a fence, it also writes long after a loss, as a
 * thread does that has paused.
 */
final class Holder implements Workload.Worker {
    private static final Duration WORK_MAX = Duration.ofMillis(500);

    /**
     * What all holders of one guard share.
     *
     * @param key the name of the guard, of its counter and of its fence
     * @param isFenced whether the calls to the map carry the fencing token
     */
    record Guarded(String key, boolean isFenced, Counter counter, FencedDatabase database, Places revisions) {}

    /** What a holder has read, and when it is going to write. */
    private record Turn(Place token, long value, Duration writeAt) {}

    private final Stage stage;
    private final Instance instance;
    private final Guard guard;
    private final Guarded guarded;
    private final SharedMap<String, String> map;
    private Optional<Turn> turn = Optional.empty();

    /** A turn whose guard was gone when it was to write. */
    private Optional<Turn> paused = Optional.empty();

    private boolean isReading;
    private boolean isWriting;
    private boolean isLate;

    Holder(final Stage stage, final Instance instance, final Guard guard, final Guarded guarded) {
        this.stage = stage;
        this.instance = instance;
        this.guard = guard;
        this.guarded = guarded;
        map = instance.map(Records.MAP);
    }

    Instance instance() {
        return instance;
    }

    Optional<Place> token() {
        return guard.token();
    }

    /** Whether a write without a fence is under way, and the node has paused meanwhile. */
    boolean isLate() {
        return isLate;
    }

    boolean hasLeft() {
        return !instance.isAlive();
    }

    @Override
    public void step() {
        paused.filter(late -> isDue(late) && guarded.database.refuses(late.token))
                .ifPresent(late -> {
                    paused = Optional.empty();
                    stage.findings().count("fenced writes after a loss");
                    write(late, () -> {});
                });
        if (isReading || isWriting) {
            return;
        }
        if (turn.isEmpty()) {
            guard.onIdle();
            guard.token().ifPresent(this::read);
        } else if (isDue(turn.get())) {
            endWork(turn.get());
        }
    }

    private boolean isDue(final Turn waiting) {
        return stage.now().compareTo(waiting.writeAt) >= 0;
    }

    private void read(final Place token) {
        final Duration calledAt = stage.now();
        final String key = guarded.key;
        // One holder must not have two turns under one token.
        paused = paused.filter(late -> !late.token.equals(token));
        isReading = true;
        instance.await(
                guarded.isFenced
                        ? fenced(token, map.fencedBy(instance.spell(key), token).get(key))
                        : map.get(key),
                entry -> {
                    isReading = false;
                    entry.ifPresent(
                            found -> guarded.revisions.onSeen(found.version(), Records.nameOf(key, found.value())));
                    final long value =
                            entry.map(Entry::value).map(Long::parseLong).orElse(0L);
                    guarded.counter.onRead(instance, calledAt, value);
                    turn = Optional.of(new Turn(token, value, stage.now().plus(stage.upTo(WORK_MAX))));
                },
                reason -> isReading = false);
    }

    private void endWork(final Turn ended) {
        turn = Optional.empty();
        if (guard.token().equals(Optional.of(ended.token))) {
            isWriting = true;
            write(ended, this::onWritten);
        } else if (guarded.isFenced) {
            final Duration pause = stage.upTo(stage.limits().standstill(1, Duration.ZERO));
            paused = Optional.of(new Turn(ended.token, ended.value, stage.now().plus(pause)));
        }
    }

    private void write(final Turn ended, final Runnable onAnswered) {
        final String key = guarded.key;
        final String text = Counter.textOf(ended.value + 1);
        final Place before = guarded.revisions.greatest();
        final CompletionStage<Place> put = guarded.isFenced
                ? fenced(
                        ended.token,
                        map.fencedBy(instance.spell(key), ended.token).put(key, text))
                : map.put(key, text);
        instance.await(
                put,
                revision -> {
                    guarded.revisions.onConfirmed(revision, Records.nameOf(key, text), before);
                    guarded.counter.onConfirmed(instance, ended.value + 1);
                    onAnswered.run();
                },
                reason -> onAnswered.run());
    }

    private void onWritten() {
        isWriting = false;
        isLate = false;
        guard.onWorked();
    }

    /** The fence of the map may refuse only a token that the database would refuse too. */
    private <T> CompletionStage<T> fenced(final Place token, final CompletionStage<T> call) {
        return call.whenComplete((result, failure) -> {
            if (failure != null && failure.getCause() instanceof StaleTokenException stale) {
                instance.soon(() -> {
                    stage.findings().count("calls that the fence has refused");
                    stage.findings()
                            .check(
                                    guarded.database.refuses(token),
                                    () -> "Tokens: " + instance + " has the latest token, but " + stale.getMessage());
                });
            }
        });
    }

    @Override
    public void onPause() {
        if (isWriting && !guarded.isFenced) {
            isLate = true;
            guarded.counter.excuse();
        }
    }
}
