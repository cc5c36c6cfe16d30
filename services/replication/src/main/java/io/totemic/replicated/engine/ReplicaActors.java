/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.calls.WholeSteps;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.ReplicaEngine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.Usage;
import io.totemic.spi.Keeping;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Makes the actors of replicas. */
public final class ReplicaActors implements ReplicaEngine {

    private static final int MESSAGES_BEFORE_JOINED_MAX = 20_000;

    @Override
    public <S, C, R> Behavior<Command<S, C, R>> plain(
            final TotemicNode node,
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings) {
        return create(
                node, group, machine, settings, Usage.GENERAL, new Absences(() -> {}), news -> {}, Optional.empty());
    }

    @Override
    public <S, C, R> Behavior<Command<S, C, R>> repeating(final TotemicNode node, final ReplicatedType<S, C, R> type) {
        return RepeatingActor.create(node, type, Optional.empty());
    }

    /** {@code Execute} with a function for the answer, which runs on the replica and must only pass it on. */
    public static <S, C, R> Command<S, C, R> execute(final C command, final Consumer<Answer<R>> client) {
        return new ReplicaSignal.CallExecute<>(command, client);
    }

    static <S, C, R> Behavior<Command<S, C, R>> create(
            final TotemicNode node,
            final String group,
            final StateMachine<S, C, R> machine,
            final ReplicationSettings<S, C> settings,
            final Usage usage,
            final Absences absences,
            final Consumer<ClientLine.News<S, R>> client,
            final Optional<Keeping.Note> kept) {
        return WholeSteps.only(Behaviors.setup(context -> Behaviors.withStash(
                MESSAGES_BEFORE_JOINED_MAX,
                early -> new StartingReplica<>(
                                context,
                                early,
                                node,
                                group,
                                machine,
                                settings.with(settings.commands(), SerializedPayloads.tolerant(settings.states())),
                                usage,
                                absences,
                                new ClientLine<>(client),
                                kept)
                        .start())));
    }
}
