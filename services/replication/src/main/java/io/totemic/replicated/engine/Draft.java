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

/**
 * A command that is made when it is sent, so that it can carry what holds then, such as the room in the budget.
 *
 * @param bytes about its length
 * @param isTimed whether it begins a time that is counted in ticks
 * @param guest empty unless it is sent for the session of a client
 * @param relayed empty unless it is a message of a transaction
 */
public record Draft<S, C>(
        long bytes, boolean isTimed, Maker<S, C> maker, Optional<GuestCall> guest, Optional<Upkeep.Relayed> relayed) {

    /** Of this node, or of a client if there is a guest. */
    public Draft(final long bytes, final boolean isTimed, final Maker<S, C> maker, final Optional<GuestCall> guest) {
        this(bytes, isTimed, maker, guest, Optional.empty());
    }

    /** Of this node. */
    public Draft(final long bytes, final boolean isTimed, final Maker<S, C> maker) {
        this(bytes, isTimed, maker, Optional.empty());
    }

    /** The same command from this sender, which is empty for this node. */
    public Draft<S, C> from(final Optional<GuestCall> sender) {
        return new Draft<>(bytes, isTimed, maker, sender);
    }

    /** Runs on the actor of the service, once for each attempt. */
    @FunctionalInterface
    public interface Maker<S, C> {
        /** For {@code spareTicks}, see {@link TickTimer#beforeTimedWrite}. */
        C make(S state, int spareTicks);
    }

    /** A short command that is always the same. */
    public static <S, C> Draft<S, C> of(final C command) {
        return new Draft<>(0, false, (state, spareTicks) -> command);
    }

    /** Adds the command to those of this node, and returns its number. The caller bounds how many there are. */
    <R> long addTo(final ReplicaClient<S, C, R> replica, final LockScope scope, final Consumer<Answer<R>> client) {
        final int spareTicks = isTimed ? replica.ticks().beforeTimedWrite() : 0;
        final Runnable onAnswered = isTimed ? replica.ticks().measure() : () -> {};
        return replica.add(new Request<>() {
            @Override
            public C command(final Observation<S> observation) {
                return maker.make(observation.view().state(), spareTicks);
            }

            @Override
            public void answer(final Answer<R> answer) {
                onAnswered.run();
                client.accept(answer);
            }

            @Override
            public long bytes() {
                return bytes;
            }

            @Override
            public LockScope scope() {
                return guest.map(GuestCall::scope).orElse(scope);
            }

            @Override
            public Optional<GuestCall> guest() {
                return guest;
            }

            @Override
            public Optional<Upkeep> upkeep(final Observation<S> observation) {
                return relayed.map(Upkeep.class::cast);
            }

            @Override
            public Optional<String> refusalOn(final Observation<S> observation) {
                return relayed.filter(message -> !message.isReadableAt(observation.level()))
                        .map(message -> "a node of 0.6 is in the ring");
            }

            @Override
            public boolean isAdmitted() {
                return true;
            }
        });
    }
}
