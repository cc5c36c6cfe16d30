/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

/** What is measured. Each thread has one call under way. */
enum Calls {
    PUTS("puts a second, 64 clients", 64, 64),
    SHARED_PUTS("puts a second, 64 threads of one client", 1, 64),
    LOCKS("lock and unlock pairs a second, one client", 1, 1);

    final String label;
    final int clients;
    final int threads;

    Calls(final String label, final int clients, final int threads) {
        this.label = label;
        this.clients = clients;
        this.threads = threads;
    }
}
