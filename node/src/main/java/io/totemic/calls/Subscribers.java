/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Tells actors of a state that changes, and keeps their mailboxes short. One that is behind is sent nothing until it
 * has caught up, and then the step to the latest state. Part of the actor that has the state.
 *
 * @param <S> the states
 * @param <E> what subscribers receive
 */
@InternalApi
public final class Subscribers<S, E> {
    /** At most so many events wait in the mailbox of a subscriber. */
    public static final int EVENTS_MAX = 32;

    private static final int EVENTS_OF_RECEIPT = EVENTS_MAX / 4;

    private final class Subscriber {
        private final ActorRef<E> actor;
        private S told;
        private int unread;
        private boolean isBehind;

        private Subscriber(final ActorRef<E> actor) {
            this.actor = actor;
        }

        private void update() {
            isBehind = unread == EVENTS_MAX;
            if (isBehind || latest == null) {
                return;
            }
            step.apply(told, latest).ifPresent(event -> {
                actor.tell(event);
                if (++unread % EVENTS_OF_RECEIPT == 0) {
                    receipts.request(actor, this::onReceipt);
                }
            });
            told = latest;
        }

        private void onReceipt() {
            unread -= EVENTS_OF_RECEIPT;
            if (isBehind && all.contains(this)) {
                update();
            }
        }
    }

    private final Receipts receipts;
    private final BiFunction<S, S, Optional<E>> step;
    private final List<Subscriber> all = new ArrayList<>();
    private S latest;

    /**
     * Without subscribers.
     *
     * @param step the event between two states, if any; the first state is null for a new subscriber
     */
    public Subscribers(final Receipts receipts, final BiFunction<S, S, Optional<E>> step) {
        this.receipts = receipts;
        this.step = step;
    }

    /** For subscribers that receive the states themselves. */
    public static <S> Subscribers<S, S> ofStates(final Receipts receipts) {
        return new Subscribers<>(receipts, (before, now) -> Optional.of(now));
    }

    /** Adds a subscriber, which is told of the latest state. */
    public void add(final ActorRef<E> actor) {
        // A restarted actor subscribes again, and has forgotten all that it was told.
        remove(actor);
        final Subscriber added = new Subscriber(actor);
        all.add(added);
        added.update();
    }

    /** Removes a subscriber. */
    public void remove(final ActorRef<?> actor) {
        all.removeIf(each -> each.actor.equals(actor));
    }

    /** There is a new state. */
    public void publish(final S state) {
        latest = state;
        all.forEach(Subscriber::update);
    }

    /** No further state follows: those that are behind are told of the latest one all the same. */
    public void flush() {
        all.stream()
                .filter(each -> each.isBehind)
                .forEach(each -> step.apply(each.told, latest).ifPresent(each.actor::tell));
        all.clear();
    }

    /** For an actor that restarts, and hands its subscribers on to its next incarnation. */
    public List<ActorRef<E>> actors() {
        return all.stream().map(each -> each.actor).toList();
    }
}
