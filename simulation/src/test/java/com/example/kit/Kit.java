/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.SimulationFailure;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.function.Effect;

/** What the tests of the kit share. */
final class Kit {

    private Kit() {}

    /** Runs a test twice with one seed on one node, which has started. */
    static void passes(final Consumer<SimulatedCluster> test) {
        Seeds.ofNodes(1).count(1).check(cluster -> test.accept(cluster.start().awaitOneRing()));
    }

    /** The message with which such a test fails. */
    static String failureOf(final Consumer<SimulatedCluster> test) {
        final Throwable thrown = catchThrowable(() -> passes(test));
        assertThat(thrown).isInstanceOf(SimulationFailure.class);
        return thrown.getMessage();
    }

    /** Runs code on a thread of node 1, and waits for its end. */
    static void run(final SimulatedCluster cluster, final BlockingCode code) {
        cluster.await(cluster.startThread(1, "main", code), Duration.ofMinutes(10));
    }

    /** Runs code in an actor on node 1. */
    static void onNode(final SimulatedCluster cluster, final Consumer<ActorContext<String>> code) {
        cluster.spawn(
                1,
                "user",
                node -> Behaviors.<String>setup(context -> {
                    code.accept(context);
                    return Behaviors.ignore();
                }));
    }

    static Behavior<String> every(final Duration interval, final Effect step) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay("tick", interval);
            return Behaviors.receiveMessage(tick -> {
                step.apply();
                return Behaviors.same();
            });
        });
    }
}
