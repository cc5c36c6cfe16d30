/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;

/** Halts the run just after a chosen call of the user's code, so that a fault falls before its next statement. */
@InternalApi
public final class Aim {

    private final Strands strands;
    private final RunLog log;
    private Owner aimedAt;
    private int callsLeft;
    private boolean hasHit;

    Aim(final Strands strands, final RunLog log) {
        this.strands = strands;
        this.log = log;
    }

    /** From now on, the run halts when so many calls of this process have returned; null ends that. */
    public void at(final Owner owner, final int calls) {
        aimedAt = owner;
        callsLeft = calls;
        hasHit = false;
    }

    boolean hasHit() {
        return hasHit;
    }

    /** A method of Totemic returns. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    void onReturn() {
        if (aimedAt != null
                && aimedAt == strands.current().context.owner()
                && strands.canWait()
                && Frames.isReturningToUser()
                && Waits.mayHandBack()
                && --callsLeft == 0) {
            log.add(aimedAt, RunLog.Kind.HOLDER, "has just returned from " + Frames.lastCall());
            aimedAt = null;
            hasHit = true;
            strands.await(null, 1, true);
        }
    }

    /** A step of the user's code begins: a message of an actor or stream, a task, or the turn of a thread. */
    void onStep(final Context context, final String name) {}
}
