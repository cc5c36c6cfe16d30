/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.Effects;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.ThrownError;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.internal.adapter.ActorAdapter;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import scala.Option;

/**
 * Throws an error in the middle of a step of a protocol actor. It stands in for the list of the actor's effects, and
 * throws when the core adds an effect, or when the actor takes one to apply it. Production code knows nothing of it.
 */
final class ErrorFuse extends ArrayList<Object> {

    private static final long serialVersionUID = 1L;
    private static final Field LIST = fieldOf(Effects.class, List.class);

    private final transient Action.Throw action;
    private final transient Consumer<String> onThrown;
    private final RuntimeException exception = new IllegalStateException("planted");
    private final Error error;
    private int callsLeft;

    private ErrorFuse(final Action.Throw action, final Consumer<String> onThrown) {
        this.action = action;
        this.onThrown = onThrown;
        callsLeft = action.calls();
        error = switch (action.error()) {
            case OUT_OF_MEMORY -> new OutOfMemoryError("planted");
            case INTERNAL -> new InternalError("planted");
            case STACK_OVERFLOW -> new StackOverflowError("planted");
            case EXCEPTION -> null;
        };
    }

    /**
     * Plants a fuse in a protocol actor of the node; returns null if the node does not have this actor.
     *
     * @param onThrown receives the place at which the fuse has thrown
     */
    static ErrorFuse plant(final ActorRef<?> guardian, final Action.Throw action, final Consumer<String> onThrown) {
        final Behavior<?> actor = actorOf(guardian, action.actor().actorName());
        if (actor == null) {
            return null;
        }
        final ErrorFuse fuse = new ErrorFuse(action, onThrown);
        try {
            LIST.set(fieldOf(actor.getClass(), Effects.class).get(actor), fuse);
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        return fuse;
    }

    /** Disarms the fuse. */
    void disarm() {
        callsLeft = 0;
    }

    /** Whether this fuse has thrown {@code thrown}. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    boolean hasThrown(final Throwable thrown) {
        return thrown == exception || thrown == error;
    }

    @Override
    public boolean add(final Object effect) {
        burn("core");
        return super.add(effect);
    }

    @Override
    public Object get(final int index) {
        burn("actor");
        return super.get(index);
    }

    private void burn(final String where) {
        if (callsLeft == 0 || --callsLeft > 0) {
            return;
        }
        onThrown.accept(action.actor().actorName() + " " + where);
        if (action.error() == ThrownError.EXCEPTION) {
            throw exception;
        }
        throw error;
    }

    private static Behavior<?> actorOf(final ActorRef<?> guardian, final String name) {
        final Option<org.apache.pekko.actor.ActorRef> child = child(guardian, name);
        if (child.isEmpty() || !(((ActorRefWithCell) child.get()).underlying() instanceof ActorCell cell)) {
            return null;
        }
        if (!(cell.actor() instanceof ActorAdapter<?> actor)) {
            return null;
        }
        Behavior<?> behavior = actor.currentBehavior();
        while (behavior instanceof InterceptorImpl<?, ?> interceptor) {
            behavior = interceptor.nestedBehavior();
        }
        return behavior;
    }

    private static Option<org.apache.pekko.actor.ActorRef> child(final ActorRef<?> guardian, final String name) {
        return ((ActorRefWithCell) Adapter.toClassic(guardian))
                .underlying()
                .childrenRefs()
                .children()
                .find(child -> child.path().name().equals(name));
    }

    private static Field fieldOf(final Class<?> owner, final Class<?> type) {
        for (final Field field : owner.getDeclaredFields()) {
            if (field.getType() == type) {
                field.setAccessible(true);
                return field;
            }
        }
        throw new IllegalStateException(
                owner.getName() + " has no " + type.getSimpleName().toLowerCase(Locale.ROOT));
    }
}
