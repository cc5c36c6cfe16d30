/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import java.util.List;
import java.util.stream.Stream;

/** The systems that make transfers. */
enum Product {
    NODE("Totemic on nodes"),
    CLIENT("Totemic through clients"),
    ZOOKEEPER("ZooKeeper"),
    ETCD("etcd");

    final String title;

    Product(final String title) {
        this.title = title;
    }

    boolean isTotemic() {
        return this == NODE || this == CLIENT;
    }

    /** Whether each server shares its JVM with its callers. */
    boolean isEmbedded() {
        return this == NODE || this == ZOOKEEPER;
    }

    /** The ways to use it that may be the best in this row. Totemic has only its defaults. */
    List<Tactic> tactics(final Row row) {
        return Stream.of(Tactic.values())
                .filter(tactic -> !tactic.isAtLeader || this == ETCD)
                .filter(tactic -> !tactic.backsOff || (!isTotemic() && row.isContended()))
                .toList();
    }
}
