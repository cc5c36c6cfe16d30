/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.supervised;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node with a thermometer. Its sensor hangs at each fifth reading. Stop the other nodes, and see it end without
 * quorum. Stops at the end of standard input.
 */
public final class ThermometerNode {

    private static final int FREEZING = 5;

    private ThermometerNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final AtomicInteger readings = new AtomicInteger();
        final ActorSystem<Thermometer.Read> system = ExampleSystem.start(
                Behaviors.setup(context -> Thermometer.create(
                        Totemic.get(context.getSystem()),
                        () -> {
                            if (readings.incrementAndGet() % FREEZING == 0) {
                                new CountDownLatch(1).await();
                            }
                            return readings.get();
                        },
                        System.out::println)),
                "supervised",
                arguments[0]);
        System.out.println("node " + arguments[0] + " is up");
        // The node runs until its input ends.
        ExampleSystem.eachLine(system, line -> {});
    }
}
