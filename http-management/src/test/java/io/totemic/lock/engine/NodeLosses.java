/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockGrant;

/** Takes a lock away from a holder on a node. */
public final class NodeLosses {

    private NodeLosses() {}

    public static void revoke(final LockGrant grant) {
        ((Caller) grant).revoke();
    }
}
