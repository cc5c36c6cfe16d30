/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.async.LockScope;
import io.totemic.log.NodeLoggers;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Outbox;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Serial;
import io.totemic.protocol.Shown;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.replicated.engine.Request;
import io.totemic.spi.OpenStates;
import io.totemic.spi.Recipient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/**
 * Passes the messages in the outbox of a map to their queues and topics, and then has the map forget them. Any node may
 * do so at any time, because a recipient takes each message once. So that usually only one does, the others wait until
 * the oldest message has not moved for a pause. Part of the actor. Source: {@code docs/decisions/0194-transactions.md}.
 *
 * <pre>
 * state of a route   input                                           next
 * waiting            the oldest message is new, and this node's      sending a batch
 * waiting            the oldest message has stayed for a pause       sending it alone; the pause doubles
 * sending            the recipient has taken some                    forgetting
 * sending            it has taken none, or has not answered in time  waiting
 * forgetting         the answer of the map                           waiting, or sending the next batch
 * </pre>
 */
final class Relay<K, V> {
    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

    /** The longest pause is 4 s. After the first such pause, the log says what the messages are waiting for. */
    private static final int DOUBLED_MAX = 4;

    /** A recipient whose actor has stopped never answers. */
    private static final int PAUSES_UNTIL_GIVEN_UP = 40;

    private static final int BATCH_MAX = 512;
    private static final long BATCH_BYTES = 1024 * 1024;

    /** The way to one recipient. */
    private static final class Route {
        private final String group;

        /** The oldest message at the end of the last pause, and the last one with which a batch began. */
        private Serial oldest = Serial.NONE;

        private Serial sentFirst = Serial.NONE;

        /** Null while it is waiting. */
        private Object attempt;

        private int pausesOfAttempt;
        private int stalls;

        /** This node has stood in for the carrier of the messages up to this one, which was the last one then. */
        private Serial adoptedUpTo = Serial.NONE;

        private String obstacle = "it has not answered";

        private Route(final String group) {
            this.group = group;
        }
    }

    private final String name;
    private final ActorRef<ReplicatedMap.Command<K, V>> self;
    private final TimerScheduler<ReplicatedMap.Command<K, V>> timers;
    private final ReplicaClient<MapState, MapCommand, MapResult> replica;
    private final OpenStates states;
    private final AtomicLong stalled;
    private final Map<String, Route> routes = new TreeMap<>();

    /** Empty unless the map serves, because only then are its messages confirmed. */
    private Outbox outbox = Outbox.EMPTY;

    private int node;

    /** {@code stalled} is told how many messages wait for recipients that have long taken none. */
    Relay(
            final String name,
            final ActorRef<ReplicatedMap.Command<K, V>> self,
            final TimerScheduler<ReplicatedMap.Command<K, V>> timers,
            final ReplicaClient<MapState, MapCommand, MapResult> replica,
            final OpenStates states,
            final AtomicLong stalled) {
        this.stalled = stalled;
        this.name = name;
        this.self = self;
        this.timers = timers;
        this.replica = replica;
        this.states = states;
    }

    void onObserved(final Observation<MapState> observation) {
        final boolean maySend =
                observation.view().isServing() && observation.level().hasTransactions();
        outbox = maySend ? observation.view().state().outbox() : Outbox.EMPTY;
        if (!outbox.isEmpty()) {
            node = observation.view().self().node().value();
            outbox.byRecipient().keySet().forEach(group -> sendIfOwn(routes.computeIfAbsent(group, this::open)));
        }
    }

    /** The map takes no more calls. Other nodes pass on what is left. */
    void end() {
        outbox = Outbox.EMPTY;
    }

    private Route open(final String group) {
        final Route route = new Route(group);
        pause(route);
        return route;
    }

    private void pause(final Route route) {
        timers.startSingleTimer(
                route,
                new MapSignal.RelayStep<>(() -> {
                    onPauseOver(route);
                    countStalled();
                }),
                FIRST_PAUSE.multipliedBy(1L << Math.min(route.stalls, DOUBLED_MAX)));
    }

    private void countStalled() {
        stalled.set(routes.values().stream()
                .filter(route -> route.stalls > DOUBLED_MAX)
                .mapToLong(route -> outbox.to(route.group).size())
                .sum());
    }

    private Optional<Outbox.Letter> oldestOf(final Route route) {
        return Optional.ofNullable(outbox.byRecipient().get(route.group))
                .map(all -> all.firstEntry().getValue());
    }

    private void sendIfOwn(final Route route) {
        final Predicate<Outbox.Letter> isDue = first -> first.serial().isAfter(route.sentFirst)
                && (first.carrier() == node || !first.serial().isAfter(route.adoptedUpTo));
        if (route.attempt == null && oldestOf(route).filter(isDue).isPresent()) {
            send(route, BATCH_MAX);
        }
    }

    private void onPauseOver(final Route route) {
        final Optional<Serial> oldest = oldestOf(route).map(Outbox.Letter::serial);
        if (route.attempt != null
                && ++route.pausesOfAttempt >= PAUSES_UNTIL_GIVEN_UP >> Math.min(route.stalls, DOUBLED_MAX)) {
            route.attempt = null;
        }
        if (oldest.isEmpty() && route.attempt == null) {
            routes.remove(route.group);
            return;
        }
        if (oldest.isPresent() && !oldest.get().equals(route.oldest)) {
            route.oldest = oldest.get();
            route.stalls = 0;
        } else if (route.attempt == null) {
            if (++route.stalls == DOUBLED_MAX + 1) {
                REPLICA.warn(
                        "Map {} keeps {} jobs or events of transactions until {} takes them: {}",
                        Shown.text(name),
                        outbox.to(route.group).size(),
                        Shown.text(route.group),
                        route.obstacle);
            }
            route.adoptedUpTo = outbox.byRecipient().get(route.group).lastKey();
            send(route, 1);
        }
        pause(route);
    }

    private void send(final Route route, final int most) {
        final List<Outbox.Letter> batch = batchOf(route, most);
        route.sentFirst = batch.getFirst().serial();
        final Recipient recipient = states.find(route.group, Recipient.class).orElse(null);
        final Optional<String> obstacle =
                recipient == null ? Optional.of("it is not open on this node") : recipient.obstacle();
        if (obstacle.isPresent()) {
            route.obstacle = obstacle.get();
            return;
        }
        final Object attempt = new Object();
        route.attempt = attempt;
        route.pausesOfAttempt = 0;
        final List<CompletableFuture<Optional<String>>> refusals = new ArrayList<>();
        Serial after = Serial.NONE;
        for (final Outbox.Letter letter : batch) {
            refusals.add(recipient.receive(new Recipient.Postmark(name, after, letter.serial()), letter.message()));
            after = letter.serial();
        }
        final var _ = CompletableFuture.allOf(refusals.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> self.tell(new MapSignal.RelayStep<>(() -> {
                    if (attempt.equals(route.attempt)) {
                        onAnswered(
                                route,
                                batch,
                                refusals.stream().map(CompletableFuture::join).toList());
                    }
                })));
    }

    private List<Outbox.Letter> batchOf(final Route route, final int most) {
        final List<Outbox.Letter> batch = new ArrayList<>();
        long bytes = 0;
        for (final Iterator<Outbox.Letter> all = outbox.to(route.group).iterator();
                all.hasNext() && batch.size() < most && bytes < BATCH_BYTES; ) {
            batch.add(all.next());
            bytes += batch.getLast().message().bytes();
        }
        return batch;
    }

    private void onAnswered(final Route route, final List<Outbox.Letter> batch, final List<Optional<String>> refusals) {
        final int taken = (int) refusals.stream().takeWhile(Optional::isEmpty).count();
        route.obstacle =
                taken == batch.size() ? route.obstacle : refusals.get(taken).orElseThrow();
        if (taken == 0) {
            route.attempt = null;
            return;
        }
        final Object attempt = route.attempt;
        final MapCommand delivered =
                new MapCommand.Delivered(route.group, batch.get(taken - 1).serial());
        replica.add(new Request.Fixed<>(delivered, 0, true, LockScope.NONE, Optional.empty(), answer -> {
            if (attempt.equals(route.attempt)) {
                route.attempt = null;
                sendIfOwn(route);
            }
        }));
    }
}
