/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.roles.core.DutyEffect.Method;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Bounds the calls of the listener that run at once. Each purpose has its own lane, so that neither a takeover nor the
 * end of a role waits for standbys that load their data.
 */
final class Lanes {

    private static final int WIDTH = 4;

    enum Lane {
        /** Preparing for a role that this node is to take now. */
        SUCCESSION,
        /** Beginning and ceasing to stand by. */
        BACKGROUND,
        START,
        STOP
    }

    private record Running(Lane lane, Method method, long dueTick) {}

    private final long timeoutTicks;
    private final Map<Duty, Running> running = new LinkedHashMap<>();
    private final Map<Lane, Set<Duty>> waiting = new EnumMap<>(Lane.class);
    private long ticks;
    private boolean isClogged;

    Lanes(final long timeoutTicks) {
        this.timeoutTicks = timeoutTicks;
        Arrays.stream(Lane.values()).forEach(lane -> waiting.put(lane, new LinkedHashSet<>()));
    }

    /** Returns whether the call may begin. Otherwise {@link #admit} offers the duty again. */
    boolean enter(final Duty duty, final Lane lane, final Method method) {
        if (!hasRoomFor(duty, lane)) {
            return false;
        }
        running.put(duty, new Running(lane, method, ticks + timeoutTicks));
        return true;
    }

    /** Like {@link #enter}, but no call begins. */
    boolean hasRoomFor(final Duty duty, final Lane lane) {
        if (!hasRoom(lane)) {
            waiting.get(lane).add(duty);
        }
        return hasRoom(lane);
    }

    Method methodOf(final Duty duty) {
        return running.get(duty).method;
    }

    /** Returns the method that has returned. */
    Method leave(final Duty duty) {
        return running.remove(duty).method;
    }

    /** Offers the room to the duties that wait, which may no longer need it. */
    void admit(final Consumer<Duty> review) {
        waiting.forEach((lane, duties) -> {
            while (!duties.isEmpty() && hasRoom(lane)) {
                final Duty first = duties.iterator().next();
                duties.remove(first);
                review.accept(first);
            }
        });
    }

    /** Reports the calls that have just become overdue, and returns whether anything has changed. */
    boolean onTick(final BiConsumer<Duty, Method> onOverdue) {
        ticks++;
        final boolean wasClogged = isClogged;
        isClogged = Arrays.stream(Lane.values())
                .anyMatch(lane ->
                        callsIn(lane).filter(call -> call.dueTick <= ticks).count() == WIDTH);
        final List<Duty> due = running.keySet().stream()
                .filter(duty -> running.get(duty).dueTick == ticks)
                .toList();
        due.forEach(duty -> onOverdue.accept(duty, running.get(duty).method));
        return isClogged != wasClogged || !due.isEmpty();
    }

    boolean isRunning(final Duty duty) {
        return running.containsKey(duty);
    }

    boolean isOverdue(final Duty duty) {
        return isRunning(duty) && running.get(duty).dueTick <= ticks;
    }

    /** Whether overdue calls fill a lane, so that this node cannot be relied on for further roles. */
    boolean isClogged() {
        return isClogged;
    }

    private boolean hasRoom(final Lane lane) {
        return callsIn(lane).count() < WIDTH;
    }

    private Stream<Running> callsIn(final Lane lane) {
        return running.values().stream().filter(call -> call.lane == lane);
    }
}
