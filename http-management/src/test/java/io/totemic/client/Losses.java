/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.lock.LockGrant;

/** Takes a lock from a client, for tests in other packages. */
public final class Losses {
    private Losses() {}

    public static void revoke(final LockGrant grant) {
        ((LeasedLock) grant).revoke("a test has taken it");
    }
}
