/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.async.CallbackFailures;
import io.totemic.async.ThreadStays;
import io.totemic.lock.LockGrant;
import io.totemic.lock.Office;
import io.totemic.replicated.Place;
import io.totemic.roles.core.Duties.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Calls the listener off the actor, and keeps the tokens that the application may see. Safe from any thread. */
final class ListenerCalls {

    /** {@code isTold} is false while the call of {@code onActive} waits for a thread. */
    private record Active(Office office, boolean isTold) {}

    final WorkloadHosts hosts = new WorkloadHosts();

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
        final Active role = active.get(work);
        return Office.tell(this, role != null && role.isTold ? role.office : null);
    }

    /** The current thread ends terms itself, and so does not rely on an earlier answer. */
    void forgetAnswer() {
        ThreadStays.leave(this);
    }

    boolean isEngagedWith(final String work) {
        return engaged.contains(work);
    }

    void standBy(final String work, final Consumer<Outcome> then) {
        engaged.add(work);
        executor.execute(() -> then.accept(call(work, () -> listener.onStandby(work))));
    }

    /** {@code onLapsed} runs on any thread if the term ends before it is revoked. */
    void activate(final String work, final LockGrant lock, final Runnable onLapsed, final Consumer<Outcome> then) {
        final Office office = new Office("role " + work, lock);
        final Active due = new Active(office, false);
        active.put(work, due);
        office.share();
        final var _ = office.whenOver().thenRun(onLapsed);
        executor.execute(() -> {
            if (!office.isOver() && active.replace(work, due, new Active(office, true))) {
                final Outcome outcome = ThreadStays.within(
                        List.of(office), () -> call(work, () -> listener.onActive(work, office.token())));
                hosts.onActive(work, office);
                then.accept(outcome);
            } else {
                revoke(work);
                then.accept(Outcome.SKIPPED);
            }
        });
    }

    /** Whether the term of this workload has ended although it is not revoked. */
    boolean hasLapsed(final String work) {
        final Active role = active.get(work);
        return role != null && role.office.isOver();
    }

    void revoke(final String work) {
        Optional.ofNullable(active.remove(work)).ifPresent(role -> role.office.end());
    }

    void release(final String work, final Consumer<Outcome> then) {
        final Runnable release = () -> {
            final Outcome outcome = call(work, () -> listener.onReleased(work));
            engaged.remove(work);
            then.accept(outcome);
        };
        final var _ = hosts.onEnded(work).thenRunAsync(release, executor);
    }

    private Outcome call(final String work, final Runnable method) {
        try {
            method.run();
            return Outcome.RETURNED;
        } catch (final Throwable thrown) {
            revoke(work);
            CallbackFailures.error(
                    OpenRoles.LOG, thrown, "{}: the listener has failed, so this node gives up {}", group, work);
            return Outcome.THREW;
        }
    }
}
