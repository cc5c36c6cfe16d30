/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnsendableMessageException;
import io.totemic.annotation.InternalApi;
import io.totemic.async.CalledWrites;
import io.totemic.async.Onlooker;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.async.Stay;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateLimits;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Says what it means for the caller of a map, queue or topic that its replica has not done something. */
@InternalApi
public final class Refusals {

    private Refusals() {}

    /** The reply for an answer that is not {@code Done}, by a replica in this role. */
    public static <K, V> NotDone<K, V> of(final Answer<?> answer, final Role role) {
        if (answer instanceof TryAgain<?> again) {
            return new NotDone<>(role == Role.FORGOTTEN ? Reason.FORGOTTEN : Reason.NOT_READY, again.reason());
        }
        if (answer instanceof Refused<?> refused) {
            return new NotDone<>(Reason.REFUSED, refused.reason());
        }
        return answer instanceof ReplicatedStateMachine.Unknown<?> unknown
                ? new NotDone<>(Reason.UNKNOWN, unknown.reason())
                : new NotDone<>(Reason.NOT_QUORATE, "there is no quorum on this node");
    }

    /** The result in that answer. Throws {@link NotDoneException} if it has none. */
    public static <T> T resultOf(final Answer<T> answer, final Role role) {
        if (answer instanceof ReplicatedStateMachine.Done<T> done) {
            return done.result();
        }
        throw failure(of(answer, role));
    }

    public static NotDoneException failure(final NotDone<?, ?> notDone) {
        return new NotDoneException(notDone.reason(), notDone.explanation());
    }

    /** Begins a write of the current thread. Throws {@link NotDoneException} if a term of that thread is over. */
    public static PendingWrite beginWrite(final OpenTerms terms, final boolean isBlocking) {
        Transaction.requireNone();
        final List<Stay> stays = terms.staysOfThread();
        // A release that begins after the check below must find this write.
        final PendingWrite write = terms.begin(stays, isBlocking);
        for (final Stay stay : stays) {
            final Optional<String> refusal = stay.refusal();
            if (refusal.isPresent()) {
                write.end();
                Onlooker.current().onLapsedWrite(refusal.get());
                throw new NotDoneException(Reason.REFUSED, refusal.get());
            }
        }
        return write;
    }

    /** The same for a write to a map that does not block. */
    public static PendingWrite beginWrite(final OpenTerms terms, final EncodedWrites writes) {
        return writes.fence() == null ? beginWrite(terms, false) : beginFencedWrite(terms, false);
    }

    /** Begins a write with a fence. If its term is over already, the map judges it by its token. */
    static PendingWrite beginFencedWrite(final OpenTerms terms, final boolean isBlocking) {
        Transaction.requireNone();
        return terms.begin(
                terms.staysOfThread().stream()
                        .filter(stay -> stay.refusal().isEmpty())
                        .toList(),
                isBlocking);
    }

    /** Throws {@link NotDoneException} if the close of a node or client has dropped any of its writes. */
    public static void throwIfDropped(final CalledWrites writes) {
        final Optional<String> dropped = writes.takeDropped();
        if (dropped.isPresent()) {
            throw new NotDoneException(Reason.UNKNOWN, dropped.get());
        }
    }

    /** Runs a codec, and refuses the call if it throws. */
    public static <T> T encoded(final Supplier<T> encode) {
        try {
            return encode.get();
        } catch (final RuntimeException e) {
            throw failure(of(e));
        }
    }

    /** The reply if a codec has thrown. */
    public static <K, V> NotDone<K, V> of(final RuntimeException thrown) {
        if (thrown instanceof NotDoneException refusal) {
            return new NotDone<>(refusal.reason(), refusal.explanation());
        }
        final String explanation =
                thrown instanceof UnsendableMessageException ? thrown.getMessage() : "the codec has thrown " + thrown;
        Onlooker.current().onUnsendableWrite(explanation);
        return new NotDone<>(Reason.REFUSED, explanation);
    }

    /** Makes a call that runs a codec or begins a write. If that throws, the future fails. */
    public static <T> CompletionStage<T> unlessUnsendable(final Supplier<CompletionStage<T>> call) {
        Transaction.requireNone();
        try {
            return call.get();
        } catch (final RuntimeException ofCodec) {
            final Reply<T> refused = new Reply<>();
            refused.fail(ofCodec instanceof NotDoneException ? ofCodec : failure(of(ofCodec)));
            return refused;
        }
    }

    /** The answer of a store that cannot set limits. */
    public static CompletionStage<Void> ofLimits() {
        return CompletableFuture.failedStage(
                new NotDoneException(Reason.REFUSED, "limits cannot be set here: use " + StateLimits.COMMAND));
    }
}
