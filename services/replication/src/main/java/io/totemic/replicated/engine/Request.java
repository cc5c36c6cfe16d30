/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.async.LockScope;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.engine.core.Upkeep;
import io.totemic.spi.GuestCall;
import java.util.Optional;
import java.util.function.Consumer;

/** A command for a {@link ReplicaClient}, and who waits for its answer. Called by the actor of the service. */
public interface Request<S, C, R> {
    /** The command to send now. */
    C command(Observation<S> replica);

    /** Called once. */
    void answer(Answer<R> answer);

    /** The size of the command, if that is known. */
    default long bytes() {
        return 0;
    }

    /** What else the command needs in this state, such as its result, which all replicas remember for a while. */
    default long addedBytes(final S state) {
        return 0;
    }

    /** Whether something else bounds the number and size of such requests, so that none must be refused. */
    default boolean isAdmitted() {
        return false;
    }

    /** False for the ticks and the sessions of clients, which must go on while writes are refused. */
    default boolean isWrite() {
        return true;
    }

    /** The locks under which the application has made this call. Commands of the service itself have none. */
    default LockScope scope() {
        return LockScope.NONE;
    }

    /** Empty unless the command is sent for the session of a client. */
    default Optional<GuestCall> guest() {
        return Optional.empty();
    }

    /** What is sent with the command now, or in its place. */
    default Optional<Upkeep> upkeep(final Observation<S> replica) {
        return Optional.empty();
    }

    /** Why the command cannot be sent in the state that this replica has now; empty if it can. */
    default Optional<String> refusalOn(final Observation<S> replica) {
        return Optional.empty();
    }

    /** Empty unless places directly before that of the command must go to no other command. */
    default Optional<Spacers<C>> spacers() {
        return Optional.empty();
    }

    /** Whether other nodes wait for this command, although they do not for all commands of its state. */
    default boolean isUrgent() {
        return false;
    }

    /** Whether the command is not to be sent yet, and later ones wait for it. */
    default boolean isHeld() {
        return false;
    }

    /** A command that is always the same. */
    record Fixed<S, C, R>(
            C command,
            long bytes,
            boolean isAdmitted,
            LockScope scope,
            Optional<GuestCall> guest,
            Consumer<Answer<R>> client)
            implements Request<S, C, R> {

        @Override
        public C command(final Observation<S> replica) {
            return command;
        }

        @Override
        public void answer(final Answer<R> answer) {
            client.accept(answer);
        }
    }

    /** A command of the service itself. */
    static <S, C, R> Request<S, C, R> of(final C command, final Consumer<Answer<R>> client) {
        return of(command, LockScope.NONE, client);
    }

    static <S, C, R> Request<S, C, R> of(final C command, final LockScope scope, final Consumer<Answer<R>> client) {
        return new Fixed<>(command, 0, false, scope, Optional.empty(), client);
    }
}
