/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.PendingWrite;

/**
 * The terms of a call.
 *
 * @param isBlocking whether a thread waits for the call, which is then never refused for lack of room
 * @param write has the locks that were held at the call, which guard all its writes, however late they are sent
 */
record Terms(long deadlineNs, boolean isBlocking, PendingWrite write) {
    /** Of a call that writes nothing for the application. */
    Terms(final long deadlineNs, final boolean isBlocking) {
        this(deadlineNs, isBlocking, PendingWrite.UNGUARDED);
    }
}
