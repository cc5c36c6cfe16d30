/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The holder of a {@link Guard} reads a counter in the map, works for a moment, and writes the counter plus one. There
 * must never be two holders, the {@link FencedDatabase} must accept each holder, and the {@link Counter} must be right.
 */
final class GuardedCounting implements Workload {
    private static final Duration WORK_MAX = Duration.ofMillis(500);

    /** The kinds of guard. */
    enum Kind {
        LOCK,
        OFFICE,
        ROLE
    }

    /** What a holder has read, and when it is going to write. */
    private record Turn(Place token, long value, Duration writeAt) {}

    private final Stage stage;
    private final Kind kind;
    private final String key;
    private final Places revisions;
    private final FencedDatabase database;
    private final Counter counter;
    private final List<Holder> holders = new ArrayList<>();

    GuardedCounting(final Stage stage, final Kind kind, final Places revisions) {
        this.stage = stage;
        this.kind = kind;
        this.revisions = revisions;
        key = "the " + kind.name().toLowerCase(Locale.ROOT);
        database = new FencedDatabase(key, stage.findings());
        counter = new Counter("the counter of " + key, stage);
    }

    @Override
    public boolean suits(final Instance instance) {
        return kind != Kind.ROLE || instance instanceof NodeInstance;
    }

    @Override
    public Worker open(final Instance instance) {
        final Guard guard =
                switch (kind) {
                    case LOCK -> new LockGuard(stage, instance, key);
                    case OFFICE -> new OfficeGuard(stage, instance, key);
                    case ROLE -> new RoleGuard((NodeInstance) instance, key);
                };
        final Holder holder = new Holder(instance, guard);
        holders.add(holder);
        return holder;
    }

    /** Also asks instances that are paused, because they could have asked just before their pause. */
    @Override
    public void checkStep() {
        holders.removeIf(holder -> !holder.instance.isAlive());
        Optional<Instance> first = Optional.empty();
        for (final Holder holder : holders) {
            final Optional<Place> token = holder.guard.token();
            if (token.isPresent()) {
                final Optional<Instance> other = first;
                stage.findings()
                        .check(
                                other.isEmpty(),
                                () -> "Exclusion: " + other.orElseThrow() + " and " + holder.instance + " have " + key);
                first = Optional.of(holder.instance);
                database.writeAsHolder(holder.instance, token.get());
            }
        }
    }

    @Override
    public Duration servedUntil() {
        return counter.lastConfirmed();
    }

    @Override
    public boolean needsRoom() {
        return false;
    }

    /** Each holder reads the counter anyway. */
    @Override
    public CompletionStage<?> audit(final Instance reader) {
        if (holders.stream().noneMatch(holder -> holder.isLate)) {
            counter.endExcuse();
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void mayHaveLost(final Duration since) {
        counter.mayHaveLost(since);
    }

    @Override
    public String toString() {
        return "the work under " + key;
    }

    /** One instance, which makes one call at a time. */
    private final class Holder implements Worker {
        private final Instance instance;
        private final Guard guard;
        private final SharedMap<String, String> map;
        private Optional<Turn> turn = Optional.empty();
        private boolean isReading;
        private boolean isWriting;
        private boolean isLate;

        private Holder(final Instance instance, final Guard guard) {
            this.instance = instance;
            this.guard = guard;
            map = instance.map(Records.MAP);
        }

        @Override
        public void step() {
            if (isReading || isWriting) {
                return;
            }
            if (turn.isEmpty()) {
                guard.onIdle();
                guard.token().ifPresent(this::read);
            } else if (stage.now().compareTo(turn.get().writeAt) >= 0) {
                final Turn ended = turn.get();
                turn = Optional.empty();
                if (database.refuses(ended.token)) {
                    stage.findings().count("late writes that the database has refused");
                }
                if (guard.token().equals(Optional.of(ended.token))) {
                    write(ended.value + 1);
                }
            }
        }

        private void read(final Place token) {
            final Duration calledAt = stage.now();
            isReading = true;
            instance.await(
                    map.get(key),
                    entry -> {
                        isReading = false;
                        entry.ifPresent(found -> revisions.onSeen(found.version(), Records.nameOf(key, found.value())));
                        final long value =
                                entry.map(Entry::value).map(Long::parseLong).orElse(0L);
                        counter.onRead(instance, calledAt, value);
                        turn = Optional.of(new Turn(token, value, stage.now().plus(stage.upTo(WORK_MAX))));
                    },
                    reason -> isReading = false);
        }

        private void write(final long value) {
            final String text = Counter.textOf(value);
            final Place before = revisions.greatest();
            isWriting = true;
            instance.await(
                    map.put(key, text),
                    revision -> {
                        revisions.onConfirmed(revision, Records.nameOf(key, text), before);
                        counter.onConfirmed(instance, value);
                        onWritten();
                    },
                    reason -> onWritten());
        }

        private void onWritten() {
            isWriting = false;
            isLate = false;
            guard.onWorked();
        }

        @Override
        public void onPause() {
            if (isWriting) {
                isLate = true;
                counter.excuse();
            }
        }
    }
}
