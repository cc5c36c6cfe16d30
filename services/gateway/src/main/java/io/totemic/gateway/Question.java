/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Refusal;
import io.totemic.map.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A call, the rights and the address of its sender, and where its answer goes. The first answer counts. Safe from any
 * thread.
 */
record Question(Call call, Rights rights, Supplier<String> address, CompletableFuture<Answer> answer) {
    void answer(final Answer given) {
        answer.complete(given);
    }

    void refuse(final Reason reason, final String explanation) {
        answer(new Answer.NotDone(reason, explanation));
    }

    void refuse(final Refusal code, final String explanation) {
        answer(code.because(explanation));
    }

    boolean isAnswered() {
        return answer.isDone();
    }

    boolean mayRead(final String name) {
        return rights.allow(new Call.Access(false, name));
    }

    /** Whether the call asks for its state to be created, and may do so. */
    boolean mayCreate() {
        return call instanceof Call.ToState toState
                && toState.create()
                && rights.mayWrite(toState.state().name());
    }
}
