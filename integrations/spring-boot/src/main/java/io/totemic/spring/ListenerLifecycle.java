/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Activities;
import io.totemic.async.Hindrance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the annotated methods when all beans are ready, and stops them first, like the listener containers of Spring.
 * In between, a thread keeps them running, and with them the JVM. When the context closes, this also drains the
 * consumers that were opened by hand.
 */
final class ListenerLifecycle implements SmartLifecycle, SmartInitializingSingleton, DisposableBean {

    /** That of Spring's containers for Kafka and JMS, which stop before the web server does. */
    private static final int PHASE = DEFAULT_PHASE - 100;

    private static final long REVIEWED_EVERY_MS = 500;

    private final Supplier<List<Declared>> finder;
    private final Activities activities;
    private final BooleanSupplier isClosing;
    private final CountDownLatch destroyed = new CountDownLatch(1);
    private volatile List<Declared> all = List.of();
    private volatile boolean isRunning;
    private boolean isSupervised;

    /** {@code finder} checks the annotated methods, and opens their queues and topics. */
    ListenerLifecycle(
            final Supplier<List<Declared>> finder, final Activities activities, final BooleanSupplier isClosing) {
        this.finder = finder;
        this.activities = activities;
        this.isClosing = isClosing;
    }

    @Override
    public void afterSingletonsInstantiated() {
        all = finder.get();
    }

    @Override
    public synchronized void start() {
        isRunning = true;
        all.forEach(Declared::start);
        if (!isSupervised && all.stream().anyMatch(Declared::hasMethods)) {
            isSupervised = true;
            final Thread supervisor = new Thread(this::supervise, "totemic-listeners");
            // All threads of a client are daemons, so an application without a web server would end at once.
            supervisor.setDaemon(false);
            supervisor.start();
        }
    }

    private void supervise() {
        try {
            while (!destroyed.await(REVIEWED_EVERY_MS, TimeUnit.MILLISECONDS)) {
                if (!isClosing.getAsBoolean()) {
                    all.forEach(Declared::review);
                }
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Why each method does not run, for those that do not. */
    Map<String, Hindrance> stopped() {
        final Map<String, Hindrance> reasons = new TreeMap<>();
        all.forEach(declared -> reasons.putAll(declared.stopped()));
        return reasons;
    }

    @Override
    public void stop(final Runnable onStopped) {
        isRunning = false;
        final List<CompletionStage<Void>> ends = new ArrayList<>();
        if (isClosing.getAsBoolean()) {
            ends.add(activities.stop(Activities.Kind.CONSUMER));
        }
        all.forEach(declared -> ends.add(declared.stop()));
        final var _ = CompletableFuture.allOf(
                        ends.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> onStopped.run());
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public void destroy() {
        destroyed.countDown();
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
