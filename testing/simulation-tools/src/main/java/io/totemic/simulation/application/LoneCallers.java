/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.Entry;
import io.totemic.map.SharedMap;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * One client writes the time to a map, and one publishes it. Each of the others only reads, watches or subscribes, so
 * no call of another kind tells it that its node is sick.
 */
final class LoneCallers implements CarelessUsers.Crowd {

    private static final String KEY = "time";
    private static final int OF_EACH_KIND = 2;

    private final Stage stage;
    private final List<Served> users = new ArrayList<>();
    private final List<Runnable> calls = new ArrayList<>();

    LoneCallers(final Stage stage, final Supplier<SimulatedClient> clients) {
        this.stage = stage;
        final SharedMap<String, Long> written = mapOf(clients.get());
        final Headway writer = add("the writer");
        calls.add(() -> {
            final long nowMs = stage.now().toMillis();
            written.put(KEY, nowMs).thenRun(() -> writer.reach(nowMs));
        });
        final Topic<Long> published = topicOf(clients.get());
        final Headway publisher = add("the publisher");
        calls.add(() -> {
            final long nowMs = stage.now().toMillis();
            published.publish(KEY, nowMs).thenRun(() -> publisher.reach(nowMs));
        });
        final SharedMap<String, Long> read = mapOf(clients.get());
        final Headway reader = add("the reader");
        calls.add(
                () -> read.get(KEY).thenAccept(entry -> entry.map(Entry::value).ifPresent(reader::reach)));

        for (int number = 1; number <= OF_EACH_KIND; number++) {
            final Headway watcher = add("watcher " + number);
            mapOf(clients.get()).watch(KEY, entry -> entry.map(Entry::value).ifPresent(watcher::reach));
            final Headway subscriber = add("subscriber " + number);
            topicOf(clients.get()).subscribe(From.oldest(), "", (place, key, ms) -> subscriber.reach(ms));
        }
    }

    private static SharedMap<String, Long> mapOf(final SimulatedClient client) {
        return client.totemic().map("clock", String.class, Long.class);
    }

    private static Topic<Long> topicOf(final SimulatedClient client) {
        return client.totemic().topic("ticks", Long.class);
    }

    private Headway add(final String user) {
        final Headway headway = new Headway(user);
        users.add(headway);
        return headway;
    }

    @Override
    public void step() {
        stage.anyOf(calls).run();
    }

    @Override
    public List<Served> users() {
        return users;
    }
}
