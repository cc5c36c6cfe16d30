/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Deadline;
import java.time.Duration;
import java.util.Optional;

/**
 * What a {@code ReplicaClient} replicates.
 *
 * @param group name of the group of all replicas
 * @param results encodes the results that the replicas remember, so that they execute a repeated command only once.
 *     Empty if the commands go out without sessions.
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
                group, machine, settings, Optional.of(results), Deadline.checked(timeout), Usage.GENERAL);
    }

    public boolean hasSessions() {
        return results.isPresent();
    }
}
