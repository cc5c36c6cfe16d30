/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Site;

/** The systems that the benchmark compares. */
enum Product {
    TOTEMIC("Totemic"),
    IN_MEMORY("Totemic in memory"),
    HAZELCAST("Hazelcast CP"),
    ZOOKEEPER("ZooKeeper");

    final String title;

    Product(final String title) {
        this.title = title;
    }

    Store open(final Site site) throws Exception {
        return switch (this) {
            case TOTEMIC -> new TotemicStore(site, true);
            case IN_MEMORY -> new TotemicStore(site, false);
            case HAZELCAST -> new HazelcastStore(site);
            case ZOOKEEPER -> new ZooKeeperStore(site);
        };
    }
}
