/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/** Starts an actor system with one of the three nodes of the examples. */
public final class ExampleSystem {

    private ExampleSystem() {}

    /**
     * Starts an actor system with {@code guardian} and node {@code node}, 1 to 3. The guardian may use the node at
     * once: its requests wait until the node has started.
     */
    public static <M> ActorSystem<M> start(final Behavior<M> guardian, final String name, final String node) {
        final Config config = ConfigFactory.parseString("totemic.node-id = " + node)
                .withFallback(ConfigFactory.parseResources("examples.conf"))
                .withFallback(ConfigFactory.defaultReference())
                .withFallback(ConfigFactory.defaultOverrides())
                .resolve();
        final ActorSystem<M> system = ActorSystem.create(guardian, name, config);
        Totemic.get(system).start().toCompletableFuture().join();
        return system;
    }

    /** Passes on each line of standard input, and stops the node at the end of the input. */
    public static void eachLine(final ActorSystem<?> system, final Consumer<String> action) throws IOException {
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            action.accept(line);
        }
        system.terminate();
    }

    /** Runs the action each second while the node runs. */
    public static void eachSecond(final ActorSystem<?> system, final Runnable action) {
        system.scheduler()
                .scheduleWithFixedDelay(Duration.ZERO, Duration.ofSeconds(1), action, system.executionContext());
    }

    /** Shows why the operation has failed, if it does. */
    public static void showFailure(final CompletionStage<?> operation) {
        operation.whenComplete((result, failure) -> {
            if (failure != null) {
                System.out.println(
                        Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
            }
        });
    }
}
