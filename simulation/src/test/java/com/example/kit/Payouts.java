/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import io.totemic.queue.WorkQueue;
import io.totemic.simulation.kit.SimulatedCluster;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The story that testing.md begins with. */
final class Payouts {

    private Payouts() {}

    /** Stands in for a bank, which outlives the nodes. */
    static final class Bank {
        private final List<String> transfers = new ArrayList<>();
        private final Set<String> keys = new HashSet<>();

        void transfer(final String payee) {
            System.out.println("paid " + payee);
            transfers.add(payee);
        }

        void transferOnce(final String key, final String payee) {
            if (keys.add(key)) {
                transfer(payee);
            }
        }

        boolean hasPaidNobodyTwice() {
            return Set.copyOf(transfers).size() == transfers.size();
        }
    }

    static void begin(final SimulatedCluster cluster, final Bank bank, final WorkQueue.Handler<String> pay) {
        cluster.start()
                .startThreadOnEach(
                        "main",
                        totemic -> totemic.queue("payouts", String.class).consume(1, job -> {
                            pay.handle(job);
                            Thread.sleep(1_000);
                        }));
        for (int i = 1; i <= 20; i++) {
            cluster.coordinator(1).queue("payouts", String.class).putAndWait("customer " + i);
        }
        cluster.always("nobody is paid twice", bank::hasPaidNobodyTwice);
    }
}
