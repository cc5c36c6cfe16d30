/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.replicated.ReplicatedStateMachine.Answer;

/** Commands of which none may be executed after an earlier one has failed. Only the replica reads and changes this. */
final class Series {
    private int unanswered;
    private boolean isBroken;

    boolean isBroken() {
        return isBroken;
    }

    boolean hasUnanswered() {
        return unanswered > 0;
    }

    void onAdded(final int commands) {
        unanswered += commands;
    }

    void onAnswered(final Answer<?> answer) {
        unanswered--;
        isBroken |= !isFinal(answer);
    }

    /** Whether it is useless to repeat a command with this answer. */
    static boolean isFinal(final Answer<?> answer) {
        return answer instanceof ReplicatedStateMachine.Done<?> || answer instanceof ReplicatedStateMachine.Refused<?>;
    }
}
