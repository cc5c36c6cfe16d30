/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.annotation.InternalApi;
import io.totemic.memory.ClientBudget;
import io.totemic.memory.Pool;
import io.totemic.memory.Weight;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The connections of a server. When one needs room, those that matter least are closed. The room is also a {@link Pool}
 * for the connections that have a call under way, and so cannot be closed. Safe from any thread.
 */
@InternalApi
public final class Occupancy {
    private static final int PLAIN_BYTES = 4 * 1024;
    private static final int SECURE_BYTES = 10 * 1024;

    /** A connection that was active this recently is probably about to be used. */
    private static final long RECENT_NS = TimeUnit.SECONDS.toNanos(1);

    /** What a connection is doing. */
    enum Standing {
        /** Between requests, and it has shown no token of a client. */
        STRANGER,
        /** Between the requests of a client. */
        IDLE,
        /** With any request but a whole call. */
        ANSWERING,
        /** With the call of a client. It never gives way. */
        SERVING,
        /** With a listener or a download, which have limits of their own. It never gives way. */
        LASTING
    }

    /** What a call is for. */
    public enum Purpose {
        /** To wait for a lock or for jobs. */
        WAITING(Weight.WAITING_CALL),
        WORK(Weight.CALL),
        /** To keep a session alive. */
        SESSION(Weight.HEARTBEAT);

        private final Weight weight;

        Purpose(final Weight weight) {
            this.weight = weight;
        }
    }

    private record GivingWay(Standing standing, long quietNs, boolean sparesClients) {
        GivingWay(final Standing standing, final long quietNs) {
            this(standing, quietNs, false);
        }
    }

    private static final List<GivingWay> GIVING_WAY = List.of(
            new GivingWay(Standing.STRANGER, RECENT_NS),
            new GivingWay(Standing.IDLE, RECENT_NS),
            // Otherwise requests that never end would push out each probe before its first byte is read.
            new GivingWay(Standing.ANSWERING, RECENT_NS, true),
            new GivingWay(Standing.STRANGER, 0),
            new GivingWay(Standing.ANSWERING, 0),
            new GivingWay(Standing.IDLE, 0));

    /** The connections of one standing, the one that has had it longest first. */
    private static final class Rank {
        private final Set<ConnectionRoom> rooms = new LinkedHashSet<>();
        private long bytes;
    }

    private final ClientBudget budget;
    private final LongSupplier clock;
    private final int connectionsMax;
    private final long limitBytes;
    private final Map<Standing, Rank> ranks = new EnumMap<>(Standing.class);
    private int connections;
    private long usedBytes;

    public Occupancy(final ClientBudget budget, final int connectionsMax, final LongSupplier clock) {
        this.budget = budget;
        this.connectionsMax = connectionsMax;
        this.clock = clock;
        limitBytes = budget.mostBytes(ClientBudget.Use.HTTP_CONNECTIONS);
        for (final Standing standing : Standing.values()) {
            ranks.put(standing, new Rank());
        }
    }

    /** Room for a new connection, which {@code cutOff} closes without blocking; empty if there is none. */
    synchronized Optional<ConnectionRoom> admit(final boolean isSecure, final Runnable cutOff) {
        final ConnectionRoom room = new ConnectionRoom(this, budget.open(ClientBudget.Use.HTTP_CONNECTIONS), cutOff);
        connections++;
        move(room, Standing.STRANGER);
        if (room.tryToHold(ConnectionRoom.Part.CONNECTION, isSecure ? SECURE_BYTES : PLAIN_BYTES)) {
            return Optional.of(room);
        }
        onClosed(room);
        return Optional.empty();
    }

    /**
     * Whether the node should admit no further client. Each client has a connection that waits for news, and needs
     * about one more for its other calls.
     */
    public synchronized boolean isCrowded() {
        return isServingOver(Weight.NEW_CLIENT);
    }

    private boolean isServingOver(final Weight weight) {
        final Rank serving = ranks.get(Standing.SERVING);
        final Rank lasting = ranks.get(Standing.LASTING);
        return serving.bytes >= new Pool(limitBytes).shareOf(weight, lasting.bytes)
                || serving.rooms.size() >= new Pool(connectionsMax).shareOf(weight, lasting.rooms.size());
    }

    synchronized boolean tryToTake(final ConnectionRoom room, final long bytes) {
        if (room.standing == null) {
            return false;
        }
        if (bytes < 0) {
            room.account.release(-bytes);
        }
        while (bytes > 0
                && (connections > connectionsMax
                        || usedBytes + bytes > limitBytes
                        || !room.account.tryTake(bytes, true))) {
            final Optional<ConnectionRoom> least = leastBeside(room);
            budget.onRefused(least.isPresent() ? "a quiet connection of HTTP" : "a connection of HTTP");
            if (least.isEmpty()) {
                return false;
            }
            onClosed(least.get());
            least.get().cutOff.run();
        }
        usedBytes += bytes;
        ranks.get(room.standing).bytes += bytes;
        return true;
    }

    private Optional<ConnectionRoom> leastBeside(final ConnectionRoom needy) {
        final long nowNs = clock.getAsLong();
        return GIVING_WAY.stream()
                .flatMap(way -> ranks.get(way.standing).rooms.stream()
                        .filter(room -> !room.equals(needy) && !(way.sparesClients && room.hasShownToken))
                        .limit(1)
                        .filter(room -> nowNs - room.sinceNs >= way.quietNs))
                .findFirst();
    }

    synchronized void onRequest(final ConnectionRoom room) {
        move(room, Standing.ANSWERING);
    }

    synchronized void onToken(final ConnectionRoom room) {
        room.hasShownToken = true;
    }

    synchronized boolean tryToServe(final ConnectionRoom room, final Purpose purpose) {
        if (room.standing == null || isServingOver(purpose.weight)) {
            budget.onRefused("the call of a client");
            return false;
        }
        move(room, Standing.SERVING);
        return true;
    }

    synchronized void onResponse(final ConnectionRoom room, final boolean isLasting) {
        final Standing quiet = room.hasShownToken ? Standing.IDLE : Standing.STRANGER;
        move(room, isLasting ? Standing.LASTING : quiet);
    }

    synchronized boolean isClosed(final ConnectionRoom room) {
        return room.standing == null;
    }

    synchronized void onClosed(final ConnectionRoom room) {
        if (room.standing != null) {
            leaveRank(room);
            room.standing = null;
            connections--;
            usedBytes -= room.account.heldBytes();
            room.account.close();
        }
    }

    private void move(final ConnectionRoom room, final Standing to) {
        if (room.standing != null) {
            leaveRank(room);
            room.standing = to;
            room.sinceNs = clock.getAsLong();
            ranks.get(to).rooms.add(room);
            ranks.get(to).bytes += room.account.heldBytes();
        }
    }

    private void leaveRank(final ConnectionRoom room) {
        ranks.get(room.standing).rooms.remove(room);
        ranks.get(room.standing).bytes -= room.account.heldBytes();
    }
}
