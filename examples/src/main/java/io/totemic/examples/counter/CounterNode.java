/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.counter;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node with a replica of the counter. Adds each number on standard input, prints the sum for each empty line, and
 * stops at the end of the input.
 */
public final class CounterNode {

    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

    private CounterNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<ReplicatedCounter.Command> system = ExampleSystem.start(
                Behaviors.setup(context -> ReplicatedCounter.create(Totemic.get(context.getSystem()))),
                "counter",
                arguments[0]);
        try {
            ExampleSystem.eachLine(
                    system,
                    line -> System.out.println(
                            ask(system, line.strip()).toCompletableFuture().join()));
        } finally {
            system.terminate();
        }
    }

    private static CompletionStage<ReplicatedCounter.Answer> ask(
            final ActorSystem<ReplicatedCounter.Command> counter, final String line) {
        return AskPattern.ask(
                counter,
                replyTo -> line.isEmpty()
                        ? new ReplicatedCounter.GetValue(replyTo)
                        : new ReplicatedCounter.Add(Long.parseLong(line), replyTo),
                ANSWER_WITHIN,
                counter.scheduler());
    }
}
