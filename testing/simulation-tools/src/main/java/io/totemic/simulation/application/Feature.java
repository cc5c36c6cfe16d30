/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.NamePrefix;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.map.MapSettings;
import io.totemic.map.MapStore;
import io.totemic.map.ReplicatedMap;
import io.totemic.memory.FrozenState;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.StateMachine.Applied;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TopicStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A state that some releases of the application use. Each value that is written to it is a text of its own. */
final class Feature {

    enum Kind {
        MAP,
        /** With settings that the replica of a keeper does not have. */
        TUNED_MAP,
        MAP_IN_MEMORY,
        QUEUE,
        TOPIC,
        /** Only a release that has the feature has the classes of its state. */
        MACHINE
    }

    /** A handle of one instance. {@code destroy} is null for a state machine. */
    record Handle(Function<String, CompletionStage<?>> write, Runnable close, Supplier<CompletionStage<?>> destroy) {}

    private static final Duration TUNED_TIMEOUT = Duration.ofSeconds(25);

    /** Its state is all commands, one after the other. */
    private static final class Journal implements StateMachine<String, String, String> {
        @Override
        public String initialState() {
            return "";
        }

        @Override
        public Applied<String, String> apply(
                final String state, final String command, final GroupMember sender, final Place place) {
            return new Applied<>(state + command, "");
        }
    }

    final Kind kind;
    private final String name;
    private final String inCluster;
    private final List<String> confirmed = new ArrayList<>();

    /** All that was written before the last destruction. */
    private final List<String> destroyed = new ArrayList<>();

    private int written;

    Feature(final Kind kind, final int number, final NamePrefix prefix) {
        this.kind = kind;
        name = "feature_" + number + "/" + kind.name().toLowerCase(Locale.ROOT);
        inCluster = prefix.resolve(name);
    }

    String group() {
        return switch (kind) {
            case MAP, TUNED_MAP, MAP_IN_MEMORY -> MapStore.KIND.groupOf(inCluster);
            case QUEUE -> QueueStore.KIND.groupOf(inCluster);
            case TOPIC -> TopicStore.KIND.groupOf(inCluster);
            case MACHINE -> inCluster;
        };
    }

    /** Whether keepers store it, so that every backup must have it. */
    boolean isKeptOnDisk() {
        return kind != Kind.MAP_IN_MEMORY && kind != Kind.MACHINE;
    }

    Handle open(final TotemicNode node) {
        final MapSettings<String, String> durable = MapSettings.ofDurable(String.class, String.class);
        return switch (kind) {
            case MAP -> openMap(node, durable);
            case TUNED_MAP -> openMap(node, durable.withTimeout(TUNED_TIMEOUT));
            case MAP_IN_MEMORY -> openMap(node, MapSettings.ofInMemory(String.class, String.class));
            case QUEUE -> {
                final WorkQueue<String> queue = ReplicatedQueue.open(node, name, QueueSettings.of(String.class));
                yield new Handle(queue::put, queue::close, queue::destroy);
            }
            case TOPIC -> {
                final Topic<String> topic = ReplicatedTopic.open(node, name, TopicSettings.of(String.class));
                yield new Handle(value -> topic.publish("", value), topic::close, topic::destroy);
            }
            case MACHINE -> {
                final PayloadCodec<String> texts = node.codecOf(String.class);
                final var service = new ReplicatedService<>(
                        node,
                        ReplicatedType.of(
                                inCluster, new Journal(), ReplicationSettings.of(texts, texts), texts, TUNED_TIMEOUT),
                        () -> {});
                yield new Handle(value -> service.execute(Draft.of(value)), service::close, null);
            }
        };
    }

    private Handle openMap(final TotemicNode node, final MapSettings<String, String> settings) {
        final ReplicatedMap<String, String> map = ReplicatedMap.open(node, name, settings);
        return new Handle(value -> map.put(value, ""), map::close, map::destroy);
    }

    String nextValue() {
        return valueOf(++written);
    }

    private String valueOf(final int number) {
        return "<" + name + " " + number + ">";
    }

    void onConfirmed(final String value) {
        confirmed.add(value);
    }

    /** The number of values that were confirmed since the last destruction. */
    int confirmations() {
        return confirmed.size();
    }

    void onDestroyed() {
        confirmed.clear();
        IntStream.rangeClosed(destroyed.size() + 1, written).forEach(number -> destroyed.add(valueOf(number)));
    }

    /** What is wrong with this snapshot, which was taken after so many confirmations. */
    Optional<String> mistakeIn(final FrozenState snapshot, final int confirmations) {
        final String text = new String(snapshot.encode().takeRest(), StandardCharsets.ISO_8859_1);
        return confirmed.stream()
                .limit(confirmations)
                .filter(value -> !text.contains(value))
                .map(value -> "Loss: " + value + " was confirmed, and is missing")
                .findFirst()
                .or(() -> destroyed.stream()
                        .filter(text::contains)
                        .map(value -> "Return: " + value + " was destroyed, and is back")
                        .findFirst());
    }

    @Override
    public String toString() {
        return name;
    }
}
