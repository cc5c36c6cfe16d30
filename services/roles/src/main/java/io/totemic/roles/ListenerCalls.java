/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.lock.LockGrant;
import io.totemic.replicated.Place;
import io.totemic.roles.core.Duties.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Calls the listener off the actor, and keeps the tokens that the application may see. Safe from any thread. */
final class ListenerCalls {

    /** {@code isTold} is false while the call of {@code onActive} waits for a thread. */
    private record Active(LockGrant lock, int grant, boolean isTold) {

        boolean isGranted() {
            return grant != 0 && lock.grant() == grant;
        }
    }

    private final String group;
    private final Roles.Listener listener;
    private final Executor executor;
    private final Map<String, Active> active = new ConcurrentHashMap<>();

    /** From {@code onStandby} until {@code onReleased} has returned. */
    private final Set<String> engaged = ConcurrentHashMap.newKeySet();

    ListenerCalls(final String group, final Roles.Listener listener, final Executor executor) {
        this.group = group;
        this.listener = listener;
        this.executor = executor;
    }

    Optional<Place> token(final String work) {
        return Optional.ofNullable(active.get(work))
                .filter(role -> role.isTold && role.isGranted() && role.lock.isHeld())
                .map(role -> role.lock.token());
    }

    boolean isEngagedWith(final String work) {
        return engaged.contains(work);
    }

    void standBy(final String work, final Consumer<Outcome> then) {
        engaged.add(work);
        executor.execute(() -> then.accept(call(work, () -> listener.onStandby(work))));
    }

    void activate(final String work, final LockGrant lock, final Consumer<Outcome> then) {
        final Active due = new Active(lock, lock.grant(), false);
        active.put(work, due);
        executor.execute(() -> {
            if (due.isGranted() && active.replace(work, due, new Active(lock, due.grant, true))) {
                then.accept(call(work, () -> listener.onActive(work, lock.token())));
            } else {
                revoke(work);
                then.accept(Outcome.SKIPPED);
            }
        });
    }

    void revoke(final String work) {
        active.remove(work);
    }

    void release(final String work, final Consumer<Outcome> then) {
        executor.execute(() -> {
            final Outcome outcome = call(work, () -> listener.onReleased(work));
            engaged.remove(work);
            then.accept(outcome);
        });
    }

    private Outcome call(final String work, final Runnable method) {
        try {
            method.run();
            return Outcome.RETURNED;
        } catch (final Throwable thrown) {
            revoke(work);
            OpenRoles.LOG.error("{}: the listener has failed, so this node gives up {}", group, work, thrown);
            return Outcome.THREW;
        }
    }
}
