/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.group.SendResult;
import io.totemic.protocol.group.SentInOrder;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Whether the ring has accepted the message that a replica has handed over. That is worth waking the replica only if it
 * has more to send. Otherwise it finds out at its next step. Shared by the replica and the ring loop.
 *
 * <pre>
 * state       input                 next      the replica is told
 * NONE        handed over           OPEN
 * OPEN        accepted              NOTED
 * OPEN        the replica awaits    AWAITED
 * AWAITED     accepted              NONE      yes
 * NOTED       the replica awaits    NONE      yes
 * NOTED       the replica takes     NONE
 * any         refused               NONE      yes
 * </pre>
 */
final class Acceptance {
    private enum State {
        NONE,
        OPEN,
        AWAITED,
        NOTED
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.NONE);
    private final Consumer<SendResult> replica;

    Acceptance(final Consumer<SendResult> replica) {
        this.replica = replica;
    }

    void onHandedOver() {
        state.set(State.OPEN);
    }

    /** Called by the ring loop. */
    void onSent(final SentInOrder sent) {
        if (sent.refusal() != null || !state.compareAndSet(State.OPEN, State.NOTED)) {
            state.set(State.NONE);
            replica.accept(sent.refusal() == null ? SendResult.Accepted.INSTANCE : sent.refusal());
        }
    }

    /** Returns true once if the message was accepted and the replica is not told so. */
    boolean take() {
        return state.get() == State.NOTED && state.compareAndSet(State.NOTED, State.NONE);
    }

    /** The replica has more to send. */
    void await() {
        if (!state.compareAndSet(State.OPEN, State.AWAITED) && take()) {
            replica.accept(SendResult.Accepted.INSTANCE);
        }
    }
}
