/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RareBranch;
import io.totemic.roles.core.Duty.Told;
import io.totemic.roles.core.DutyEffect.Method;
import io.totemic.roles.core.Lanes.Lane;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes one node follow the plan. For each workload it compares the order, the queue and what the listener was told,
 * and takes the next step, so nothing piles up behind a slow listener.
 *
 * <p>A lock is requested only after {@code onStandby} has returned, so whoever waits in a queue is ready. The lock of
 * an active role is released only after {@code onReleased} has returned.
 */
public final class Duties {

    /** How a call of the listener has ended. */
    public enum Outcome {
        RETURNED,
        THREW,
        /** {@code onActive} was not called, because the grant was over when a thread was free. */
        SKIPPED
    }

    private final NodeId self;
    private final int maxActive;
    private final Effects<DutyEffect> out;
    private final Map<String, Duty> duties = new LinkedHashMap<>();
    private final Set<Duty> engaged = new HashSet<>();
    private final Set<Duty> lackingRoom = new LinkedHashSet<>();

    private final BackOff backOff = new BackOff();
    private final Lanes lanes;

    /** Empty while the table is not in force. */
    private Optional<Queues> queues = Optional.empty();

    private int active;
    private boolean isDraining;
    private boolean isClosed;
    private boolean hasNewCondition;

    /** Whether {@code onActive} has returned since the start, or since the last failure. */
    private boolean hasProvedAble;

    public Duties(
            final NodeId self,
            final RoleMessage.Offer offer,
            final long listenerTimeoutMs,
            final Effects<DutyEffect> out) {
        this.self = self;
        this.out = out;
        maxActive = offer.maxActive();
        lanes = new Lanes(Beat.ticksOf(listenerTimeoutMs));
        offer.workloads().forEach(workload -> duties.put(workload, new Duty(workload)));
    }

    /** The node lists these workloads from now on. It gives up the others at once. */
    public void onWorkloads(final Set<String> listed) {
        listed.forEach(workload -> duties.computeIfAbsent(workload, Duty::new));
        duties.values().forEach(duty -> duty.isListed = listed.contains(duty.workload));
        reviewAll();
    }

    /** Orders for workloads that this node does not list are ignored. */
    public void onOrders(final Map<Seat, Order> orders, final boolean isWhole) {
        if (isWhole) {
            duties.values().forEach(duty -> duty.orders.clear());
        }
        orders.forEach((seat, order) -> dutyOf(seat).ifPresent(duty -> duty.orders.put(seat, order)));
        if (isWhole) {
            reviewAll();
        } else {
            orders.keySet().forEach(seat -> dutyOf(seat).ifPresent(this::review));
        }
    }

    /** The table has changed; empty if it is not in force. */
    public void onQueues(final Optional<Queues> latest) {
        final Optional<Queues> before = queues;
        queues = latest;
        latest.ifPresent(now -> before.flatMap(seen -> now.table().keysChangedSince(seen.place()))
                .ifPresentOrElse(
                        keys -> keys.forEach(
                                key -> Seat.ofKey(key).flatMap(this::dutyOf).ifPresent(this::review)),
                        this::reviewAll));
    }

    /** The request for this workload has been granted, suspended or lost. */
    public void onLock(final String workload, final int grant, final boolean isLost) {
        final Duty duty = duties.get(workload);
        duty.grant = grant;
        duty.isLost = isLost;
        review(duty);
    }

    /** The table has no room for the request. */
    public void onRefused(final String workload) {
        RareBranch.LOCK_OF_A_ROLE_REFUSED.reach();
        Optional.ofNullable(duties.get(workload)).ifPresent(duty -> {
            fail(duty);
            review(duty);
        });
    }

    public void onReturned(final String workload, final Outcome outcome) {
        final Duty duty = duties.get(workload);
        if (outcome == Outcome.THREW || lanes.isOverdue(duty)) {
            fail(duty);
        } else if (outcome == Outcome.RETURNED && lanes.methodOf(duty) == Method.ACTIVE) {
            hasNewCondition |= !hasProvedAble;
            hasProvedAble = true;
        }
        if (lanes.leave(duty) == Method.RELEASED) {
            setTold(duty, Told.NOTHING);
        } else if (outcome == Outcome.SKIPPED) {
            RareBranch.ROLE_LOST_BEFORE_ITS_START.reach();
            setTold(duty, Told.STANDBY);
        }
        review(duty);
        lanes.admit(this::review);
        if (active < maxActive) {
            final List<Duty> admitted = List.copyOf(lackingRoom);
            lackingRoom.clear();
            admitted.forEach(this::review);
        }
    }

    public void onTick() {
        duties.values().removeIf(duty -> !duty.isListed && !engaged.contains(duty) && !lanes.isRunning(duty));
        final boolean hasPauseEnded = backOff.onTick();
        final boolean haveLanesChanged = lanes.onTick((duty, method) -> {
            RareBranch.ROLE_LISTENER_OVERDUE.reach();
            out.add(new DutyEffect.Overdue(duty.workload, method));
            fail(duty);
        });
        if (hasPauseEnded || haveLanesChanged) {
            hasNewCondition = true;
            reviewAll();
        }
    }

    /** Takes nothing new, and keeps each active role until the plan has a successor ready. */
    public void drain() {
        if (!isDraining) {
            isDraining = true;
            hasNewCondition = true;
            reviewAll();
        }
    }

    /** Gives everything up at once. */
    public void close() {
        isClosed = true;
        reviewAll();
    }

    /** For how many workloads this node has a request, or a listener that is not released. */
    public int engagements() {
        return engaged.size();
    }

    /** Whether the condition may have changed since it was last taken. */
    public boolean hasNewCondition() {
        return hasNewCondition;
    }

    public RoleMessage.Condition takeCondition() {
        hasNewCondition = false;
        return new RoleMessage.Condition(
                isDraining,
                backOff.isPausing(),
                duties.values().stream()
                        .filter(duty -> duty.isListed && refuses(duty))
                        .map(duty -> duty.workload)
                        .collect(Collectors.toCollection(LinkedHashSet::new)),
                !hasProvedAble);
    }

    private void fail(final Duty duty) {
        duty.isEnding = true;
        hasProvedAble = false;
        backOff.onFailure(duty.workload);
        hasNewCondition = true;
    }

    private boolean refuses(final Duty duty) {
        return isClosed
                || !duty.isListed
                || backOff.refuses(duty.workload)
                || lanes.isOverdue(duty)
                || (lanes.isClogged() && (duty.told != Told.ACTIVE || duty.isEnding));
    }

    private void reviewAll() {
        duties.values().forEach(this::review);
    }

    private void review(final Duty duty) {
        final Optional<Seat> wanted = isDraining || refuses(duty) ? Optional.empty() : duty.seatOf(self);
        // A term that has ended gives its lock back, so the next one has a greater token.
        duty.isEnding |= refuses(duty)
                || (duty.told == Told.ACTIVE && (duty.isLost || duty.grant != duty.toldGrant))
                || (duty.requested.filter(seat -> isRelieved(duty, seat)).isPresent() && canStopNow(duty));
        if (duty.told != Told.ACTIVE && duty.requested.isPresent() && isInTheWay(duty, duty.requested.get(), wanted)) {
            out.add(new DutyEffect.Release(duty.workload));
            duty.requested = Optional.empty();
            duty.grant = 0;
            duty.isLost = false;
        }
        final boolean isNeeded = duty.requested.isPresent() || wanted.isPresent();
        duty.isEnding = duty.told != Told.NOTHING && (duty.isEnding || !isNeeded);
        if (duty.told == Told.ACTIVE && duty.isEnding) {
            out.add(new DutyEffect.Revoke(duty.workload));
            hasNewCondition |= lanes.isClogged();
        }
        if (!lanes.isRunning(duty) && (isNeeded || duty.isEnding)) {
            step(duty, wanted);
        }
        if (duty.told == Told.NOTHING && duty.requested.isEmpty()) {
            engaged.remove(duty);
        } else {
            engaged.add(duty);
        }
    }

    /** A role that moves by plan keeps its token while it waits for its turn to be released. */
    private boolean canStopNow(final Duty duty) {
        return duty.told != Told.ACTIVE || lanes.hasRoomFor(duty, Lane.STOP);
    }

    /** Whether this node is to hand the seat over, and its successor is the next in the queue. */
    private boolean isRelieved(final Duty duty, final Seat seat) {
        final Order order = duty.orderOf(seat);
        if (queues.isEmpty() || !order.from().equals(Optional.of(self))) {
            return false;
        }
        final List<NodeId> queue = queues.get().of(seat);
        return order.isMoving(queue)
                && (order.line().isEmpty() || queue.indexOf(order.line().get(0)) == 1);
    }

    /** Whether a request under which the listener is not active must go. */
    private boolean isInTheWay(final Duty duty, final Seat seat, final Optional<Seat> wanted) {
        if (duty.isEnding || duty.isLost || isDraining) {
            return true;
        }
        if (duty.grant != 0 || queues.isEmpty()) {
            return duty.grant != 0 && active >= maxActive;
        }
        final List<NodeId> queue = queues.get().of(seat);
        final int position = queue.indexOf(self);
        if (position == 0) {
            return false;
        }
        // A queue is first come, first served. To let another node pass, this one leaves it and enters again.
        final List<NodeId> line = duty.orderOf(seat).line();
        final List<NodeId> ahead = line.subList(0, line.contains(self) ? line.indexOf(self) : Math.min(1, line.size()));
        if (position > 0 && ahead.stream().anyMatch(node -> queue.indexOf(node) > position)) {
            RareBranch.STANDBY_LETS_ANOTHER_PASS.reach();
            return true;
        }
        // A standby that is no longer planned stays until its replacement is ready.
        return wanted.map(other -> !other.equals(seat)).orElseGet(() -> queue.containsAll(line));
    }

    private void step(final Duty duty, final Optional<Seat> wanted) {
        final boolean isFirst = wanted.filter(seat -> duty.orderOf(seat).line().indexOf(self) == 0)
                .isPresent();
        if (duty.isEnding) {
            call(duty, duty.told == Told.ACTIVE ? Lane.STOP : Lane.BACKGROUND, Method.RELEASED, duty.told);
        } else if (duty.told == Told.NOTHING) {
            call(duty, isFirst ? Lane.SUCCESSION : Lane.BACKGROUND, Method.STANDBY, Told.STANDBY);
        } else if (duty.requested.isEmpty()) {
            request(duty, wanted.orElseThrow(), isFirst);
        } else if (duty.told == Told.STANDBY && duty.grant != 0) {
            duty.toldGrant = duty.grant;
            call(duty, Lane.START, Method.ACTIVE, Told.ACTIVE);
        }
    }

    private void request(final Duty duty, final Seat seat, final boolean isFirst) {
        if (active >= maxActive) {
            lackingRoom.add(duty);
        } else if (queues.isPresent()
                // A standby would be granted a free lock.
                && (isFirst || !queues.get().of(seat).isEmpty())
                // Queues name only nodes, so an earlier request would be taken for this one.
                && duty.orders.keySet().stream()
                        .noneMatch(any -> queues.get().of(any).contains(self))) {
            duty.requested = Optional.of(seat);
            out.add(new DutyEffect.Request(seat));
        }
    }

    private void call(final Duty duty, final Lane lane, final Method method, final Told told) {
        if (lanes.enter(duty, lane, method)) {
            setTold(duty, told);
            out.add(new DutyEffect.Call(duty.workload, method));
        }
    }

    private void setTold(final Duty duty, final Told told) {
        active += (told == Told.ACTIVE ? 1 : 0) - (duty.told == Told.ACTIVE ? 1 : 0);
        duty.told = told;
    }

    private Optional<Duty> dutyOf(final Seat seat) {
        return Optional.ofNullable(duties.get(seat.workload()));
    }
}
