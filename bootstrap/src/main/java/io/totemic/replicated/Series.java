/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.replicated.ReplicatedStateMachine.Answer;
import java.util.function.Consumer;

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

    /** Adds a command, and returns what must receive its answer. */
    <R> Consumer<Answer<R>> add(final Consumer<Answer<R>> client) {
        unanswered++;
        return answer -> {
            unanswered--;
            isBroken |= !isFinal(answer);
            client.accept(answer);
        };
    }

    /** Whether it is useless to repeat a command with this answer. */
    static boolean isFinal(final Answer<?> answer) {
        return answer instanceof ReplicatedStateMachine.Done<?> || answer instanceof ReplicatedStateMachine.Refused<?>;
    }
}
