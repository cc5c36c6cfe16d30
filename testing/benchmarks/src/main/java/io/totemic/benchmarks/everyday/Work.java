/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import java.util.Optional;

/** A row of the benchmark: what so many threads of all nodes together do, each one call after the other. */
enum Work {
    LOCK("a free lock, one thread", 1),
    LOCKS("free locks, 48 threads", 48),
    GUARDED("`get` and `put` under one lock, 12 threads", 12),
    MERGE("`merge`, one thread", 1),
    MERGES("`merge` on one key, 48 threads", 48),
    ADDS("`add` on one key, 48 threads", 48),
    GET("`get`, one thread", 1),
    PUT("`put`, one thread", 1),
    PUTS("`put`, 48 threads, one map", 48),
    PUTS_8("the same over 8 maps", 48),
    PUTS_48("the same over 48 maps", 48),
    PERMIT("a free permit, one thread", 1),
    PERMITS("4 permits, 48 threads", 48),
    ASK("`ask` by a key, one thread", 1),
    ASKS("`ask` by a key, 48 threads", 48);

    /** The key that {@link #GUARDED} counts on. */
    static final String SOLD = "sold";

    /** The key that {@link #MERGE}, {@link #MERGES} and {@link #ADDS} count on. */
    static final String HITS = "hits";

    final String title;
    final int threads;

    Work(final String title, final int threads) {
        this.title = title;
        this.threads = threads;
    }

    /** Writes all entries that any row uses. */
    static void prepare(final Store store) throws Exception {
        store.put(0, SOLD, 0);
        store.put(0, HITS, 0);
        for (int map = 0; map < Store.MAPS; map++) {
            store.put(0, "k" + map, 0);
            store.put(map, "k" + map, 0);
        }
    }

    /** The threads go to the nodes in turn. A single one runs on node 2, which leads in no system by its number. */
    int nodeOf(final int thread, final int nodes) {
        return (thread + 1) % nodes + 1;
    }

    boolean usesMaps() {
        return this != LOCK && this != LOCKS && isEveryday();
    }

    /** Whether it runs by default, which needs all peers and the last release to have it. */
    boolean isEveryday() {
        return compareTo(PERMIT) < 0;
    }

    /** The key to which each call adds one. */
    Optional<String> counter() {
        return this == GUARDED
                ? Optional.of(SOLD)
                : Optional.of(HITS).filter(key -> this == MERGE || this == MERGES || this == ADDS);
    }

    void call(final Store store, final int thread, final long number) throws Exception {
        switch (this) {
            case LOCK, LOCKS -> store.underLock("l" + thread, () -> {});
            case GUARDED -> store.underLock("concert", () -> store.put(0, SOLD, store.get(SOLD) + 1));
            case MERGE, MERGES -> store.increment(HITS);
            case ADDS -> store.add(HITS);
            case GET -> store.get("k0");
            case PUT, PUTS -> store.put(0, "k" + thread, number);
            case PUTS_8 -> store.put(thread % 8, "k" + thread % 8, number);
            case PUTS_48 -> store.put(thread, "k" + thread, number);
            case PERMIT, PERMITS -> store.takeAndReturnPermit();
            case ASK, ASKS -> store.ask("account " + (thread + number) % 1_000, number);
        }
    }
}
