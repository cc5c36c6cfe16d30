/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.roles;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Imports its share of six regions. The line {@code drain} hands them over, and any other line shows the owners. */
public final class ImportNode {

    private static final List<String> REGIONS = List.of("africa", "asia", "europe", "north", "oceania", "south");

    private ImportNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "roles", arguments[0]);
        // The default of 30 s is long to watch.
        final Redundancy redundancy = Redundancy.of(1, 1).withRebalanceDelay(Duration.ofSeconds(5));
        final Roles regions = Roles.open(Totemic.get(system), "import", REGIONS, redundancy, new Roles.Listener() {
            @Override
            public void onStandby(final String region) {
                System.out.println("standing by for " + region);
            }

            @Override
            public void onActive(final String region, final Place token) {
                System.out.println("importing " + region + " with token " + token);
            }

            @Override
            public void onReleased(final String region) {
                System.out.println("released " + region);
            }
        });
        ExampleSystem.eachLine(system, line -> {
            if (line.strip().equals("drain")) {
                ExampleSystem.showFailure(regions.drain().thenRun(() -> System.out.println("drained")));
            } else {
                regions.owners().forEach((region, owners) -> System.out.println(region + ": " + owners));
            }
        });
    }
}
