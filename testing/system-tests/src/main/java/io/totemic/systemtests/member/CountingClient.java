/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Adds ones to a replicated counter, the next when the last is answered. */
final class CountingClient extends AbstractBehavior<CountingClient.Message> {

    /** Refusals come at once: repeated at once, they would take all of the processor. */
    private static final Duration REST_AFTER_REFUSAL = Duration.ofMillis(10);

    /** What it receives. */
    sealed interface Message {}

    /** Be answered {@link Done} once more, then call {@code ended} and end. */
    record End(Runnable ended) implements Message {}

    private record Next() implements Message {}

    private record Answered(Answer<Long> answer) implements Message {}

    private final TimerScheduler<Message> timers;
    private final ActorRef<ReplicatedStateMachine.Command<Long, Long, Long>> replica;
    private final Duration rest;
    private final Consumer<CountHistory.Entry> record;
    private final ActorRef<Answer<Long>> answers;
    private long askedNs;
    private Runnable ended;

    private CountingClient(
            final ActorContext<Message> context,
            final TimerScheduler<Message> timers,
            final ActorRef<ReplicatedStateMachine.Command<Long, Long, Long>> replica,
            final Duration rest,
            final Consumer<CountHistory.Entry> record) {
        super(context);
        this.rest = rest;
        this.timers = timers;
        this.replica = replica;
        this.record = record;
        answers = context.<Answer<Long>>messageAdapter(answerType(), Answered::new);
        count();
    }

    /** Counts from now on, and rests after each answer; {@code record} gets the answers one at a time. */
    static Behavior<Message> create(
            final ActorRef<ReplicatedStateMachine.Command<Long, Long, Long>> replica,
            final Duration rest,
            final Consumer<CountHistory.Entry> record) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new CountingClient(context, timers, replica, rest, record)));
    }

    @SuppressWarnings("unchecked")
    private static Class<Answer<Long>> answerType() {
        return (Class<Answer<Long>>) (Class<?>) Answer.class;
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(Next.class, next -> count())
                .onMessage(Answered.class, answered -> onAnswer(answered.answer()))
                .onMessage(End.class, end -> {
                    ended = end.ended();
                    return this;
                })
                .build();
    }

    private Behavior<Message> count() {
        askedNs = System.nanoTime();
        replica.tell(new Execute<>(1L, answers));
        return this;
    }

    private Behavior<Message> onAnswer(final Answer<Long> answer) {
        final boolean isDone = answer instanceof Done;
        record.accept(new CountHistory.Entry(
                answer.getClass().getSimpleName(),
                answer instanceof Done<Long> done ? done.result() : 0,
                askedNs,
                System.nanoTime()));
        if (isDone && ended != null) {
            ended.run();
            return Behaviors.stopped();
        }
        if (isDone && rest.isZero()) {
            return count();
        }
        timers.startSingleTimer(new Next(), isDone ? rest : REST_AFTER_REFUSAL);
        return this;
    }
}
