/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Reply;
import io.totemic.async.Stay;
import io.totemic.async.ThreadStays;
import io.totemic.lock.Office;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs each step of an actor in the term of an office, and opens the parcels for it. The actor stops instead of getting
 * a message once another node may have taken over: after a pause of the process, its timers are due before its node has
 * noticed that.
 */
@InternalApi
public final class InOffice<M, A, C> extends BehaviorInterceptor<Object, C> {

    /** The post gives a letter up before this, and with a better explanation. */
    private static final Duration ANSWER_KEPT = Post.TIMEOUT.plusSeconds(5);

    private final Office office;
    private final List<Stay> stays;
    private final BiFunction<M, ActorRef<A>, C> wrap;

    /** What the step of a parcel has returned or thrown. */
    private Behavior<C> next;

    private Throwable thrown;

    private InOffice(final Office office, final BiFunction<M, ActorRef<A>, C> wrap) {
        super(Object.class);
        this.office = office;
        this.wrap = wrap;
        stays = List.of(office);
    }

    /** Accepts the messages of the behaviour, and parcels. The supplier runs in the actor, where it may be slow. */
    public static <M, A, C> Behavior<Object> of(
            final Office office, final BiFunction<M, ActorRef<A>, C> wrap, final Supplier<Behavior<C>> behavior) {
        return Behaviors.intercept(() -> new InOffice<>(office, wrap), Behaviors.<C>setup(context -> behavior.get()));
    }

    @Override
    public Behavior<C> aroundStart(final TypedActorContext<Object> context, final PreStartTarget<C> target) {
        return ThreadStays.within(stays, () -> target.start(context));
    }

    @Override
    public Behavior<C> aroundSignal(
            final TypedActorContext<Object> context, final Signal signal, final SignalTarget<C> target) {
        return ThreadStays.within(stays, () -> target.apply(context, signal));
    }

    @Override
    @SuppressWarnings("unchecked") // the actor gets the parcels of one post, and otherwise its own messages
    public Behavior<C> aroundReceive(
            final TypedActorContext<Object> context, final Object message, final ReceiveTarget<C> target) {
        if (!office.mayFinish()) {
            return Behaviors.stopped();
        }
        return message instanceof Parcel<?, ?> parcel
                ? open((Parcel<M, A>) parcel, context, target)
                : ThreadStays.within(stays, () -> target.apply(context, (C) message));
    }

    private Behavior<C> open(
            final Parcel<M, A> parcel, final TypedActorContext<Object> context, final ReceiveTarget<C> target) {
        next = Behaviors.same();
        thrown = null;
        parcel.handle(message -> {
            final ActorSystem<Void> system = context.asJava().getSystem();
            final CompletableFuture<ActorRef<A>> replyTo = new CompletableFuture<>();
            final CompletionStage<A> answer = parcel.wantsAnswer()
                    ? AskPattern.<Object, A>ask(system.ignoreRef(), replyTo::complete, ANSWER_KEPT, system.scheduler())
                    : CompletableFuture.completedFuture(null);
            try {
                next = target.apply(context, wrap.apply(message, replyTo.getNow(system.ignoreRef())));
            } catch (final Throwable failure) {
                thrown = failure;
                throw failure;
            }
            return Behavior.isUnhandled(next)
                    ? CompletableFuture.failedFuture(new IllegalArgumentException("the actor has not handled it"))
                    : answer;
        });
        if (thrown != null) {
            throw Reply.rethrown(thrown);
        }
        return next;
    }
}
