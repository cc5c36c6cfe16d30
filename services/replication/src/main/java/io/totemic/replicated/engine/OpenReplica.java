/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.map.Refusals;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.Role;
import io.totemic.spi.NodeServices;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The replica of a queue or topic on this node, with the futures that maps have: they complete on a thread that may
 * block, and fail with {@code NotDoneException}. Safe from any thread.
 */
@InternalApi
public final class OpenReplica<S, C, R> {

    private final ReplicatedService<S, C, R> service;
    private final Supplier<Optional<String>> obstacle;
    private volatile Optional<Observation<S>> latest = Optional.empty();

    /** {@code onChange} runs on an actor when {@link #latest} has changed, and must only pass that on. */
    public OpenReplica(final TotemicNode node, final ReplicatedType<S, C, R> type, final Runnable onChange) {
        obstacle = () -> NodeServices.of(node).registry().reasonOf(type.group());
        service = new ReplicatedService<>(node, type, observation -> {
            latest = Optional.of(observation);
            onChange.run();
        });
    }

    /** The last confirmed state, and the role of the replica; empty before it has started. */
    public Optional<Observation<S>> latest() {
        return latest;
    }

    /** Why commands would wait now; empty if the replica serves. */
    public Optional<String> obstacle() {
        return role() == Role.SERVING ? Optional.empty() : obstacle.get().or(() -> Optional.of("it is starting"));
    }

    /** A new state has forgotten nothing. */
    private Role role() {
        return latest.map(now -> now.isNew() ? Role.CATCHING_UP : now.view().role())
                .orElse(Role.SUSPENDED);
    }

    /** Executes a command once. A result that needs its place must contain it, because a repetition has a later one. */
    public CompletionStage<R> execute(final Draft<S, C> draft) {
        return service.execute(draft).thenApply(this::resultOf);
    }

    /** Executes a command that changes nothing that callers can see. */
    public CompletionStage<R> inquire(final C command) {
        return service.inquire(command).thenApply(this::resultOf);
    }

    public CompletionStage<Void> destroy() {
        return service.destroy().thenAccept(this::requireDone);
    }

    private void requireDone(final Answer<?> answer) {
        if (!(answer instanceof ReplicatedStateMachine.Done<?>)) {
            throw Refusals.failure(answer, role());
        }
    }

    private <T> T resultOf(final Answer<T> answer) {
        requireDone(answer);
        return ((ReplicatedStateMachine.Done<T>) answer).result();
    }

    /** For closing, and for the commands of the service itself. */
    public ReplicatedService<S, C, R> service() {
        return service;
    }
}
