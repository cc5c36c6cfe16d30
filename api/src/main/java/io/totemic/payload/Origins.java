/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.lang.ref.WeakReference;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/** Remembers from which bytes the latest objects were read that may not show all of them. Safe from any thread. */
final class Origins {
    private static final int REMEMBERED_MAX = 4_096;

    private record Origin(WeakReference<Object> object, byte[] digest) {}

    private final Deque<Origin> latest = new ArrayDeque<>();
    private volatile boolean isEmpty = true;

    void note(final Object object, final byte[] stored) {
        final Origin origin = new Origin(new WeakReference<>(object), digestOf(stored));
        synchronized (latest) {
            latest.addFirst(origin);
            if (latest.size() > REMEMBERED_MAX) {
                latest.removeLast();
            }
        }
        isEmpty = false;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** Whether this very object was read from these bytes; empty if it is not remembered. */
    Optional<Boolean> isOrigin(final byte[] stored, final Object object) {
        final Optional<Origin> found;
        synchronized (latest) {
            found = latest.stream().filter(each -> each.object.refersTo(object)).findFirst();
        }
        return found.map(origin -> Arrays.equals(origin.digest, digestOf(stored)));
    }

    private static byte[] digestOf(final byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
