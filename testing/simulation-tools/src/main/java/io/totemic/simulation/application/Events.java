/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.Subscription;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Each instance publishes events and subscribes to them. Each confirmed event must stay, each place must name one
 * event, and the places that a subscriber sees must grow.
 */
final class Events implements Workload {
    /** With a size of its own, a topic does not give way in a small budget, and must keep every event. */
    static final TopicSettings<String> SETTINGS =
            TopicSettings.ofInMemory(String.class).withMaxBytes(8L << 20);

    private static final String TOPIC = "news";

    private final Stage stage;
    private final Places places;
    private final Outcomes events;
    private final Map<Instance, Topic<String>> topics = new LinkedHashMap<>();

    /** One subscription, which hands each event to its instance. */
    private final class Subscriber implements TopicListener<String> {
        private final Instance instance;
        private final Consumer<String> onEvent;
        private Place last = Place.NONE;

        private Subscriber(final Instance instance, final Consumer<String> onEvent) {
            this.instance = instance;
            this.onEvent = onEvent;
        }

        @Override
        public void onEvent(final Place place, final String key, final String name) {
            instance.soon(() -> {
                stage.findings()
                        .check(
                                place.compareTo(last) > 0,
                                () -> "EventPlaces: " + instance + " gets " + name + " at " + place + " after " + last);
                last = place;
                places.onSeen(place, name);
                events.onSeen(name);
                onEvent.accept(name);
            });
        }

        @Override
        public void onMissed(final Place after, final Place before) {
            stage.findings().count("gaps of subscribers");
        }
    }

    Events(final Stage stage) {
        this.stage = stage;
        places = new Places("EventPlaces", stage.findings());
        events = new Outcomes("event", stage.cluster(), stage.findings());
    }

    @Override
    public Worker open(final Instance instance) {
        final Topic<String> topic = instance.topic(TOPIC);
        topics.put(instance, topic);
        if (stage.setup().hasOnlyKeepers() && stage.setup().hasSmallBudget()) {
            // The topics of nodes have this size from the start.
            final var _ = topic.setRetention(SETTINGS);
        }
        topic.subscribe(From.now(), "", new Subscriber(instance, name -> {}));
        final Pace pace = new Pace(stage, events);
        return () -> {
            if (pace.isDue(stage.setup().pause())) {
                final String name = events.nextName();
                final Place before = places.greatest();
                instance.await(
                        pace.count(topic.publish("", name)),
                        place -> {
                            places.onConfirmed(place, name, before);
                            events.onConfirmed(name);
                        },
                        reason -> events.onNotDone(name, reason));
            }
        };
    }

    @Override
    public Duration servedUntil() {
        return events.lastConfirmed();
    }

    @Override
    public boolean needsRoom() {
        return true;
    }

    /** Reads the topic from its beginning up to the first event that is published after this call. */
    @Override
    public CompletionStage<?> audit(final Instance reader) {
        final Duration requested = stage.now();
        final long lastCall = events.calls();
        final Set<String> listed = new HashSet<>();
        final CompletableFuture<Void> checked = new CompletableFuture<>();
        final Subscription subscription = topics.get(reader)
                .subscribe(From.oldest(), "", new Subscriber(reader, name -> {
                    if (listed.add(name) && !checked.isDone() && Outcomes.numberOf(name) > lastCall) {
                        events.checkSurvival(listed, requested, reader);
                        checked.complete(null);
                    }
                }));
        return checked.thenRun(subscription::close);
    }

    @Override
    public void mayHaveLost(final Duration since) {
        events.mayHaveLost(since);
    }

    @Override
    public String toString() {
        return "the topic";
    }
}
