/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.lock.LockTable;

/** What became of a request for a lock; see {@link TotemicClient#attempt}. */
public sealed interface Acquisition permits HeldLock, Acquisition.NotGranted {
    /**
     * The lock was not granted. Only {@link LockTable.Reason#BUSY} means that somebody else has it.
     *
     * @param explanation for people; its words may change
     */
    record NotGranted(LockTable.Reason reason, String explanation) implements Acquisition {}
}
