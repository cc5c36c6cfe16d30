/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.Coordinator;
import io.totemic.lock.LockLostException;
import io.totemic.map.NotDoneException;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import java.util.HashMap;
import java.util.Map;

/** Sells seats on each node under default faults, and requires that no two sales write the same number. */
final class Concert {

    private static final int THINKING_MS = 50;

    private Concert() {}

    /** The sample of the README, letter for letter. */
    static void sell(final Coordinator totemic) {
        var lock = totemic.lock("concert");
        var seats = totemic.map("seats", String.class, Long.class).asMap(lock);
        lock.lock();
        try {
            seats.put("sold", seats.getOrDefault("sold", 0L) + 1);
        } finally {
            lock.unlock();
        }
    }

    static void check(final SimulatedCluster cluster, final BlockingCode sale) {
        final Map<Long, Place> revisions = new HashMap<>();
        cluster.start().awaitOneRing().startThreadOnEach("sales", totemic -> {
            totemic.map("seats", String.class, Long.class)
                    .watch(
                            "sold",
                            entry -> entry.ifPresent(sold -> assertThat(
                                            revisions.computeIfAbsent(sold.value(), first -> sold.revision()))
                                    .as("the write that has sold seat %d", sold.value())
                                    .isEqualTo(sold.revision())));
            while (true) {
                try {
                    sale.run(totemic);
                } catch (final LockLostException | NotDoneException e) {
                    System.out.println("no sale: " + e.getMessage());
                }
                Thread.sleep(THINKING_MS);
            }
        });
        cluster.injectFaults(FaultProfile.DEFAULT, ofSeconds(10)).runFor(ofSeconds(1));
        cluster.sometimes("seats are sold", () -> revisions.size() > 10);
    }
}
