/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.replicated.RepeatableMachine.Numbered;
import io.totemic.replicated.RepeatableMachine.Remembered;
import io.totemic.replicated.RepeatableMachine.Result;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Answered;
import io.totemic.replicated.ReplicatedStateMachine.CallExecute;
import io.totemic.replicated.ReplicatedStateMachine.CallRead;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.Named;
import io.totemic.replicated.ReplicatedStateMachine.NotQuorate;
import io.totemic.replicated.ReplicatedStateMachine.PatienceDue;
import io.totemic.replicated.ReplicatedStateMachine.ReadLocal;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.Repeat;
import io.totemic.replicated.ReplicatedStateMachine.Subscribe;
import io.totemic.replicated.ReplicatedStateMachine.SubscriberEnded;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicatedStateMachine.Viewed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Forwards commands to a replica, and repeats them until they have been executed. */
final class RepeatingActor<S, C, R> extends AbstractBehavior<Command<S, C, R>> {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final int DOUBLED_MAX = 6;
    private static final Duration NAMED_AGAIN_AFTER = Duration.ofMillis(100);

    /** One command in flight. */
    private static final class Call<C, R> {
        private final C command;
        private final Consumer<Answer<R>> client;
        private int repeated;
        private boolean isOnItsWay;
        private boolean mayBeExecuted;
        private Answer<R> last = new TryAgain<>("the replica has not answered yet");

        private Call(final C command, final Consumer<Answer<R>> client) {
            this.command = command;
            this.client = client;
        }
    }

    private final TimerScheduler<Command<S, C, R>> timers;
    private final ActorRef<Command<Remembered<S, R>, Numbered<C>, Result<R>>> replica;
    private final Patience<Command<S, C, R>> patience;
    private final TreeMap<Long, Call<C, R>> calls = new TreeMap<>();
    private final List<ActorRef<View<S>>> subscribers = new ArrayList<>();
    private boolean isSubscribed;
    private View<S> view;
    private Place self = Place.NONE;
    private long lastNumber;

    RepeatingActor(
            final ActorContext<Command<S, C, R>> context,
            final TimerScheduler<Command<S, C, R>> timers,
            final Behavior<Command<Remembered<S, R>, Numbered<C>, Result<R>>> replica,
            final Duration patience) {
        super(context);
        this.timers = timers;
        this.replica = context.spawn(replica, "replica", DispatcherSelector.sameAsParent());
        // This actor stops when its replica stops, and so do clients that watch it.
        context.watch(this.replica);
        this.patience = new Patience<>(timers, patience, PatienceDue::new, calls.navigableKeySet());
        begin();
    }

    /** Requests a name that no client has had before, not even one of this node before its restart. */
    private void begin() {
        final ActorRef<Command<S, C, R>> receiver = getContext().getSelf();
        replica.tell(new CallExecute<>(
                new Numbered<>(Place.NONE, 0, 0, false, null),
                answer -> receiver.tell(new Named<>(
                        answer instanceof Done<Result<R>> done ? done.result().client() : Place.NONE))));
    }

    private void onNamed(final Place name) {
        if (name.equals(Place.NONE)) {
            timers.startSingleTimer("name", new Named<>(null), NAMED_AGAIN_AFTER);
            return;
        }
        self = name;
        calls.keySet().forEach(this::send);
    }

    @Override
    public Receive<Command<S, C, R>> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onMessage).build();
    }

    private Behavior<Command<S, C, R>> onMessage(final Command<S, C, R> message) {
        if (message instanceof Execute<S, C, R> execute) {
            add(execute.command(), execute.replyTo()::tell);
        } else if (message instanceof CallExecute<S, C, R> call) {
            add(call.command(), call.client());
        } else if (message instanceof Named<S, C, R> named) {
            if (named.name() == null) {
                begin();
            } else {
                onNamed(named.name());
            }
        } else if (message instanceof Repeat<S, C, R> repeat) {
            send(repeat.number());
        } else if (message instanceof Answered<S, C, R> answered) {
            onAnswer(answered.number(), answered.answer());
        } else if (message instanceof PatienceDue<S, C, R> due) {
            patience.onDue(due.due()).forEach(this::giveUp);
        } else if (message instanceof ReadOrdered<S, C, R> read) {
            read(read.replyTo()::tell);
        } else if (message instanceof CallRead<S, C, R> call) {
            read(call.client());
        } else if (message instanceof Viewed<S, C, R> viewed) {
            view = viewed.view();
            subscribers.forEach(subscriber -> subscriber.tell(view));
        } else if (message instanceof SubscriberEnded<S, C, R> ended) {
            subscribers.removeIf(ended.subscriber()::equals);
        } else if (message instanceof ReadLocal<S, C, R> read) {
            replica.tell(new ReadLocal<>(once(view -> read.replyTo().tell(viewOf(view)))));
        } else if (message instanceof Subscribe<S, C, R> subscribe) {
            subscribe(subscribe.subscriber());
        }
        return this;
    }

    private void add(final C command, final Consumer<Answer<R>> client) {
        calls.put(++lastNumber, new Call<>(command, client));
        patience.onCall();
        send(lastNumber);
    }

    private void read(final Consumer<Answer<S>> client) {
        replica.tell(new CallRead<>(answer -> client.accept(stateOf(answer))));
    }

    private void send(final long number) {
        final Call<C, R> call = calls.get(number);
        if (call != null && !self.equals(Place.NONE)) {
            call.isOnItsWay = true;
            final ActorRef<Command<S, C, R>> receiver = getContext().getSelf();
            replica.tell(new CallExecute<>(
                    new Numbered<>(self, number, calls.firstKey(), call.repeated > 0, call.command),
                    answer -> receiver.tell(new Answered<>(number, resultOf(answer)))));
        }
    }

    private void onAnswer(final long number, final Answer<R> answer) {
        final Call<C, R> call = calls.get(number);
        if (call == null) {
            return;
        }
        if (answer instanceof Done<R> || answer instanceof Refused<R>) {
            end(number, answer);
            return;
        }
        call.isOnItsWay = false;
        call.last = answer;
        call.mayBeExecuted |= answer instanceof Unknown<R>;
        final int doubled = Math.min(call.repeated++, DOUBLED_MAX);
        timers.startSingleTimer("repeat " + number, new Repeat<>(number), FIRST_PAUSE.multipliedBy(1L << doubled));
    }

    private void giveUp(final long number) {
        final Call<C, R> call = calls.get(number);
        end(number, call.mayBeExecuted || call.isOnItsWay ? new Unknown<>() : call.last);
    }

    private void end(final long number, final Answer<R> answer) {
        final Call<C, R> call = calls.remove(number);
        if (call.repeated > 0) {
            timers.cancel("repeat " + number);
        }
        call.client.accept(answer);
    }

    /** Views pass through this actor as the answers to commands do, so that the two keep their order. */
    @SuppressWarnings("unchecked") // adapters need a class, which has no type parameters
    private void subscribe(final ActorRef<View<S>> subscriber) {
        subscribers.add(subscriber);
        getContext().watchWith(subscriber, new SubscriberEnded<>(subscriber));
        if (view != null) {
            subscriber.tell(view);
        } else if (!isSubscribed) {
            isSubscribed = true;
            replica.tell(new Subscribe<>(getContext()
                    .messageAdapter(
                            (Class<View<Remembered<S, R>>>) (Class<?>) View.class,
                            each -> new Viewed<>(viewOf(each)))));
        }
    }

    /** Receives one answer and stops. */
    private <T> ActorRef<T> once(final Consumer<T> taken) {
        return getContext().spawnAnonymous(Behaviors.receiveMessage(message -> {
            taken.accept(message);
            return Behaviors.stopped();
        }));
    }

    private static <R> Answer<R> resultOf(final Answer<Result<R>> answer) {
        if (answer instanceof Done<Result<R>> done) {
            return done.result().isKnown() ? new Done<>(done.result().answer(), done.place()) : new Unknown<>();
        }
        return refusalOf(answer);
    }

    private static <S, R> Answer<S> stateOf(final Answer<Remembered<S, R>> answer) {
        return answer instanceof Done<Remembered<S, R>> done
                ? new Done<>(done.result().state(), done.place())
                : refusalOf(answer);
    }

    private static <T> Answer<T> refusalOf(final Answer<?> answer) {
        if (answer instanceof TryAgain<?> again) {
            return new TryAgain<>(again.reason());
        }
        if (answer instanceof Refused<?> refused) {
            return new Refused<>(refused.reason());
        }
        return answer instanceof NotQuorate<?> ? new NotQuorate<>() : new Unknown<>();
    }

    private static <S, R> View<S> viewOf(final View<Remembered<S, R>> view) {
        return new View<>(view.state().state(), view.place(), view.role(), view.ring(), view.self());
    }
}
