/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.settings;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Event;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A node of a service with shared settings. Makes the changes on each line of standard input, shows those of all nodes,
 * and stops at the end of the input.
 */
public final class SettingsNode {

    private SettingsNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Event<String, String>> system =
                ExampleSystem.start(SharedSettings.watcher(System.out::println), "settings", arguments[0]);
        final ReplicatedMap<String, String> map =
                ReplicatedMap.open(Totemic.get(system), "settings", SharedSettings.MAP);
        map.watch(system);
        final SharedSettings settings = new SharedSettings(map);
        ExampleSystem.eachLine(system, line -> {
            if (!line.isBlank()) {
                ExampleSystem.showFailure(settings.change(line));
            }
        });
    }
}
