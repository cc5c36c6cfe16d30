/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockGrant;
import java.util.concurrent.atomic.AtomicBoolean;

/** Does to a grant what a change of the ring does. */
public final class Doubts {

    private Doubts() {}

    /** The lock stays granted, but is not confirmed until the result is run. */
    public static Runnable castOn(final LockGrant grant) {
        final Caller caller = (Caller) grant;
        final Caller.Tenure confirmed = caller.tenure();
        caller.confirm(new Caller.Tenure(
                confirmed.lease(),
                confirmed.ring(),
                new AtomicBoolean(false),
                confirmed.absences(),
                confirmed.absence(),
                confirmed.isVouching()));
        return () -> caller.confirm(confirmed);
    }
}
