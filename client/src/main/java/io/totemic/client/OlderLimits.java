/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.LimitCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.Retention;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** A node of release 0.6 resets the limits of a topic that a call leaves out, so the client names all three to it. */
@MixedWith(Level.V0_6)
final class OlderLimits {
    private OlderLimits() {}

    /** Sets the limits through a node of either release. */
    static CompletionStage<Answer> set(
            final BiFunction<Lane.Kind, Lane.Draft, CompletionStage<Answer>> ask,
            final StateName state,
            final BooleanSupplier mayCreate,
            final StateLimits limits) {
        final Lane.Draft first = (session, ms) -> {
            final var call = new LimitCall.SetLimits(state, mayCreate.getAsBoolean(), ms, limits);
            // After this round trip the topic exists, and the node knows its limits.
            return session.version.keepsOmittedLimits() || isUnderstood(call)
                    ? call
                    : new TopicCall.LastPlace(state.name(), mayCreate.getAsBoolean(), ms);
        };
        return ask.apply(Lane.Kind.WRITE, first)
                .thenCompose(answer -> answer instanceof Answer.AtPlace
                        ? ask.apply(Lane.Kind.REPEATABLE, (session, ms) -> new LimitCall.GetLimits(state, ms))
                                .thenCompose(stored ->
                                        set(ask, state, mayCreate, whole(limits, (Answer.StoredLimits) stored)))
                        : CompletableFuture.completedFuture(answer));
    }

    private static boolean isUnderstood(final LimitCall.SetLimits call) {
        final boolean omitsSome = call.state().kind().equals(TopicStore.KIND)
                && (call.bytes() == null || call.events() == null || call.ageSeconds() == null);
        return !omitsSome && call.lossless() == null;
    }

    private static StateLimits whole(final StateLimits named, final Answer.StoredLimits answer) {
        final StateLimits stored = new StateLimits(answer.bytes(), answer.events(), answer.ageSeconds());
        final Retention before = TopicStore.retentionOf(stored);
        final Retention after = TopicStore.retentionOf(named.over(stored));
        // Events age only while the topic has a maximum age.
        final boolean isLower = after.bytes() < before.bytes()
                || after.events() < before.events()
                || (after.ageTicks() > 0 && after.ageTicks() < before.ageTicks());
        if (named.isLossless() && isLower) {
            throw new NotDoneException(
                    Reason.REFUSED,
                    "the node is too old to tell whether lower limits remove events: upgrade all nodes, or add"
                            + " --accept-data-loss");
        }
        return named.over(stored);
    }
}
