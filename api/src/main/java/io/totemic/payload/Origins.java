/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Remembers from which bytes the latest objects were read that may not show all of them. Safe from any thread. */
final class Origins {

    private static final int REMEMBERED_MAX = 4_096;
    private static final long BYTES_MAX = 8L << 20;

    private record Origin(WeakReference<Object> object, byte[] stored) {}

    private final Deque<Origin> latest = new ArrayDeque<>();
    private long bytes;
    private volatile boolean isEmpty = true;

    synchronized void note(final Object object, final byte[] stored) {
        latest.addFirst(new Origin(new WeakReference<>(object), stored));
        bytes += stored.length;
        while (latest.size() > REMEMBERED_MAX || bytes > BYTES_MAX) {
            bytes -= latest.removeLast().stored.length;
        }
        isEmpty = false;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** The bytes from which this very object was read; empty if it is not remembered. */
    synchronized Optional<byte[]> of(final Object object) {
        return latest.stream()
                .filter(each -> each.object.refersTo(object))
                .findFirst()
                .map(Origin::stored);
    }
}
