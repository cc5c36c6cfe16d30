/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.lock.core.LockQueue.Wish;
import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.protocol.Effects;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the requests for the locks of a table on one node with the replicated table, and determines what to ask the
 * replicas for and what to notify the owners of.
 *
 * <p>An owner is notified of a grant only while the table is in force, and if no earlier holder can still act. The
 * grant is suspended as soon as the table may be out of date. An owner whose patience ends is notified at once, because
 * it has not been notified of a grant: whatever the replicas have for it is released afterwards.
 *
 * <p>Not thread-safe; called only by the actor of the table.
 */
public final class TableRequests {

    private enum Stage {
        /** The owner has not been notified of a grant. */
        WAITING,
        /** The owner has been notified of a grant. */
        HOLDING,
        /** The owner has been notified of a grant, then of its suspension. */
        SUSPENDED,
        /** The owner no longer wants the lock. */
        RELEASING,
        /** The owner has been notified that its request is over. */
        OVER
    }

    private static final class Request {
        private final String key;
        private final boolean isShared;
        private final boolean isPatient;
        private Stage stage = Stage.WAITING;
        private Place token;
        private boolean isAsking;
        private boolean isInterrupted;
        private boolean isWanted;

        private Request(final String key, final boolean isShared, final boolean isPatient) {
            this.key = key;
            this.isShared = isShared;
            this.isPatient = isPatient;
        }
    }

    private final TreeMap<Long, Request> requests = new TreeMap<>();
    private final TreeMap<String, TreeSet<Long>> numbersOf = new TreeMap<>();
    private GroupMember self;
    private TableState state = TableState.EMPTY;
    private Place compared = Place.NONE;
    private Place now = Place.NONE;
    private boolean isInForce;
    private boolean isAgreeing;
    private boolean isSettling;
    private boolean isLeaving;
    private long numbers;

    /**
     * Adds a request.
     *
     * @param isPatient whether the owner waits if others have the lock
     * @return the number of the request
     */
    public long onAcquire(
            final String key, final boolean isShared, final boolean isPatient, final Effects<TableEffect> out) {
        final long number = add(new Request(key, isShared, isPatient));
        if (isInForce) {
            compare(key, out);
        } else if (!isAgreeing && !isPatient) {
            end(number, Notice.SUSPENDED_TABLE, out);
        }
        return number;
    }

    /** Withdraws a request, or releases the lock. */
    public void onRelease(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && request.stage != Stage.OVER) {
            request.stage = Stage.RELEASING;
            compareIfInForce(request.key, out);
        }
    }

    /** Withdraws a request whose owner wants to hear no more of it, so that nothing of it waits for quorum. */
    public void onAbandoned(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && request.stage != Stage.OVER) {
            end(number, Notice.RELEASED, out);
            compareIfInForce(request.key, out);
        }
    }

    /** The owner does not wait any longer. Without effect if it has been notified of a grant. */
    public void onPatienceOver(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && request.stage == Stage.WAITING) {
            end(number, isInForce ? obstacleOf(number, request) : Notice.SUSPENDED_TABLE, out);
            compareIfInForce(request.key, out);
        }
    }

    private Notice obstacleOf(final long number, final Request request) {
        final LockQueue queue = state.queue(request.key);
        final boolean isUnanswered = queue.indexOf(new Owner(self, number)) < 0 && queue.isFreeFor(request.isShared);
        return isUnanswered ? Notice.SUSPENDED_TABLE : busyOrTakeover(request);
    }

    private Notice busyOrTakeover(final Request request) {
        return state.isUncontested(state.queue(request.key), request.isShared) ? Notice.BUSY : Notice.TAKEOVER;
    }

    /** The table is about to stop: holders are suspended for good, and nobody waits any longer. */
    public void onLeaving(final Effects<TableEffect> out) {
        isLeaving = true;
        suspend(out);
        compareAll(out);
    }

    /**
     * The table is in force.
     *
     * @param newNow the place of its last change
     * @param newSelf the replica of this node
     */
    public void onState(
            final TableState newState, final Place newNow, final GroupMember newSelf, final Effects<TableEffect> out) {
        state = newState;
        now = newNow;
        self = newSelf;
        if (!isInForce) {
            requests.values().forEach(request -> request.isInterrupted = true);
        }
        final List<String> changed = isInForce ? state.changedSince(compared) : null;
        isInForce = true;
        isAgreeing = false;
        if (changed == null) {
            compareAll(out);
        } else {
            compared = now;
            new TreeSet<>(changed).forEach(key -> compare(key, out));
        }
    }

    /** The replicas on this ring are agreeing again: nothing changes until they have. */
    public void onAgreeing() {
        isInForce = false;
        isAgreeing = true;
    }

    /** What is known of the table may be out of date from now on. */
    public void onSuspended(final Effects<TableEffect> out) {
        isInForce = false;
        isAgreeing = false;
        suspend(out);
    }

    private void suspend(final Effects<TableEffect> out) {
        for (final long number : List.copyOf(requests.keySet())) {
            final Request request = requests.get(number);
            if (request.stage == Stage.HOLDING) {
                request.stage = Stage.SUSPENDED;
                out.add(new TableEffect.Tell(number, Notice.SUSPENDED, null));
            } else if (request.stage == Stage.WAITING && (isLeaving || !request.isPatient)) {
                end(number, Notice.SUSPENDED_TABLE, out);
            }
        }
    }

    /** The table of this node has stopped, so others are granted its locks: all requests are over. */
    public void onStopped(final Effects<TableEffect> out) {
        requests.forEach((number, request) -> {
            switch (request.stage) {
                case WAITING -> out.add(new TableEffect.Tell(number, Notice.SUSPENDED_TABLE, null));
                case HOLDING, SUSPENDED, RELEASING -> out.add(new TableEffect.Tell(number, Notice.LOST, null));
                case OVER -> {}
            }
            request.stage = Stage.OVER;
        });
    }

    /** The last known state has been in force for so long that all earlier holders have noticed their loss. */
    public void onSettled(final Effects<TableEffect> out) {
        if (isInForce && !isSettling && state.hasContested()) {
            isSettling = true;
            out.add(new TableEffect.AskSettle(now));
        }
    }

    /** The replicas have answered {@link TableEffect.AskSettle}. */
    public void onSettleAnswered() {
        isSettling = false;
    }

    /**
     * The replicas have answered what was asked for this request. The resulting state may have arrived before, or will
     * arrive.
     *
     * @param outcome null if the request may not have been executed
     */
    public void onAnswered(final long number, final Outcome outcome, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request == null) {
            return;
        }
        request.isAsking = false;
        if (outcome == null) {
            out.add(new TableEffect.CompareLater());
        } else if (request.stage == Stage.WAITING) {
            if (outcome == Outcome.BUSY || outcome == Outcome.FULL) {
                end(number, outcome == Outcome.BUSY ? busyOrTakeover(request) : Notice.FULL, out);
                compareIfInForce(request.key, out);
            } else if (request.isInterrupted) {
                // The request may have been removed again, and that state may have overtaken this answer.
                out.add(new TableEffect.CompareLater());
            }
        } else if (outcome != Outcome.GONE || !isReleaseOnItsWay(number, request)) {
            compareIfInForce(request.key, out);
        }
    }

    /** Whether the state with an answered release is still to come, so that a comparison would only repeat it. */
    private boolean isReleaseOnItsWay(final long number, final Request request) {
        return !request.isInterrupted && state.queue(request.key).indexOf(new Owner(self, number)) >= 0;
    }

    /** Compares all requests with the table again. */
    public void compareAll(final Effects<TableEffect> out) {
        if (isInForce) {
            compared = now;
            final TreeSet<String> keys = new TreeSet<>(numbersOf.keySet());
            keys.addAll(state.keysOf(self));
            keys.forEach(key -> compare(key, out));
        }
    }

    private void compareIfInForce(final String key, final Effects<TableEffect> out) {
        if (isInForce) {
            compare(key, out);
        }
    }

    private void compare(final String key, final Effects<TableEffect> out) {
        final LockQueue queue = state.queue(key);
        final TreeMap<Long, Integer> indexes = new TreeMap<>();
        for (int index = 0; index < queue.wishes().size(); index++) {
            final Wish wish = queue.wishes().get(index);
            if (!wish.owner().replica().equals(self)) {
                continue;
            }
            indexes.put(wish.owner().requestNumber(), index);
            if (!requests.containsKey(wish.owner().requestNumber())) {
                // Its owner withdrew the request before the replicas had it.
                final Request forgotten = new Request(key, wish.isShared(), true);
                forgotten.stage = Stage.OVER;
                add(wish.owner().requestNumber(), forgotten);
            }
        }
        final int holders = queue.holders();
        for (final long number : new ArrayList<>(numbersOf.getOrDefault(key, new TreeSet<>()))) {
            compare(number, queue, indexes.getOrDefault(number, -1), holders, out);
        }
    }

    /** Compares the request that has this index in the queue; -1 if it is not there. */
    private void compare(
            final long number,
            final LockQueue queue,
            final int index,
            final int holders,
            final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        final boolean isHeld = index >= 0 && index < holders;
        switch (request.stage) {
            case WAITING -> {
                if (index < 0) {
                    ask(
                            request,
                            new TableEffect.AskAcquire(number, request.key, request.isShared, request.isPatient),
                            out);
                } else if (isHeld && state.isUncontested(queue, request.isShared)) {
                    hold(number, request, queue, out);
                }
            }
            case HOLDING, SUSPENDED -> {
                if (!isHeld || !queue.token().equals(request.token)) {
                    // A request that was sent twice can be in the queue again after the lock was lost.
                    end(number, Notice.LOST, out);
                    compare(number, queue, index, holders, out);
                } else if (request.stage == Stage.SUSPENDED && !isLeaving) {
                    // Nobody else has held the lock in between.
                    hold(number, request, queue, out);
                } else {
                    tellWanted(number, request, queue, holders, out);
                }
            }
            case RELEASING, OVER -> {
                if (index >= 0) {
                    ask(request, new TableEffect.AskRelease(number, request.key), out);
                } else if (!request.isAsking) {
                    remove(number);
                    if (request.stage == Stage.RELEASING) {
                        out.add(new TableEffect.Tell(number, Notice.RELEASED, null));
                    }
                }
            }
        }
    }

    private void hold(final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        request.stage = Stage.HOLDING;
        request.token = queue.token();
        request.isWanted = false;
        out.add(new TableEffect.Tell(number, Notice.GRANTED, queue.token()));
        tellWanted(number, request, queue, queue.holders(), out);
    }

    /** Once for each time that somebody begins to wait while nobody else does. */
    private static void tellWanted(
            final long number,
            final Request request,
            final LockQueue queue,
            final int holders,
            final Effects<TableEffect> out) {
        final boolean isWanted = queue.wishes().size() > holders;
        if (isWanted && !request.isWanted) {
            final boolean isShared = queue.wishes().get(holders).isShared();
            out.add(new TableEffect.Tell(number, isShared ? Notice.WANTED_SHARED : Notice.WANTED_ALONE, null));
        }
        request.isWanted = isWanted;
    }

    /** Notifies the owner that its request is over. What the replicas have for it is released later. */
    private void end(final long number, final Notice notice, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        request.stage = Stage.OVER;
        out.add(new TableEffect.Tell(number, notice, null));
        if (!request.isAsking && !isInForce) {
            // Whatever may still arrive at the replicas is found there when the table is in force again.
            remove(number);
        }
    }

    private long add(final Request request) {
        numbers++;
        add(numbers, request);
        return numbers;
    }

    private void add(final long number, final Request request) {
        requests.put(number, request);
        numbersOf.computeIfAbsent(request.key, key -> new TreeSet<>()).add(number);
    }

    private void remove(final long number) {
        final String key = requests.remove(number).key;
        final Map<String, TreeSet<Long>> all = numbersOf;
        all.computeIfPresent(key, (same, left) -> left.remove(number) && left.isEmpty() ? null : left);
    }

    private static void ask(final Request request, final TableEffect ask, final Effects<TableEffect> out) {
        if (!request.isAsking) {
            request.isAsking = true;
            request.isInterrupted = false;
            out.add(ask);
        }
    }
}
