/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.LockTable.Mode;
import io.totemic.protocol.RingId;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * What the owners of locks have asked for and were told. It must be linearizable for each lock, and nobody may be
 * granted a lock before another one who was in the queue first.
 */
final class LockLog {

    private static final long NOT_YET = Operation.NEVER - 1;

    /** One request, from its call to its last event. */
    private static final class Request {
        private final LockHistory.Client client;
        private final String key;
        private final Mode mode;
        private final long calledNs;
        private final int number;
        private Place token;
        private RingId sentOn;
        private RingId grantedOn;
        private long sentNs = NOT_YET;
        private long queuedNs = NOT_YET;
        private long stoppedNs = NOT_YET;

        private Request(
                final LockHistory.Client client,
                final String key,
                final Mode mode,
                final long calledNs,
                final int number) {
            this.client = client;
            this.key = key;
            this.mode = mode;
            this.calledNs = calledNs;
            this.number = number;
        }

        @Override
        public String toString() {
            return client + " (" + mode + ", called at " + Duration.ofNanos(calledNs) + ", token " + token + ")";
        }
    }

    private final SimulatedCluster cluster;
    private final TreeMap<Long, Request> open = new TreeMap<>();
    private final List<Request> granted = new ArrayList<>();
    private final TreeMap<String, List<Operation<LockAct, Boolean>>> operations = new TreeMap<>();
    private int requests;

    LockLog(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void requested(final LockHistory.Client client, final String key, final Mode mode) {
        open.put(client.number(), new Request(client, key, mode, nowNs(), ++requests));
    }

    boolean isOpen(final LockHistory.Client client) {
        return open.containsKey(client.number());
    }

    void granted(final LockHistory.Client client, final Place token) {
        final Request request = open.get(client.number());
        if (ringOf(client) == null) {
            // The node is leaving, and counts as down already.
            return;
        }
        if (request.token == null) {
            request.token = token;
            request.grantedOn = ringOf(client);
            granted.add(request);
            add(request, LockAct.Kind.ACQUIRE, token, request.calledNs, nowNs());
            noteQueued(request);
        } else {
            add(request, LockAct.Kind.CONTINUE, token, nowNs(), nowNs());
        }
        request.stoppedNs = NOT_YET;
    }

    /**
     * Owners are not told when they are in the queue. But a node that grants a lock has sent all its requests, and
     * these have arrived when one that was called after that is granted.
     */
    private void noteQueued(final Request witness) {
        for (final Request other : open.values()) {
            if (other.token != null || !other.client.node().equals(witness.client.node())) {
                continue;
            }
            if (other.sentOn == null && other.calledNs < nowNs()) {
                other.sentOn = witness.grantedOn;
                other.sentNs = nowNs();
            } else if (other.sentNs < witness.calledNs) {
                other.queuedNs = Math.min(other.queuedNs, nowNs());
            }
        }
    }

    /** The ring on which the open request of this client was granted; null if it was not. */
    RingId grantedOn(final LockHistory.Client client) {
        return open.get(client.number()).grantedOn;
    }

    /** The client does not use its lock from now on. */
    void stopped(final LockHistory.Client client) {
        final Request request = open.get(client.number());
        if (request != null) {
            request.stoppedNs = Math.min(request.stoppedNs, nowNs());
        }
    }

    /** The client has received the last event of its request. */
    void answered(final LockHistory.Client client) {
        final Request request = open.remove(client.number());
        if (request.token != null) {
            // With a change of the ring, a lock can be lost in the order before its owner knows.
            final long fromNs = request.grantedOn.equals(ringOf(client)) ? request.stoppedNs : request.calledNs;
            add(request, LockAct.Kind.END, request.token, fromNs, nowNs());
        }
    }

    /** Ends the log, and returns the violations. */
    List<String> check() {
        open.values().stream()
                .filter(crashed -> crashed.token != null)
                .forEach(crashed -> add(crashed, LockAct.Kind.END, crashed.token, crashed.calledNs, NOT_YET));
        final List<String> mistakes = new ArrayList<>();
        operations.forEach((key, history) -> {
            final String mistake = new LinearizabilityChecker<>(LockAct.MODEL).mistakeOf(history);
            if (mistake != null) {
                mistakes.add("Linearizability: " + key + ": " + mistake);
            }
        });
        for (final Request first : granted) {
            // Whoever was away has to queue again.
            if (first.grantedOn.equals(first.sentOn)) {
                granted.stream()
                        .filter(later -> later.calledNs > first.queuedNs && later.key.equals(first.key))
                        .filter(later -> later.token.compareTo(first.token) < 0)
                        .forEach(later -> mistakes.add("Fairness: " + later + " has passed " + first));
            }
        }
        return mistakes;
    }

    private void add(
            final Request request, final LockAct.Kind kind, final Place token, final long fromNs, final long untilNs) {
        final LockAct act = new LockAct(kind, request.number, request.mode, token);
        operations
                .computeIfAbsent(request.key, key -> new ArrayList<>())
                .add(new Operation<>(request.client.toString(), fromNs, untilNs, act, true));
    }

    private RingId ringOf(final LockHistory.Client client) {
        return cluster.view(client.node().value()).ringId();
    }

    private long nowNs() {
        return cluster.now().toNanos();
    }
}
