/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.totemic.TotemicNode;
import io.totemic.client.Coordinator;
import io.totemic.lock.LockLostException;
import io.totemic.map.NotDoneException;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.singleton.ClusterSingleton;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A service in which each part has a bug that only a fault brings out. Its fields stand in for a database. */
final class CarelessShop {

    enum Bug {
        SINGLETON_WITHOUT_TOKEN,
        OFFSET_AFTER_UNORDERED_STAGE,
        ACTOR_CHECKS_THEN_ACTS,
        WRITE_AFTER_LOST_LOCK,
        JOB_MARKED_TOO_EARLY,
        DUPLICATES_KNOWN_IN_MEMORY
    }

    private final SimulatedCluster cluster;
    private final Set<Bug> shown = EnumSet.noneOf(Bug.class);
    private final Set<Integer> projected = new HashSet<>();
    private final Set<String> marked = new HashSet<>();
    private final Set<String> shipped = new HashSet<>();
    private final Set<String> charged = new HashSet<>();
    private int invoices;
    private int offset;
    private int reports;
    private int stock;

    CarelessShop(final SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.spawnOnEach("invoicing", node -> ClusterSingleton.create(node, "invoicing", this::invoicing));
        cluster.spawnOnEach("projection", node -> ClusterSingleton.create(node, "projection", this::projection));
        cluster.start().awaitOneRing();
        cluster.startThreadOnEach("orders", this::takeOrders).startThreadOnEach("stock", this::countStock);
        cluster.spawnOnEach("reports", this::reporting);
    }

    /** The bugs that have done harm so far. */
    Set<Bug> shown() {
        return shown;
    }

    private void require(final boolean isRight, final Bug bug) {
        if (!isRight) {
            shown.add(bug);
        }
    }

    private Behavior<String> invoicing() {
        return Behaviors.setup(context -> Kit.every(ofMillis(500), () -> {
            final int number = invoices;
            final Runnable store = () -> require(invoices++ == number, Bug.SINGLETON_WITHOUT_TOKEN);
            context.getSystem().scheduler().scheduleOnce(ofMillis(400), store, context.getExecutionContext());
        }));
    }

    private Behavior<String> projection() {
        return Behaviors.setup(context -> {
            require(
                    projected.stream().filter(event -> event < offset).count() == offset,
                    Bug.OFFSET_AFTER_UNORDERED_STAGE);
            final var _ = Source.range(offset, Integer.MAX_VALUE - 1)
                    .throttle(1, ofMillis(200))
                    .mapAsyncUnordered(
                            4,
                            event -> CompletableFuture.supplyAsync(
                                    () -> {
                                        projected.add(event);
                                        return event;
                                    },
                                    CompletableFuture.delayedExecutor(
                                            event % 5 == 0 ? 500 : 20, TimeUnit.MILLISECONDS)))
                    .runWith(Sink.foreach(event -> offset = event + 1), Materializer.createMaterializer(context));
            return Behaviors.ignore();
        });
    }

    private Behavior<String> reporting(final TotemicNode node) {
        return Behaviors.setup(_ -> {
            final var election = Coordinator.of(node).election("reports");
            return Kit.every(ofMillis(300), () -> {
                final int before = reports;
                if (election.isLeader()) {
                    require(reports++ == before, Bug.ACTOR_CHECKS_THEN_ACTS);
                }
            });
        });
    }

    private void countStock(final Coordinator totemic) throws InterruptedException {
        final var lock = totemic.lock("stock");
        while (true) {
            try {
                lock.lock();
                try {
                    final int before = stock;
                    Thread.sleep(20);
                    require(stock++ == before, Bug.WRITE_AFTER_LOST_LOCK);
                } finally {
                    lock.unlock();
                }
            } catch (final LockLostException | NotDoneException e) {
                System.out.println("stock not counted: " + e.getMessage());
            }
            Thread.sleep(500);
        }
    }

    private void takeOrders(final Coordinator totemic) throws InterruptedException {
        final var shipments = totemic.queue("shipments", String.class);
        final var payments = totemic.queue("payments", String.class);
        shipments.consume(1, job -> {
            if (marked.add(job.id())) {
                Thread.sleep(30);
                shipped.add(job.id());
            }
            require(shipped.contains(job.id()), Bug.JOB_MARKED_TOO_EARLY);
        });
        final Set<String> seen = new HashSet<>();
        payments.consume(1, job -> {
            if (seen.add(job.id())) {
                require(charged.add(job.id()), Bug.DUPLICATES_KNOWN_IN_MEMORY);
            }
        });
        while (true) {
            final var _ = shipments.put("parcel").exceptionally(_ -> null);
            final var _ = payments.put("bill").exceptionally(_ -> null);
            Thread.sleep(ofSeconds(1).toMillis() - cluster.currentNode() * 70L);
        }
    }
}
