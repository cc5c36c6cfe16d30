/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateMachine;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells the owner of a replica when that stands aside, even while the replica is blocked. An owner that hands out locks
 * must not rely on a view from before that moment.
 */
public final class Absences {
    private final AtomicLong begun = new AtomicLong();
    private final Runnable onBegun;
    private volatile Runnable onOverdue = () -> {};
    private volatile boolean isAlwaysWatched;
    private volatile boolean countsGrants;
    private long ofOthers;

    /** {@code onBegun} runs on the ring loop before any other node hears of an absence, and must only pass that on. */
    public Absences(final Runnable onBegun) {
        this.onBegun = onBegun;
    }

    /** Called before the replica of this machine starts. */
    void watchIfGranting(final StateMachine<?, ?, ?> machine) {
        isAlwaysWatched = machine instanceof GrantingMachine;
        countsGrants = machine instanceof GrantingMachine granting && granting.countsGrants();
    }

    /** Whether the replica must respond even while no other one waits for it. */
    boolean isAlwaysWatched() {
        return isAlwaysWatched;
    }

    /** See {@link GrantingMachine#countsGrants}. */
    boolean countsGrants() {
        return countsGrants;
    }

    void whenOverdue(final Runnable action) {
        onOverdue = action;
    }

    /** The owner has waited too long for its replica, which is to stand aside unless it responds within the limit. */
    public void reportOverdue() {
        onOverdue.run();
    }

    /** Returns the number of the absence that begins. */
    long begin() {
        final long number = begun.incrementAndGet();
        onBegun.run();
        return number;
    }

    /** Whether the replica has begun an absence after the one with this number. Safe from any thread. */
    public boolean hasBegunAfter(final long number) {
        return begun.get() > number;
    }

    /** The view of this observation; suspended if the replica has begun to stand aside since. */
    public <S> View<S> viewOf(final Observation<S> observation) {
        final View<S> view = observation.view();
        return hasBegunAfter(observation.ownAbsences())
                ? new View<>(view.state(), view.place(), Role.SUSPENDED, view.ring(), view.self())
                : view;
    }

    /** Whether another replica has begun to stand aside since the last call. Called only by the owner. */
    public boolean takeOther(final Observation<?> observation) {
        final boolean isNew = observation.otherAbsences() > ofOthers;
        ofOthers = observation.otherAbsences();
        return isNew;
    }
}
