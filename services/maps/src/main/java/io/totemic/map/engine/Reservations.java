/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.calls.ServiceEnd;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.ReplicatedMap.ReadReply;
import io.totemic.map.Snapshot;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Reach;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.engine.Observation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The claims that this node makes for the functions of its clients, at most one for each session. A client hears of its
 * turn together with the entries. Its next write to those keys that is made ends the turn, and so does the time of the
 * claim. Part of the actor. Source: {@code docs/decisions/0158-functions-share-a-round.md}.
 */
final class Reservations<K, V> {

    /** The replicas note only so many claims of all nodes together. Further clients wait here for their claims. */
    private static final int CLAIMS_MAX = 32;

    private enum Phase {
        QUEUED,
        CLAIMING,
        IN_LINE,
        GRANTED
    }

    private final class Reservation {
        private final long ticket = turns.newTicket();
        private final long session;
        private final Reach reach;
        private final int turnMs;
        private final Consumer<ReadReply<K, V>> client;
        private Phase phase = Phase.QUEUED;

        private Reservation(
                final long session, final Reach reach, final int turnMs, final Consumer<ReadReply<K, V>> client) {
            this.session = session;
            this.reach = reach;
            this.turnMs = turnMs;
            this.client = client;
        }

        private boolean isOpen() {
            return equals(ofSessions.get(session));
        }
    }

    private final Sender sender;
    private final Turns<K, V> turns;
    private final Supplier<Snapshot<K, V>> latest;

    /** In the order of their calls. Only the first ones have claims. */
    private final Map<Long, Reservation> ofSessions = new LinkedHashMap<>();

    private GroupMember self;

    Reservations(final Sender sender, final Turns<K, V> turns, final Supplier<Snapshot<K, V>> latest) {
        this.sender = sender;
        this.turns = turns;
        this.latest = latest;
    }

    /** Takes the place of the session's earlier reservation. Returns what ends the patience of the call. */
    Runnable add(final long session, final Reach reach, final int turnMs, final Consumer<ReadReply<K, V>> client) {
        Optional.ofNullable(ofSessions.get(session))
                .ifPresent(earlier -> withdraw(earlier, notReady("the session has reserved a key again")));
        final Reservation reservation = new Reservation(session, reach.claimable(), turnMs, client);
        ofSessions.put(session, reservation);
        claimNext();
        return () -> {
            if (reservation.phase != Phase.GRANTED) {
                withdraw(reservation, notReady("the turn at the key has not come within the timeout"));
            }
        };
    }

    private NotDone<K, V> notReady(final String why) {
        return new NotDone<>(Reason.NOT_READY, why);
    }

    private List<Reservation> withClaims() {
        return ofSessions.values().stream().limit(CLAIMS_MAX).toList();
    }

    private void claimNext() {
        for (final Reservation next : withClaims()) {
            if (next.phase == Phase.QUEUED && next.isOpen()) {
                next.phase = Phase.CLAIMING;
                sender.claim(next.reach, next.ticket, next.turnMs, outcome -> onClaimed(next, outcome));
            }
        }
    }

    private void onClaimed(final Reservation reservation, final WriteOutcome outcome) {
        if (outcome.refusal() != null) {
            withdraw(reservation, notReady(outcome.refusal().explanation()));
        } else if (reservation.isOpen()) {
            reservation.phase = Phase.IN_LINE;
            review(reservation);
        }
    }

    /** A client whose claim has been lost gets the entry too, and competes without a turn. */
    private void review(final Reservation reservation) {
        final Turns.Position position = turns.positionOf(self, reservation.ticket);
        if (reservation.phase == Phase.IN_LINE
                && position != Turns.Position.WAITING
                && latest.get().isServing()) {
            reservation.phase = Phase.GRANTED;
            reservation.client.accept(latest.get());
        }
        if (reservation.phase == Phase.GRANTED && position == Turns.Position.NOT_IN_LINE && reservation.isOpen()) {
            withdraw(reservation, notReady("the turn is over"));
        }
    }

    void onObserved(final Observation<MapState> observation) {
        self = observation.view().self();
    }

    void onTurnsChanged() {
        withClaims().stream().filter(Reservation::isOpen).forEach(this::review);
    }

    /** Whether other writers give way to this session now. */
    boolean hasTurn(final long session) {
        final Reservation reservation = ofSessions.get(session);
        return reservation != null && reservation.phase == Phase.GRANTED;
    }

    /**
     * Called just before a write of a session that has its turn is sent. That write may be a guest's, which cannot end
     * a claim of this replica. So a check with the same conditions goes first, and ends the turn if the write succeeds.
     */
    void beforeWrite(final EncodedWrites writes) {
        final Reservation reservation = ofSessions.get(writes.session());
        final Reach touched = writes.reach();
        if (touched.isEmpty() || touched.overlaps(reservation.reach)) {
            sender.endTurn(reservation.ticket, writes.onlyConditions());
        }
    }

    private void withdraw(final Reservation reservation, final NotDone<K, V> refusal) {
        if (!ofSessions.remove(reservation.session, reservation)) {
            return;
        }
        if (reservation.phase == Phase.CLAIMING || turns.isNoted(self, reservation.ticket)) {
            sender.endTurn(reservation.ticket);
        }
        if (reservation.phase != Phase.GRANTED) {
            reservation.client.accept(refusal);
        }
        claimNext();
    }

    /** The map takes no more calls. */
    void end(final ServiceEnd reason) {
        final List<Reservation> all = List.copyOf(ofSessions.values());
        ofSessions.clear();
        all.stream()
                .filter(reservation -> reservation.phase != Phase.GRANTED)
                .forEach(reservation -> reservation.client.accept(new NotDone<>(Reason.REFUSED, reason.explanation())));
    }
}
