/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.clientprotocol.Limits;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Lifetime;
import io.totemic.map.SharedMap;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Two clients that no fault befalls, and whose session timeout outlasts all that the cluster may take to go on. One
 * holds what a client can hold, and the other waits for it. A client that stays in reach loses nothing.
 */
final class Residents {

    private static final String NAME = "residence";
    private static final Duration BETWEEN_EVENTS = Duration.ofMillis(400);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private final Stage stage;
    private final SimulatedClient owner;
    private final SimulatedClient heir;
    private final Locks.Held lock;
    private final CompletableFuture<Locks.Attempt> inheritance;
    private final List<String> losses = new ArrayList<>();
    private final List<Runnable> finalChecks = new ArrayList<>();
    private final List<String> confirmed = new ArrayList<>();
    private final CompletableFuture<Void> jobDone = new CompletableFuture<>();

    private boolean isPublishing;
    private boolean isLeaving;
    private int published;
    private int deliveries;

    /** Plays an episode in which a majority goes on serving, and in half of all runs has residents watch it. */
    static Episode during(final Episode episode) {
        return new Episode() {
            @Override
            public boolean isPossible(final Stage stage) {
                return episode.isPossible(stage);
            }

            @Override
            public void play(final Cast cast) {
                final Optional<Residents> residents =
                        cast.stage().isDrawn(2) ? Optional.of(new Residents(cast.stage())) : Optional.empty();
                episode.play(cast);
                if (residents.isPresent()) {
                    cast.stage().findings().tell("repair");
                    cast.checkpoint().pass();
                    residents.get().moveOut();
                }
            }
        };
    }

    private Residents(final Stage stage) {
        this.stage = stage;
        stage.findings().count("episodes with residents");
        owner = connect();
        heir = connect();
        lock = (Locks.Held) stage.resultOf(owner.totemic().acquire(NAME, Mode.EXCLUSIVE, null));
        lock.whenLost().thenRun(() -> lose("its lock, because " + lock.trouble().orElse("")));
        inheritance = heir.totemic().acquire(NAME, Mode.EXCLUSIVE, null).toCompletableFuture();
        // The calls of a client are made in order, so the heir is in line when this one is answered.
        ((Locks.Held) stage.resultOf(heir.totemic().acquire(NAME + " of the heir", Mode.EXCLUSIVE, null))).close();
        // Only keepers hold every state, and a state that no other node has cannot outlive the client's node.
        if (stage.setup().hasOnlyKeepers()) {
            final String name = NAME + " " + stage.now().toMillis();
            lead();
            register();
            consume();
            publish(owner.totemic().topic(name, String.class));
        }
        stage.findings()
                .tell("residents at nodes " + owner.node().orElse(null) + " and "
                        + heir.node().orElse(null));
    }

    private SimulatedClient connect() {
        final Duration timeout = stage.limits().standstill(3, Duration.ZERO).plus(Limits.SESSION_TIMEOUT);
        return new ClientFaults(stage.random(), 0, 0)
                .start(stage.cluster(), Collections.min(List.of(timeout, Limits.SESSION_TIMEOUT_MAX)));
    }

    private void lose(final String what) {
        if (!isLeaving) {
            losses.add(what + " at " + Findings.seconds(stage.now()));
        }
    }

    private void await(final BooleanSupplier condition, final String otherwise) {
        stage.await(
                "Reach",
                TimeLimits.CALLS,
                () -> condition.getAsBoolean() ? Optional.empty() : Optional.of(otherwise + " " + losses));
    }

    private void lead() {
        final Election election = owner.totemic().election(NAME);
        await(election::isLeader, "the only candidate does not lead");
        final Optional<Place> token = election.token();
        finalChecks.add(() -> await(() -> election.token().equals(token), "a client has lost its office"));
    }

    private void register() {
        final SharedMap<String, String> map = owner.totemic().map(NAME, String.class, String.class);
        final Place version = stage.resultOf(map.put(NAME, "", Lifetime.EPHEMERAL));
        finalChecks.add(() -> {
            if (stage.resultOf(map.get(NAME))
                    .filter(entry -> entry.version().equals(version))
                    .isEmpty()) {
                lose("its ephemeral entry");
            }
        });
    }

    private void consume() {
        final WorkQueue<String> queue = owner.totemic().queue(NAME, String.class);
        queue.consumeAsync(
                2, Redelivery.DEFAULT.withAckWait(Duration.ofHours(1)).withMaxAttempts(5), job -> {
                    if (++deliveries > 1) {
                        lose("its job");
                    }
                    return jobDone;
                });
        stage.resultOf(queue.put(""));
        await(() -> deliveries > 0, "the only consumer gets no job");
        finalChecks.add(() -> {
            jobDone.complete(null);
            await(() -> stage.resultOf(queue.counts()).claimed() == 0, "a job that is done stays claimed");
        });
    }

    /** Each publication makes an event, so one that is made twice shows. */
    private void publish(final Topic<String> topic) {
        final List<String> told = new ArrayList<>();
        stage.resultOf(topic.publish("", "first"));
        topic.subscribe(From.oldest(), "", (place, key, value) -> told.add(value));
        confirmed.add("first");
        stage.cluster().every(BETWEEN_EVENTS, () -> {
            if (!isPublishing && published >= 0) {
                publishNext(topic);
            }
        });
        finalChecks.add(() -> {
            published = -1;
            await(() -> !isPublishing && told.containsAll(confirmed), "a confirmed event is missing");
            if (!told.stream().filter(confirmed::contains).toList().equals(confirmed)) {
                lose("the order of its writes, or has made one twice: " + told);
            }
            stage.resultOf(topic.destroy());
        });
    }

    private void publishNext(final Topic<String> topic) {
        final String value = "event " + ++published;
        final Duration calledAt = stage.now();
        isPublishing = true;
        topic.publish("", value).whenComplete((place, failure) -> {
            isPublishing = false;
            if (failure == null) {
                confirmed.add(value);
            } else if (stage.now().minus(calledAt).compareTo(CALL_TIMEOUT) < 0) {
                lose("a write before its timeout, with " + failure);
            }
        });
    }

    private void moveOut() {
        await(lock::isHeld, "a client has no lease on its lock");
        finalChecks.forEach(Runnable::run);
        if (inheritance.isDone()) {
            lose("its place in line");
        }
        stage.findings().check(losses.isEmpty(), () -> "Reach: a client in reach has lost " + losses);
        isLeaving = true;
        // A client that came later is served later.
        final var latecomer = connect();
        latecomer.totemic().acquire(NAME, Mode.EXCLUSIVE, null);
        stage.runFor(Duration.ofMillis(500));
        lock.close();
        await(inheritance::isDone, "the client that was first in line does not get the lock");
        ((Locks.Held) inheritance.join()).close();
        Stream.of(owner, heir, latecomer)
                .map(client -> client.totemic().closeAsync())
                .toList()
                .forEach(stage::resultOf);
    }
}
