/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.engine.core.Upkeep;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the limit of a map or a queue. Doing so twice does no harm, so no replica remembers the answer. */
public record LimitRequest<S, C, R>(long limitBytes, Consumer<Answer<R>> client) implements Request<S, C, R> {

    @Override
    public C command(final Observation<S> replica) {
        return null;
    }

    @Override
    public Optional<Upkeep> upkeep(final Observation<S> replica) {
        return Optional.of(new Upkeep.Limit(limitBytes));
    }

    @Override
    public void answer(final Answer<R> answer) {
        client.accept(answer);
    }
}
