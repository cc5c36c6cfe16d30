/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.faults;

import io.totemic.clientprotocol.Limits;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Draws the faults of simulated clients.
 *
 * @param repairs how many times as often a repair is drawn as each of the four faults
 */
public record ClientFaults(SplittableRandom random, int pauseMaxMs, int repairs) {

    private static final int FAULTS = 4;
    private static final int DELAY_MAX_MS = 3_000;

    /** The history itself pauses, replaces and heals, because it keeps track of its clients. */
    public void inject(
            final SimulatedClient client, final Consumer<Duration> pause, final Runnable replace, final Runnable heal) {
        switch (random.nextInt(FAULTS + repairs)) {
            case 0 -> pause.accept(Duration.ofMillis(random.nextInt(pauseMaxMs)));
            case 1 -> client.cutOff();
            case 2 -> client.delay(Duration.ofMillis(random.nextInt(DELAY_MAX_MS)));
            case 3 -> replace.run();
            default -> heal.run();
        }
    }

    /** Starts a client that tries all nodes in turn, beginning with any. */
    public SimulatedClient start(final SimulatedCluster cluster) {
        return start(cluster, Limits.SESSION_TIMEOUT);
    }

    public SimulatedClient start(final SimulatedCluster cluster, final Duration sessionTimeout) {
        return start(cluster, sessionTimeout, random);
    }

    /** The same for a client that gets no faults. */
    public static SimulatedClient startAnywhere(final SimulatedCluster cluster, final SplittableRandom random) {
        return start(cluster, Limits.SESSION_TIMEOUT, random);
    }

    private static SimulatedClient start(
            final SimulatedCluster cluster, final Duration sessionTimeout, final SplittableRandom random) {
        final int size = cluster.all().size();
        final int first = random.nextInt(size);
        return cluster.client(
                sessionTimeout,
                IntStream.range(0, size).map(i -> 1 + (first + i) % size).toArray());
    }

    public void closeOrKill(final SimulatedClient client) {
        if (client.isRunning() && random.nextBoolean()) {
            client.totemic().closeAsync();
        } else {
            client.kill();
        }
    }
}
