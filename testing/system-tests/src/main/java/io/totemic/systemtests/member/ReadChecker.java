/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Child;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that reads are linearizable, as they happen. All processes map one file, with the highest place that any of
 * their clients has seen. No read may show less than was there before its call. The map must keep its life.
 */
final class ReadChecker {

    private static final long REST_NS = 50_000;
    private static final int REPORTED_EVERY = 1_000;

    private final ReplicatedMap<?, ?> map;
    private final UnsafeBuffer highest;

    ReadChecker(final ReplicatedMap<?, ?> map, final Path file) throws IOException {
        this.map = map;
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            highest = new UnsafeBuffer(channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES));
        }
    }

    void onSeen(final Place place) {
        long before;
        do {
            before = highest.getLongVolatile(0);
        } while (before < place.index() && !highest.compareAndSetLong(0, before, place.index()));
    }

    /** Reads until the map is closed. */
    void run() {
        int reads = 0;
        int atOnce = 0;
        while (!map.isClosed()) {
            LockSupport.parkNanos(REST_NS);
            final long before = highest.getLongVolatile(0);
            final CompletableFuture<Place> read =
                    map.read().thenApply(Snapshot::place).toCompletableFuture();
            final boolean isAtOnce = read.isDone();
            final Place place = read.exceptionally(refused -> null).join();
            if (place == null) {
                continue;
            }
            if (place.index() < before) {
                Child.report("STALE " + place + " " + before);
            }
            onSeen(place);
            atOnce += isAtOnce ? 1 : 0;
            if (++reads == REPORTED_EVERY) {
                Child.report("READS " + reads + " " + atOnce);
                reads = 0;
                atOnce = 0;
            }
        }
    }
}
