/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.RepeatableMachine.Numbered;
import io.totemic.replicated.RepeatableMachine.Remembered;
import java.time.Duration;
import java.util.Optional;

/**
 * What a {@link ReplicaClient} replicates.
 *
 * @param group name of the group of all replicas
 * @param results encodes the results that the replicas remember, so that they execute a repeated command only once.
 *     Empty if the commands go out {@link WithoutSessions}.
 * @param timeout how long a command is repeated
 */
@InternalApi
public record ReplicatedType<S, C, R>(
        String group,
        StateMachine<S, C, R> machine,
        ReplicationSettings<S, C> settings,
        Optional<PayloadCodec<R>> results,
        Duration timeout,
        Usage usage) {
    /** A type whose commands are each executed once. */
    public static <S, C, R> ReplicatedType<S, C, R> of(
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final PayloadCodec<R> results,
            final Duration timeout) {
        return new ReplicatedType<>(
                group, machine, settings, Optional.of(results), Patience.checked(timeout), Usage.GENERAL);
    }

    boolean hasSessions() {
        return results.isPresent();
    }

    /** The settings with the codecs of what is sent and stored. */
    ReplicationSettings<Remembered<S, R>, Numbered<C>> onTheWire() {
        final PayloadCodec<S> states = SerializedPayloads.tolerant(settings.states());
        return hasSessions()
                ? settings.with(
                        RepeatableMachine.commands(settings.commands()),
                        RepeatableMachine.states(states, SerializedPayloads.tolerant(results.orElseThrow())))
                : settings.with(WithoutSessions.commands(settings.commands()), WithoutSessions.states(states));
    }
}
