/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.memory.ClientBudget;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The connections of one port. If there is no room for a new one, the one that has been quiet longest is closed, so
 * that those who only hold connections cannot keep a probe out. Listeners and downloads have limits of their own, and
 * stay. Safe from any thread.
 */
final class Occupancy {

    private static final int PLAIN_BYTES = 32 * 1024;
    private static final int SECURE_BYTES = 96 * 1024;

    /** A connection that was active this recently gives way only when even the room for small requests is used up. */
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClientBudget budget;
    private final int connectionBytes;
    private final int connectionsMax;

    /** Those that may be closed, with the time of their last request, from the oldest. */
    private final Map<ConnectionRoom, Long> closable = new LinkedHashMap<>();

    /** Those whose request is being answered, from the oldest. They give way only when nothing else helps. */
    private final Set<ConnectionRoom> answering = new LinkedHashSet<>();

    private final Set<ConnectionRoom> open = new HashSet<>();

    Occupancy(final ClientBudget budget, final boolean isSecure, final int connectionsMax) {
        this.budget = budget;
        this.connectionsMax = connectionsMax;
        connectionBytes = isSecure ? SECURE_BYTES : PLAIN_BYTES;
    }

    /** Room for a new connection, which {@code cutOff} closes; empty if there is none. */
    synchronized Optional<ConnectionRoom> admit(final Runnable cutOff) {
        final ClientBudget.Account account = budget.open(ClientBudget.Use.HTTP);
        if (!tryTake(account, false, RECENT_NS) && !tryTake(account, true, 0)) {
            budget.onRefused("a connection of HTTP");
            return Optional.empty();
        }
        final ConnectionRoom room = new ConnectionRoom(this, budget, account, cutOff);
        open.add(room);
        closable.put(room, System.nanoTime());
        return Optional.of(room);
    }

    private boolean tryTake(final ClientBudget.Account account, final boolean isSmall, final long quietNs) {
        while (open.size() >= connectionsMax || !account.tryTake(connectionBytes, isSmall)) {
            final Optional<ConnectionRoom> oldest = closable.entrySet().stream()
                    .findFirst()
                    .filter(first -> System.nanoTime() - first.getValue() >= quietNs)
                    .map(Map.Entry::getKey)
                    .or(() -> answering.stream().findFirst().filter(first -> isSmall));
            if (oldest.isEmpty()) {
                return false;
            }
            budget.onRefused("a quiet connection of HTTP");
            oldest.get().cutOff();
        }
        return true;
    }

    /** A request has arrived. */
    synchronized void onRequest(final ConnectionRoom room) {
        if (closable.remove(room) != null) {
            answering.add(room);
        }
    }

    /** A request has been answered; {@code isLasting} if with a stream. */
    synchronized void onResponse(final ConnectionRoom room, final boolean isLasting) {
        final boolean wasAnswering = answering.remove(room);
        if ((closable.remove(room) != null || wasAnswering) && !isLasting) {
            closable.put(room, System.nanoTime());
        }
    }

    /** The connection has ended. */
    synchronized void onClosed(final ConnectionRoom room) {
        closable.remove(room);
        answering.remove(room);
        open.remove(room);
    }
}
