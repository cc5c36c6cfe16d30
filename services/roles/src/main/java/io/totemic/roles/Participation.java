/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.Group;
import io.totemic.calls.ServiceEnd;
import io.totemic.lock.LockGrant;
import io.totemic.lock.LockTable;
import io.totemic.lock.engine.TableCalls;
import io.totemic.protocol.Effects;
import io.totemic.roles.core.Beat;
import io.totemic.roles.core.Duties;
import io.totemic.roles.core.DutyEffect;
import io.totemic.roles.core.Queues;
import io.totemic.roles.core.Seat;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Connects the {@link Duties} of a node that has joined to its locks, listener and group. Part of the actor. */
final class Participation {

    private static final long WARNING_TICKS = Beat.ticksOf(60_000);

    private final OpenRoles open;
    private final ActorRef<RolesSignal> actor;
    private final TableCalls table;
    private final Effects<DutyEffect> effects = new Effects<>();
    private final Duties duties;
    private final PlanningGroup group;
    private final Vacancies vacancies;
    private final Map<String, LockGrant> requests = new HashMap<>();
    private final AtomicBoolean isTableNew = new AtomicBoolean();

    private Optional<LockGrant> presence = Optional.empty();
    private Optional<Queues> queues = Optional.empty();
    private long ticksSinceWarning = WARNING_TICKS;

    Participation(final OpenRoles open, final ActorRef<RolesSignal> actor, final Group<byte[]> joined) {
        this.open = open;
        this.actor = actor;
        duties = new Duties(
                joined.self().node(),
                open.redundancy.offerOf(open.workloads),
                open.redundancy.listenerTimeout().toMillis(),
                effects);
        group = new PlanningGroup(open, joined, duties, () -> actor.tell(new RolesSignal.Sent()));
        table = open.locks;
        vacancies = new Vacancies(open);
        table.watch(snapshot -> {
            open.table = snapshot;
            if (!isTableNew.getAndSet(true)) {
                actor.tell(new RolesSignal.TableChanged());
            }
        });
        bePresent();
    }

    void on(final RolesSignal signal) {
        if (signal instanceof RolesSignal.TableChanged) {
            isTableNew.set(false);
            queues = Optional.of(open.table)
                    .filter(TableCalls.Snapshot::isInForce)
                    .map(now -> new Queues(now.state(), now.place()));
            duties.onQueues(queues);
        } else if (signal instanceof RolesSignal.LockChanged changed && requests.containsKey(changed.workload())) {
            final LockGrant lock = requests.get(changed.workload());
            duties.onLock(
                    changed.workload(), lock.grant(), lock.isLost() || open.listener.hasLapsed(changed.workload()));
        } else if (signal instanceof RolesSignal.Returned returned) {
            duties.onReturned(returned.workload(), returned.outcome());
        } else if (signal instanceof RolesSignal.Heard heard) {
            group.on(heard.event());
        } else if (signal instanceof RolesSignal.Sent) {
            group.onSent();
        } else if (signal instanceof RolesSignal.PresenceChanged
                && presence.filter(LockGrant::isLost).isPresent()) {
            // The others have gone on without this node, so its orders are out of date.
            duties.onOrders(Map.of(), true);
            group.introduce();
            beAbsent();
            bePresent();
        } else if (signal instanceof RolesSignal.Full full) {
            onFull(full);
        } else if (signal instanceof RolesSignal.Tick) {
            ticksSinceWarning++;
            duties.onTick();
            group.onTick();
            vacancies.onTick(queues);
            bePresent();
        } else if (signal instanceof RolesSignal.Relisted) {
            final SortedSet<String> listed = open.workloads;
            duties.onWorkloads(listed);
            group.onWorkloads(listed);
        } else if (signal instanceof RolesSignal.Drain) {
            duties.drain();
        } else if (signal instanceof RolesSignal.End) {
            beAbsent();
            duties.close();
        }
        effects.drainTo(this::apply);
        if (!open.calls.isRefusing()) {
            // A new table grants nothing at first. Nodes that start together thus get into the first plan.
            group.speak(presence.filter(lock -> lock.grant() != 0).flatMap(granted -> queues));
        }
    }

    int engagements() {
        return duties.engagements();
    }

    private void bePresent() {
        if (presence.isEmpty() && !open.calls.isRefusing()) {
            presence = table.request(
                    Queues.PRESENCE,
                    LockTable.Mode.SHARED,
                    () -> actor.tell(new RolesSignal.PresenceChanged()),
                    refused -> actor.tell(
                            refused.reason() == LockTable.Reason.FULL
                                    ? new RolesSignal.Full(Optional.empty(), refused.explanation())
                                    : new RolesSignal.End(ServiceEnd.Kind.FAILED.because(refused.explanation()))));
        }
    }

    private void beAbsent() {
        presence.ifPresent(LockGrant::release);
        presence = Optional.empty();
    }

    private void onFull(final RolesSignal.Full full) {
        if (ticksSinceWarning >= WARNING_TICKS) {
            ticksSinceWarning = 0;
            OpenRoles.LOG.warn("{}: this node cannot take further roles: {}", open.group, full.explanation());
        }
        full.workload().ifPresentOrElse(duties::onRefused, this::beAbsent);
    }

    private void apply(final DutyEffect effect) {
        if (effect instanceof DutyEffect.Request request) {
            request(request.seat());
        } else if (effect instanceof DutyEffect.Release release) {
            Optional.ofNullable(requests.remove(release.workload())).ifPresent(LockGrant::release);
        } else if (effect instanceof DutyEffect.Revoke revoke) {
            open.listener.revoke(revoke.workload());
        } else if (effect instanceof DutyEffect.Call call) {
            call(call.workload(), call.method());
        } else if (effect instanceof DutyEffect.Overdue overdue) {
            OpenRoles.LOG.error(
                    "{}: the listener has not returned from {} within {} s, so this node gives up {}; "
                            + "do long work on a thread of your own, or raise Redundancy.withListenerTimeout",
                    open.group,
                    nameOf(overdue.method()),
                    open.redundancy.listenerTimeout().toSeconds(),
                    overdue.workload());
        }
    }

    private void request(final Seat seat) {
        final String work = seat.workload();
        table.request(
                        seat.key(),
                        LockTable.Mode.EXCLUSIVE,
                        () -> actor.tell(new RolesSignal.LockChanged(work)),
                        refused -> {
                            // Otherwise the request was withdrawn, or the table has ended and takes the presence with
                            // it.
                            if (refused.reason() == LockTable.Reason.FULL) {
                                actor.tell(new RolesSignal.Full(Optional.of(work), refused.explanation()));
                            }
                        })
                .ifPresent(lock -> requests.put(work, lock));
    }

    private void call(final String work, final DutyEffect.Method method) {
        OpenRoles.LOG.debug("{}: {}({})", open.group, nameOf(method), work);
        final Consumer<Duties.Outcome> report = outcome -> actor.tell(new RolesSignal.Returned(work, outcome));
        switch (method) {
            case STANDBY -> open.listener.standBy(work, report);
            case ACTIVE ->
                open.listener.activate(
                        work, requests.get(work), () -> actor.tell(new RolesSignal.LockChanged(work)), report);
            case RELEASED -> open.listener.release(work, report);
        }
    }

    private static String nameOf(final DutyEffect.Method method) {
        return switch (method) {
            case STANDBY -> "onStandby";
            case ACTIVE -> "onActive";
            case RELEASED -> "onReleased";
        };
    }
}
