/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import org.apache.pekko.actor.typed.Behavior;

/** Makes the actors of {@link ReplicatedStateMachine} and {@link ExactlyOnce}. */
@InternalApi
public interface ReplicaEngine {

    static ReplicaEngine of(final TotemicNode node) {
        return node.services().engine(ReplicaEngine.class);
    }

    <S, C, R> Behavior<Command<S, C, R>> plain(
            TotemicNode node, String group, StateMachine<S, C, R> machine, ReplicationSettings<S, C> settings);

    <S, C, R> Behavior<Command<S, C, R>> repeating(TotemicNode node, ReplicatedType<S, C, R> type);
}
