/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Each instance has a {@link Holder} that increases a counter in the map while it has a {@link Guard}. There
 * must never be two holders, the {@link FencedDatabase} must accept each holder, and the {@link Counter} must be right.
 */
final class GuardedCounting implements Workload {
    /** The kinds of guard. */
    enum Kind {
        LOCK,
        OFFICE,
        ROLE
    }

    private final Stage stage;
    private final Kind kind;
    private final String key;
    private final Holder.Guarded guarded;
    private final List<Holder> holders = new ArrayList<>();

    GuardedCounting(final Stage stage, final Kind kind, final Places revisions) {
        this.stage = stage;
        this.kind = kind;
        key = "the " + kind.name().toLowerCase(Locale.ROOT);
        guarded = new Holder.Guarded(
                key,
                stage.isDrawn(3)
                        || (kind == Kind.LOCK && !stage.setup().prefix().isEmpty()),
                new Counter("the counter of " + key, stage),
                new FencedDatabase(key, stage.findings()),
                revisions);
    }

    @Override
    public boolean suits(final Instance instance) {
        return kind != Kind.ROLE || instance instanceof NodeInstance;
    }

    @Override
    public Worker open(final Instance instance) {
        final Guard guard = switch (kind) {
            case LOCK -> new LockGuard(stage, instance, key);
            case OFFICE -> new OfficeGuard(stage, instance, key);
            case ROLE -> new RoleGuard((NodeInstance) instance, key);
        };
        final Holder holder = new Holder(stage, instance, guard, guarded);
        holders.add(holder);
        return holder;
    }

    /** Also asks instances that are paused, because they could have asked just before their pause. */
    @Override
    public void checkStep() {
        holders.removeIf(Holder::hasLeft);
        Optional<Instance> first = Optional.empty();
        for (final Holder holder : holders) {
            final Optional<Place> token = holder.token();
            if (token.isPresent()) {
                final Optional<Instance> other = first;
                stage.findings()
                        .check(
                                other.isEmpty(),
                                () -> "Exclusion: " + other.orElseThrow() + " and " + holder.instance() + " have "
                                        + key);
                first = Optional.of(holder.instance());
                guarded.database().writeAsHolder(holder.instance(), token.get());
            }
        }
    }

    @Override
    public Duration servedUntil() {
        return guarded.counter().lastConfirmed();
    }

    @Override
    public boolean isHeldBy(final Instance instance) {
        return holders.stream()
                .anyMatch(holder ->
                        holder.instance().equals(instance) && holder.token().isPresent());
    }

    @Override
    public boolean needsRoom() {
        return false;
    }

    /** Each holder reads the counter anyway. */
    @Override
    public CompletionStage<?> audit(final Instance reader) {
        if (holders.stream().noneMatch(Holder::isLate)) {
            guarded.counter().endExcuse();
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void mayHaveLost(final Duration since) {
        guarded.counter().mayHaveLost(since);
    }

    @Override
    public String toString() {
        return "the work under " + key;
    }
}
