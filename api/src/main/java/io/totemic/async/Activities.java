/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Everything in one node or client that calls code of the application by itself. A framework stops these activities
 * before it destroys what that code uses. Safe from any thread.
 */
@InternalApi
public final class Activities {

    private static final int PRUNED_FROM = 16;

    /** In the order in which they are stopped, because a handler may rely on an office or on a watched map. */
    public enum Kind {
        CONSUMER,
        /** An election or a set of roles. */
        OFFICE,
        /** A listener of a map or a topic. */
        LISTENER
    }

    private record Activity(Kind kind, BooleanSupplier isOver, Supplier<? extends CompletionStage<?>> stop) {}

    private final Set<Activity> all = new LinkedHashSet<>();
    private final CalledWrites writes = new CalledWrites();
    private final OpenTerms terms = new OpenTerms();
    private int pruneAt = PRUNED_FROM;
    private volatile boolean isStopping;
    private volatile boolean hasFramework;
    private volatile JobObserver observer = JobObserver.NONE;

    /** {@code stop} may be called more than once, and completes when the application's code has returned. */
    public void add(final Kind kind, final BooleanSupplier isOver, final Supplier<? extends CompletionStage<?>> stop) {
        final List<Activity> toCheck;
        synchronized (this) {
            toCheck = all.size() >= pruneAt ? List.copyOf(all) : List.of();
            all.add(new Activity(kind, isOver, stop));
        }
        if (!toCheck.isEmpty()) {
            forget(toCheck.stream().filter(each -> each.isOver.getAsBoolean()).toList());
        }
    }

    private synchronized void forget(final List<Activity> over) {
        over.forEach(all::remove);
        pruneAt = Math.max(PRUNED_FROM, 2 * all.size());
    }

    /** Stops and forgets all activities of this kind, so that a later call waits only for those that are newer. */
    public CompletionStage<Void> stop(final Kind kind) {
        // A handler that closes its application would wait for itself.
        ExitWatch.blame(Thread.currentThread());
        Onlooker.current().onClosing();
        final List<Activity> chosen;
        synchronized (this) {
            isStopping = true;
            chosen = all.stream().filter(each -> each.kind == kind).toList();
            chosen.forEach(all::remove);
        }
        return CompletableFuture.allOf(chosen.stream()
                .map(each -> each.stop.get().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    /** The writes that the close of this node or client waits for. */
    public CalledWrites writes() {
        return writes;
    }

    public OpenTerms terms() {
        return terms;
    }

    /** Whether the application is shutting down. */
    public boolean isStopping() {
        return isStopping;
    }

    /** Whether a framework decides when these activities stop. */
    public boolean hasFramework() {
        return hasFramework;
    }

    public JobObserver observer() {
        return observer;
    }

    /** A framework has started with this node or client, which may have served an earlier one. */
    public void onStarted(final JobObserver other) {
        isStopping = false;
        hasFramework = true;
        observer = other;
    }
}
