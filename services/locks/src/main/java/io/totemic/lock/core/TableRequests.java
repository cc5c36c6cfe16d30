/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.lock.core.TableEffect.Notice;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 * <p>A lock is refused as busy only when its holder is known not to have unlocked; see {@link Doubts}.
 *
 * <p>A table that is starting refuses nobody for that reason. A request that is not patient is held back until the
 * start is over, and is then answered like any other.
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
        private boolean isShared;
        private boolean isPatient;
        private Stage stage = Stage.WAITING;
        private Place token;
        private boolean isAsking;
        private boolean isInterrupted;
        private boolean isWanted;

        /** Whether the request has been seen in the queue. */
        private boolean hasArrived;

        private boolean isDowngrading;

        /** Whether its owner has waited for as long as it wanted, and now only waits for a doubt to end. */
        private boolean isTimedOut;

        private int pauses;

        /** Null unless the request is that of a guest. */
        private Owner guest;

        /** Whether an earlier host has granted it, so that it must not be made anew. */
        private boolean wasHeld;

        /** What the holder wants to show; null for nothing. */
        private String value;

        private Request(final String key, final boolean isShared, final boolean isPatient) {
            this.key = key;
            this.isShared = isShared;
            this.isPatient = isPatient;
        }
    }

    /** How many requests are repeated after one pause, so that a replica that has no room is not flooded. */
    private static final int REPEATED_MAX = 1_000;

    private final TreeMap<Long, Request> requests = new TreeMap<>();

    /** The requests to compare again after a pause, the one that has waited longest first. */
    private final Set<Long> postponed = new LinkedHashSet<>();

    /** The guests that this node hosts, and for each the numbers of its requests. */
    private final Map<GroupMember, Map<Owner, Long>> guests = new HashMap<>();

    private final Doubts doubts = new Doubts();
    private boolean asksHolders;
    private GroupMember self;
    private TableState state = TableState.EMPTY;
    private Place compared = Place.NONE;
    private Place now = Place.NONE;
    private boolean isInForce;
    private boolean isAgreeing;
    private boolean isOpening;
    private boolean isSettling;
    private boolean isLeaving;
    private boolean areGrantsHeldBack;
    private long numbers;

    /** The number of the last request that was made before the end of a start. */
    private long lastDelayed;

    /**
     * Adds a request.
     *
     * @param isPatient whether the owner waits if others have the lock
     * @return the number of the request
     */
    public long onAcquire(
            final String key, final boolean isShared, final boolean isPatient, final Effects<TableEffect> out) {
        return onAcquire(key, isShared, isPatient, false, out);
    }

    /** The same for an owner that may be a client. */
    public long onAcquire(
            final String key,
            final boolean isShared,
            final boolean isPatient,
            final boolean isOfClient,
            final Effects<TableEffect> out) {
        final long number = ++numbers | (isOfClient ? Owner.OF_CLIENT : 0);
        return add(number, new Request(key, isShared, isPatient), out);
    }

    private long add(final long number, final Request request, final Effects<TableEffect> out) {
        requests.put(number, request);
        if (isInForce) {
            compare(number, out);
        } else if (!isAgreeing && !request.isPatient) {
            end(number, Notice.SUSPENDED_TABLE, out);
        }
        return number;
    }

    /**
     * The same for a guest, which may be in the queue from an earlier host. No other request may have this owner.
     *
     * @param wasHeld whether its client has been granted the lock
     */
    public long onAcquire(
            final String key,
            final boolean isShared,
            final boolean isPatient,
            final Owner guest,
            final boolean wasHeld,
            final Effects<TableEffect> out) {
        final Request request = new Request(key, isShared, isPatient || wasHeld);
        request.wasHeld = wasHeld;
        return add(numberFor(request, guest), request, out);
    }

    private long numberFor(final Request request, final Owner guest) {
        request.guest = guest;
        guests.computeIfAbsent(guest.replica(), absent -> new HashMap<>()).put(guest, ++numbers);
        return numbers;
    }

    /** All requests that the client of this guest still wants have been added, so any others are released. */
    public void onGuestListed(final GroupMember guest, final Effects<TableEffect> out) {
        guests.putIfAbsent(guest, new HashMap<>());
        for (final Map.Entry<String, Owner> found : state.requestsOf(guest)) {
            recall(found.getKey(), found.getValue());
            compareIfInForce(numberOf(found.getValue()), out);
        }
    }

    /** This node no longer hosts the guest, and forgets its requests without releasing them. Returns their numbers. */
    public List<Long> onGuestGone(final GroupMember guest) {
        final List<Long> gone =
                guests.getOrDefault(guest, Map.of()).values().stream().sorted().toList();
        guests.remove(guest);
        gone.forEach(number -> doubts.end(requests.remove(number).key, number));
        return gone;
    }

    /** Who stands in the queue for this request. */
    public Owner ownerOf(final long number) {
        final Request request = requests.get(number);
        return request == null || request.guest == null ? new Owner(self, number) : request.guest;
    }

    /** Whether a request of this guest has this owner, even one that is being released. */
    public boolean isKnown(final Owner guest) {
        return numberOf(guest) != 0;
    }

    /** 0, which no request has, for an owner at another node. */
    private long numberOf(final Owner owner) {
        return owner.replica().equals(self)
                ? owner.requestNumber()
                : guests.getOrDefault(owner.replica(), Map.of()).getOrDefault(owner, 0L);
    }

    private boolean isHere(final Owner owner) {
        return owner.replica().equals(self) || guests.containsKey(owner.replica());
    }

    private void remove(final long number) {
        final Request request = requests.remove(number);
        doubts.end(request.key, number);
        if (request.guest != null) {
            guests.get(request.guest.replica()).remove(request.guest);
        }
    }

    /** The holder wants to show this value. */
    public void onPublish(final long number, final String value, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null) {
            request.value = value;
            compareIfInForce(number, out);
        }
    }

    /** Whether the request shares its lock, so that a downgrade has nothing to do. */
    public boolean isShared(final long number) {
        return requests.containsKey(number) && requests.get(number).isShared;
    }

    /** Withdraws a request, or releases the lock. */
    public void onRelease(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && request.stage != Stage.OVER) {
            request.stage = Stage.RELEASING;
            compareIfInForce(number, out);
        }
    }

    /** Withdraws a request whose owner wants to hear no more of it, so that nothing of it waits for quorum. */
    public void onAbandoned(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && request.stage != Stage.OVER) {
            end(number, Notice.RELEASED, out);
            compareIfInForce(number, out);
        }
    }

    /** The holder shares the lock from now on. It is notified of a grant with a new token when readers are admitted. */
    public void onDowngrade(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && !request.isShared) {
            request.isDowngrading = true;
            compareIfInForce(number, out);
        }
    }

    /**
     * The owner waits no longer for other holders. If the table is starting, or the replicas have not answered the
     * request yet, the owner still waits for that, as one does that is not patient.
     */
    public void onTimeout(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && (isStarting() || isAnswerExpected(request))) {
            request.isPatient = false;
        } else if (request != null && request.stage == Stage.WAITING && isInForce && asksHolders) {
            request.isPatient = false;
            request.isTimedOut = true;
            compareLater(number, out);
            compare(number, out);
        } else {
            onPatienceOver(number, out);
        }
    }

    /**
     * The usual time for an answer is over. That ends the request, unless the start of the table has delayed it.
     *
     * @return whether the owner still waits, and so needs a later {@link #onPatienceOver}
     */
    public boolean onAnswerDue(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        final boolean isDelayed = request != null
                && request.stage == Stage.WAITING
                && (isStarting() || ((number & ~Owner.OF_CLIENT) <= lastDelayed && isAnswerExpected(request)));
        if (isDelayed) {
            request.isPatient = false;
        } else {
            onPatienceOver(number, out);
        }
        return isDelayed;
    }

    private boolean isAnswerExpected(final Request request) {
        return !request.hasArrived && (isInForce || isAgreeing);
    }

    private boolean isStarting() {
        return isOpening || ((isInForce || isAgreeing) && state.isStarting());
    }

    /** The owner does not wait any longer. Without effect if it has been notified of a grant. */
    public void onPatienceOver(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request != null && request.stage == Stage.WAITING) {
            end(number, isInForce ? obstacleOf(number, request) : Notice.SUSPENDED_TABLE, out);
            compareIfInForce(number, out);
        }
    }

    private Notice obstacleOf(final long number, final Request request) {
        final LockQueue queue = state.queue(request.key);
        final boolean isUnanswered = !queue.line().contains(ownerOf(number)) && queue.isFreeFor(request.isShared);
        return isUnanswered ? Notice.SUSPENDED_TABLE : busyOrTakeover(request);
    }

    private Notice busyOrTakeover(final Request request) {
        if (state.isStarting()) {
            return Notice.STARTING;
        }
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
        if (isStarting()) {
            lastDelayed = numbers;
        }
        state = newState;
        now = newNow;
        self = newSelf;
        if (!isInForce) {
            requests.values().forEach(request -> request.isInterrupted = true);
        }
        final List<LastChanges.Touched> changed = isInForce ? state.changedSince(compared) : null;
        isInForce = true;
        isAgreeing = false;
        isOpening = false;
        if (changed == null) {
            compareAll(out);
        } else {
            compared = now;
            compareTouched(changed, out);
        }
    }

    /** Says whether holders on this ring may have unlocked before their releases are ordered. */
    @MixedWith(Level.V0_6)
    public void askHolders(final boolean isNeeded) {
        asksHolders = isNeeded;
    }

    /** The table as it will be when the locks that were unlocked on this node are released. */
    public TableState withoutUnlocked(final TableState table, final String key) {
        TableState later = table;
        for (final Owner owner : table.queue(key)
                .line()
                .holderStream()
                .filter(this::hasUnlockedHere)
                .toList()) {
            later = later.release(key, owner, now).state();
        }
        return later;
    }

    private boolean hasUnlockedHere(final Owner holder) {
        final Request request = holder.replica().equals(self) ? requests.get(holder.requestNumber()) : null;
        return request != null && request.stage == Stage.RELEASING;
    }

    /** A client waits for its release, so only the node of any other holder can know more than the table. */
    private boolean isSurelyHeld(final LockQueue queue) {
        return queue.line()
                .holderStream()
                .anyMatch(holder -> holder.isClient() || (holder.replica().equals(self) && !hasUnlockedHere(holder)));
    }

    /** Whether the request must wait before it is refused. Asks the nodes of the holders if that is due. */
    private boolean awaitsHolders(
            final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        if (!asksHolders || !doubts.has(request.key, number)) {
            return false;
        }
        if (queue.line().isEmpty() || !doubts.isOpen(request.key, number, queue.token()) || isSurelyHeld(queue)) {
            return false;
        }
        if (!request.isAsking && doubts.takeQuestion(request.key, number)) {
            if (!queue.line().holderStream().allMatch(holder -> holder.replica().equals(self))) {
                ask(request, new TableEffect.AskDoubt(number, request.key), out);
            }
            compareLater(number, out);
        }
        return true;
    }

    /** Begins the one doubt of a request that has found the lock taken. Returns whether it has begun. */
    private boolean beginDoubt(final long number, final Request request) {
        final LockQueue queue = state.queue(request.key);
        if (!asksHolders || doubts.has(request.key, number) || isSurelyHeld(queue)) {
            return false;
        }
        doubts.begin(request.key, number, queue.token());
        return true;
    }

    /** The replicas on this ring are agreeing again: nothing changes until they have. */
    public void onAgreeing() {
        isInForce = false;
        isAgreeing = true;
    }

    /** The node has quorum, and the table is about to come into force for the first time. */
    public void onOpening() {
        onAgreeing();
        isOpening = true;
    }

    /** What is known of the table may be out of date from now on. */
    public void onSuspended(final Effects<TableEffect> out) {
        isInForce = false;
        isAgreeing = false;
        isOpening = false;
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

    /** An earlier holder may still act, although the state does not say so. Present holders go on. */
    public void holdBackGrants() {
        areGrantsHeldBack = true;
    }

    /** Ends {@link #holdBackGrants}. */
    public void allowGrants(final Effects<TableEffect> out) {
        if (areGrantsHeldBack) {
            areGrantsHeldBack = false;
            compareAll(out);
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
            RareBranch.LOCK_COMMAND_WITHOUT_OUTCOME.reach();
            compareLater(number, out);
        } else if (request.stage == Stage.WAITING) {
            if (outcome == Outcome.STARTING || (outcome == Outcome.BUSY && state.isStarting())) {
                // The table began anew while the request was on its way.
                RareBranch.TABLE_BEGINS_ANEW_UNDER_A_REQUEST.reach();
                compareLater(number, out);
            } else if (outcome == Outcome.BUSY && asksHolders && !isInForce) {
                // The table may be older than this answer, and so may not show whom to doubt.
                compareLater(number, out);
            } else if (outcome == Outcome.GONE || (outcome == Outcome.BUSY && beginDoubt(number, request))) {
                compareIfInForce(number, out);
            } else if (outcome == Outcome.FULL || outcome == Outcome.BUSY) {
                end(number, outcome == Outcome.FULL ? Notice.FULL : busyOrTakeover(request), out);
                compareIfInForce(number, out);
            } else if (request.isInterrupted) {
                // The request may have been removed again, and that state may have overtaken this answer.
                RareBranch.LOCK_ANSWER_OVERTAKEN.reach();
                compareLater(number, out);
            }
        } else if (outcome != Outcome.GONE || !isReleaseOnItsWay(number, request)) {
            compareIfInForce(number, out);
        }
    }

    /** Whether the state with an answered release is still to come, so that a comparison would only repeat it. */
    private boolean isReleaseOnItsWay(final long number, final Request request) {
        return !request.isInterrupted && state.queue(request.key).line().contains(ownerOf(number));
    }

    private void compareLater(final long number, final Effects<TableEffect> out) {
        postponed.add(number);
        out.add(new TableEffect.CompareLater());
    }

    /** The pause of {@link TableEffect.CompareLater} is over. */
    public void comparePostponed(final Effects<TableEffect> out) {
        for (final long number : postponed.stream().limit(REPEATED_MAX).toList()) {
            postponed.remove(number);
            onPause(number, out);
            // A table that comes into force again compares all requests.
            compareIfInForce(number, out);
        }
        if (!postponed.isEmpty()) {
            out.add(new TableEffect.CompareLater());
        }
    }

    /** A timeout is kept even if the node of a holder is silent. */
    private void onPause(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request == null) {
            return;
        }
        doubts.onPause(request.key, number);
        // The first pause may have begun before the timeout.
        if (request.isTimedOut && request.pauses++ == 0) {
            compareLater(number, out);
        } else if (request.isTimedOut) {
            onPatienceOver(number, out);
        }
    }

    /** Compares all requests with the table again. */
    public void compareAll(final Effects<TableEffect> out) {
        if (isInForce) {
            postponed.clear();
            requests.forEach((number, request) -> doubts.onPause(request.key, number));
            compared = now;
            state.queues().forEach((key, queue) -> queue.line().stream().forEach(wish -> recall(key, wish.owner())));
            List.copyOf(requests.keySet()).forEach(number -> compare(number, out));
        }
    }

    /** Compares only the requests that these changes concern, however many others wait. */
    private void compareTouched(final List<LastChanges.Touched> changes, final Effects<TableEffect> out) {
        final TreeSet<Long> concerned = new TreeSet<>();
        final TreeSet<String> withNewsForHolders = new TreeSet<>();
        onRemarks(changes, out);
        for (final LastChanges.Touched touched : changes) {
            concerned.addAll(doubts.requestsFor(touched.key()));
            if (touched.remark() == null && isHere(touched.owner())) {
                recall(touched.key(), touched.owner());
                concerned.add(numberOf(touched.owner()));
            }
            if (touched.isNewsForHolders()) {
                withNewsForHolders.add(touched.key());
            }
        }
        withNewsForHolders.stream()
                .flatMap(key -> state.queue(key).line().holderStream())
                .filter(this::isHere)
                .forEach(owner -> concerned.add(numberOf(owner)));
        concerned.forEach(number -> compare(number, out));
    }

    private void onRemarks(final List<LastChanges.Touched> latestFirst, final Effects<TableEffect> out) {
        final Set<String> doubted = new TreeSet<>();
        for (int i = latestFirst.size() - 1; i >= 0; i--) {
            final LastChanges.Touched touched = latestFirst.get(i);
            if (touched.remark() instanceof LastChanges.Doubt doubt) {
                doubts.onAsked(touched.key(), numberOf(touched.owner()), doubt.at());
                doubted.add(touched.key());
            } else if (touched.remark() instanceof LastChanges.Vouch vouch) {
                doubts.onVouched(touched.key(), vouch.seen());
            }
        }
        // For a holder that has unlocked, its release is the answer.
        doubted.stream()
                .filter(key -> state.queue(key)
                        .line()
                        .holderStream()
                        .anyMatch(holder -> holder.replica().equals(self) && !hasUnlockedHere(holder)))
                .forEach(key -> out.add(new TableEffect.Vouch(key, now)));
    }

    /** Takes a request up again whose owner withdrew it before the replicas had it, so that it is released. */
    private void recall(final String key, final Owner owner) {
        if (isHere(owner)
                && !requests.containsKey(numberOf(owner))
                && state.queue(key).line().contains(owner)) {
            RareBranch.FORGOTTEN_REQUEST_FOUND.reach();
            final Request forgotten = new Request(key, false, true);
            forgotten.stage = Stage.OVER;
            requests.put(owner.replica().equals(self) ? owner.requestNumber() : numberFor(forgotten, owner), forgotten);
        }
    }

    private void compareIfInForce(final long number, final Effects<TableEffect> out) {
        if (isInForce) {
            compare(number, out);
        }
    }

    private void compare(final long number, final Effects<TableEffect> out) {
        final Request request = requests.get(number);
        if (request == null) {
            return;
        }
        final LockQueue queue = state.queue(request.key);
        switch (request.stage) {
            case WAITING -> compareWaiting(number, request, queue, out);
            case HOLDING, SUSPENDED -> compareGranted(number, request, queue, out);
            case RELEASING, OVER -> {
                if (queue.line().contains(ownerOf(number))) {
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

    private void compareWaiting(
            final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        final Owner owner = ownerOf(number);
        if (request.wasHeld && !queue.line().isHeldBy(owner)) {
            end(number, Notice.LOST, out);
            compare(number, out);
            return;
        }
        if (!queue.line().contains(owner)) {
            if (doubts.isVouched(request.key, number)) {
                end(number, busyOrTakeover(request), out);
                compare(number, out);
            } else if ((request.isPatient || !state.isStarting()) && !awaitsHolders(number, request, queue, out)) {
                ask(request, new TableEffect.AskAcquire(number, request.key, request.isShared, request.isPatient), out);
            }
            return;
        }
        request.hasArrived = true;
        // An earlier host may have downgraded it.
        request.isShared |= request.wasHeld && queue.line().isShared();
        if (queue.line().isHeldBy(owner) && state.isUncontested(queue, request.isShared) && !areGrantsHeldBack) {
            hold(number, request, queue, out);
        } else if (!request.isPatient && !state.isStarting()) {
            if (!queue.line().isHeldBy(owner)) {
                beginDoubt(number, request);
            }
            if (queue.line().isHeldBy(owner) || !awaitsHolders(number, request, queue, out)) {
                end(number, busyOrTakeover(request), out);
                compare(number, out);
            }
        }
    }

    private void compareGranted(
            final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        final boolean isHeld = queue.line().isHeldBy(ownerOf(number));
        final boolean isDowngraded =
                isHeld && request.isDowngrading && queue.line().isShared();
        if (isDowngraded) {
            request.isDowngrading = false;
            request.isShared = true;
            request.token = queue.token();
        }
        if (!isHeld || !queue.token().equals(request.token)) {
            // A request that was sent twice can be in the queue again after the lock was lost.
            RareBranch.LOCK_HELD_UNDER_ANOTHER_TOKEN.reachIf(isHeld);
            end(number, Notice.LOST, out);
            compare(number, out);
            return;
        }
        if ((request.stage == Stage.SUSPENDED || isDowngraded) && !isLeaving) {
            // Nobody else has held the lock in between.
            RareBranch.SUSPENDED_HOLDER_CONTINUES.reachIf(!isDowngraded);
            hold(number, request, queue, out);
        } else {
            tellWanted(number, request, queue, out);
        }
        if (request.isDowngrading) {
            ask(request, new TableEffect.AskDowngrade(number, request.key, request.token), out);
        }
        publishIfDue(number, request, queue, out);
    }

    private void hold(final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        request.stage = Stage.HOLDING;
        request.token = queue.token();
        request.isWanted = false;
        out.add(new TableEffect.Tell(number, Notice.GRANTED, queue.token()));
        tellWanted(number, request, queue, out);
        publishIfDue(number, request, queue, out);
    }

    private void publishIfDue(
            final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        if (request.value != null && !request.value.equals(queue.value())) {
            ask(request, new TableEffect.AskPublish(number, request.key, request.token, request.value), out);
        }
    }

    /** Once for each time that somebody begins to wait while nobody else does. */
    private static void tellWanted(
            final long number, final Request request, final LockQueue queue, final Effects<TableEffect> out) {
        final Optional<Wish> first = queue.line().firstWaiting();
        if (first.isPresent() && !request.isWanted) {
            out.add(new TableEffect.Tell(
                    number, first.get().isShared() ? Notice.WANTED_SHARED : Notice.WANTED_ALONE, null));
        }
        request.isWanted = first.isPresent();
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

    private static void ask(final Request request, final TableEffect ask, final Effects<TableEffect> out) {
        if (!request.isAsking) {
            request.isAsking = true;
            request.isInterrupted = false;
            out.add(ask);
        }
    }
}
