/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.singleton;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import io.totemic.singleton.ClusterSingleton;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node that may run the clock. Kill the node whose clock ticks, and see which one continues. Stops at the end of
 * standard input.
 */
public final class SingletonNode {

    private SingletonNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<ClusterSingleton.Command<TickingClock.Tick>> system = ExampleSystem.start(
                Behaviors.setup(context -> TickingClock.create(Totemic.get(context.getSystem()), System.out::println)),
                "singleton",
                arguments[0]);
        System.out.println("node " + arguments[0] + " is up");
        // The node runs until its input ends.
        ExampleSystem.eachLine(system, line -> {});
    }
}
