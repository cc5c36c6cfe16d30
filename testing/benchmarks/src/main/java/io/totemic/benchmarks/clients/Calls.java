/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

/** What is measured. Each thread has one call under way. */
enum Calls {
    PUTS("puts a second, 64 clients", 64, 64, 100),
    SHARED_PUTS("puts a second, 64 threads of one client", 1, 64, 100),
    PUT("puts a second, one thread", 1, 1, 100),
    LARGE_PUT("puts of 100 kB a second, one thread", 1, 1, 100_000),
    LARGE_PUTS("puts of 100 kB a second, 16 threads of one client", 1, 16, 100_000),
    LOCKS("lock and unlock pairs a second, one client", 1, 1, 0);

    final String label;
    final int clients;
    final int threads;
    final int bytes;

    Calls(final String label, final int clients, final int threads, final int bytes) {
        this.label = label;
        this.clients = clients;
        this.threads = threads;
        this.bytes = bytes;
    }
}
