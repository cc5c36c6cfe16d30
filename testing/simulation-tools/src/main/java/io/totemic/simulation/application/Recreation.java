/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** A map, a queue or a topic is created, used and destroyed, again and again. Its places must keep growing. */
final class Recreation implements Episode {
    private static final String NAME = "seasonal";
    private static final int LIVES = 3;
    private static final Duration LIFE_MAX = Duration.ofSeconds(2);

    /** One open state, whatever its kind. */
    private record Opened(Function<String, CompletionStage<Place>> add, Supplier<CompletionStage<?>> destroy) {}

    private enum Kind {
        MAP,
        QUEUE,
        TOPIC
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final Kind kind = stage.anyOf(List.of(Kind.values()));
        final Places places = new Places("Recreation", stage.findings());
        for (int life = 1; life <= LIVES; life++) {
            final String thing = "the content of " + kind.name().toLowerCase(Locale.ROOT) + " " + life;
            final Opened state = openEverywhere(cast, kind);
            final Place before = places.greatest();
            places.onConfirmed(stage.resultOf(state.add.apply(thing)), thing, before);
            stage.runFor(stage.upTo(LIFE_MAX));
            stage.resultOf(state.destroy.get());
            stage.findings().count("states destroyed");
            stage.runFor(Duration.ofMillis(500));
        }
    }

    /** Keepers follow by themselves, and open a state for their clients. */
    private static Opened openEverywhere(final Cast cast, final Kind kind) {
        final Application application = cast.application();
        final List<? extends Instance> users =
                application.nodes().isEmpty() ? application.clients().subList(0, 1) : application.nodes();
        return cast.stage().anyOf(users.stream().map(user -> open(user, kind)).toList());
    }

    private static Opened open(final Instance user, final Kind kind) {
        return switch (kind) {
            case MAP -> {
                final SharedMap<String, String> map = user.map(NAME);
                yield new Opened(value -> map.put("", value), map::destroy);
            }
            case QUEUE -> {
                final WorkQueue<String> queue = user.queue(NAME);
                yield new Opened(queue::put, queue::destroy);
            }
            case TOPIC -> {
                final Topic<String> topic = user.topic(NAME);
                yield new Opened(value -> topic.publish("", value), topic::destroy);
            }
        };
    }
}
