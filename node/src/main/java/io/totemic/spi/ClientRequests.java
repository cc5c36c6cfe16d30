/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the calls of clients to the states of one type. Part of the actor of a gateway. */
public interface ClientRequests {

    /**
     * A session. Running {@code onNews}, on any thread, has the gateway look at its waiting calls.
     *
     * @param tenant the name of its token; empty for a token without limits
     */
    record Session(long number, Runnable onNews, String tenant) {
        /** Stands for the session of a call that has none. */
        public static final Session NONE = new Session(-1, () -> {}, "");
    }

    /**
     * A call under way, which may complete on any thread, or fail with {@code NotDoneException}.
     *
     * @param interest is cancelled when the time of the call or its session is over
     */
    record Running(CompletionStage<? extends Answer> answer, Future<?> interest) {
        public static Running of(final CompletionStage<? extends Answer> answer) {
            return new Running(answer, answer.toCompletableFuture());
        }

        /** A call whose work outlives the interest for a moment, in which it says what has become of the call. */
        public static Running untilVerdict(final Function<Future<?>, CompletionStage<?>> work) {
            final Future<?> interest = new CompletableFuture<Void>();
            return new Running(work.apply(interest).thenApply(done -> new Answer.Done()), interest);
        }

        public static Running of(final Answer answer) {
            return of(CompletableFuture.completedFuture(answer));
        }
    }

    /** A call that is answered when its condition holds, or after its wait. Null waits as long as the node allows. */
    record Waiting(Long waitMs, BooleanSupplier isReady, Supplier<Answer> answer) {
        public static Waiting not(final Answer answer) {
            return new Waiting(0L, () -> true, () -> answer);
        }
    }

    /** A consumer of a session, which may leave the waiting for its news to the heartbeats. */
    interface Inbox {
        /** A heartbeat has named the consumer. */
        void onNamed(long nowNs);

        /** Whether the client should ask for news. */
        boolean isDue();

        /** Whether there is news since the client has stopped asking. True only once for the same news. */
        boolean takeAlarm();
    }

    /** The state is of this type. Calls must take effect in the order in which they are made here. */
    Running make(Call.ToState call, OpenState state, Session session);

    /** The same in a session that is a guest of the state. Only for a type whose states have guests. */
    default Running make(final Call.ToState call, final OpenState state, final Session session, final GuestCall guest) {
        return make(call, state, session);
    }

    /** The calls that were made since the last such notice are one batch of one client. */
    default void onBatchOver() {}

    /** The session has come from another node, where it has used this state, and says what it still has. */
    default void onResumed(
            final SessionCall.ResumeSession call,
            final StateName name,
            final OpenState state,
            final Session session,
            final Visit visit) {}

    /** Only for a type that has such calls. */
    default Optional<Waiting> make(final Call.ToType call, final Session session) {
        return Optional.empty();
    }

    /** Only for a type that has a {@link Call.ToWatch}. {@code onChanged} may run on any thread. */
    default Optional<Followed> follow(final OpenState state, final Runnable onChanged) {
        return Optional.empty();
    }

    /** The consumers of the session by their numbers. Only for a type that has consumers. */
    default Map<Long, ? extends Inbox> inboxesOf(final Session session) {
        return Map.of();
    }

    /** Whether the session waits for a state in one of these groups. */
    default boolean dependsOnAny(final Session session, final Set<String> groups) {
        return false;
    }

    default void onEnded(final Session session, final boolean isPlanned) {}

    /** The session goes on elsewhere, so this node forgets it, and gives up nothing in its name. */
    default void onMoved(final Session session) {
        onEnded(session, true);
    }

    /** How many ended sessions are still being cleared away. They count against the limit of sessions. */
    default int endingSessions() {
        return 0;
    }

    /** Comes while the gateway has a session or a call, or this is not idle. */
    default void onTick(final long nowNs) {}

    default boolean isIdle() {
        return true;
    }
}
