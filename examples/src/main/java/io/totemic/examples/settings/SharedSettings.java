/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.settings;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Changed;
import io.totemic.map.ReplicatedMap.Event;
import io.totemic.map.ReplicatedMap.Whole;
import io.totemic.map.Snapshot;
import io.totemic.map.Write;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Settings of a service, which operators change on any node. Settings that belong together change together. */
public final class SharedSettings {

    /** The settings are still there after all nodes were stopped. */
    static final MapSettings<String, String> MAP = MapSettings.of(String.class, String.class);

    private final ReplicatedMap<String, String> map;

    /** The settings in this map. */
    public SharedSettings(final ReplicatedMap<String, String> map) {
        this.map = map;
    }

    /**
     * Makes all changes of a line or none: {@code name=value name=value}. A name without a value is removed. Completes
     * when the changes are made; other nodes may show them a moment later.
     */
    public CompletionStage<Boolean> change(final String line) {
        final List<Write<String, String>> writes = Arrays.stream(line.strip().split("\\s+"))
                .map(SharedSettings::write)
                .toList();
        return map.write(writes).thenApply(version -> version.isPresent());
    }

    private static Write<String, String> write(final String change) {
        final String[] parts = change.split("=", 2);
        return parts.length < 2 || parts[1].isEmpty() ? Write.remove(parts[0]) : Write.put(parts[0], parts[1]);
    }

    /** The value of a setting as this node knows it, without waiting. */
    public String get(final String name, final String otherwise) {
        return map.local().get(name).map(Entry::value).orElse(otherwise);
    }

    /** All settings as this node knows them. Read those that belong together from one result. */
    public Snapshot<String, String> current() {
        return map.local();
    }

    /** A watcher that shows the settings whenever they have changed. */
    static Behavior<Event<String, String>> watcher(final Consumer<String> screen) {
        return Behaviors.receiveMessage(event -> {
            if (event instanceof Whole<String, String> whole) {
                screen.accept("settings: " + describe(whole.map()));
            } else if (event instanceof Changed<String, String> changed) {
                screen.accept("changed " + changed.keys() + ": " + describe(changed.map()));
            } else {
                screen.accept("suspended, others may change the settings");
            }
            return Behaviors.same();
        });
    }

    private static String describe(final Snapshot<String, String> map) {
        return map.toMap().entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue().value())
                .collect(Collectors.joining(" "));
    }
}
