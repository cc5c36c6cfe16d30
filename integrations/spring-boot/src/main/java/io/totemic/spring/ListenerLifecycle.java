/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Activities;
import io.totemic.map.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the annotated methods when all beans are ready, and stops them first, like the listener containers of Spring.
 * When the context closes, it also drains the consumers that were opened by hand.
 */
final class ListenerLifecycle implements SmartLifecycle, SmartInitializingSingleton {

    /** That of Spring's containers for Kafka and JMS, which stop before the web server does. */
    private static final int PHASE = DEFAULT_PHASE - 100;

    private final Supplier<List<Supplier<Subscription>>> opener;
    private final Activities activities;
    private final BooleanSupplier isClosing;
    private final List<Subscription> started = new CopyOnWriteArrayList<>();
    private volatile List<Supplier<Subscription>> starts = List.of();
    private volatile boolean isRunning;

    /** {@code opener} opens the queues and topics, and returns what starts their subscriptions. */
    ListenerLifecycle(
            final Supplier<List<Supplier<Subscription>>> opener,
            final Activities activities,
            final BooleanSupplier isClosing) {
        this.opener = opener;
        this.activities = activities;
        this.isClosing = isClosing;
    }

    @Override
    public void afterSingletonsInstantiated() {
        starts = opener.get();
    }

    @Override
    public void start() {
        isRunning = true;
        starts.forEach(start -> started.add(start.get()));
    }

    @Override
    public void stop(final Runnable onStopped) {
        isRunning = false;
        final List<CompletionStage<Void>> ends = new ArrayList<>();
        if (isClosing.getAsBoolean()) {
            ends.add(activities.stop(Activities.Kind.CONSUMER));
        }
        started.forEach(subscription -> ends.add(subscription.closeAsync()));
        started.clear();
        final var unused = CompletableFuture.allOf(
                        ends.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> onStopped.run());
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
