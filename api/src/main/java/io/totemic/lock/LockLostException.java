/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

/** A lock may have passed to others while a thread relied on it. Only its fencing token has protected that work. */
public final class LockLostException extends IllegalMonitorStateException {
    private static final long serialVersionUID = 1L;

    LockLostException(final LockGrant held) {
        this(held, "");
    }

    LockLostException(final LockGrant held, final String advice) {
        super("lock " + held.key() + " with token " + held.token() + " may have passed to others: "
                + held.trouble().orElse(LockGrant.TROUBLE_ON_NODE) + advice);
    }
}
