/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the requests for a lock on one node with the replicated state of the lock, and determines what to ask the
 * replicas for and what to notify the owners of.
 *
 * <p>An owner is notified of a grant only if the state is in force, and has been for as long as a holder that was cut
 * off may need to notice its loss. The grant is suspended as soon as the state may be out of date.
 *
 * <p>Not thread-safe; called only by the actor of the lock.
 */
public final class LockRequests {

    private enum Stage {
        /** The owner has not been notified of a grant. */
        WAITING,
        /** The owner has been notified of a grant. */
        HOLDING,
        /** The owner has been notified of a grant, then of its suspension. */
        SUSPENDED,
        /** The owner no longer wants the lock. */
        RELEASING,
        /** The owner withdrew the request before the replicas had it, and has been notified. */
        OVER
    }

    private static final class LockRequest {
        private Stage stage = Stage.WAITING;
        private Place token = Place.NONE;
        private boolean isAsking;
    }

    private final TreeMap<Long, LockRequest> requests = new TreeMap<>();
    private GroupMember self;
    private LockState state = LockState.FREE;
    private Place compared = Place.NONE;
    private boolean isInForce;
    private boolean isSettled;
    private boolean isLeaving;
    private long numbers;

    /** Adds a request for the lock. Returns the number of the request. */
    public long onAcquire(final Effects<LockEffect> out) {
        numbers++;
        requests.put(numbers, new LockRequest());
        compare(numbers, out);
        return numbers;
    }

    /** Withdraws a request, or releases the lock. */
    public void onRelease(final long number, final Effects<LockEffect> out) {
        final LockRequest request = requests.get(number);
        if (request != null) {
            request.stage = Stage.RELEASING;
            compare(number, out);
        }
    }

    /**
     * The lock has this state, which is in force.
     *
     * @param now the place of its last change
     * @param newSelf the replica of this node
     */
    public void onState(
            final LockState newState, final Place now, final GroupMember newSelf, final Effects<LockEffect> out) {
        final Optional<List<Owner>> changed = isInForce ? newState.changedSince(compared) : Optional.empty();
        state = newState;
        compared = now;
        self = newSelf;
        isInForce = true;
        if (changed.isPresent()) {
            compareOwn(Stream.concat(changed.get().stream(), state.holder().stream()), out);
        } else {
            compare(out);
        }
    }

    /** The replicas on this ring are agreeing again: nothing changes until they have. */
    public void onAgreeing() {
        isInForce = false;
        isSettled = false;
    }

    /** What is known of the lock may be out of date from now on. */
    public void onSuspended(final Effects<LockEffect> out) {
        onAgreeing();
        suspendHolders(out);
    }

    private void suspendHolders(final Effects<LockEffect> out) {
        requests.forEach((number, request) -> {
            if (request.stage == Stage.HOLDING) {
                request.stage = Stage.SUSPENDED;
                out.add(new LockEffect.TellSuspended(number));
            }
        });
    }

    /** The node is about to leave: holders are suspended for good, and those that wait make way for other nodes. */
    public void onLeaving(final Effects<LockEffect> out) {
        isLeaving = true;
        suspendHolders(out);
        compare(out);
    }

    /** The state has been in force for so long that all earlier holders have noticed their loss. */
    public void onSettled(final Effects<LockEffect> out) {
        if (isInForce) {
            isSettled = true;
            compareOwn(state.holder().stream(), out);
        }
    }

    /**
     * The replicas have answered what was asked for this request. The resulting state may have arrived before, or will
     * arrive.
     */
    public void onAnswered(final long number, final boolean isDone, final Effects<LockEffect> out) {
        final LockRequest request = requests.get(number);
        if (request != null) {
            request.isAsking = false;
            if (isDone) {
                // Asking twice is harmless.
                compare(number, out);
            } else {
                out.add(new LockEffect.CompareLater());
            }
        }
    }

    /** Compares the requests with the state again. */
    public void compare(final Effects<LockEffect> out) {
        if (isInForce) {
            compareOwn(
                    Stream.concat(
                            state.queue().stream(), requests.keySet().stream().map(number -> new Owner(self, number))),
                    out);
        }
    }

    /** Compares those of these requests that are of this node, in the order of their numbers. */
    private void compareOwn(final Stream<Owner> owners, final Effects<LockEffect> out) {
        final TreeSet<Long> own = new TreeSet<>();
        owners.filter(owner -> owner.replica().equals(self)).forEach(owner -> own.add(owner.requestNumber()));
        for (final long number : own) {
            if (!requests.containsKey(number) && state.contains(new Owner(self, number))) {
                final LockRequest late = new LockRequest();
                late.stage = Stage.OVER;
                requests.put(number, late);
            }
            compare(number, out);
        }
    }

    private void compare(final long number, final Effects<LockEffect> out) {
        final LockRequest request = requests.get(number);
        if (request == null || !isInForce) {
            return;
        }
        final Owner owner = new Owner(self, number);
        switch (request.stage) {
            case WAITING -> {
                if (isLeaving) {
                    if (state.contains(owner)) {
                        ask(request, new LockEffect.Ask(number, LockEffect.Request.RELEASE), out);
                    }
                } else if (!state.contains(owner)) {
                    ask(request, new LockEffect.Ask(number, LockEffect.Request.ACQUIRE), out);
                } else if (state.isHeldBy(owner) && isSettled) {
                    hold(number, request, state.token(), out);
                }
            }
            case HOLDING, SUSPENDED -> {
                if (!state.isHeldBy(owner)) {
                    requests.remove(number);
                    out.add(new LockEffect.TellLost(number));
                } else if (request.stage == Stage.SUSPENDED && !isLeaving) {
                    // Nobody else has held the lock in between.
                    resume(number, request, out);
                }
            }
            case RELEASING, OVER -> {
                if (state.contains(owner)) {
                    ask(request, new LockEffect.Ask(number, LockEffect.Request.RELEASE), out);
                } else if (!request.isAsking) {
                    requests.remove(number);
                    if (request.stage == Stage.RELEASING) {
                        out.add(new LockEffect.TellReleased(number));
                    }
                }
            }
        }
    }

    /** The holder goes on with a greater token, so that a fence refuses what is left of its earlier work. */
    private void resume(final long number, final LockRequest request, final Effects<LockEffect> out) {
        if (compared.compareTo(request.token) > 0) {
            // The owner held the lock at this place, so the next holder is granted it at a later one.
            hold(number, request, compared, out);
        } else {
            ask(request, new LockEffect.Ask(number, LockEffect.Request.ADVANCE), out);
        }
    }

    private static void hold(
            final long number, final LockRequest request, final Place token, final Effects<LockEffect> out) {
        request.stage = Stage.HOLDING;
        request.token = token;
        out.add(new LockEffect.TellGranted(number, request.token));
    }

    private static void ask(final LockRequest request, final LockEffect.Ask ask, final Effects<LockEffect> out) {
        if (!request.isAsking) {
            request.isAsking = true;
            out.add(ask);
        }
    }
}
